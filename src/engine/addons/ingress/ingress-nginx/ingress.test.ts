import { describe, expect, it, test } from 'vitest';
import type { Ingress } from '../../../../kube/types/network.ts';
import type { Event } from '../../../../kube/types/event.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { runUntil } from '../../../sim/testing/harness.ts';
import { ingressOf, NGINX_CLASS, served, serviceOf, sliceOf } from './testing/cluster.ts';
import { CLASS, gatewayOf, HTTP, httpRoute } from './testing/gateways.ts';
import { ownName, SECOND, createHarness, type HarnessOptions } from './testing/harness.ts';

const WEB = served('web', '10.244.1.11', '10.244.1.12');
const SHOP = ingressOf('shop', { rules: { 'shop.example': { '/': 'web' } } });
const BOTH = { '10.244.1.11': ownName('a'), '10.244.1.12': ownName('b') };

function play(words: Partial<HarnessOptions>, untilInSeconds = 20) {
  const stage = createHarness({ objects: [NGINX_CLASS, ...WEB, SHOP], backends: BOTH, ...words });
  runUntil(stage.simulator, untilInSeconds * SECOND);
  return stage;
}

const accessLines = (lines: readonly string[]) => lines.filter((line) => line.includes('HTTP/1.1" '));

describe('requests', () => {
  it('are shared by the endpoints in turn, with headers that say who asked', () => {
    const seen: string[] = [];
    const tells = (name: string) => (request: Parameters<ReturnType<typeof ownName>>[0]) => {
      seen.push(request.headers.map(([key, value]) => `${key}: ${value}`).join('\n'));
      return { code: 200, headers: [], body: name };
    };
    const headers = [
      ['Connection', 'close'],
      ['User-Agent', 'test'],
    ] as const;
    const { got } = play({
      backends: { '10.244.1.11': tells('a'), '10.244.1.12': tells('b') },
      asks: [5, 6, 7, 8].map((atSeconds) => ({ atSeconds, headers })),
    });
    const bodies = got.map((one) => one?.response?.body);
    expect(['abab', 'baba']).toContain(bodies.join(''));
    expect(seen[0]).toMatch(
      /^Host: shop\.example\nX-Request-ID: [0-9a-f]{32}\nX-Real-IP: 198\.51\.100\.7\nX-Forwarded-For: 198\.51\.100\.7\n/,
    );
    expect(seen[0]).toContain('User-Agent: test');
    expect(seen[0]).not.toContain('Connection');
  });

  it('are told that an ExternalName backend is not simulated', () => {
    const alias = { ...serviceOf('web'), spec: { type: 'ExternalName', externalName: 'shop.example' } };
    const { got, logs } = play({ objects: [NGINX_CLASS, alias, SHOP], asks: [{ atSeconds: 5 }] });
    expect(got[0]?.response?.body).toMatch(/503.*ExternalName are not simulated/s);
    expect(logs().join('\n')).toContain('is of type ExternalName');
  });

  it('get 404 without a rule, 502 where nobody listens, 503 without endpoints, 504 from who is silent', () => {
    const rules = { '/empty': 'empty', '/down': 'down', '/silent': 'silent', '/gone': 'gone' };
    const annotations = { 'proxy-read-timeout': '3', 'proxy-connect-timeout': '2' };
    const objects = [
      NGINX_CLASS,
      serviceOf('empty'),
      sliceOf('empty', []),
      ...served('down', '10.244.1.21'),
      ...served('silent', '10.244.1.22'),
      ...served('gone', '10.244.1.23'),
      ingressOf('shop', { annotations, rules: { 'shop.example': rules } }),
    ];
    const { got, logs } = play({
      objects,
      backends: { '10.244.1.22': () => 'silence' },
      silent: ['10.244.1.23'],
      asks: ['/else', '/down', '/empty', '/silent', '/gone'].map((path) => ({ atSeconds: 5, path })),
    });
    expect(got.map((one) => one?.said)).toEqual(['404', '502', '503', '504', '504']);
    expect(got.map((one) => Math.round(((one?.atUs ?? 0) / SECOND - 5) * 10) / 10)).toEqual([0, 0, 0, 9, 6]);
    expect(got[2]?.response?.body).toContain('<h1>503 Service Temporarily Unavailable</h1>');
    const lines = logs().join('\n');
    expect(lines).toContain(
      'connect() failed (111: Connection refused) while connecting to upstream, client: 198.51.100.7',
    );
    expect(lines).toContain('upstream timed out (110: Operation timed out) while reading response header');
    expect(lines).toMatch(
      /\[default-down-80\] \[\] 10\.244\.1\.21:8080, 10\.244\.1\.21:8080, 10\.244\.1\.21:8080 0, 0, 0 0\.00\d, 0\.00\d, 0\.00\d 502, 502, 502 /,
    );
  });

  it('go to the next endpoint when one is gone, but not twice when that could do something twice', () => {
    const backends = { '10.244.1.11': () => 'close' as const, '10.244.1.12': ownName('b') };
    const asks = ['GET', 'GET', 'POST', 'POST'].map((method, i) => ({ atSeconds: 5 + i, method }));
    const { got } = play({ backends, asks });
    expect(got.slice(0, 2).map((one) => one?.said)).toEqual(['200', '200']);
    expect(new Set(got.slice(2).map((one) => one?.said))).toEqual(new Set(['200', '502']));
  });

  it('are given up with the client, and logged as 499', () => {
    const { logs } = play({
      backends: { '10.244.1.11': () => 'silence', '10.244.1.12': () => 'silence' },
      asks: [{ atSeconds: 5, patienceInSeconds: 2 }],
    });
    expect(accessLines(logs())).toEqual([expect.stringMatching(/ 499 0 .* 2\.\d{3} \[default-web-80\]/)]);
  });

  it('keep connections to backends open for a minute', () => {
    const { simulator, logs } = play({ asks: [5, 6, 7, 8].map((atSeconds) => ({ atSeconds })) }, 30);
    const hops = (label: string) =>
      simulator.trace
        .events(0)
        .filter((event) => event.kind === 'hop' && event.from === 'ingress' && event.label.startsWith(label));
    expect(accessLines(logs())).toHaveLength(4);
    expect(hops('up/')).toHaveLength(0);
    runUntil(simulator, 70 * SECOND);
    expect(hops('up/')).toHaveLength(2);
  });

  it('sent without TLS to the port for it are told so, and /healthz answers on its own port', () => {
    const { got } = play({
      asks: [
        { atSeconds: 5, port: 443 },
        { atSeconds: 5, port: 443, isTls: true },
        { atSeconds: 0, port: 10_254, path: '/healthz' },
        { atSeconds: 5, port: 10_254, path: '/healthz' },
      ],
    });
    expect(got.map((one) => one?.said)).toEqual(['400', '200', '500', '200']);
  });
});

