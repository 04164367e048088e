/** From the objects of the cluster to the table of routes. Models getConfiguration of internal/ingress/controller/controller.go; Gateways and their routes come beside Ingresses. */
import { textOfBase64 } from '../../../../../base/encoding/base64.ts';
import { Hasher, hashToHex } from '../../../../../base/hashing/hash.ts';
import type { Ingress } from '../../../../../kube/types/network.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import {
  buildGateways,
  claimsOf,
  type GatewayClaims,
  type GatewayTable,
  NO_GATEWAYS,
  ranked as byAge,
} from '../gateway/table.ts';
import { readAnnotations } from './annotations.ts';
import { backendsOf, type Claim, defaultBackendOf } from './backends.ts';
import { type ClassFlags, classOf } from './classes.ts';
import { type Caches, type Cluster, clusterOf } from './cluster.ts';
import { buildLocations } from './locations.ts';
import { serversOf } from './servers.ts';
import type { Backend, ConfigWarning, RoutingTable, Server } from './types.ts';

export interface BuiltTable {
  readonly table: RoutingTable;
  readonly complaints: readonly ConfigWarning[];
  /** Why nginx would refuse the configuration, all of it; empty when it takes it. */
  readonly mistake: string;
  /** Undefined where nobody has installed the Gateway API. */
  readonly claims: GatewayClaims | undefined;
}

export interface TableFlags extends ClassFlags {
  /** Only Ingresses of this namespace; empty for all. */
  readonly watchNamespace: string;
  /** namespace/name of the Service that answers what nobody claims; empty: the controller does, with 404. */
  readonly defaultBackendService: string;
  readonly httpPort: number;
  readonly httpsPort: number;
}

export const EMPTY_TABLE: RoutingTable = {
  servers: new Map(),
  backends: new Map(),
  gateways: NO_GATEWAYS,
  certificates: new Map(),
  configuration: '',
};

/** The oldest first; of two that are equally old the one that comes later in the alphabet. */
function ranked(a: readonly [string, Ingress], b: readonly [string, Ingress]): number {
  const [since, other] = [a[1].metadata.creationTimestamp ?? '', b[1].metadata.creationTimestamp ?? ''];
  if (since !== other) return since < other ? -1 : 1;
  return a[0] > b[0] ? -1 : 1;
}

const serverSignature = ({ host, appRoot, locations }: Server) => JSON.stringify([host, appRoot, locations]);

export const isWatched = ({ metadata }: KubeObject, { watchNamespace }: TableFlags): boolean =>
  watchNamespace === '' || metadata.namespace === watchNamespace;

/** Whether the controller looks after an Ingress at all. */
export function isOurs(ingress: Ingress, classes: Caches['classes'], flags: TableFlags): boolean {
  return isWatched(ingress, flags) && 'name' in classOf(ingress, classes, flags);
}

/** What Gateways of this controller and their routes come to. */
export function gatewayClaims(cluster: Cluster, flags: TableFlags): GatewayClaims | undefined {
  const { gatewayApi } = cluster;
  if (gatewayApi === undefined) return undefined;
  const { classes, gateways, routes, grants, namespaces } = gatewayApi;
  const isWanted = (object: KubeObject) => isWatched(object, flags);
  return claimsOf({
    gateways: [...gateways.values()]
      .filter(
        (gateway) =>
          isWanted(gateway) &&
          classes.get(gateway.spec.gatewayClassName)?.spec.controllerName === flags.controllerClass,
      )
      .sort(byAge),
    routes: [...routes.values()].filter(isWanted),
    grants: [...grants.values()],
    cluster,
    labelsOf: (namespace) => namespaces.get(namespace)?.metadata.labels,
    ports: { HTTP: flags.httpPort, HTTPS: flags.httpsPort },
  });
}

/** The backends of routes join those of Ingresses, and what they ask for is part of the configuration. */
function addClaims({ doors, routes }: GatewayClaims, backends: Map<string, Backend>, hasher: Hasher): void {
  for (const { listener, problem } of [...doors.values()].flat())
    if (problem === null) hasher.text(JSON.stringify(listener));
  for (const { route, entries } of routes) {
    hasher.text(JSON.stringify(route.spec));
    for (const { name, service, endpoints } of entries.flatMap((entry) => entry.backends))
      backends.set(name, { name, service, endpoints, canary: null, alternatives: [] });
  }
}

function certificatesOf(
  servers: RoutingTable['servers'],
  { ports }: GatewayTable,
  { secrets }: Cluster,
): RoutingTable['certificates'] {
  const keys = [
    ...[...servers.values()].flatMap(({ certificate }) => certificate ?? []),
    ...[...ports.values()].flatMap(({ certificates }) => [...certificates.values()]),
  ];
  return new Map(keys.map((key) => [key, textOfBase64(secrets.get(key)?.data?.['tls.crt'] ?? '')]));
}

export function buildTable(caches: Caches, flags: TableFlags): BuiltTable {
  const cluster = clusterOf(caches);
  const complaints: ConfigWarning[] = [];
  const claims = [...caches.ingresses]
    .filter(([, ingress]) => isOurs(ingress, caches.classes, flags))
    .sort(ranked)
    .map(([key, ingress]): Claim => ({ key, ingress, annotated: readAnnotations(ingress, caches.config) }));
  for (const { annotated } of claims) complaints.push(...annotated.complaints);
  const backends = backendsOf(claims, cluster, complaints);
  const hasher = new Hasher();
  const servers = new Map<string, Server>();
  let mistake = '';
  for (const [host, draft] of serversOf(claims, backends, cluster, complaints)) {
    const laid = buildLocations(draft);
    if (mistake === '') mistake = laid.mistake;
    hasher.text(serverSignature(laid.server));
    servers.set(host, laid.server);
  }
  const usual = defaultBackendOf(flags.defaultBackendService, cluster);
  if (usual !== undefined) backends.set(usual.name, usual);
  const byGateways = gatewayClaims(cluster, flags);
  if (byGateways !== undefined) addClaims(byGateways, backends, hasher);
  const gateways = byGateways === undefined ? NO_GATEWAYS : buildGateways(byGateways);
  const certificates = certificatesOf(servers, gateways, cluster);
  return {
    table: { servers, backends, gateways, certificates, configuration: hashToHex(hasher.value()) },
    complaints,
    mistake,
    claims: byGateways,
  };
}
