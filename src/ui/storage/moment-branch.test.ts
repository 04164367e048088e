import { expect, test } from 'vitest';
import type { ActionStep, SessionStep } from '../../protocol/action.ts';
import { branchRegistryOf } from './branch-registry.ts';
import type { SavedSession } from './journal.ts';
import { withMomentShown } from './moment-branch.ts';

const act = (seconds: number, line: string, playedToSeconds = seconds): ActionStep => ({
  kind: 'act',
  atUs: seconds * 1e6,
  playedToUs: playedToSeconds * 1e6,
  action: { kind: 'kubectl', session: 't1', line },
});

const bookmarks = [{ branch: 'main', atUs: 25e6, name: 'look here' }];
const MOMENT: SavedSession = {
  // A link also holds the actions after its playhead.
  steps: [act(15, 'first'), act(20, 'second'), act(40, 'later')],
  place: { seed: 1, preset: 'standard', playheadUs: 30e6, playedTo: { main: 40e6 }, bookmarks, guest: 'id' },
};
const [UNDO, RESET] = [{ kind: 'undo' }, { kind: 'begin', atUs: 12e6 }] as const;

test.each<[string, readonly SessionStep[], number, string | undefined]>([
  ['nothing', [], 0, undefined],
  ['an action that was undone', [act(50, 'mine'), UNDO], 0, undefined],
  ['a later action', [act(50, 'mine')], 1, 'main'],
  ['an action in the past', [act(30, 'mine', 40)], 0, 'branch-2'],
  ['an undo of the sender’s actions', [UNDO, UNDO], 1, 'main'],
  ['another action at the same instant', [UNDO, act(40, 'mine')], 1, 'main'],
  ['a reset', [RESET, act(13, 'mine')], 0, 'branch-2'],
  ['a deletion', [RESET, act(13, 'mine'), { kind: 'delete-branch', branch: 'main' }], 1, 'branch-2'],
  ['a change and a lesson', [act(50, 'mine'), { ...RESET, name: 'Lesson' }], 1, 'main'],
])('after %s, the moment is shown and no branch changes', (_, steps, added, changed) => {
  const session = { ...MOMENT, steps: [...MOMENT.steps, ...steps] };
  const shown = withMomentShown(session, MOMENT, 'moment');
  const [before, after] = [branchRegistryOf(session.steps), branchRegistryOf(shown.saved.steps)];
  expect(after.actions).toEqual(MOMENT.steps);
  expect(after.branches).toHaveLength(before.branches.length + added);
  expect(after.summaries.slice(0, before.branches.length).map(({ actions }) => actions)).toEqual(
    before.summaries.map(({ actions }) => actions),
  );
  expect(shown.changed).toBe(changed);
  expect(withMomentShown(shown.saved, MOMENT, 'moment')).toEqual(shown);
});
