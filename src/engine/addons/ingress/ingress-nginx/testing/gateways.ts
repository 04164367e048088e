/** Gateways and HTTPRoutes for tests, in few words. */
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { Gateway, GatewayClass, HttpRoute, HttpRouteRule, Listener } from '../gateway/objects.ts';
import { buildGateways, claimsOf, type GatewaySources, type GatewayTable } from '../gateway/table.ts';
import { clusterOf } from '../table/cluster.ts';
import { cachesOf } from './cluster.ts';

const API = 'gateway.networking.k8s.io/v1';

export const CLASS: GatewayClass = {
  apiVersion: API,
  kind: 'GatewayClass',
  metadata: { name: 'nginx', generation: 1 },
  spec: { controllerName: 'k8s.io/ingress-nginx' },
};

export const HTTP: Listener = { name: 'http', port: 80, protocol: 'HTTP' };

export const gatewayOf = (name: string, ...listeners: readonly Listener[]): Gateway => ({
  apiVersion: API,
  kind: 'Gateway',
  metadata: { name, namespace: 'default', generation: 1 },
  spec: { gatewayClassName: 'nginx', listeners },
});

/** For the Gateway `door`. */
export function httpRoute(
  name: string,
  rules: readonly HttpRouteRule[],
  more: Partial<HttpRoute['spec']> = {},
  namespace = 'default',
): HttpRoute {
  return {
    apiVersion: API,
    kind: 'HTTPRoute',
    metadata: { name, namespace, generation: 1, creationTimestamp: '2026-01-05T12:00:00Z' },
    spec: { parentRefs: [{ name: 'door', namespace: 'default' }], rules, ...more },
  };
}

/** Of a Gateway `door` unless it is said otherwise. `objects`: Services, EndpointSlices and Secrets. */
export function sourcesOf(objects: readonly KubeObject[], more: Partial<GatewaySources>): GatewaySources {
  return {
    gateways: [gatewayOf('door', HTTP)],
    routes: [],
    grants: [],
    cluster: clusterOf(cachesOf(objects)),
    labelsOf: () => ({}),
    ports: { HTTP: 80, HTTPS: 443 },
    ...more,
  };
}

export const gatewayTable = (objects: readonly KubeObject[], more: Partial<GatewaySources>): GatewayTable =>
  buildGateways(claimsOf(sourcesOf(objects, more)));
