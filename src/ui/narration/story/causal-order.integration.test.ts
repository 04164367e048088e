import { describe, expect, test } from 'vitest';
import { testSize } from '../../../base/testing/test-size.ts';
import { DEFAULT_WORLD } from '../../../protocol/default-world.ts';
import type { Depth } from '../depth.ts';
import { actionFromLine, openStoryHarness } from './testing/story-harness.ts';

const SEEDS = Array.from({ length: testSize('STORY_SEEDS', 3, 6) }, (_, i) => i + 1);

const LINES = [
  'kubectl run web --image=nginx:1.27',
  'kubectl create deployment shop --image=nginx:1.27',
  'kubectl delete pod -l app=shop',
];

/** The captions that are checked, by the role that they have at either depth. */
const ROLES: Readonly<Record<string, string>> = {
  stored: 'write',
  marked: 'write',
  'answer-ok': 'write',
  'make-pod': 'create',
  'replace-pod': 'replace',
  stop: 'stop',
  StopContainer: 'stop',
  filter: 'filter',
  'schedule-Filter': 'filter',
  bind: 'bind',
};

function captionNames(preset: string, seed: number, depth: Depth): string[][] {
  const play = openStoryHarness(seed, preset);
  return LINES.map((line) =>
    play.tell(actionFromLine(line, play.roster), depth).map(({ what }) => what.code.split('.').at(-2) ?? ''),
  );
}

// With three API servers, a watch event can overtake the response to kubectl.
describe.each([DEFAULT_WORLD.preset, 'ha'])('in the cluster %s', (preset) => {
  const cases = SEEDS.flatMap((seed) => ([1, 2] as const).map((depth) => ({ seed, depth })));

  test.each(cases)('causes come before their effects (seed $seed, depth $depth)', ({ seed, depth }) => {
    const runs = captionNames(preset, seed, depth);
    const [run, create, remove = []] = runs.map((names) => names.flatMap((name) => ROLES[name] ?? []));
    expect(run).toEqual(['write', 'filter', 'bind']);
    expect(create).toEqual(['write', 'create', 'filter', 'bind']);
    // The kubelet and the ReplicaSet controller react to the deletion independently.
    expect(remove[0]).toBe('write');
    expect(remove.filter((role) => role !== 'stop')).toEqual(['write', 'replace', 'filter', 'bind']);
    const afterBinding = runs.flatMap((names) => names.slice(names.indexOf('bind')));
    expect(afterBinding.filter((name) => name === 'etcd-answer' || name === 'watch-controller')).toEqual([]);
  });
});
