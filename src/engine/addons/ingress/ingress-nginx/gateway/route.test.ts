import { describe, expect, it, test } from 'vitest';
import type { WebRequest } from '../../../../wires/web.ts';
import { served, serviceOf, sliceOf } from '../testing/cluster.ts';
import { gatewayOf, gatewayTable, HTTP, httpRoute } from '../testing/gateways.ts';
import { filterHeaders } from './filters.ts';
import type { HttpRoute, HttpRouteRule, Listener, ReferenceGrant } from './objects.ts';
import { routeByGateway } from './route.ts';

const to = (name: string, more: Partial<HttpRouteRule> = {}): HttpRouteRule => ({
  backendRefs: [{ name, port: 80 }],
  ...more,
});
const below = (value: string) => ({ path: { type: 'PathPrefix', value } });

const SERVICES = ['web', 'cart', 'next'].flatMap((name, i) => served(name, `10.244.1.${i + 1}`));

function tableOf(
  routes: readonly HttpRoute[],
  listeners: readonly Listener[] = [HTTP],
  grants: readonly ReferenceGrant[] = [],
) {
  const objects = [...SERVICES, serviceOf('empty'), sliceOf('empty', [])];
  const labelsOf = (namespace: string): Readonly<Record<string, string>> =>
    namespace === 'team' ? { door: 'open' } : {};
  const gateways = [gatewayOf('door', ...listeners)];
  const ports = { HTTP: listeners[0]?.port ?? 80, HTTPS: 443 };
  return gatewayTable(objects, { gateways, routes, grants, labelsOf, ports });
}

function ask(
  table: ReturnType<typeof tableOf>,
  url: string,
  more: Partial<WebRequest> = {},
  chance = 0.5,
  port = 80,
): string {
  const [, host = '', path = '/'] = /^([^/]*)(.*)$/.exec(url) ?? [];
  const request: WebRequest = { method: 'GET', host, path, headers: [], body: '', ...more };
  const routed = routeByGateway(table, port, request, () => chance);
  if (routed === undefined) return 'nobody';
  if (routed.kind === 'answer') return `${routed.code} ${routed.redirect}`.trim();
  return `${routed.backend.service.split('/')[1]} ${routed.request.path}`;
}

describe('HTTPRoute', () => {
  it('prefers exact paths, then the longest prefix, a method, more headers, more parameters, and the first rule', () => {
    const table = tableOf([
      httpRoute('shop', [
        to('web'),
        to('cart', { matches: [below('/cart')] }),
        to('next', { matches: [{ path: { type: 'Exact', value: '/cart/old' } }] }),
        to('next', { matches: [{ ...below('/cart'), method: 'POST' }] }),
        to('web', { matches: [{ ...below('/cart'), headers: [{ name: 'X-Team', value: 'a' }] }] }),
        to('next', { matches: [{ ...below('/'), queryParams: [{ name: 'new', value: '1' }] }] }),
        to('cart', { matches: [below('/')] }),
      ]),
    ]);
    expect(ask(table, 'a.example/other')).toBe('web /other');
    expect(ask(table, 'a.example/cart/x')).toBe('cart /cart/x');
    expect(ask(table, 'a.example/carton')).toBe('web /carton');
    expect(ask(table, 'a.example/cart/old')).toBe('next /cart/old');
    const team = [['x-team', 'a']] as const;
    expect(ask(table, 'a.example/cart', { headers: team })).toBe('web /cart');
    expect(ask(table, 'a.example/cart', { headers: team, method: 'POST' })).toBe('next /cart');
    expect(ask(table, 'a.example/x?old=0&new=1')).toBe('next /x?old=0&new=1');
  });

  it('is for the hosts that it shares with the listener', () => {
    const listeners = [
      { ...HTTP, hostname: '*.example' },
      { ...HTTP, name: 'one', hostname: 'one.example' },
    ];
    const table = tableOf(
      [
        httpRoute('all', [to('web')]),
        httpRoute('deep', [to('cart')], { hostnames: ['*.shop.example', 'else.test'] }),
      ],
      listeners,
    );
    expect(ask(table, 'x.example/')).toBe('web /');
    expect(ask(table, 'a.b.shop.example/')).toBe('cart /');
    expect(ask(table, 'one.example/')).toBe('web /');
    expect(ask(table, 'else.test/')).toBe('nobody');
    expect(ask(table, 'x.example/', { isTls: true })).toBe('nobody');
  });

  it('needs to be let in by the listener, and by the namespace of the Service', () => {
    const foreign = httpRoute(
      'far',
      [to('web', { backendRefs: [{ name: 'web', namespace: 'default', port: 80 }] })],
      {},
      'team',
    );
    expect(ask(tableOf([foreign]), 'x.example/')).toBe('nobody');
    const selector = { matchLabels: { door: 'open' } };
    const open: Listener = { ...HTTP, allowedRoutes: { namespaces: { from: 'Selector', selector } } };
    expect(ask(tableOf([foreign], [open]), 'x.example/')).toBe('500');
    const grant: ReferenceGrant = {
      apiVersion: 'gateway.networking.k8s.io/v1',
      kind: 'ReferenceGrant',
      metadata: { name: 'far', namespace: 'default' },
      spec: {
        from: [{ group: 'gateway.networking.k8s.io', kind: 'HTTPRoute', namespace: 'team' }],
        to: [{ group: '', kind: 'Service' }],
      },
    };
    expect(ask(tableOf([foreign], [open], [grant]), 'x.example/')).toBe('web /');
  });

  it('shares by weight; what leads nowhere fails with 500, and what has no endpoints with 503', () => {
    const refs = [
      { name: 'web', port: 80, weight: 90 },
      { name: 'next', port: 80, weight: 10 },
      { name: 'cart', port: 80, weight: 0 },
    ];
    const table = tableOf([httpRoute('shop', [{ backendRefs: refs }])]);
    expect([0, 0.899, 0.9, 0.999].map((chance) => ask(table, 'x/', {}, chance))).toEqual([
      'web /',
      'web /',
      'next /',
      'next /',
    ]);
    const lost = tableOf([httpRoute('shop', [to('missing', { matches: [below('/a')] }), to('empty')])]);
    expect(ask(lost, 'x/a')).toBe('500');
    expect(ask(lost, 'x/b')).toBe('503');
  });
});

