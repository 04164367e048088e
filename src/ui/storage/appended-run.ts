/** Adds a run to a saved session, as if the user had started a fresh cluster and taken the run's actions. */
import type { ActionStep, SessionStep } from '../../protocol/action.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import { branchRegistryOf } from './branch-registry.ts';
import { afterEngineStep } from './card-arrangement.ts';
import type { SavedSession } from './journal.ts';

/** Without a name, the run takes the first branch of a session in which nothing has been done. */
export function withAppendedRun(
  saved: SavedSession,
  run: { readonly steps: readonly ActionStep[]; readonly atUs: number },
  name: string | undefined,
): SavedSession {
  const isFirst = name === undefined && saved.steps.length === 0;
  const begin: SessionStep = { kind: 'begin', atUs: BOOT_UNTIL_US, ...(name !== undefined && { name }) };
  const added = isFirst ? run.steps : [begin, ...run.steps];
  const steps = [...saved.steps, ...added];
  const [left, branch] = [branchRegistryOf(saved.steps).current, branchRegistryOf(steps).current];
  const { made: _made, otherBranch: _otherBranch, arrangement, ...place } = saved.place;
  return {
    steps,
    place: {
      ...place,
      playheadUs: run.atUs,
      playedTo: { ...place.playedTo, [branch]: run.atUs },
      ...(!isFirst && { leftAt: { ...place.leftAt, [left]: place.playheadUs } }),
      ...(arrangement && { arrangement: added.reduce((before) => afterEngineStep(before), arrangement) }),
    },
  };
}
