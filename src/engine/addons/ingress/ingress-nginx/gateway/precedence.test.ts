import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../../../base/hashing/random-stream.ts';
import type { WebRequest } from '../../../../wires/web.ts';
import { served } from '../testing/cluster.ts';
import { gatewayTable, httpRoute } from '../testing/gateways.ts';
import type { HttpRoute, HttpRouteMatch } from './objects.ts';
import { routeByGateway } from './route.ts';

const segmentsOf = (path: string) => path.split('/').filter((segment) => segment !== '');

function holds({ path, method, headers = [] }: HttpRouteMatch, request: WebRequest): boolean {
  const { type, value = '/' } = path ?? {};
  const given = segmentsOf(request.path);
  const isPath =
    type === 'Exact' ? value === request.path : segmentsOf(value).every((segment, i) => segment === given[i]);
  const has = ({ name, value: wanted }: { readonly name: string; readonly value: string }) =>
    request.headers.some(([key, text]) => key === name && text === wanted);
  return isPath && (method ?? request.method) === request.method && headers.every(has);
}

/** All matches that hold, weighed one criterion after the other as the specification lists them: the Service of the best. */
function serviceByRules(routes: readonly HttpRoute[], request: WebRequest): string {
  const found = routes.flatMap(({ spec }) => {
    const hosts = (spec.hostnames ?? ['']).filter(
      (host) =>
        host === '' ||
        host === request.host ||
        (host.startsWith('*') && request.host.endsWith(host.slice(1))),
    );
    return hosts.flatMap((host) =>
      (spec.rules ?? []).flatMap(({ matches = [], backendRefs }) =>
        matches
          .filter((match) => holds(match, request))
          .map(({ path, method, headers = [] }) => ({
            service: backendRefs?.[0]?.name ?? '',
            ranks: [
              host.startsWith('*') ? 0 : host.length,
              host.length,
              path?.type === 'Exact' ? 1 : 0,
              segmentsOf(path?.value ?? '/').join('/').length,
              method === undefined ? 0 : 1,
              headers.length,
            ],
          })),
      ),
    );
  });
  // Sorting is stable: the older route and the earlier rule stay in front.
  const [best] = found.sort(({ ranks: a }, { ranks: b }) => {
    const at = a.findIndex((rank, i) => rank !== b[i]);
    return at < 0 ? 0 : (b[at] as number) - (a[at] as number);
  });
  return best?.service ?? '404';
}

test('the rule that gets a request is the one that the specification prefers', () => {
  const words = new Int32Array(4);
  words.set(streamSeed(5, 'gateway rules'));
  const random = new WordStream(words, 0);
  const anyPath = () =>
    `/${Array.from({ length: random.between(0, 3) }, () => random.pick(['a', 'b'])).join('/')}`;
  const names = Array.from({ length: 12 }, (_, i) => `s${i}`);
  const objects = names.flatMap((name, i) => served(name, `10.244.1.${i + 1}`));
  const anyMatch = (): HttpRouteMatch => ({
    path: { type: random.pick(['Exact', 'PathPrefix', 'PathPrefix']), value: anyPath() },
    ...(random.next() < 0.3 ? { method: random.pick(['GET', 'POST']) } : {}),
    headers: ['X', 'Y'].filter(() => random.next() < 0.3).map((name) => ({ name, value: '1' })),
  });
  let passed = 0;
  for (let round = 0; round < 100; round += 1) {
    // Equally old: the alphabet decides.
    const routes = Array.from({ length: 3 }, (_, i) => {
      const hosts = random.next() < 0.5 ? {} : { hostnames: [random.pick(['x.example', '*.example'])] };
      const rules = Array.from({ length: 4 }, () => ({
        matches: [anyMatch(), anyMatch()],
        backendRefs: [{ name: random.pick(names), port: 80 }],
      }));
      return httpRoute(`r${i}`, rules, hosts);
    });
    const table = gatewayTable(objects, { routes });
    for (let n = 0; n < 30; n += 1) {
      const request: WebRequest = {
        method: random.pick(['GET', 'POST']),
        host: random.pick(['x.example', 'y.example', 'else.test']),
        path: anyPath(),
        headers: ['X', 'Y'].filter(() => random.next() < 0.5).map((name) => [name, '1'] as const),
        body: '',
      };
      const routed = routeByGateway(table, 80, request, () => 0.5);
      const way = routed?.kind === 'pass' ? routed.backend.service.slice('default/'.length) : '404';
      const wanted = serviceByRules(routes, request);
      if (wanted !== '404') passed += 1;
      if (way !== wanted) expect({ request, way, routes: routes.map(({ spec }) => spec) }).toBe(wanted);
    }
  }
  expect(passed).toBeGreaterThan(1500);
});