describe('filters', () => {
  const rewrite = (prefix: string, replacePrefixMatch: string) =>
    tableOf([
      httpRoute('shop', [
        to('web', {
          matches: [below(prefix)],
          filters: [
            { type: 'URLRewrite', urlRewrite: { path: { type: 'ReplacePrefixMatch', replacePrefixMatch } } },
          ],
        }),
      ]),
    ]);

  // The table in the documentation of HTTPPathModifier.
  test.each([
    ['/foo/bar', '/foo', '/xyz', '/xyz/bar'],
    ['/foo/bar', '/foo', '/xyz/', '/xyz/bar'],
    ['/foo/bar', '/foo/', '/xyz', '/xyz/bar'],
    ['/foo/bar', '/foo/', '/xyz/', '/xyz/bar'],
    ['/foo', '/foo', '/xyz', '/xyz'],
    ['/foo/', '/foo', '/xyz', '/xyz/'],
    ['/foo/bar', '/foo', '', '/bar'],
    ['/foo/', '/foo', '', '/'],
    ['/foo', '/foo', '', '/'],
    ['/foo/', '/foo', '/', '/'],
    ['/foo', '/foo', '/', '/'],
  ])('%s below %s, replaced by "%s", is %s', (path, prefix, replaced, wanted) => {
    expect(ask(rewrite(prefix, replaced), `x${path}?a=1`)).toBe(`web ${wanted}?a=1`);
  });

  it('redirects, with the port only where it is not the usual one', () => {
    const redirect = (requestRedirect: object, port = 80) => {
      const filters = [{ type: 'RequestRedirect', requestRedirect }];
      const table = tableOf([httpRoute('shop', [{ filters }])], [{ ...HTTP, port }]);
      return ask(table, 'x.example:30080/a?b=1', {}, 0.5, port);
    };
    expect(redirect({ scheme: 'https', statusCode: 301 })).toBe('301 https://x.example/a?b=1');
    expect(redirect({ hostname: 'y.example' }, 8080)).toBe('302 http://y.example:8080/a?b=1');
    expect(redirect({ path: { type: 'ReplaceFullPath', replaceFullPath: '/new' } })).toBe(
      '302 http://x.example/new?b=1',
    );
  });

  it('sets, adds and removes headers, and fails what it does not know', () => {
    const headers = [
      ['A', '1'],
      ['B', '2'],
      ['C', '3'],
    ] as const;
    const filter = { set: [{ name: 'a', value: '9' }], add: [{ name: 'b', value: '8' }], remove: ['c'] };
    expect(filterHeaders(headers, filter)).toEqual([
      ['B', '2,8'],
      ['a', '9'],
    ]);
    const table = tableOf([httpRoute('shop', [to('web', { filters: [{ type: 'ExtensionRef' }] })])]);
    expect(ask(table, 'x/')).toBe('500');
  });
});
