/**
 * Whether the servers behind APIServices can be asked: the condition Available, which `kubectl get apiservices` shows. Models kube-aggregator
 * pkg/controllers/status/remote.
 */
import { prefixEnd, type SortedMap } from '../../../base/collections/sorted-map.ts';
import { timeText } from '../../../kube/notation/time.ts';
import type { ApiService, ApiServiceCondition } from '../../../kube/types/administration.ts';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { EtcdResponse } from '../../wires/etcd.ts';
import { cacheFor } from './caches.ts';
import { API_SERVICES } from './aggregated-groups.ts';
import { sendLoopbackRequest } from './loopback.ts';
import type { Draft, Env } from './types.ts';

const SERVICES = 'services/specs';
const SLICES = 'endpointslices';
const CONCERNED: readonly string[] = [API_SERVICES, SERVICES, SLICES];
const ROOT = '/apis/apiregistration.k8s.io/v1/apiservices';
const DEFAULT_PORT = 443;

type Found = Pick<ApiServiceCondition, 'status' | 'reason' | 'message'>;
type Objects = SortedMap<KubeObject>;

/** Endpoints change often and APIServices hardly ever: who is served elsewhere is found once for each state of the cache. */
const elsewhere = new WeakMap<Objects, readonly ApiService[]>();

/** The APIServices that another server answers for. */
export function remoteApiServices({ caches }: Pick<Draft, 'caches'>): readonly ApiService[] {
  const objects = caches.get(API_SERVICES)?.objects;
  if (objects === undefined) return [];
  const known = elsewhere.get(objects);
  if (known !== undefined) return known;
  const found = ([...objects.values()] as readonly ApiService[]).filter(({ spec }) => spec?.service);
  elsewhere.set(objects, found);
  return found;
}

const refused = (reason: string, message: string): Found => ({ status: 'False', reason, message });

/** What the Service and its endpoints say of an APIService. */
export function availabilityOf({ spec }: ApiService, services: Objects, slices: Objects): Found {
  const { namespace = '', name = '', port = DEFAULT_PORT } = spec?.service ?? {};
  const place = `service/${name} in "${namespace}"`;
  const service = services.get(`${namespace}/${name}`) as Service | undefined;
  if (service === undefined) return refused('ServiceNotFound', `${place} is not present`);
  if ((service.spec.type ?? 'ClusterIP') === 'ClusterIP') {
    const listening = service.spec.ports?.find((one) => one.port === port);
    if (listening === undefined)
      return refused('ServicePortError', `${place} is not listening on port ${port}`);
    const prefix = `${namespace}/`;
    const own = slices
      .range(prefix, prefixEnd(prefix))
      .map(([, slice]) => slice as EndpointSlice)
      .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name);
    if (own.length === 0) return refused('EndpointsNotFound', `cannot find endpointslices for ${place}`);
    const portName = listening.name ?? '';
    const isAnswered = own.some(
      ({ endpoints, ports }) =>
        endpoints?.some(({ conditions }) => conditions?.ready !== false) === true &&
        ports?.some((one) => (one.name ?? '') === portName && one.port !== undefined) === true,
    );
    if (!isAnswered)
      return refused(
        'MissingEndpoints',
        `endpointslices for ${place} have no addresses with port name "${portName}"`,
      );
  }
  return { status: 'True', reason: 'Passed', message: 'all checks passed' };
}

/** The APIService with what was found; undefined when it says so already. Its time is that of the last change between True and False. */
function withAvailable(api: ApiService, found: Found, now: string): ApiService | undefined {
  const conditions = api.status?.conditions ?? [];
  const old = conditions.find(({ type }) => type === 'Available');
  const isSame = old?.status === found.status;
  if (isSame && old.reason === found.reason && old.message === found.message) return undefined;
  const lastTransitionTime = isSame ? (old.lastTransitionTime ?? now) : now;
  const others = conditions.filter(({ type }) => type !== 'Available');
  return { ...api, status: { conditions: [...others, { type: 'Available', ...found, lastTransitionTime }] } };
}

/** Whether an answer of etcd can change something for a Service in this namespace. */
const concerns = (prefix: string, answer: EtcdResponse, namespace: string): boolean =>
  prefix === API_SERVICES ||
  answer.kind !== 'watch-events' ||
  answer.events.some(({ kv }) => kv.key.startsWith(`/registry/${prefix}/${namespace}/`));

/** What etcd said about APIServices, Services or their endpoints was taken into the cache. */
export function reconcileApiServices(env: Env, prefix: string, answer: EtcdResponse): void {
  if (!CONCERNED.includes(prefix)) return;
  const all = remoteApiServices(env.draft);
  if (all.length === 0) return;
  const [, services, slices] = CONCERNED.map((one) => cacheFor(env, one));
  if (services?.phase !== 'ready' || slices?.phase !== 'ready') return;
  for (const api of all) {
    if (!concerns(prefix, answer, api.spec?.service?.namespace ?? '')) continue;
    const found = availabilityOf(api, services.objects, slices.objects);
    const next = withAvailable(api, found, timeText(env.context.nowUs, env.context.epochSeconds));
    if (next !== undefined)
      sendLoopbackRequest(env, 'PUT', `${ROOT}/${api.metadata.name ?? ''}/status`, next);
  }
}
