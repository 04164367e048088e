/** Paths that are no resource: the index, version, health, metrics, OpenAPI and discovery. */
import { lookupTable } from '../../../../base/lookup.ts';
import { methodNotAllowed, noSuchResource, type Status } from '../../../../kube/api/status.ts';
import { headerOf, type HttpRequest } from '../../../wires/http.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { NO_CUSTOM } from '../custom-resources/definitions.ts';
import { DISCOVERY_PATHS, discoveryOf } from '../discovery.ts';
import { type AggregatedApi, legacyGroupsOf, withAggregatedGroups } from '../aggregated-groups.ts';
import { AGGREGATED, discoveryMediaType, mediaRefusal, routeRefusal, routerRefusal } from '../negotiation.ts';
import { documentHash } from '../document-hash.ts';
import { openApiOf } from '../openapi.ts';
import type { Call, Plan, Stage, StageWorld } from '../types.ts';
import { HEALTH_PATHS, healthMetrics, planHealth } from './health.ts';
import { PAGE_NOT_FOUND, unknownPath } from './routing.ts';

/** The release that the model follows; kubectl and the components call themselves by it too. */
const VERSION = {
  major: '1',
  minor: '36',
  emulationMajor: '1',
  emulationMinor: '36',
  minCompatibilityMajor: '1',
  minCompatibilityMinor: '35',
  gitVersion: 'v1.36.3',
  gitCommit: '0000000000000000000000000000000000000000',
  gitTreeState: 'clean',
  buildDate: '2026-01-01T00:00:00Z',
  goVersion: 'go1.26.8',
  compiler: 'gc',
  platform: 'linux/amd64',
};
const METRICS = 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores';
const ISSUER = 'https://kubernetes.default.svc.cluster.local';

/** Who signs the tokens of service accounts, for whoever wants to check them. The model has no key that others could check by. */
const OPENID = {
  issuer: ISSUER,
  jwks_uri: 'https://192.0.2.1:6443/openid/v1/jwks',
  response_types_supported: ['id_token'],
  subject_types_supported: ['public'],
  id_token_signing_alg_values_supported: ['RS256'],
};

const json = (body: unknown, contentType = 'application/json'): Plan => ({
  kind: 'answer',
  code: 200,
  body,
  contentType,
});

/** Pages whose answer is always the same document. */
const PAGES: Readonly<Record<string, Plan>> = lookupTable({
  '/': json({
    paths: [
      '/.well-known/openid-configuration',
      ...DISCOVERY_PATHS,
      ...HEALTH_PATHS,
      '/flagz',
      '/metrics',
      '/metrics/slis',
      '/openapi/v2',
      '/openapi/v3',
      '/openapi/v3/',
      '/openid/v1/jwks',
      '/statusz',
      '/version',
    ].sort(),
  }),
  '/.well-known/openid-configuration': json(OPENID),
});

/** Pages that only people read: what the model's server is, and with which flags it agrees. */
const TEXTS: Readonly<Record<string, string>> = lookupTable({
  '/statusz': [
    'kube-apiserver statusz',
    '',
    `Go version: ${VERSION.goVersion}`,
    `Binary version: ${VERSION.gitVersion.slice(1)}`,
    `Emulation version: ${VERSION.emulationMajor}.${VERSION.emulationMinor}`,
    'Paths: /healthz, /livez, /metrics, /readyz, /version',
    '',
  ].join('\n'),
  '/flagz': [
    'kube-apiserver flagz',
    '',
    'authorization-mode=[Node,RBAC]',
    'max-mutating-requests-inflight=200',
    'max-requests-inflight=400',
    'min-request-timeout=1800',
    'service-cluster-ip-range=10.96.0.0/16',
    'service-node-port-range=30000-32767',
    '',
  ].join('\n'),
});
const TEXT = 'text/plain; charset=utf-8';
const QUEUES = '/debug/api_priority_and_fairness/dump_queues';
const KEYS = 'application/jwk-set+json';

const takes = (accept: string, type: string) =>
  accept === '' || accept.includes(type) || accept.includes('*/*');

