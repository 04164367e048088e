import { describe, expect, test } from 'vitest';
import type { HopEvent } from '../../../protocol/trace.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { requestsThrough, mostInformativeRequest } from '../../inside/node-kernel/connections.ts';
import { recentSyncEnds, syncReasonOf } from '../../inside/node-kernel/proxy-syncs.ts';
import { captionForEvent } from '../../narration/captions/caption-events.ts';
import { requestPathOf } from '../../trace/traffic/request-path.ts';
import { explainEndpointChoice } from './endpoint-choice.ts';
import { legsOf, outboundOf, translatedLegOf } from './observed/packet-legs.ts';
import { traceWindowOf, trafficFixture } from './testing/traffic-fixture.ts';

await loadCatalog('zh-CN');

const { trace, requests, passageOf, place } = trafficFixture();
const en = translatorFor('en');

type Way = readonly [
  id: number,
  cause: number,
  exchange: number,
  wire: 'packet' | 'syscall',
  from: string,
  to: string,
  verb: string,
  label: string,
];

const hopsOf = (ways: readonly Way[]): readonly HopEvent[] =>
  ways.map(([id, cause, exchange, wire, from, to, verb, label]) => {
    const role = id === exchange ? 'request' : 'event';
    const rest = { background: false, subject: '', sizeInBytes: 0 };
    const times = { atUs: id * 100, dueAtUs: id * 100 + 100 };
    return { kind: 'hop', id, cause, exchange, wire, from, to, verb, label, role, ...times, ...rest };
  });

describe('the road of a request', () => {
  const requestPaths = requests.map((hop) => requestPathOf(trace, hop.exchange));

  test('leads from who asked by the kernels to the program, and back to who asked', () => {
    const answered = requestPaths.filter((requestPath) => requestPath?.answer?.verb === '200');
    expect(answered.length).toBeGreaterThan(20);
    for (const requestPath of answered) {
      const parts = requestPath?.stops.map(({ part }) => part) ?? [];
      expect(parts.slice(0, 2)).toEqual(['clients', 'kernel/node-1']);
      expect(parts.at(-1)).toMatch(/^process\/node-\d\/default\/web-/);
      expect(parts).toHaveLength(parts.at(-1)?.startsWith('process/node-1/') ? 3 : 4);
      expect(requestPath?.stops[0]?.ends).toContain(` → ${place}`);
      expect(requestPath?.request.verb).toBe('GET');
      expect(requestPath?.isFailed).toBe(false);
      const times = requestPath?.stops.map(({ atUs }) => atUs) ?? [];
      expect(times).toEqual([...times].sort((a, b) => a - b));
    }
  });

  test('has its DNAT where the request leaves the first kernel, also for a Pod on that node', () => {
    const targets = requestPaths.flatMap((path) => {
      const passage = path?.answer?.verb === '200' ? passageOf(path.request.exchange) : undefined;
      if (path === undefined || passage === undefined) return [];
      const [hop] = translatedLegOf(trace, legsOf(trace, path, path.request), passage) ?? [];
      expect(hop).toMatchObject({ verb: 'GET', from: 'kernel/node-1' });
      return hop?.wire;
    });
    expect(new Set(targets)).toEqual(new Set(['packet', 'syscall']));
  });

  test('ends at the node when nobody listens', () => {
    const refused = requestPaths.filter((requestPath) => requestPath?.isFailed === true);
    expect(refused.length).toBeGreaterThan(10);
    for (const requestPath of refused)
      expect(requestPath?.stops.map(({ part }) => part)).toEqual(['clients', 'kernel/node-1']);
  });

  test('goes on through a program that asks others, from whichever message one looks', () => {
    const ingress = 'process/node-3/ingress-nginx/controller/controller';
    const web = 'process/node-1/default/web/nginx';
    const own = traceWindowOf(
      hopsOf([
        [1, 0, 1, 'packet', 'clients', 'kernel/node-3', 'GET', '/ · 198.51.100.7:4000 → 192.0.2.12:30080'],
        [2, 1, 1, 'syscall', 'kernel/node-3', ingress, 'GET', '/'],
        [3, 2, 0, 'syscall', ingress, 'kernel/node-3', 'GET', '/'],
        [4, 3, 3, 'packet', 'kernel/node-3', 'kernel/node-1', 'GET', '/ · 10.244.3.2:4001 → 10.244.1.3:80'],
        [5, 4, 3, 'syscall', 'kernel/node-1', web, 'GET', '/'],
        [6, 5, 3, 'syscall', web, 'kernel/node-1', '200', '/'],
        [7, 6, 3, 'packet', 'kernel/node-1', 'kernel/node-3', '200', '/ · 10.244.1.3:80 → 10.244.3.2:4001'],
        [8, 7, 3, 'syscall', 'kernel/node-3', ingress, '200', '/'],
        [9, 8, 1, 'syscall', ingress, 'kernel/node-3', '200', '/'],
        [10, 9, 1, 'packet', 'kernel/node-3', 'clients', '200', '/ · 192.0.2.12:30080 → 198.51.100.7:4000'],
      ]),
    );
    for (const exchange of [1, 3]) {
      const requestPath = requestPathOf(own, exchange);
      expect(requestPath?.stops.map(({ part }) => part)).toEqual([
        'clients',
        'kernel/node-3',
        ingress,
        'kernel/node-1',
        web,
      ]);
      expect(requestPath?.answer?.id).toBe(10);
      const legs = requestPath ? legsOf(own, requestPath, requestPath.request) : [];
      expect(outboundOf(legs).map(({ id }) => id)).toEqual([1, 2, 3, 4, 5]);
    }
  });

  test('begins anew with what a program asks after an answer', () => {
    const wget = 'process/node-2/default/cli/cli/wget';
    const own = traceWindowOf(
      hopsOf([
        [1, 0, 0, 'syscall', wget, 'kernel/node-2', 'A?', 'web.'],
        [
          2,
          1,
          1,
          'packet',
          'kernel/node-2',
          'kernel/node-1',
          'A?',
          'web. · 10.244.2.3:32768 → 10.244.1.2:53',
        ],
        [
          3,
          2,
          1,
          'packet',
          'kernel/node-1',
          'kernel/node-2',
          'NOERROR',
          'web. · 10.244.1.2:53 → 10.244.2.3:32768',
        ],
        [4, 3, 1, 'syscall', 'kernel/node-2', wget, 'NOERROR', 'web.'],
        [5, 4, 0, 'syscall', wget, 'kernel/node-2', 'GET', '/'],
        [6, 5, 5, 'syscall', 'kernel/node-2', 'process/node-2/default/web/nginx', 'GET', '/'],
      ]).map((hop) => (hop.id === 4 ? { ...hop, role: 'answer' } : hop)),
    );
    expect(requestPathOf(own, 1)?.answer?.verb).toBe('NOERROR');
    expect(requestPathOf(own, 5)?.stops.map(({ part }) => part)).toEqual([
      wget,
      'kernel/node-2',
      'process/node-2/default/web/nginx',
    ]);
  });

  test('is unknown for a request that the trace does not have', () => {
    expect(requestPathOf(trace, 0)).toBeUndefined();
  });
});

