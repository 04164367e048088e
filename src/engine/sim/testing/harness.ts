import type { PartId } from '../../../protocol/ids.ts';
import type { LinkEntry } from '../../../protocol/update.ts';
import { routeKubectlAction } from '../../cli/kubectl/action-route.ts';
import { Simulator } from '../simulator.ts';
import type { Context, Delivery, Part } from '../part.ts';

/** A part made of one function, for tests: it keeps every delivery it got and lets the function answer. */
export function scriptedPart(
  id: PartId,
  answer: (delivery: Delivery, context: Context) => void = () => {},
): Part<readonly Delivery[]> {
  return {
    id,
    kind: 'kubectl',
    title: id,
    machine: '',
    start: () => [],
    handle: (seen, delivery, context) => {
      answer(delivery, context);
      return [...seen, delivery];
    },
    survive: () => undefined,
    viewState: () => {
      throw new Error('a scripted part has no face');
    },
  };
}

/** The wire that a broken connection of two parts is told on. */
function wireOf(a: Part, b: Part): LinkEntry['wire'] {
  const kinds = new Set([a.kind, b.kind]);
  if (kinds.has('runtime')) return 'cri';
  if (!kinds.has('etcd')) return 'http';
  return kinds.size === 1 ? 'raft' : 'etcd';
}

/** A booted kernel around parts under test: every pair is linked, each hop takes 100 µs. */
export function testSimulator(parts: readonly Part[], seed = 42): Simulator {
  const links: LinkEntry[] = [];
  parts.forEach((a, i) =>
    parts.slice(i + 1).forEach((b) => links.push({ a: a.id, b: b.id, wire: wireOf(a, b) })),
  );
  const simulator = new Simulator({
    seed,
    parts: parts as readonly Part[],
    links,
    latency: () => 100,
    routeAction: routeKubectlAction,
    epochSeconds: 1_800_000_000,
  });
  simulator.boot();
  return simulator;
}

/** Runs everything due up to and including `untilUs`. */
export function runUntil(simulator: Simulator, untilUs: number): void {
  while (simulator.nextDueUs() <= untilUs) simulator.step();
  simulator.nowUs = untilUs;
}
