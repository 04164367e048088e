/** The routes of Ingresses and HTTPRoutes in one form, and which of them serves a request. */
import { lookupTable } from '../../../base/lookup.ts';
import { type Field, fieldsAt, stringIn } from '../../../kube/relations/fields.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { namespaceOf } from '../../objects.ts';
import { perSnapshot } from '../../snapshot.ts';

export const INGRESSES = 'ingresses.networking.k8s.io';
export const HTTP_ROUTES = 'httproutes.gateway.networking.k8s.io';

export interface Route {
  readonly owner: KeyedObject;
  /** Empty for any host. */
  readonly host: string;
  readonly hostField: string;
  readonly path: string;
  readonly pathField: string;
  readonly match: 'exact' | 'prefix' | 'pattern' | 'default';
  /** The path of the field that names the Service. */
  readonly backendField: string;
  readonly namespace: string;
  readonly service: string;
  /** A number or a name. */
  readonly port: unknown;
}

const NGINX = 'nginx.ingress.kubernetes.io';

function ingressRoutes(owner: KeyedObject): readonly Route[] {
  const root = { path: '', value: owner.object };
  const { annotations = {} } = owner.object.metadata;
  const isPattern =
    annotations[`${NGINX}/use-regex`] === 'true' || annotations[`${NGINX}/rewrite-target`] !== undefined;
  const backendIn = (service: Field) => {
    const port = fieldsAt(service, 'port')[0]?.value;
    return {
      owner,
      backendField: service.path,
      namespace: namespaceOf(owner),
      service: stringIn(service, 'name') ?? '',
      port: port?.['number'] ?? port?.['name'],
    };
  };
  const routes = fieldsAt(root, 'spec.rules[]').flatMap((rule) =>
    fieldsAt(rule, 'http.paths[]').flatMap((path) =>
      fieldsAt(path, 'backend.service').map(
        (service): Route => ({
          ...backendIn(service),
          host: stringIn(rule, 'host') ?? '',
          hostField: `${rule.path}.host`,
          path: stringIn(path, 'path') ?? '/',
          pathField: `${path.path}.path`,
          match: isPattern ? 'pattern' : path.value['pathType'] === 'Exact' ? 'exact' : 'prefix',
        }),
      ),
    ),
  );
  const fallbacks = fieldsAt(root, 'spec.defaultBackend.service').map(
    (service): Route => ({
      ...backendIn(service),
      host: '',
      hostField: '',
      path: '/',
      pathField: '',
      match: 'default',
    }),
  );
  return [...routes, ...fallbacks];
}

const MATCHES: Readonly<Record<string, Route['match']>> = lookupTable({
  Exact: 'exact',
  RegularExpression: 'pattern',
});

function httpRoutes(owner: KeyedObject): readonly Route[] {
  const [spec] = fieldsAt({ path: '', value: owner.object }, 'spec');
  if (spec === undefined) return [];
  const { hostnames } = spec.value;
  const hosts = Array.isArray(hostnames) && hostnames.length > 0 ? hostnames.map(String) : [''];
  return fieldsAt(spec, 'rules[]').flatMap((rule) => {
    const paths = fieldsAt(rule, 'matches[].path');
    const backends = fieldsAt(rule, 'backendRefs[]').filter(({ value }) => value['weight'] !== 0);
    return hosts.flatMap((host, i) =>
      (paths.length === 0 ? [undefined] : paths).flatMap((path) =>
        backends.map(
          (backend): Route => ({
            owner,
            host,
            hostField: `spec.hostnames[${i}]`,
            path: stringIn(path, 'value') ?? '/',
            pathField: `${path?.path}.value`,
            match: MATCHES[stringIn(path, 'type') ?? ''] ?? 'prefix',
            backendField: backend.path,
            namespace: stringIn(backend, 'namespace') ?? namespaceOf(owner),
            service: stringIn(backend, 'name') ?? '',
            port: backend.value['port'],
          }),
        ),
      ),
    );
  });
}

export const allRoutes = perSnapshot(({ objects }): readonly Route[] => [
  ...objects.list(HTTP_ROUTES).flatMap(httpRoutes),
  ...objects.list(INGRESSES).flatMap(ingressRoutes),
]);

export const matchesHost = ({ host }: Route, asked: string): boolean =>
  host === '' || host === asked || (host.startsWith('*.') && asked.endsWith(host.slice(1)));

/** A pattern counts as matching if its literal start does: running a user's expression here could hang the page. */
function matchesPath({ path, match }: Route, asked: string): boolean {
  if (match === 'exact') return path === asked;
  if (match === 'pattern') return asked.startsWith(/^[\w/-]*/.exec(path)?.[0].replace(/\/$/, '') ?? '');
  return `${asked}/`.startsWith(path.endsWith('/') ? path : `${path}/`);
}

const rankOf = ({ host, path, match }: Route): number =>
  match === 'default' ? -1 : (host === '' ? 0 : 10_000) + path.length * 2 + (match === 'exact' ? 1 : 0);

/** The most specific routes for a request. There are several where traffic is split between backends. */
export function routesFor(routes: readonly Route[], host: string, path: string): readonly Route[] {
  const hasOwnHost = routes.some((route) => route.host !== '' && matchesHost(route, host));
  const matching = routes.filter(
    (route) =>
      matchesHost(route, host) &&
      matchesPath(route, path) &&
      (!hasOwnHost || route.host !== '' || route.match === 'default'),
  );
  const best = Math.max(...matching.map(rankOf));
  return matching.filter((route) => rankOf(route) === best);
}
