/** The Services that the scene shows, with their endpoints. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { type App, appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { clientsAt, isSending } from '../../trace/traffic/responses.ts';
import {
  type EndpointView,
  endpointsAt,
  serviceForAddress,
  serviceView,
} from '../../trace/traffic/services.ts';
import { balancerAddressAt } from './cloud-balancer.ts';
import { ingressRulesOf } from './ingress-backends.ts';

export interface SceneService {
  readonly key: string;
  readonly name: string;
  readonly type: string;
  readonly app: App;
  readonly endpoints: readonly EndpointView[];
  /** The Ingress rule that leads to it, with its canary weight; empty if there is none. */
  readonly route: string;
  /** Users send their requests to it. */
  readonly isCalled: boolean;
}

export interface SceneTraffic {
  readonly hasUsers: boolean;
  /** The address of the cloud load balancer that they call; empty if there is none. */
  readonly balancer: string;
  readonly services: readonly SceneService[];
}

/** The user's Services, after the one that users call, which may be an add-on's. */
export function sceneTrafficAt(trace: TraceWindow, us: number): SceneTraffic {
  const clients = clientsAt(trace, us);
  const hasUsers = isSending(clients);
  const all = trace
    .objectsAt(us, 'services/')
    .map(({ key, object }) => ({ view: serviceView(key, object), object: object as KubeObject }));
  const called = hasUsers
    ? serviceForAddress(
        all.map(({ view }) => view),
        clients.url,
      )
    : undefined;
  const own = all
    .filter(({ view, object }) => view === called || !isSystemObject(object))
    .sort((a, b) => Number(b.view === called) - Number(a.view === called));
  const rules = hasUsers ? ingressRulesOf(trace.objectsAt(us, 'ingresses'), clients.host) : [];
  const routeTo = (key: string): string => {
    const rule = rules.find(({ backends }) => backends.some(({ service }) => service === key));
    const weight = rule?.backends.find(({ service }) => service === key)?.weight;
    return rule === undefined
      ? ''
      : `${weight === undefined ? '' : `${weight}% `}${rule.host === clients?.host ? 'Ingress ' : rule.host}${rule.path}`;
  };
  const balancer = hasUsers ? balancerAddressAt(trace, us) : '';
  const services = own.map(({ view, object }): SceneService => {
    const endpoints = endpointsAt(trace, us, view);
    // It has the colour of the Pods behind it.
    const backend = trace.objectAt(endpoints[0]?.pod ?? '', us)?.object as KubeObject | undefined;
    return {
      key: view.key,
      name: view.name,
      type: view.type,
      route: routeTo(view.key),
      app: appOf(backend ?? object),
      endpoints,
      isCalled: view === called,
    };
  });
  return { hasUsers, balancer, services };
}