describe('changes', () => {
  /** A world where an object is written anew at the sixth second. */
  const changed = (path: string, body: KubeObject, words: Partial<HarnessOptions> = {}) =>
    play({ ...words, changes: [{ atUs: 6 * SECOND, method: 'PUT', path, body }] });
  const INGRESS_PATH = '/apis/networking.k8s.io/v1/namespaces/default/ingresses/shop';

  it('are taken within seconds', () => {
    const moved = ingressOf('shop', { rules: { 'shop.example': { '/new': 'web' } } });
    const { got, logs } = changed(INGRESS_PATH, moved, {
      asks: [5, 12].flatMap((atSeconds) => ['/', '/new'].map((path) => ({ atSeconds, path }))),
    });
    expect(got.map((one) => one?.said)).toEqual(['200', '200', '404', '200']);
    expect(logs().filter((line) => line.includes('Backend successfully reloaded'))).toHaveLength(2);
  });

  it('that nginx would not load are told, and the old configuration stays', () => {
    const annotations = { 'use-regex': 'true' };
    const wrong = ingressOf('shop', { annotations, rules: { 'shop.example': { '/(': 'web' } } });
    const { got, writes } = changed(INGRESS_PATH, wrong, { asks: [{ atSeconds: 12 }] });
    expect(got[0]?.said).toBe('200');
    const told = writes().map(({ body }) => (body as Event | null)?.message);
    expect(told).toContain('Error reloading NGINX: [emerg] pcre2_compile() failed in "^/("');
  });

  it('of endpoints need no reload', () => {
    const slice = sliceOf('web', ['10.244.1.12']);
    const path = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/web-x';
    const asks = [12, 13, 14].map((atSeconds) => ({ atSeconds }));
    const { got, logs } = changed(path, slice, { asks });
    expect(got.map((one) => one?.response?.body)).toEqual(['b', 'b', 'b']);
    expect(logs().filter((line) => line.includes('Backend successfully reloaded'))).toHaveLength(1);
  });
});

describe('canaries', () => {
  const canary = (annotations: Readonly<Record<string, string>>) => ({
    objects: [
      NGINX_CLASS,
      ...WEB,
      ...served('next', '10.244.1.31'),
      SHOP,
      ingressOf('next', {
        age: 1,
        annotations: { canary: 'true', ...annotations },
        rules: { 'shop.example': { '/': 'next' } },
      }),
    ],
    backends: { ...BOTH, '10.244.1.31': ownName('next') },
  });
  const asks = Array.from({ length: 2000 }, (_, i) => ({ atSeconds: 5 + i / 1000 }));
  const shareOf = (seed: number) => {
    const { got, simulator } = play({ ...canary({ 'canary-weight': '10' }), asks, seed }, 9);
    const bodies = got.map((one) => one?.response?.body);
    expect(bodies).not.toContain(undefined);
    return { bodies, share: bodies.filter((body) => body === 'next').length / asks.length, simulator };
  };

  test('10 % of 2,000 requests go to the canary, the same ones at every run of a seed', () => {
    const first = shareOf(1);
    expect(Math.abs(first.share - 0.1)).toBeLessThan(0.02);
    expect(shareOf(1).bodies).toEqual(first.bodies);
    const at = first.simulator.indexOf('ingress');
    const viewState = first.simulator.partAt(at).viewState(first.simulator.states[at], 0);
    expect(viewState.rows).toContainEqual({
      name: 'default-web-80 → default-next-80',
      value: `${(first.share * 100).toFixed(1)} % (${first.share * 2000} / 2000)`,
    });
    expect(viewState.rows).toContainEqual({ name: 'shop.example', value: '200 × 2000' });
  });

  it('get whoever has the header or the cookie', () => {
    const words = canary({ 'canary-by-header': 'X-Canary', 'canary-by-cookie': 'canary' });
    const close = ['Connection', 'close'] as const;
    const { got, logs } = play({
      ...words,
      asks: [
        { atSeconds: 5, headers: [close, ['X-Canary', 'always']] },
        { atSeconds: 5, headers: [close, ['Cookie', 'canary=always']] },
        { atSeconds: 5, headers: [close, ['X-Canary', 'never'], ['Cookie', 'canary=always']] },
      ],
    });
    expect(got.map((one) => one?.response?.body === 'next')).toEqual([true, true, false]);
    expect(
      accessLines(logs()).filter((line) => line.includes('[default-next-80] 10.244.1.31:8080')),
    ).toHaveLength(2);
  });
});

