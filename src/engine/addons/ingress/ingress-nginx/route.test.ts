import { describe, expect, it, test } from 'vitest';
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { WebRequest } from '../../../wires/web.ts';
import { certificateFor, route } from './route.ts';
import { buildTable } from './table/table.ts';
import { FAKE_CERTIFICATE } from './table/types.ts';
import {
  backendTo,
  cachesOf,
  FLAGS,
  ingressOf,
  type TestIngressOptions,
  NGINX_CLASS,
  pathTo,
  served,
  serviceOf,
  sliceOf,
} from './testing/cluster.ts';
import { serviceByRules } from './testing/reference-router.ts';

const ask = (url: string, more: Partial<WebRequest> = {}): WebRequest => {
  const [, host = '', path = '/'] = /^([^/]*)(.*)$/.exec(url) ?? [];
  return { method: 'GET', host, path: path || '/', headers: [], body: '', ...more };
};

const SERVICES = ['web', 'cart', 'next'].flatMap((name, i) =>
  served(name, `10.244.1.${i + 1}`, `10.244.2.${i + 1}`),
);

function tableOf(...objects: readonly KubeObject[]) {
  return buildTable(cachesOf([NGINX_CLASS, ...SERVICES, ...objects]), FLAGS).table;
}

/** `web /path` for what is passed on, `308 https://…` for what nginx answers. */
function wayOf(table: ReturnType<typeof tableOf>, request: WebRequest, chance = 0.5): string {
  const routed = route(table, request, () => chance);
  if (routed.kind === 'answer') return `${routed.code} ${routed.redirect}`.trim();
  return `${routed.backend.service.split('/')[1]} ${routed.path}`;
}

const shop = (words: TestIngressOptions) => ingressOf('shop', words);

describe('hosts', () => {
  const table = tableOf(
    shop({ rules: { 'shop.example': { '/': 'web' }, '*.shop.example': { '/': 'cart' } } }),
    ingressOf('all', { age: 1, spec: { rules: [], defaultBackend: backendTo('next:80') } }),
  );
  it.each([
    ['shop.example/', 'web /'],
    ['SHOP.example.:30080/x?y=1', 'web /x?y=1'],
    ['eu.shop.example/', 'cart /'],
    ['a.eu.shop.example/', 'next /'],
    ['10.0.0.1/', 'next /'],
  ])('%s → %s', (url, way) => expect(wayOf(table, ask(url))).toBe(way));

  it('answers 404 where no rule leads anywhere', () => {
    const one = tableOf(shop({ rules: { 'shop.example': { '/cart': 'cart' } } }));
    expect(wayOf(one, ask('shop.example/other'))).toBe('404');
    expect(wayOf(one, ask('other.example/cart'))).toBe('404');
  });
});