test('explains the choice of Pod with the random number', () => {
  const sentences = requests
    .flatMap(({ id }) => passageOf(id) ?? [])
    .map((passage) => en.say(explainEndpointChoice(passage, (endpoint) => endpoint)));
  expect(
    sentences.some((text) => /picked 0\.\d{3}, 0\.\d{3} at random: too high for the other Pods\./.test(text)),
  ).toBe(true);
  expect(
    sentences.some((text) => /picked 2 random numbers: .* is below 0\.500, which selects 10\.244/.test(text)),
  ).toBe(true);
  expect(sentences.every((text) => !/[{}]/.test(text))).toBe(true);
});

test('the last requests of a kernel are found, the newest first, each once', () => {
  const us = trace.frontierUs;
  const found = requestsThrough(trace, 'kernel/node-1', us, 5);
  expect(found).toHaveLength(5);
  expect(new Set(found.map(({ exchange }) => exchange)).size).toBe(5);
  expect(found.every(({ atUs }, i) => i === 0 || atUs <= (found[i - 1]?.atUs ?? 0))).toBe(true);
  expect(requestsThrough(trace, 'kernel/node-1', 1_000_000, 5)).toEqual([]);
});

test('of them the last is shown for which a rule had to choose a Pod', () => {
  const isPod = (endpoint: string) => endpoint.startsWith('10.244.');
  const shown = (kernel: string) => mostInformativeRequest(trace, kernel, trace.frontierUs, isPod);
  expect(shown('kernel/node-1')?.label).toContain(' → 192.0.2.10:');
  expect(shown('kernel/node-2')?.label).toContain(' → 10.244.2.');
});

test('when kube-proxy wrote rules, and why, is known from the trace', () => {
  const writings = recentSyncEnds(trace, 'kube-proxy/node-1', trace.frontierUs, 8);
  const reasons = writings.map((writing) => en.say(syncReasonOf(trace, writing).words));
  expect(reasons.at(-1)).toBe('initial list complete');
  expect(reasons.some((text) => /^watch: ADDED (?:Service web|EndpointSlice web-\w+)$/.test(text))).toBe(
    true,
  );
});

describe('the caption of a message on the network', () => {
  const ofNetwork = trace.hops.filter(
    ({ wire }) => wire === 'packet' || wire === 'syscall' || wire === 'netlink',
  );

  test('is a whole sentence in both languages, whatever the message is', () => {
    const said = new Set<string>();
    for (const hop of ofNetwork) {
      const { rule, params } = captionForEvent(trace, hop);
      said.add(rule);
      for (const t of [en, translatorFor('zh-CN')])
        for (const part of ['what', 'why']) {
          const code = `captions.${rule}.${part}`;
          expect(t.has(code)).toBe(true);
          expect(t.say({ code, params })).not.toMatch(/[{}]|undefined/);
        }
    }
    expect(said.size).toBeGreaterThan(10);
  });

  test('tells the way of one request in order', () => {
    const remote = requests.find(({ exchange }) =>
      trace.byExchange(exchange).some(({ to, verb }) => to === 'kernel/node-2' && verb === 'GET'),
    );
    const rules = trace.byExchange(remote?.exchange ?? 0).map((hop) => captionForEvent(trace, hop).rule);
    expect(rules).toEqual([
      'packet-syn',
      'packet-redirected',
      'packet-syn-ack',
      'packet-syn-ack',
      'packet-asked',
      'packet-request',
      'syscall-reads',
      'syscall-answers',
      'packet-answer',
      'packet-answered',
    ]);
  });
});