describe('the Gateway API', () => {
  const rules = [
    {
      filters: [
        { type: 'ResponseHeaderModifier', responseHeaderModifier: { set: [{ name: 'X', value: '1' }] } },
      ],
      backendRefs: [
        { name: 'web', port: 80, weight: 90 },
        { name: 'next', port: 80, weight: 10 },
      ],
    },
  ];
  const objects = [
    NGINX_CLASS,
    ...WEB,
    ...served('next', '10.244.1.31'),
    ingressOf('else', { rules: { 'else.example': { '/': 'web' } } }),
    CLASS,
    gatewayOf('door', HTTP),
    httpRoute('shop', rules, { hostnames: ['shop.example'] }),
  ];
  const backends = { ...BOTH, '10.244.1.31': ownName('next') };

  it('has its requests beside those of Ingresses', () => {
    const asks = ['shop.example', 'else.example', 'nobody.example'].map((host) => ({ atSeconds: 10, host }));
    const { got, logs, simulator } = play({ objects, backends, asks });
    expect(got.map((one) => one?.said)).toEqual(['200', '200', '404']);
    const has = got.map((one) => one?.response?.headers.some(([name]) => name === 'X'));
    expect(has).toEqual([true, false, false]);
    expect(accessLines(logs()).join('\n')).toMatch(/\[default_(web|next)_80\] \[\] 10\.244\.1\./);
    const at = simulator.indexOf('ingress');
    expect(simulator.partAt(at).viewState(simulator.states[at], 0).rows).toContainEqual({
      name: 'shop.example/',
      value: 'default/web (2 endpoints), default/next (1 endpoint)',
    });
  });

  it('is told what became of its objects, once', () => {
    const { writes } = play({ objects, backends }, 200);
    const statuses = writes().filter(({ line }) => line.includes('gateway.networking'));
    expect(statuses.map(({ line }) => line)).toEqual([
      'PUT /apis/gateway.networking.k8s.io/v1/gatewayclasses/nginx/status',
      'PUT /apis/gateway.networking.k8s.io/v1/namespaces/default/gateways/door/status',
      'PUT /apis/gateway.networking.k8s.io/v1/namespaces/default/httproutes/shop/status',
    ]);
  });
});

describe('the controller', () => {
  test('is what does it: without one an Ingress is an object and nothing else', () => {
    const asks = [{ atSeconds: 5 }];
    const without = play({ hasController: false, asks });
    expect(without.got[0]?.said).toBe('ECONNREFUSED');
    expect(without.writes()).toEqual([]);
  });

  it('writes Events, the address of its node, and takes it back when it leaves', () => {
    const stage = play({}, 3);
    const statuses = () =>
      stage
        .writes()
        .flatMap(({ line, body }) =>
          line.endsWith('/ingresses/shop/status') ? [(body as Ingress).status?.loadBalancer?.ingress] : [],
        );
    expect(statuses()).toEqual([[{ ip: '192.0.2.10' }]]);
    const events = stage
      .writes()
      .flatMap(({ line, body }) => (line.startsWith('POST') ? [body as Event] : []));
    expect(
      events.map(({ reason, message, involvedObject }) => `${involvedObject.kind} ${reason} ${message}`),
    ).toEqual([
      'Ingress Sync Scheduled for sync',
      'Pod RELOAD NGINX reload triggered due to a change in configuration',
    ]);
    stage.simulator.inject({ kind: 'fault', fault: { kind: 'stop', part: 'ingress' } });
    runUntil(stage.simulator, 20 * SECOND);
    expect(statuses()).toEqual([[{ ip: '192.0.2.10' }], []]);
    expect(stage.logs().at(-1)).toContain('"Exiting" code="0"');
  });

  it('ends with a sentence when its command line is wrong', () => {
    const { logs } = play({ flags: ['--ingres-class=nginx'] });
    expect(logs()).toEqual([expect.stringContaining('main.go:64] unknown flag: --ingres-class')]);
  });
});
