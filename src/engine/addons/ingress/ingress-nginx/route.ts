/** Where a request goes. Models what nginx does with the configuration of rootfs/etc/nginx/template/nginx.tmpl: server names, locations, redirects, rewrites. */
import { tryPattern } from '../../../../base/pattern/pattern.ts';
import type { WebRequest } from '../../../wires/web.ts';
import { goesToCanary } from './canary.ts';
import { namesFor } from './gateway/attachment.ts';
import { hostOf } from './headers.ts';
import {
  type Backend,
  CATCH_ALL,
  DEFAULT_BACKEND,
  type Location,
  type RoutingTable,
  type Server,
} from './table/types.ts';
import { escaped, type Uri, uriOf } from './uri.ts';

export type Routed =
  /** nginx answers by itself; `redirect` is for codes from 301 to 308. */
  | {
      readonly kind: 'answer';
      readonly code: number;
      readonly redirect: string;
      readonly location: Location | null;
    }
  | {
      readonly kind: 'pass';
      readonly location: Location;
      readonly backend: Backend;
      /** Name of the canary when it was chosen, else empty. */
      readonly alternative: string;
      /** Path with query that the backend is asked for. */
      readonly path: string;
    };

const say = (code: number, location: Location | null = null, redirect = ''): Routed => ({
  kind: 'answer',
  code,
  redirect,
  location,
});

/** `*.shop.example` for `eu.shop.example`: the star stands for one label. */
function wildcardOf(host: string): string {
  const dot = host.indexOf('.');
  return dot > 0 && /^[\w-]+$/.test(host.slice(0, dot)) ? `*${host.slice(dot)}` : '';
}

export function serverFor({ servers }: RoutingTable, host: string): Server | undefined {
  const own = host.startsWith('*') ? undefined : servers.get(host);
  return own ?? servers.get(wildcardOf(host)) ?? servers.get(CATCH_ALL);
}

/** The host as it is counted and logged: what clients make up is `_`. */
export function knownHost(table: RoutingTable, host: string): string {
  const { hosts } = table.gateways;
  if (hosts.size > 0) for (const name of namesFor(host)) if (hosts.has(name)) return name;
  return serverFor(table, host)?.host ?? CATCH_ALL;
}

/** The Secret that a TLS client gets its certificate from; null when the host has no TLS. */
export function certificateFor({ servers }: RoutingTable, host: string): string | null {
  return (servers.get(host) ?? servers.get(wildcardOf(host)))?.certificate ?? null;
}

/** An exact path, else the longest prefix: the way up, segment by segment. `append`: only the path with a slash behind it is there. */
function locationIn(server: Server, path: string): Location | 'append' | undefined {
  const { isRegex, locations, exact, prefixes } = server;
  if (isRegex) return locations.find((each) => tryPattern(`^${each.path}`, 'i')?.test(path));
  const own = exact.get(path) ?? prefixes.get(path);
  if (own !== undefined) return own;
  if (exact.has(`${path}/`) || prefixes.has(`${path}/`)) return 'append';
  for (let end = path.lastIndexOf('/'); end >= 0; end = end === 0 ? -1 : path.lastIndexOf('/', end - 1)) {
    const found = prefixes.get(path.slice(0, end + 1));
    if (found !== undefined) return found;
  }
  return undefined;
}

const NO_TLS_REDIRECT = '/.well-known/acme-challenge';

/** The address with https, when a plain request has to come back with it. */
function secureAddress(
  table: RoutingTable,
  { path, settings }: Location,
  request: WebRequest,
): string | undefined {
  if (request.isTls || path.startsWith(NO_TLS_REDIRECT)) return undefined;
  const host = hostOf(request.host);
  const isDue = settings.forceSslRedirect || (settings.sslRedirect && certificateFor(table, host) !== null);
  if (!isDue) return undefined;
  const tail = settings.preserveTrailingSlash ? request.path : request.path.replace(/\/$/, '');
  return `https://${request.host.split(':', 1)[0] ?? ''}${tail}`;
}

/** What is asked of the backend; undefined when a rewrite leaves nothing. */
function pathBehind(
  { path, settings: { rewriteTarget } }: Location,
  uri: Uri,
  asked: string,
): string | undefined {
  if (rewriteTarget === '' || rewriteTarget === path) return asked;
  const groups = tryPattern(path, 'i')?.find(uri.path);
  if (!groups) return asked;
  const target = rewriteTarget.replace(/\$(\d)/g, (_, digit: string) => groups[Number(digit)] ?? '');
  if (target === '') return undefined;
  return escaped(target) + (uri.query === '' ? '' : `?${uri.query}`);
}

/** The backend itself, or the canary that takes this request; undefined when nobody is there. */
function chosen(
  { backends }: RoutingTable,
  name: string,
  request: WebRequest,
  chance: () => number,
): { readonly backend: Backend; readonly alternative: string } | undefined {
  const primary = backends.get(name);
  if (primary === undefined || primary.endpoints.length === 0) return undefined;
  const canary = backends.get(primary.alternatives[0] ?? '');
  const isShared = canary?.canary && canary.endpoints.length > 0;
  return isShared && goesToCanary(canary.canary, request, chance)
    ? { backend: canary, alternative: canary.name }
    : { backend: primary, alternative: '' };
}

/** `chance` is drawn in [0, 1), once at most, and only where a canary has a weight. */
export function route(table: RoutingTable, request: WebRequest, chance: () => number): Routed {
  const server = serverFor(table, hostOf(request.host));
  const uri = uriOf(request.path);
  if (server === undefined) return say(404);
  if (uri === undefined) return say(400);
  const scheme = request.isTls ? 'https' : 'http';
  if (server.appRoot !== '' && uri.path === '/')
    return say(302, null, `${scheme}://${request.host}${server.appRoot}`);
  const location = locationIn(server, uri.path);
  if (location === 'append') {
    const query = uri.query === '' ? '' : `?${uri.query}`;
    return say(301, null, `${scheme}://${hostOf(request.host)}${escaped(uri.path)}/${query}`);
  }
  if (location === undefined) return say(404);
  const secure = secureAddress(table, location, request);
  if (secure !== undefined) return say(308, location, secure);
  if (location.backend === DEFAULT_BACKEND && !table.backends.has(DEFAULT_BACKEND)) return say(404, location);
  const choice = chosen(table, location.backend, request, chance);
  if (choice === undefined) return say(503, location);
  const path = pathBehind(location, uri, request.path);
  return path === undefined ? say(500, location) : { kind: 'pass', location, path, ...choice };
}
