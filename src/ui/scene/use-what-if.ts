/** Asks the engine's scheduler for a decision with the user's changes. */
import { useEffect, useState } from 'react';
import { nameFor } from '../../protocol/cluster-id.ts';
import type { Decision } from '../../protocol/view-state.ts';
import type { SchedulingChanges } from '../../protocol/what-if.ts';
import { useSession } from '../session/hooks.ts';
import type { Attempt } from '../story/poses/motion.ts';

export interface WhatIf {
  readonly changes: SchedulingChanges;
  readonly change: (changes: SchedulingChanges) => void;
  /** The latest answer; null until something is changed. */
  readonly decision: Decision | null;
  /** The changes that it answers. */
  readonly answered: SchedulingChanges | undefined;
}

interface Asked {
  readonly atUs: number;
  readonly changes: SchedulingChanges;
}

/** `attempt` is undefined outside What if. One question is open at a time, so a drag queues no work. */
export function useWhatIf(attempt: Attempt | undefined): WhatIf {
  const session = useSession();
  const [wanted, setWanted] = useState<Asked | null>(null);
  const [answer, setAnswer] = useState<{ readonly to: Asked; readonly decision: Decision | null } | null>(
    null,
  );
  const [open, setOpen] = useState<Asked | null>(null);
  const { scheduler = '', decision: original } = attempt ?? {};
  const atUs = original?.startedAtUs ?? -1;
  if (wanted !== null && open !== wanted && open === (answer?.to ?? null)) setOpen(wanted);
  useEffect(() => {
    if (open === null || open.atUs !== atUs) return;
    const request = { ...open.changes, atUs, scheduler: nameFor(session.state.cluster, scheduler) };
    const id = session.ask({ kind: 'what-if', ...request }, (update) => {
      const isOver = ('id' in update && update.id === id) || update.kind === 'started';
      if (isOver) setAnswer({ to: open, decision: update.kind === 'what-if' ? update.decision : null });
      return isOver;
    });
  }, [session, open, atUs, scheduler]);
  return {
    changes:
      wanted?.atUs === atUs
        ? wanted.changes
        : { milliCpu: original?.asks.milliCpu ?? 0, tainted: [], cordoned: [] },
    change: (changes) => setWanted({ atUs, changes }),
    ...(answer?.to.atUs === atUs
      ? { decision: answer.decision, answered: answer.to.changes }
      : { decision: null, answered: undefined }),
  };
}
