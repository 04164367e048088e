/** Hosts with their paths, in the making. Models createServers, getBackendServers and mergeAlternativeBackends of internal/ingress/controller/controller.go. */
import type { Ingress } from '../../../../../kube/types/network.ts';
import { DEFAULT_SETTINGS } from './annotations.ts';
import { backendName, type Claim } from './backends.ts';
import type { Cluster } from './cluster.ts';
import {
  type Backend,
  CATCH_ALL,
  type ConfigWarning,
  DEFAULT_BACKEND,
  FAKE_CERTIFICATE,
  type Settings,
} from './types.ts';

export interface DraftLocation {
  readonly path: string;
  readonly type: 'Exact' | 'Prefix';
  backend: string;
  /** Only there because every host has a `/`: the first Ingress with that path takes it over. */
  isDefault: boolean;
  ingress: string;
  settings: Settings;
}

export interface DraftServer {
  readonly host: string;
  readonly locations: DraftLocation[];
  /** By type and path: the first to ask for one has it. */
  readonly byPath: Map<string, DraftLocation>;
  certificate: string | null;
}

/** ImplementationSpecific is Prefix for this controller. */
const typeOf = (pathType: string | undefined) => (pathType === 'Exact' ? 'Exact' : 'Prefix');
const locationKey = (path: string, type: DraftLocation['type']) => `${type} ${path}`;

function addLocation({ locations, byPath }: DraftServer, location: DraftLocation): void {
  locations.push(location);
  byPath.set(locationKey(location.path, location.type), location);
}

function newServer(host: string, backend: string, ingress: string, settings: Settings): DraftServer {
  const server: DraftServer = { host, locations: [], byPath: new Map(), certificate: null };
  addLocation(server, { path: '/', type: 'Prefix', backend, isDefault: true, ingress, settings });
  return server;
}

/** An Ingress without rules takes what no host and no path claims; with rules, its default backend takes what its hosts do not claim. */
function createServers(
  claims: readonly Claim[],
  backends: ReadonlyMap<string, Backend>,
): Map<string, DraftServer> {
  const catchAll = newServer(CATCH_ALL, DEFAULT_BACKEND, '', DEFAULT_SETTINGS);
  catchAll.certificate = FAKE_CERTIFICATE;
  const servers = new Map([[CATCH_ALL, catchAll]]);
  const root = catchAll.locations[0] as DraftLocation;
  for (const { key, ingress, annotated } of claims) {
    if (annotated.canary !== null) continue;
    const { defaultBackend, rules = [] } = ingress.spec ?? {};
    const named = defaultBackend && backendName(ingress.metadata.namespace ?? '', defaultBackend);
    const backend = named !== undefined && backends.has(named) ? named : DEFAULT_BACKEND;
    if (backend !== DEFAULT_BACKEND && rules.length === 0 && root.isDefault) {
      const { rewriteTarget, useRegex, sslRedirect, forceSslRedirect } = root.settings;
      Object.assign(root, { backend, isDefault: false, ingress: key });
      root.settings = { ...annotated.settings, rewriteTarget, useRegex, sslRedirect, forceSslRedirect };
    }
    for (const { host = '' } of rules)
      if (host !== '' && !servers.has(host))
        servers.set(host, newServer(host, backend, key, annotated.settings));
  }
  return servers;
}

/** The Secret with the certificate for a host of an Ingress; what has none that can be used gets the controller's own. */
function certificateFor(
  host: string,
  ingress: Ingress,
  cluster: Cluster,
  complaints: ConfigWarning[],
): string {
  const wanted = host.toLowerCase();
  const name = ingress.spec?.tls?.find(({ hosts }) =>
    hosts?.some((each) => each.toLowerCase() === wanted),
  )?.secretName;
  if (!name) return FAKE_CERTIFICATE;
  const key = `${ingress.metadata.namespace ?? ''}/${name}`;
  const secret = cluster.secrets.get(key);
  if (secret?.data?.['tls.crt'] && secret.data['tls.key']) return key;
  const why =
    secret === undefined
      ? `local SSL certificate ${key} was not found`
      : `secret "${key}" contains no keypair or CA certificate`;
  complaints.push({
    place: 'controller.go:1468',
    text: `Error getting SSL certificate "${key}": ${why}. Using default certificate`,
  });
  return FAKE_CERTIFICATE;
}

