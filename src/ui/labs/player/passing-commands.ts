/** Finds the commands that made checks pass. */
import { useEffect, useState } from 'react';
import type { Action, JournalEntry } from '../../../protocol/action.ts';
import { isBackgroundAction } from '../../../protocol/external-program.ts';
import { type LabCheck, SETTLE_IN_US } from '../../../protocol/lab.ts';
import { useSession } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { checkLab } from '../state/check-lab.ts';
import { commandLabelOf } from '../state/command-label.ts';
import type { LabTask } from '../state/store.ts';

/** Experiments share the worker with the student's commands. A cause that takes more to find stays unmarked. */
const EXPERIMENTS_MAX = 6;
const EXPERIMENT_MAX_IN_US = 180_000_000;

function mayChangeCluster(action: Action): boolean {
  if (action.kind === 'http') return action.request.method !== 'GET' && !isBackgroundAction(action);
  return action.kind === 'kubectl' && !commandLabelOf(action.line).isReadOnly;
}

/**
 * The instant of the last change without which a check would not have passed at `sinceUs`. A Pod takes a while to start,
 * so that need not be the latest one.
 */
export async function causeOfPassing(
  actions: readonly JournalEntry[],
  sinceUs: number,
  passesIfStoppedAt: (atUs: number) => Promise<boolean>,
): Promise<number | undefined> {
  // A check sees the commands that were entered at its own instant.
  const changes = actions.filter(({ atUs, action }) => atUs <= sinceUs && mayChangeCluster(action));
  if (changes.length === 1) return changes[0]?.atUs;
  for (const { atUs } of changes.slice(-EXPERIMENTS_MAX).toReversed()) {
    if (sinceUs - atUs > EXPERIMENT_MAX_IN_US) return undefined;
    if (!(await passesIfStoppedAt(atUs - 1))) return atUs;
  }
  return undefined;
}

function findCause(session: Session, { lab, attempt }: LabTask, check: LabCheck, sinceUs: number) {
  return causeOfPassing(attempt.actions, sinceUs, async (atUs) => {
    const experiment = [{ kind: 'wait', durationInUs: Math.max(0, sinceUs - atUs - SETTLE_IN_US) }] as const;
    const checks = [{ ...check, experiment, withinUs: 0 }];
    await session.waitForFrontier(atUs);
    const [result] = await checkLab(session, { checks, startUs: lab.startUs, atUs, isFinal: true });
    return result?.passed === true;
  });
}

/** How many checks each command made pass, by its instant. */
export function useChecksByCommand(task: LabTask, isWanted: boolean): ReadonlyMap<number, number> {
  const session = useSession();
  const [asked] = useState(() => new Set<string>());
  const [causes, setCauses] = useState<Readonly<Record<string, number | undefined>>>({});
  const passing = task.lab.checks.flatMap((check) => {
    const sinceUs = task.passingSinceUs[check.id] ?? 0;
    return isWanted && sinceUs > task.lab.startUs ? [{ check, sinceUs, key: `${check.id} ${sinceUs}` }] : [];
  });
  // The first live results show that the cluster is up.
  const isUp = task.live.length > 0;
  useEffect(() => {
    for (const { check, sinceUs, key } of passing) {
      if (!isUp || asked.has(key)) continue;
      asked.add(key);
      findCause(session, task, check, sinceUs).then(
        (atUs) => setCauses((known) => ({ ...known, [key]: atUs })),
        // The session reports an engine failure itself.
        () => undefined,
      );
    }
  });
  const counts = new Map<number, number>();
  for (const atUs of passing.flatMap(({ key }) => causes[key] ?? []))
    counts.set(atUs, (counts.get(atUs) ?? 0) + 1);
  return counts;
}
