import { useMemo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { nodesInOrder } from '../../narration/decision/checks.ts';
import type { SchedulingCycle } from '../../narration/decision/cycles.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { plannedActions, WHAT_IFS, whatIfOf } from '../../session/what-if.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { commandsOf } from '../../widgets/kubectl/command.ts';

/** The lines behind the what-ifs of a decision: the one that made this branch, then those that the table offers. */
export function WhatIfCommands({ pod, cycle }: { readonly pod: string; readonly cycle: SchedulingCycle }) {
  const t = useText();
  const session = useSession();
  const branch = useSessionState((state) => state.branches.find(({ id }) => id === state.branch));
  const { decision } = cycle;
  const planned = useMemo(() => {
    const offered = nodesInOrder(decision).flatMap(({ name, freeMilliCpu }) =>
      WHAT_IFS.filter((kind) => kind !== 'full' || freeMilliCpu > 0).map((kind) => ({ kind, node: name })),
    );
    return plannedActions(session, pod, offered);
  }, [session, pod, decision]);
  const tried = branch && whatIfOf(branch);
  const done = tried
    ? commandsOf(
        [branch.journal.find(({ atUs }) => atUs === branch.forkAtUs)?.action],
        t(`decision.whatIf.${tried.kind}.is`, { node: tried.node }),
      )
    : [];
  const offers = planned.flatMap(({ whatIf: { kind, node }, acts }) =>
    commandsOf(acts, t(`decision.whatIf.${kind}.do`, { node })),
  );
  return <CommandButton commands={[...done, ...offers]} />;
}
