/**
 * The Available condition of APIServices: the Service needs a ready endpoint, and that endpoint must serve the
 * discovery document. Models kube-aggregator pkg/controllers/status/remote.
 */
import { prefixEnd, type SortedMap } from '../../../base/collections/sorted-map.ts';
import { timeText } from '../../../kube/notation/time.ts';
import type { ApiService, ApiServiceCondition } from '../../../kube/types/administration.ts';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { EtcdResponse } from '../../wires/etcd.ts';
import type { HttpMessage } from '../../wires/http.ts';
import { type AggregatedApi, API_SERVICES, type ListedResource } from './aggregated-groups.ts';
import { serverOf } from './aggregation.ts';
import { cacheFor } from './caches.ts';
import { sendLoopbackRequest, sendOwnRequest } from './loopback.ts';
import type { Draft, Env } from './types.ts';

const SERVICES = 'services/specs';
const SLICES = 'endpointslices';
const CONCERNED: readonly string[] = [API_SERVICES, SERVICES, SLICES];
const ROOT = '/apis/apiregistration.k8s.io/v1/apiservices';
const DEFAULT_PORT = 443;
const CHECK_TIMEOUT_IN_US = 5_000_000;
const RETRY_IN_US = 500_000;
const RESYNC_IN_US = 30_000_000;

/** Followed by the APIService's name. It is the timeout of a check in flight, and otherwise starts the next. */
export const DISCOVERY_CHECK_TIMER = 'discovery-check ';

type Found = Pick<ApiServiceCondition, 'status' | 'reason' | 'message'>;
type Objects = SortedMap<KubeObject>;

/** Endpoints change often and APIServices hardly ever: who is served elsewhere is found once for each state of the cache. */
const elsewhere = new WeakMap<Objects, readonly ApiService[]>();

/** The APIServices that another server answers for. */
function remoteApiServices({ caches }: Pick<Draft, 'caches'>): readonly ApiService[] {
  const objects = caches.get(API_SERVICES)?.objects;
  if (objects === undefined) return [];
  const known = elsewhere.get(objects);
  if (known !== undefined) return known;
  const found = ([...objects.values()] as readonly ApiService[]).filter(({ spec }) => spec?.service);
  elsewhere.set(objects, found);
  return found;
}

export function aggregatedApisOf(draft: Draft): readonly AggregatedApi[] {
  return remoteApiServices(draft).map(({ metadata, spec }) => ({
    group: spec?.group ?? '',
    version: spec?.version ?? '',
    resources: draft.discoveryChecks.get(metadata.name ?? '')?.resources,
  }));
}

const refused = (reason: string, message: string): Found => ({ status: 'False', reason, message });

/** What is wrong with the Service of an APIService, or with its endpoints. */
function serviceProblemOf({ spec }: ApiService, services: Objects, slices: Objects): Found | undefined {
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
  return undefined;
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

function report(env: Env, api: ApiService, found: Found): void {
  const next = withAvailable(api, found, timeText(env.context.nowUs, env.context.epochSeconds));
  if (next === undefined) return;
  env.context.comeForward();
  sendLoopbackRequest(env, 'PUT', `${ROOT}/${api.metadata.name ?? ''}/status`, next);
}

const pathOf = ({ spec }: ApiService): string => `/apis/${spec?.group ?? ''}/${spec?.version ?? ''}`;

function setTimer({ context }: Env, name: string, afterInUs: number): void {
  context.timer({ name: DISCOVERY_CHECK_TIMER + name, afterInUs, periodic: true, background: true });
}

function check(env: Env, api: ApiService): void {
  const { draft, context } = env;
  const { name = '' } = api.metadata;
  const [services, slices] = [cacheFor(env, SERVICES), cacheFor(env, SLICES)];
  if (services.phase !== 'ready' || slices.phase !== 'ready') return;
  const problem = serviceProblemOf(api, services.objects, slices.objects);
  if (problem !== undefined) {
    draft.discoveryChecks = draft.discoveryChecks.without(name);
    context.cancel(DISCOVERY_CHECK_TIMER + name);
    return report(env, api, problem);
  }
  const last = draft.discoveryChecks.get(name) ?? { id: 0, failures: 0, resources: undefined };
  if (last.id !== 0) return;
  const server = serverOf(env, api.spec?.service ?? {});
  if (server === undefined) return finishCheck(env, api, 'refused');
  const id = sendOwnRequest(env, server, 'front-proxy-client', 'GET', pathOf(api), null);
  draft.discoveryChecks = draft.discoveryChecks.with(name, { ...last, id });
  setTimer(env, name, CHECK_TIMEOUT_IN_US);
}

type Outcome = HttpMessage | 'refused' | 'timeout';

function failureOf(env: Env, api: ApiService, outcome: Outcome): string {
  const { namespace = '', name = '', port = DEFAULT_PORT } = api.spec?.service ?? {};
  const service = cacheFor(env, SERVICES).objects.get(`${namespace}/${name}`) as Service | undefined;
  const address = `${service?.spec.clusterIP ?? name}:${port}`;
  const url = `https://${address}${pathOf(api)}`;
  let cause = `Get "${url}": dial tcp ${address}: connect: connection refused`;
  if (outcome === 'timeout') cause = `Get "${url}": context deadline exceeded`;
  else if (outcome !== 'refused' && outcome.kind === 'response')
    cause = `bad status from ${url}: ${outcome.code}`;
  return `failing or missing response from ${url}: ${cause}`;
}

function finishCheck(env: Env, api: ApiService, outcome: Outcome): void {
  const { draft } = env;
  const { name = '' } = api.metadata;
  const isGood = typeof outcome === 'object' && outcome.kind === 'response' && outcome.code === 200;
  const body = isGood ? (outcome.body as { readonly resources?: readonly ListedResource[] } | null) : null;
  const failures = isGood ? 0 : (draft.discoveryChecks.get(name)?.failures ?? 0) + 1;
  draft.discoveryChecks = draft.discoveryChecks.with(name, { id: 0, failures, resources: body?.resources });
  setTimer(env, name, isGood ? RESYNC_IN_US : Math.min(RESYNC_IN_US, RETRY_IN_US * 2 ** (failures - 1)));
  report(
    env,
    api,
    isGood
      ? { status: 'True', reason: 'Passed', message: 'all checks passed' }
      : refused('FailedDiscoveryCheck', failureOf(env, api, outcome)),
  );
}

/** The response to request `id`, or its refusal. Does nothing unless that request is a discovery check. */
export function onDiscoveryCheckResult(env: Env, id: number, outcome: Outcome): void {
  const { discoveryChecks } = env.draft;
  const api = remoteApiServices(env.draft).find(
    ({ metadata }) => discoveryChecks.get(metadata.name ?? '')?.id === id,
  );
  if (api !== undefined) finishCheck(env, api, outcome);
}

export function onDiscoveryCheckTimer(env: Env, name: string): void {
  const { draft } = env;
  const api = remoteApiServices(draft).find(({ metadata }) => metadata.name === name);
  if (api === undefined) draft.discoveryChecks = draft.discoveryChecks.without(name);
  else if (draft.discoveryChecks.get(name)?.id) finishCheck(env, api, 'timeout');
  else check(env, api);
}

/** Checks the APIServices that a change in a watch cache may affect. */
export function reconcileApiServices(env: Env, prefix: string, answer: EtcdResponse): void {
  if (!CONCERNED.includes(prefix)) return;
  for (const api of remoteApiServices(env.draft))
    if (concerns(prefix, answer, api.spec?.service?.namespace ?? '')) check(env, api);
}
