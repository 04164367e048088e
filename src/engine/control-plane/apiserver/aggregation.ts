/** APIs that another server has: requests for them go to a Pod behind the Service that their APIService names. Models kube-aggregator pkg/apiserver/handler_proxy.go. */
import { prefixEnd } from '../../../base/collections/sorted-map.ts';
import type { ApiService } from '../../../kube/types/administration.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { EndpointSlice } from '../../../kube/types/service.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { type HttpRequest, uriOf } from '../../wires/http.ts';
import { refuse, subjectOfCall, tracePhases } from './response.ts';
import { cacheFor } from './caches.ts';
import { takeId } from './etcd-client.ts';
import { removeInFlight, addInFlight } from './in-flight.ts';
import { API_SERVICES } from './aggregated-groups.ts';
import { UNREACHABLE } from './stages/routing.ts';
import { callWith, type Call, type Env, type InFlightRequest } from './types.ts';

type Wanted = NonNullable<NonNullable<ApiService['spec']>['service']>;

const SLICES = 'endpointslices';
const PODS = 'pods';

/** The container that answers at a port of its Pod. */
function containerAt({ spec }: Pod, port: number | undefined): string {
  const has = spec.containers.find(({ ports }) => ports?.some(({ containerPort }) => containerPort === port));
  return (has ?? spec.containers[0])?.name ?? '';
}

/** One of the ready servers behind a Service. */
export function serverOf(env: Env, { namespace = '', name: service = '' }: Wanted): PartId | undefined {
  const { config, context } = env;
  const prefix = `${namespace}/`;
  const slices = cacheFor(env, SLICES).objects.range(prefix, prefixEnd(prefix));
  const ready = slices.flatMap(([, object]) => {
    const { metadata, endpoints, ports } = object as EndpointSlice;
    if (metadata.labels?.['kubernetes.io/service-name'] !== service) return [];
    const port = ports?.[0]?.port;
    return (endpoints ?? []).flatMap(({ conditions, targetRef }) =>
      conditions?.ready === false ? [] : [{ key: `${namespace}/${targetRef?.name}`, port }],
    );
  });
  if (ready.length === 0) return undefined;
  const { key, port } = context.random.pick(ready);
  const pod = cacheFor(env, PODS).objects.get(key) as Pod | undefined;
  return pod && config.programOf?.(pod.spec.nodeName ?? '', `${key}/${containerAt(pod, port)}`);
}

/** Hands a request on. `wait`: it is not known yet to whom; false: there is nobody. */
export function proxyToAggregatedApi(env: Env, call: Call, afterInUs: number): boolean | 'wait' {
  const { draft, context } = env;
  if ([API_SERVICES, SLICES, PODS].some((prefix) => cacheFor(env, prefix).phase !== 'ready')) return 'wait';
  const [, , group, version] = call.info.path.split('/');
  const found = cacheFor(env, API_SERVICES).objects.get(`${version}.${group}`) as ApiService | undefined;
  const service = found?.spec?.service;
  const server = service && serverOf(env, service);
  if (server === undefined) return false;
  const id = takeId(draft);
  const request: HttpRequest = { ...call.request, id, credential: 'front-proxy-client' };
  const cause = tracePhases(call, context, 'etcd', 'kubelet');
  context.send({
    to: server,
    wire: 'http',
    verb: request.method,
    label: uriOf(request),
    body: request,
    role: 'request',
    subject: subjectOfCall(call),
    afterInUs,
    cause,
  });
  const waiting: Call = callWith(call, {
    seated: true,
    level: '',
    plan: { kind: 'refusal', status: UNREACHABLE },
  });
  addInFlight(env, { id, call: waiting, waitsFor: 'kubelet', kubelet: server });
  return true;
}

/** Whether a request waits for another API server, and not for a kubelet. */
export const isAggregatedRequest = ({ call }: InFlightRequest) => call.plan.kind === 'refusal';

/** The other server is not there, or went away. */
export function onAggregatedServerGone(env: Env, flight: InFlightRequest): void {
  removeInFlight(env, flight);
  refuse(flight.call, env, UNREACHABLE, 0);
}
