import { expect, test } from 'vitest';
import type { HopEvent } from '../../../protocol/trace.ts';
import { TraceWindow } from '../../trace/trace-window.ts';
import { fixtureRoster } from '../testing/fixture-roster.ts';
import { layoutGraph } from '../graph/layout.ts';
import { buildGraph } from '../graph/model.ts';
import { podRoutes } from '../graph/pod-routes.ts';
import { podRequestReader } from './pod-requests.ts';
import { stepFocusOf } from '../view/subjects.ts';
import { podWiresAt } from '../view/pod-wires.ts';

const ASKING = 'process/node-1/default/client/client/wget';
const NEXT_DOOR = 'process/node-1/default/web-a/nginx';
const FAR = 'process/node-2/default/web-b/nginx';
const NAMES = 'process/node-2/kube-system/coredns-1/coredns';

type Way = readonly (readonly [from: string, to: string, verb: string])[];
const toFar = (server: string): Way => [
  [ASKING, 'kernel/node-1', 'GET'],
  ['kernel/node-1', 'kernel/node-2', 'SYN'],
  ['kernel/node-2', 'kernel/node-1', 'SYN-ACK'],
  ['kernel/node-1', 'kernel/node-2', 'GET'],
  ['kernel/node-2', server, 'GET'],
  [server, 'kernel/node-2', '200'],
  ['kernel/node-2', 'kernel/node-1', '200'],
  ['kernel/node-1', ASKING, '200'],
];

/** Each message takes 100 µs and leaves when the one before has arrived. */
function traceOf(way: Way): TraceWindow {
  const events = way.map(([from, to, verb], i): HopEvent => {
    const wire = [from, to].every((part) => part.startsWith('kernel/')) ? 'packet' : 'syscall';
    const times = { atUs: i * 100, dueAtUs: i * 100 + 100 };
    const rest = { cause: i, background: false, label: '/', subject: '', sizeInBytes: 0 };
    // The call with which a program begins belongs to no exchange: it is the one of all that follow.
    return {
      kind: 'hop',
      id: i + 1,
      from,
      to,
      wire,
      verb,
      role: 'event',
      exchange: i === 0 ? 0 : 1,
      ...times,
      ...rest,
    };
  });
  const trace = new TraceWindow();
  const rest = { viewStates: [], objects: [], faults: [], frontierUs: 10_000, hash: '' };
  trace.apply({ kind: 'trace', branch: 'b1', rewindToUs: -1, keptEvents: 0, events, ...rest });
  return trace;
}

const graph = buildGraph({ ...fixtureRoster(3, 3), form: 'story', etcdEndpoints: [] });
const standsAt = (way: Way, us: number) =>
  podRequestReader(traceOf(way), graph, 'story')
    .standsAt(us)
    .map(({ edge, share, forward }) => [edge, share, forward]);

test('a request goes along the rail between two nodes, stands at the container, and comes back', () => {
  const edge = 'rail:machine/node-1~machine/node-2';
  expect([50, 350, 450, 550, 650, 850].map((us) => standsAt(toFar(FAR), us))).toEqual([
    [],
    [[edge, 0.5, true]],
    [[edge, 1, true]],
    [[edge, 1, true]],
    [[edge, 0.5, false]],
    [],
  ]);
});

test('on one node it moves beside its name', () => {
  const way: Way = [
    [ASKING, 'kernel/node-1', 'GET'],
    ['kernel/node-1', NEXT_DOOR, 'GET'],
    [NEXT_DOOR, 'kernel/node-1', '200'],
    ['kernel/node-1', ASKING, '200'],
  ];
  const edge = 'rail:machine/node-1~machine/node-1';
  expect([125, 250, 325].map((us) => standsAt(way, us))).toEqual([
    [[edge, 0.25, true]],
    [[edge, 1, true]],
    [[edge, 0.75, false]],
  ]);
});

test('questions for names stay aside, and only a Story has rails', () => {
  expect(standsAt(toFar(NAMES), 350)).toEqual([]);
  expect(podRequestReader(traceOf(toFar(FAR)), graph, 'wire').standsAt(350)).toEqual([]);
});

test('what came in the last second is counted, and there is a way for every pair of nodes', () => {
  const flows = podRequestReader(traceOf(toFar(FAR)), graph, 'story').flowsAt(500_000);
  expect([...flows]).toEqual([['rail:machine/node-1~machine/node-2', 1]]);
  const routes = podRoutes(graph, layoutGraph(graph));
  expect(routes.size).toBe(6);
  for (const edge of flows.keys()) expect(routes.has(edge)).toBe(true);
});

test('a lesson step shows the requests between its subjects, even DNS queries, and no others', () => {
  const focus = stepFocusOf(graph, ['pods/default/client', 'pods/kube-system/coredns-1'], 0);
  const countOf = (server: string) =>
    podRequestReader(traceOf(toFar(server)), graph, 'story').standsAt(350, focus).length;
  expect([countOf(NAMES), countOf(FAR)]).toEqual([1, 0]);
});

test("a Pod's wires lead from the client to the server, once the request has arrived", () => {
  const trace = traceOf(toFar(NAMES));
  const wire = 'pods/default/client~pods/kube-system/coredns-1';
  expect(podWiresAt(trace, 350, 'pods/kube-system/coredns-1')).toEqual([]);
  expect(podWiresAt(trace, 900, 'pods/kube-system/coredns-1')).toEqual([wire]);
  expect(podWiresAt(trace, 900, 'pods/default/client')).toEqual([wire]);
  expect(podWiresAt(trace, 900, 'pods/default/other')).toEqual([]);
});
