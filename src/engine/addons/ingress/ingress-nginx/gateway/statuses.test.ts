import { expect, test } from 'vitest';
import { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { Condition, KubeObject } from '../../../../../kube/json/value.ts';
import { keyOf } from '../../../../../kube/json/value.ts';
import { served } from '../testing/cluster.ts';
import { CLASS, gatewayOf, HTTP, httpRoute, sourcesOf } from '../testing/gateways.ts';
import type { Gateway, GatewayCaches, HttpRoute, Listener, ParentStatus } from './objects.ts';
import { statusesDue } from './statuses.ts';
import { claimsOf } from './table.ts';

const NOON = '2026-01-05T12:00:00Z';
const LATER = '2026-01-05T13:00:00Z';
const PLACES = [{ ip: '192.0.2.10' }];

const storeOf = <T extends KubeObject>(objects: readonly T[]) =>
  SortedMap.from(objects.map((object) => [keyOf(object), object] as const));

/** What has to be written for these Gateways and routes. */
function due(gateways: readonly Gateway[], routes: readonly HttpRoute[], places = PLACES, now = NOON) {
  const caches: GatewayCaches = {
    classes: storeOf([CLASS]),
    gateways: storeOf(gateways),
    routes: storeOf(routes),
    grants: SortedMap.empty(),
    namespaces: SortedMap.empty(),
  };
  const claims = claimsOf(sourcesOf(served('web', '10.244.1.1'), { gateways, routes }));
  return statusesDue(caches, claims, { controllerName: CLASS.spec.controllerName, places, now });
}

const conditionSummaries = (conditions: readonly Condition[] = []) =>
  conditions.map(({ type, status, reason }) => `${type}=${status} ${reason}`);
const gatewayDue = (gateway: Gateway, places = PLACES) =>
  due([gateway], [], places).find(({ kind }) => kind === 'Gateway') as Gateway;
const toWeb = [{ backendRefs: [{ name: 'web', port: 80 }] }];

/** The conditions of a route at its only Gateway. */
function routeWords(route: HttpRoute, listener: Listener = HTTP): readonly string[] {
  const found = due([gatewayOf('door', listener)], [route]).find(({ kind }) => kind === 'HTTPRoute');
  return conditionSummaries((found as HttpRoute).status?.parents?.[0]?.conditions);
}

test('a Gateway says whether it is accepted, where it is reached, and how many routes each listener has', () => {
  const gateway = gatewayOf('door', HTTP);
  const routes = [httpRoute('a', toWeb), httpRoute('b', toWeb)];
  const { status } = due([gateway], routes).find(({ kind }) => kind === 'Gateway') as Gateway;
  expect(status?.addresses).toEqual([{ type: 'IPAddress', value: '192.0.2.10' }]);
  expect(conditionSummaries(status?.conditions)).toEqual([
    'Accepted=True Accepted',
    'Programmed=True Programmed',
  ]);
  expect(status?.listeners?.[0]?.attachedRoutes).toBe(2);
  expect(conditionSummaries(gatewayDue(gateway, []).status?.conditions)).toContain(
    'Programmed=False AddressNotAssigned',
  );
});

test.each([
  [{ ...HTTP, protocol: 'TCP' }, 'Accepted=False UnsupportedProtocol'],
  [{ ...HTTP, port: 8080 }, 'Accepted=False PortUnavailable'],
  [{ ...HTTP, port: 443, protocol: 'HTTPS' }, 'ResolvedRefs=False InvalidCertificateRef'],
  [
    { ...HTTP, port: 443, protocol: 'HTTPS', tls: { certificateRefs: [{ name: 'x', namespace: 'far' }] } },
    'ResolvedRefs=False RefNotPermitted',
  ],
])('the listener %j says %s, and no Gateway is programmed for it', (listener, words) => {
  const { status } = gatewayDue(gatewayOf('door', listener));
  expect(conditionSummaries(status?.listeners?.[0]?.conditions)).toContain(words);
  expect(conditionSummaries(status?.conditions)).toEqual([
    'Accepted=False ListenersNotValid',
    'Programmed=False Invalid',
  ]);
});

test('of two Gateways with the same listener the older one has it', () => {
  const found = due([gatewayOf('a', HTTP), gatewayOf('b', HTTP)], []);
  const conflicts = found.flatMap(({ kind, metadata, ...rest }) =>
    kind === 'Gateway'
      ? [
          `${metadata.name} ${conditionSummaries((rest as Pick<Gateway, 'status'>).status?.listeners?.[0]?.conditions)[1]}`,
        ]
      : [],
  );
  expect(conflicts).toEqual(['a Conflicted=False NoConflicts', 'b Conflicted=True HostnameConflict']);
});

test('a route says whether a listener takes it, and whether its backends are there', () => {
  const good = ['Accepted=True Accepted', 'ResolvedRefs=True ResolvedRefs'];
  expect(routeWords(httpRoute('a', toWeb))).toEqual(good);
  const elsewhere = { parentRefs: [{ name: 'door', sectionName: 'tls' }] };
  expect(routeWords(httpRoute('a', toWeb, elsewhere))[0]).toBe('Accepted=False NoMatchingParent');
  expect(routeWords(httpRoute('a', toWeb, {}, 'far'))[0]).toBe('Accepted=False NotAllowedByListeners');
  const hosts = { hostnames: ['else.test'] };
  const narrow = { ...HTTP, hostname: '*.example' };
  expect(routeWords(httpRoute('a', toWeb, hosts), narrow)[0]).toBe(
    'Accepted=False NoMatchingListenerHostname',
  );
  const to = (ref: object) => httpRoute('a', [{ backendRefs: [{ name: 'web', port: 80, ...ref }] }]);
  expect(routeWords(to({ name: 'gone' }))[1]).toBe('ResolvedRefs=False BackendNotFound');
  expect(routeWords(to({ port: 81 }))[1]).toBe('ResolvedRefs=False BackendNotFound');
  expect(routeWords(to({ kind: 'Pod' }))[1]).toBe('ResolvedRefs=False InvalidKind');
  expect(routeWords(to({ namespace: 'far' }))[1]).toBe('ResolvedRefs=False RefNotPermitted');
  const strange = { ...toWeb[0], filters: [{ type: 'RequestMirror' }] };
  expect(routeWords(httpRoute('a', [strange]))[0]).toBe('Accepted=False UnsupportedValue');
  expect(routeWords(httpRoute('a', [strange, ...toWeb]))).toEqual([
    ...good,
    'PartiallyInvalid=True UnsupportedValue',
  ]);
});

test('what is written is written once, times stay, and other controllers keep their words', () => {
  const foreign: ParentStatus = {
    parentRef: { name: 'other' },
    controllerName: 'example.com/x',
    conditions: [],
  };
  const route = { ...httpRoute('a', toWeb), status: { parents: [foreign] } };
  const [, gateway, written] = due([gatewayOf('door', HTTP)], [route]) as [KubeObject, Gateway, HttpRoute];
  expect(written.status?.parents?.map(({ controllerName }) => controllerName)).toEqual([
    'example.com/x',
    'k8s.io/ingress-nginx',
  ]);
  expect(due([gateway], [written], PLACES, LATER).map(({ kind }) => kind)).toEqual(['GatewayClass']);
  const left = { ...written, spec: { ...written.spec, parentRefs: [] } };
  const [, , last] = due([gateway], [left], PLACES, LATER) as [KubeObject, Gateway, HttpRoute];
  expect(last.status?.parents).toEqual([foreign]);
});
