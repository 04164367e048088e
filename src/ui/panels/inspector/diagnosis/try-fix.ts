/** Runs a suggested fix on a new branch, and finds out whether it helps. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Chain, Fix } from '../../../../diagnosis/chain.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Action } from '../../../../protocol/action.ts';
import type { TranslatableText } from '../../../kit/i18n.ts';
import { diagnosisAt, loadDiagnosis } from '../../../narration/diagnosis-at.ts';
import type { Session } from '../../../session/session.ts';
import { skipToResult } from '../../../session/skip.ts';
import { runningCommandsAt } from '../../../trace/terminal-commands.ts';
import type { Selection } from '../../../session/state.ts';
import { answered, applyActionHere } from '../../../session/apply-action.ts';
import { chainId } from '../../../widgets/diagnosis/shown-chain.ts';
import { isInShell } from '../../../widgets/kubectl/run-in-terminal.ts';
import { relationsAt } from '../../../trace/relations-at.ts';
import { selectionOfSubject } from '../../../widgets/diagnosis/open-diagnosis.ts';
import { changeBetween, type ObjectChange } from '../../../widgets/manifest/object-changes.ts';
import { waitingFor } from './waiting.ts';

export type FixOutcome =
  | 'fixed'
  | 'unchanged'
  | 'otherProblem'
  | 'notReady'
  | 'commandFailed'
  | 'noBranch'
  | 'kept';

/** What keeping a trial would repeat, including the fixes of the trials that it builds on. */
interface FixesToKeep {
  /** The branch on which the first of them was tried. */
  readonly home: string;
  readonly actions: readonly Action[];
  readonly changes: readonly ObjectChange[];
}

export interface KeptFix {
  readonly notes: readonly TranslatableText[];
  /** The number of actions on the branch. */
  readonly lengthBefore: number;
  readonly lengthAfter: number;
}

export interface FixTrial {
  readonly fix: Fix;
  readonly fromBranch: string;
  readonly fromSelection: Selection | null;
  readonly branch: string;
  /** Null while the trial runs. */
  readonly outcome: FixOutcome | null;
  /** Simulated time until the outcome. */
  readonly tookInUs: number;
  readonly toKeep: FixesToKeep;
  readonly isKeeping?: boolean;
  readonly kept?: KeptFix;
}

/** The fix has removed its cause, even if it has uncovered another. */
export const canKeep = ({ outcome }: FixTrial): boolean => outcome === 'fixed' || outcome === 'otherProblem';

const stores = new WeakMap<Session, StoreApi<FixTrial | null>>();

/** The latest trial. It outlives the inspector, which closes when nothing is selected. */
export function fixTrialStoreOf(session: Session): StoreApi<FixTrial | null> {
  const store = stores.get(session) ?? createStore<FixTrial | null>(() => null);
  stores.set(session, store);
  return store;
}

const SECOND_IN_US = 1_000_000;
/** Longer than the kubelet's longest back-off, after which it retries with the fix in place. */
const TRIAL_MAX_IN_US = 330 * SECOND_IN_US;
/** How long an outcome must last. A crashing container also looks healthy for a moment. */
export const CONFIRM_IN_US: Partial<Record<FixOutcome, number>> = {
  fixed: 15 * SECOND_IN_US,
  otherProblem: 60 * SECOND_IN_US,
};

function outcomeOf({ trace, playhead, state }: Session, chain: Chain): FixOutcome {
  const subjects = chain.links.map(({ subject }) => subject);
  const chains = diagnosisAt(trace, playhead.us, state.epochSeconds)?.chains ?? [];
  if (chains.some((other) => chainId(other) === chainId(chain))) return 'unchanged';
  if (chains.some(({ affected }) => subjects.some((key) => affected.includes(key)))) return 'otherProblem';
  const related = relationsAt(trace, playhead.us);
  // A rollout leaves the old ReplicaSet and Pods behind, so judge by the first object that is still there.
  const symptom = subjects.find((key) => related.index.get(key) !== undefined);
  return symptom !== undefined && waitingFor(symptom, related) !== undefined ? 'notReady' : 'fixed';
}