function addCertificates(
  claims: readonly Claim[],
  servers: ReadonlyMap<string, DraftServer>,
  cluster: Cluster,
  complaints: ConfigWarning[],
): void {
  for (const { ingress, annotated } of claims) {
    if (annotated.canary !== null || !ingress.spec?.tls?.length) continue;
    for (const { host = '' } of ingress.spec.rules ?? []) {
      const server = servers.get(host);
      if (server?.certificate === null)
        server.certificate = certificateFor(host, ingress, cluster, complaints);
    }
  }
}

interface WantedPath {
  readonly host: string;
  readonly path: string;
  readonly type: DraftLocation['type'];
  /** Name of the backend. */
  readonly backend: string;
}

/** The paths that an Ingress asks for. Those that lead to anything but a Service are left out. */
function pathsOf({ metadata, spec }: Ingress): readonly WantedPath[] {
  return (spec?.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).flatMap(({ path, pathType, backend }) => {
      const name = backend && backendName(metadata.namespace ?? '', backend);
      if (name === undefined) return [];
      return [{ host: host || CATCH_ALL, path: path || '/', type: typeOf(pathType), backend: name }];
    }),
  );
}

function claimPaths(
  { key, ingress, annotated: { settings } }: Claim,
  servers: ReadonlyMap<string, DraftServer>,
  backends: ReadonlyMap<string, Backend>,
): void {
  for (const { host, path, type, backend } of pathsOf(ingress)) {
    const server = (servers.get(host) ?? servers.get(CATCH_ALL)) as DraftServer;
    // What belongs to a canary has no paths of its own.
    if (backends.get(backend)?.canary !== null) continue;
    const own = { backend, isDefault: false, ingress: key, settings };
    const known = server.byPath.get(locationKey(path, type));
    if (known === undefined) addLocation(server, { path, type, ...own });
    else if (known.isDefault) Object.assign(known, own);
  }
}

/** A canary joins the backends of the locations that are meant. One that finds none is given up, and so is one that has paths of its own there. */
function join(
  name: string,
  { locations }: DraftServer,
  backends: Map<string, Backend>,
  isMeant: (location: DraftLocation) => boolean,
): void {
  let hasJoined = false;
  for (const location of locations) {
    const primary = backends.get(location.backend);
    if (primary === undefined) continue;
    if (primary.name === name) return;
    if (primary.canary !== null || !isMeant(location)) continue;
    hasJoined = true;
    const alternatives = [...new Set([...primary.alternatives, name])];
    backends.set(primary.name, { ...primary, alternatives });
  }
  if (!hasJoined) backends.delete(name);
}

/** A canary shares the requests of the same host, path and type. */
function mergeCanary(
  { ingress }: Claim,
  servers: ReadonlyMap<string, DraftServer>,
  backends: Map<string, Backend>,
): void {
  const { defaultBackend } = ingress.spec ?? {};
  const usual = defaultBackend && backendName(ingress.metadata.namespace ?? '', defaultBackend);
  if (usual !== undefined && backends.has(usual))
    join(usual, servers.get(CATCH_ALL) as DraftServer, backends, () => true);
  for (const { host, path, type, backend } of pathsOf(ingress)) {
    const server = servers.get(host);
    if (server !== undefined && backends.has(backend))
      join(backend, server, backends, (location) => location.path === path && location.type === type);
  }
}

/** All hosts with their paths; canaries are noted in `backends`. */
export function serversOf(
  claims: readonly Claim[],
  backends: Map<string, Backend>,
  cluster: Cluster,
  complaints: ConfigWarning[],
): ReadonlyMap<string, DraftServer> {
  const servers = createServers(claims, backends);
  addCertificates(claims, servers, cluster, complaints);
  for (const claim of claims) claimPaths(claim, servers, backends);
  const canaries = claims.filter(({ annotated }) => annotated.canary !== null);
  if (canaries.length < claims.length) for (const canary of canaries) mergeCanary(canary, servers, backends);
  return servers;
}
