/** How requests get into the cluster at one instant: the Service, its node port and its load balancer. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import { rulesEvidenceAt } from '../kernel-tables.ts';
import type { Evidence } from '../../../../protocol/evidence.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { clientsAt, isSending } from '../../../trace/traffic/responses.ts';
import {
  type EndpointView,
  endpointsAt,
  hostAndPort,
  type ServiceView,
  serviceForAddress,
  servicesAt,
} from '../../../trace/traffic/services.ts';
import { balancerAddressAt } from '../../../cluster-model/traffic/cloud-balancer.ts';

export interface Entrance {
  readonly service: ServiceView | undefined;
  readonly endpoints: readonly EndpointView[];
  /** The Service and its EndpointSlices. */
  readonly rules: Evidence | undefined;
  /** What the clients connect to; empty while they send nothing, or call another Service. */
  readonly address: string;
  /** The port on the nodes: the Service's, or else the one that the clients try. 0 if there is none. */
  readonly nodePort: number;
  /** The address of the cloud load balancer that they call; empty if there is none. */
  readonly balancer: string;
}

export const readyEndpointsOf = ({ endpoints }: Entrance): readonly EndpointView[] =>
  endpoints.filter(({ isReady, pod }) => isReady && pod !== '');

/** A Service among the subjects wins over the one that the clients call. */
export function entranceAt(trace: TraceWindow, us: number, subjects: readonly string[]): Entrance {
  const [all, clients] = [servicesAt(trace, us), clientsAt(trace, us)];
  const url = isSending(clients) ? clients.url : '';
  const called = serviceForAddress(all, url);
  const named = all.filter(({ key }) => subjects.includes(key));
  const of = (service: ServiceView | undefined) => ({
    service,
    endpoints: service ? endpointsAt(trace, us, service) : [],
    rules: service && rulesEvidenceAt(trace, service.key, us),
  });
  if (url === '' || (called && named.length > 0 && !named.includes(called))) {
    const service =
      named[0] ?? all.find(({ key }) => !isSystemObject(trace.objectAt(key, us)?.object as KubeObject));
    return { ...of(service), address: '', nodePort: service?.ports[0]?.nodePort ?? 0, balancer: '' };
  }
  const { host, port } = hostAndPort(url);
  const balancer = balancerAddressAt(trace, us);
  const nodePort = balancer === '' ? port : (called?.ports.find((one) => one.port === port)?.nodePort ?? 0);
  return { ...of(called), address: `${host}:${port}`, nodePort, balancer };
}