/** Runs an action up to its end. False if it is a command that fails. */
export async function runToEnd(session: Session, action: Action): Promise<boolean> {
  const { wholeTrace, playhead } = session;
  if (action.kind === 'kubectl' && action.line !== 'exit' && isInShell(session, action.session))
    await runToEnd(session, { kind: 'kubectl', session: action.session, line: 'exit' });
  await applyActionHere(session, action);
  await session.waitForFrontier(playhead.us + 1);
  playhead.seek(playhead.us + 1);
  if (action.kind !== 'kubectl') return true;
  const running = () =>
    runningCommandsAt(wholeTrace, playhead.us).find(({ source }) => source === action.session);
  const limitUs = playhead.us + TRIAL_MAX_IN_US;
  for (let prompt = running(); prompt !== undefined; prompt = running()) {
    const beforeUs = playhead.us;
    await skipToResult(session, prompt);
    if (playhead.us === beforeUs || playhead.us > limitUs) return false;
  }
  const exit = wholeTrace.logsOf(action.session, playhead.us).findLast(({ stream }) => stream === 'exit');
  return exit?.text === '0';
}

/** Moves time forward until the outcome is stable, or the user leaves the branch. */
async function observe(session: Session, chain: Chain): Promise<{ outcome: FixOutcome; sinceUs: number }> {
  const { playhead } = session;
  const { branch } = session.state;
  const startUs = playhead.us;
  let latest = { outcome: outcomeOf(session, chain), sinceUs: startUs };
  for (let us = startUs; us - startUs < TRIAL_MAX_IN_US; ) {
    us += us - startUs < 30 * SECOND_IN_US ? SECOND_IN_US : 5 * SECOND_IN_US;
    await session.waitForFrontier(us);
    if (session.state.branch !== branch) break;
    playhead.seek(us);
    const outcome = outcomeOf(session, chain);
    if (outcome !== latest.outcome) latest = { outcome, sinceUs: us };
    if (us - latest.sinceUs >= (CONFIRM_IN_US[outcome] ?? Number.POSITIVE_INFINITY)) return latest;
  }
  return { ...latest, sinceUs: playhead.us };
}

/** A fix often replaces the selected Pod. The inspector then moves to an object of the chain that remains. */
function keepSelectionAlive(session: Session, { links }: Chain): void {
  const exists = (key: string) => session.trace.objectAt(key, session.playhead.us) !== undefined;
  const { selection } = session.state;
  if ((selection?.kind !== 'pod' && selection?.kind !== 'object') || exists(selection.id)) return;
  const remaining = links.find(({ subject }) => exists(subject));
  if (remaining !== undefined) session.select(selectionOfSubject(session, remaining.subject));
}

/** Objects that a controller owns have no manifest. */
function changesSince(
  { trace, playhead }: Session,
  us: number,
  { links, rootCause }: Chain,
): readonly ObjectChange[] {
  return [...new Set([rootCause.subject, ...links.map(({ subject }) => subject)])].flatMap((key) => {
    const [before, after] = [us, playhead.us].map(
      (at) => trace.objectAt(key, at)?.object as KubeObject | undefined,
    );
    const change =
      before && after && !before.metadata.ownerReferences?.length ? changeBetween(before, after) : undefined;
    return change === undefined || change.edits.length === 0 ? [] : [change];
  });
}

export async function tryFix(session: Session, chain: Chain, fix: Fix, branchName: string): Promise<void> {
  const store = fixTrialStoreOf(session);
  const { branch: fromBranch, selection: fromSelection, playing } = session.state;
  const previous = store.getState();
  const isFollowUp = previous?.branch === fromBranch && canKeep(previous);
  let toKeep = isFollowUp ? previous.toKeep : { home: fromBranch, actions: [], changes: [] };
  const report = (branch: string, outcome: FixOutcome | null, tookInUs = 0) =>
    store.setState({ fix, fromBranch, fromSelection, branch, outcome, tookInUs, toKeep }, true);
  report(fromBranch, null);
  session.set({ inspectorTab: 'diagnosis' });
  await loadDiagnosis();
  await session.fork(branchName);
  await answered(session);
  const { branch } = session.state;
  if (branch === fromBranch) return report(branch, 'noBranch');
  report(branch, null);
  // The result offers the same ways back as this banner.
  session.unsay('branch');
  const startUs = session.playhead.us;
  for (const action of fix.actions) {
    const hasSucceeded = await runToEnd(session, action);
    if (session.state.branch !== branch) return store.setState(null, true);
    if (!hasSucceeded) return report(branch, 'commandFailed');
  }
  toKeep = {
    home: toKeep.home,
    actions: [...toKeep.actions, ...fix.actions],
    changes: [...toKeep.changes, ...changesSince(session, startUs - 1, chain)],
  };
  const { outcome, sinceUs } = await observe(session, chain);
  if (session.state.branch !== branch) return store.setState(null, true);
  keepSelectionAlive(session, chain);
  report(branch, outcome, Math.max(1, Math.round((sinceUs - startUs) / SECOND_IN_US)) * SECOND_IN_US);
  if (playing) session.playhead.play();
}