/** Pages that are made when they are asked for. */
function planPage({ request, info }: Call, world: StageWorld): Plan | Status | undefined {
  const text = TEXTS[info.path]?.replace(
    VERSION.gitVersion.slice(1),
    (world.version ?? VERSION.gitVersion).slice(1),
  );
  if (text !== undefined)
    return takes(request.accept, 'text/plain') ? json(text, TEXT) : mediaRefusal('text/plain');
  switch (info.path) {
    case '/version':
    case '/version/':
      return world.version && request.method === 'GET'
        ? json({ ...VERSION, gitVersion: world.version })
        : undefined;
    case '/openid/v1/jwks':
      return takes(request.accept, KEYS) ? json({ keys: [] }, KEYS) : routeRefusal([KEYS]);
    case '/metrics':
      return json(world.metrics(), METRICS);
    case '/metrics/slis':
      return json(healthMetrics(world), METRICS);
    case QUEUES:
      return json(world.queues(), TEXT);
    default:
      return planHealth(request, world);
  }
}

/** An answer that clients may keep: with its tag, and left out when they have it already. */
function tagged(request: HttpRequest, plan: Extract<Plan, { kind: 'answer' }>, hash: string): Plan {
  const tag = `"${hash}"`;
  const headers = [...(plan.headers ?? []), ['etag', tag] as const];
  const had = headerOf(request, 'if-none-match');
  return had === '*' || had === tag
    ? { kind: 'answer', code: 304, body: '', contentType: '', headers }
    : { ...plan, headers };
}

/** A discovery path that this server has no document for. */
function planUnknown(path: string, isGroup: boolean, apis: readonly AggregatedApi[]): Plan | Status {
  const [, root, group = ''] = path.split('/');
  const aggregated = isGroup ? legacyGroupsOf(apis).find(({ name }) => name === group) : undefined;
  if (aggregated !== undefined) return json({ kind: 'APIGroup', apiVersion: 'v1', ...aggregated });
  // Below a built-in group the 404 comes from go-restful, elsewhere from the multiplexer.
  const isOurs =
    root === 'api' || (root === 'apis' && !isGroup && discoveryOf(`/apis/${group}`, false) !== undefined);
  return isOurs ? noSuchResource() : PAGE_NOT_FOUND;
}

function planDiscovery(
  request: HttpRequest,
  custom: readonly Resource[],
  apis: readonly AggregatedApi[],
): Plan | Status {
  const path = request.path.replace(/\/$/, '');
  const document = discoveryOf(path, false, custom);
  const isGroup = path.startsWith('/apis/') && path.split('/').length === 3;
  if (document === undefined) return planUnknown(path, isGroup, apis);
  const isRouted = path !== '/apis' && !isGroup;
  if (isRouted && request.method !== 'GET') return methodNotAllowed();
  const refusal = isRouted ? routerRefusal(request, false) : undefined;
  if (refusal !== undefined) return refusal;
  const wanted = discoveryMediaType(request.accept, path === '/api' || path === '/apis');
  if (wanted === undefined) return mediaRefusal();
  const others = path === '/apis' ? apis : [];
  if (wanted !== AGGREGATED) return json(withAggregatedGroups(document, others), wanted);
  const whole = withAggregatedGroups(discoveryOf(path, true, custom) as object, others);
  return tagged(
    request,
    { kind: 'answer', code: 200, body: whole, contentType: wanted },
    documentHash(whole),
  );
}

/**
 * Version, OpenAPI, discovery. Where there are no custom resources they are the same in every cluster of the release: none need be asked for
 * it.
 */
export function planDocument(
  request: HttpRequest,
  custom: readonly Resource[] = NO_CUSTOM,
  apis: readonly AggregatedApi[] = [],
): Plan | Status {
  const { path } = request;
  if (path === '/version' || path === '/version/')
    return request.method === 'GET' ? json(VERSION) : methodNotAllowed();
  // Add-ons run discovery as they start, before the OpenAPI code is loaded.
  const openApi = path.startsWith('/openapi/') ? openApiOf(request, custom) : undefined;
  if (openApi === undefined) return planDiscovery(request, custom, apis);
  const { hash, ...answer } = openApi;
  return hash === '' ? { kind: 'answer', ...answer } : tagged(request, { kind: 'answer', ...answer }, hash);
}

/** Answers what is no resource. Anything else is not found. */
export const nonResource: Stage = (call, world) => {
  const { path } = call.info;
  const apis = path.startsWith('/apis') ? world.aggregatedApis() : [];
  const plan = PAGES[path] ?? planPage(call, world) ?? planDocument(call.request, world.custom, apis);
  if (plan === PAGE_NOT_FOUND) return unknownPath(path, world);
  return plan.kind === 'Status' ? plan : { plan };
};