describe('paths', () => {
  it('takes a prefix by its segments, and sends to the slash where only that is there', () => {
    const table = tableOf(shop({ rules: { 'a.example': { '/cart': 'cart', '/open/': 'web' } } }));
    expect(wayOf(table, ask('a.example/cart'))).toBe('cart /cart');
    expect(wayOf(table, ask('a.example//cart/./x'))).toBe('cart //cart/./x');
    expect(wayOf(table, ask('a.example/carton'))).toBe('404');
    expect(wayOf(table, ask('a.example/open'))).toBe('301 http://a.example/open/');
    expect(wayOf(table, ask('a.example/../x'))).toBe('400');
  });

  it('rewrites with groups, and makes all paths of the host regular expressions', () => {
    const table = tableOf(
      shop({
        annotations: { 'rewrite-target': '/$2', 'use-regex': 'true' },
        rules: { 'a.example': { '/cart(/|$)(.*)': 'cart' } },
      }),
      ingressOf('plain', { age: 1, rules: { 'a.example': { 'Exact /web': 'web' } } }),
    );
    expect(wayOf(table, ask('a.example/cart/items/7?all=1'))).toBe('cart /items/7?all=1');
    expect(wayOf(table, ask('a.example/CART'))).toBe('cart /');
    expect(wayOf(table, ask('a.example/website'))).toBe('web /website');
  });

  it('says why nginx would not load a configuration', () => {
    const built = (path: string, annotations = {}) =>
      buildTable(
        cachesOf([
          NGINX_CLASS,
          shop({ annotations, rules: { 'a.example': { '/x': 'web', [path]: 'web' } } }),
        ]),
        FLAGS,
      ).mistake;
    expect(built('/x/')).toBe('duplicate location "/x/"');
    expect(built('/x(', { 'use-regex': 'true' })).toBe('pcre2_compile() failed in "^/x("');
    expect(built('/y')).toBe('');
  });

  test('the way of a request is that of the plain rules', () => {
    const words = new Int32Array(4);
    words.set(streamSeed(11, 'ingress rules'));
    const random = new WordStream(words, 0);
    const anyPath = () =>
      `/${Array.from({ length: random.between(0, 3) }, () => random.pick(['a', 'b', 'ab'])).join('/')}`;
    const hosts = ['x.example', 'y.example', '*.example', ''];
    const names = ['web', 'cart', 'next'];
    let passed = 0;
    for (let round = 0; round < 150; round += 1) {
      const ingresses = Array.from({ length: random.between(1, 5) }, (_, age) =>
        ingressOf(`i${age}`, {
          age,
          spec: {
            rules: Array.from({ length: random.between(1, 3) }, () => ({
              host: random.pick(hosts) || undefined,
              http: {
                paths: Array.from({ length: random.between(1, 4) }, () =>
                  pathTo(`${random.pick(['Exact', 'Prefix'])} ${anyPath()}`, random.pick(names)),
                ),
              },
            })),
          },
        }),
      );
      const table = tableOf(...ingresses);
      for (let n = 0; n < 40; n += 1) {
        const host = random.pick(['x.example', 'y.example', 'z.example', 'a.b.example', 'else']);
        const path = `${anyPath()}${random.pick(['', '', '/'])}`.replace('//', '/');
        const expected = serviceByRules(ingresses, host, path);
        if (expected !== undefined) passed += 1;
        const way = wayOf(table, ask(host + path));
        const wanted = expected === undefined ? '404' : `${expected} ${path}`;
        // Everything is shown only when it is needed: to write the rules down takes longer than to follow them.
        if (way !== wanted)
          expect({ host, path, way, rules: ingresses.map(({ spec }) => spec?.rules) }).toBe(wanted);
      }
    }
    expect(passed).toBeGreaterThan(2000);
  });
});

describe('annotations', () => {
  it('that cannot be read are as if they were not there, and are told; so are those that are not modelled', () => {
    const annotations = {
      'use-regex': 'maybe',
      'canary-weight': 'ten',
      affinity: 'cookie',
      'ssl-redirect': 'false',
    };
    const caches = cachesOf([
      NGINX_CLASS,
      ...SERVICES,
      shop({ annotations, rules: { 'a.example': { '/': 'web' } } }),
    ]);
    const { table, complaints } = buildTable(caches, FLAGS);
    expect(wayOf(table, ask('a.example/x'))).toBe('web /x');
    expect(complaints.map(({ text }) => text)).toEqual([
      'validation error on ingress default/shop: annotation use-regex contains invalid value maybe',
      'validation error on ingress default/shop: annotation canary-weight contains invalid value ten',
      'the annotation affinity of Ingress default/shop is not simulated',
    ]);
  });
});

describe('TLS', () => {
  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'pair', namespace: 'default' },
    type: 'kubernetes.io/tls',
    data: { 'tls.crt': 'eA==', 'tls.key': 'eA==' },
  };
  const tls = (annotations = {}) =>
    shop({
      annotations,
      rules: { 'shop.example': { '/': 'web' } },
      spec: {
        ingressClassName: 'nginx',
        tls: [{ hosts: ['shop.example'], secretName: 'pair' }],
      },
    });

  it('sends plain requests to https, unless an annotation says otherwise', () => {
    const table = tableOf(secret, tls());
    expect(wayOf(table, ask('shop.example:30080/cart?x=1'))).toBe('308 https://shop.example/cart?x=1');
    expect(wayOf(table, ask('shop.example/cart', { isTls: true }))).toBe('web /cart');
    expect(wayOf(tableOf(secret, tls({ 'ssl-redirect': 'false' })), ask('shop.example/'))).toBe('web /');
    const forced = shop({
      annotations: { 'force-ssl-redirect': 'true' },
      rules: { 'a.example': { '/': 'web' } },
    });
    expect(wayOf(tableOf(forced), ask('a.example/x'))).toBe('308 https://a.example/x');
  });

  it('has a certificate of its own for hosts whose Secret is missing', () => {
    expect(certificateFor(tableOf(secret, tls()), 'shop.example')).toBe('default/pair');
    expect(certificateFor(tableOf(tls()), 'shop.example')).toBe(FAKE_CERTIFICATE);
    expect(certificateFor(tableOf(tls()), 'other.example')).toBeNull();
  });
});

