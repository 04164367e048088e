/** Counts objects, responses, messages and etcd members while an experiment runs. */
import { matchesWildcard } from '../../base/wildcard.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { Counter } from '../../protocol/experiment.ts';
import type { HiddenBranch } from '../grader/hidden-branch.ts';
import { matches, valuesAt } from '../grader/patterns.ts';
import { viewStateOf } from '../worker/view-state-of.ts';

type CounterOf<Kind> = Extract<Counter, { readonly kind: Kind }>;

const CLIENTS = 'clients';

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0);

function stateOf(object: KubeObject): CounterOf<'objects'>['state'] {
  if (object.metadata.deletionTimestamp) return 'terminating';
  return valuesAt(object, 'status.conditions[?(@.type=="Ready")].status')[0] === 'True'
    ? 'ready'
    : 'not-ready';
}

function countObjects(branch: HiddenBranch, { key, has, state, sum }: CounterOf<'objects'>): number {
  const found = [...branch.objects()].filter(
    ([name, object]) =>
      matchesWildcard(name, key) &&
      (state === undefined || stateOf(object) === state) &&
      Object.entries(has).every(([path, pattern]) =>
        valuesAt(object, path).some((value) => matches(value, pattern)),
      ),
  );
  return sum === undefined
    ? found.length
    : sumOf(found.flatMap(([, object]) => valuesAt(object, sum).map((value) => Number(value) || 0)));
}

function countMembers(
  { world, timeline: { simulator } }: HiddenBranch,
  wanted: CounterOf<'members'>,
): number {
  return world.roster.filter(({ id, kind }) => {
    if (kind !== 'etcd') return false;
    const { status, detail } = viewStateOf(simulator, simulator.indexOf(id));
    if (status === 'stopped' || detail.kind !== 'etcd') return wanted.state === 'stopped';
    if (detail.role === 'Leader') return wanted.state === 'leader';
    return wanted.state === (detail.leader === '' ? 'leaderless' : 'follower');
  }).length;
}

function responsesSoFar(
  { timeline: { simulator } }: HiddenBranch,
  { statuses }: CounterOf<'responses'>,
): number {
  const detail = simulator.hasPart(CLIENTS) && viewStateOf(simulator, simulator.indexOf(CLIENTS)).detail;
  const answers = detail && detail.kind === 'clients' ? detail.answers : [];
  return sumOf(answers.filter(({ code }) => matches(code, statuses)).map(({ count }) => count));
}

function readerOf(branch: HiddenBranch, counter: Counter): () => number {
  if (counter.kind === 'objects') return () => countObjects(branch, counter);
  if (counter.kind === 'members') return () => countMembers(branch, counter);
  if (counter.kind === 'responses') {
    let total = responsesSoFar(branch, counter);
    return () => {
      const before = total;
      total = responsesSoFar(branch, counter);
      // New traffic counts from zero.
      return total < before ? total : total - before;
    };
  }
  const { trace } = branch.timeline.simulator;
  let place = trace.size;
  return () => {
    let count = 0;
    for (; place < trace.size; place += 1) {
      const hop = trace.at(place);
      if (hop?.kind !== 'hop' || !matchesWildcard(hop.verb, counter.verb)) continue;
      if (matchesWildcard(hop.from, counter.from) && matchesWildcard(hop.to, counter.to)) count += 1;
    }
    return count;
  };
}

/** Each call of the result takes one sample of all counters. */
export function samplerOf(branch: HiddenBranch, counters: readonly Counter[]): () => readonly number[] {
  const readers = counters.map((counter) => readerOf(branch, counter));
  return () => readers.map((read) => read());
}