describe('backends', () => {
  const to = (backend: string, annotations = {}) =>
    shop({ annotations, rules: { 'a.example': { '/': backend } } });
  const endpoints = (...objects: readonly KubeObject[]) => {
    const routed = route(tableOf(...objects), ask('a.example/'), () => 0.5);
    return routed.kind === 'pass' ? routed.backend.endpoints : routed.code;
  };

  it('finds the port by number, name and target, and takes ready endpoints only', () => {
    const own = [serviceOf('own'), sliceOf('own', ['10.244.1.9', '!10.244.2.9'])];
    for (const backend of ['own:80', 'own:http', 'own:8080'])
      expect(endpoints(...own, to(backend))).toEqual([{ address: '10.244.1.9', port: 8080 }]);
  });

  it('answers 503 where nobody is ready, where there is no Service, and no such port', () => {
    expect(endpoints(serviceOf('own'), sliceOf('own', ['!10.244.2.9']), to('own'))).toBe(503);
    expect(endpoints(to('missing'))).toBe(503);
    expect(endpoints(to('web:81'))).toBe(503);
  });

  it('sends to the Service itself when asked to', () => {
    expect(endpoints(to('web:http', { 'service-upstream': 'true' }))).toEqual([
      { address: '10.96.0.50', port: 80 },
    ]);
  });

  it('leaves alone what is of another class', () => {
    const foreign = to('web');
    const spec = { ...foreign.spec, ingressClassName: 'haproxy' };
    expect(endpoints({ ...foreign, spec })).toBe(404);
    expect(endpoints({ ...foreign, spec: { ...foreign.spec, ingressClassName: undefined } })).toBe(404);
  });
});

describe('canaries', () => {
  const stable = shop({ rules: { 'a.example': { '/': 'web' } } });
  const canary = (annotations: Readonly<Record<string, string>>) =>
    ingressOf('canary', {
      age: 1,
      annotations: { canary: 'true', ...annotations },
      rules: { 'a.example': { '/': 'next' } },
    });
  const goes = (
    annotations: Readonly<Record<string, string>>,
    headers: WebRequest['headers'] = [],
    chance = 0.5,
  ) => wayOf(tableOf(stable, canary(annotations)), ask('a.example/', { headers }), chance);

  it('takes the share that its weight says', () => {
    expect(goes({ 'canary-weight': '10' }, [], 0.099)).toBe('next /');
    expect(goes({ 'canary-weight': '10' }, [], 0.1)).toBe('web /');
    expect(goes({ 'canary-weight': '10', 'canary-weight-total': '1000' }, [], 0.011)).toBe('web /');
    expect(goes({}, [], 0)).toBe('web /');
  });

  it('lets a header decide before a cookie, and a cookie before chance', () => {
    const all = { 'canary-by-header': 'X-Canary', 'canary-by-cookie': 'canary', 'canary-weight': '100' };
    const header = (value: string) => ['x-canary', value] as const;
    const cookie = (value: string) => ['Cookie', `a=b; canary=${value}`] as const;
    expect(goes(all, [header('never'), cookie('always')])).toBe('web /');
    expect(goes({ ...all, 'canary-weight': '0' }, [header('always'), cookie('never')])).toBe('next /');
    expect(goes(all, [header('maybe'), cookie('never')])).toBe('web /');
    expect(goes({ ...all, 'canary-weight': '0' }, [cookie('always')])).toBe('next /');
    expect(goes(all, [cookie('maybe')])).toBe('next /');
  });

  it('compares the header with a value or a pattern', () => {
    const value = { 'canary-by-header': 'Region', 'canary-by-header-value': 'eu' };
    expect(goes(value, [['Region', 'eu']])).toBe('next /');
    expect(goes(value, [['Region', 'always']])).toBe('web /');
    const pattern = { 'canary-by-header': 'Region', 'canary-by-header-pattern': 'eu-.*' };
    expect(goes(pattern, [['Region', 'eu-1']])).toBe('next /');
    expect(goes(pattern, [['Region', 'us-1']])).toBe('web /');
  });

  it('needs a path to share, and endpoints', () => {
    const lost = ingressOf('canary', {
      annotations: { canary: 'true', 'canary-weight': '100' },
      rules: { 'a.example': { '/else': 'next' } },
    });
    expect(wayOf(tableOf(stable, lost), ask('a.example/else'))).toBe('web /else');
    const empty = [serviceOf('none'), sliceOf('none', [])];
    const idle = ingressOf('canary', {
      annotations: { canary: 'true', 'canary-weight': '100' },
      rules: { 'a.example': { '/': 'none' } },
    });
    expect(wayOf(tableOf(stable, ...empty, idle), ask('a.example/'))).toBe('web /');
  });
});
