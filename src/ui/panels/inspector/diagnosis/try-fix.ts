/** Runs a suggested fix on a new branch, and finds out whether it helps. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Chain, Fix } from '../../../../diagnosis/chain.ts';
import type { Observation, Trial } from '../../../../diagnosis/trial/trial.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Action } from '../../../../protocol/action.ts';
import type { TranslatableText } from '../../../kit/i18n.ts';
import type { Session } from '../../../session/session.ts';
import { skipToResult } from '../../../session/skip.ts';
import { runningCommandsAt } from '../../../trace/terminal-commands.ts';
import type { Selection } from '../../../session/state.ts';
import { answered, applyActionHere } from '../../../session/apply-action.ts';
import { isInShell } from '../../../widgets/kubectl/run-in-terminal.ts';
import { selectionOfSubject } from '../../../widgets/diagnosis/open-diagnosis.ts';
import { changeBetween, type ObjectChange } from '../../../widgets/manifest/object-changes.ts';

export type FixOutcome =
  'fixed' | 'unchanged' | 'otherProblem' | 'notReady' | 'commandFailed' | 'noBranch' | 'kept';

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

/** The judgement is that of the hidden trial, and comes with the rules. */
const loadRules = () => import('../../../narration/diagnosis-rules.ts');

const COMMAND_TIMEOUT_IN_US = 330_000_000;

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
  const limitUs = playhead.us + COMMAND_TIMEOUT_IN_US;
  for (let prompt = running(); prompt !== undefined; prompt = running()) {
    const beforeUs = playhead.us;
    await skipToResult(session, prompt);
    if (playhead.us === beforeUs || playhead.us > limitUs) return false;
  }
  const exit = wholeTrace.logsOf(action.session, playhead.us).findLast(({ stream }) => stream === 'exit');
  return exit?.text === '0';
}

/** Moves time forward until the outcome is stable, or the user leaves the branch. */
async function awaitOutcome(
  session: Session,
  trial: Trial,
): Promise<{ outcome: FixOutcome; tookInUs: number }> {
  const { elapsedInUs, observe, snapshotOf, stateOf } = await loadRules();
  const { trace, playhead } = session;
  const { branch, epochSeconds } = session.state;
  let latest: Observation | undefined;
  do {
    const us = latest?.nextUs ?? playhead.us;
    await session.waitForFrontier(us);
    if (session.state.branch !== branch) return { outcome: 'noBranch', tookInUs: 0 };
    playhead.seek(us);
    latest = observe(trial, latest, stateOf(trial, snapshotOf(trace, us, epochSeconds)), us);
  } while (!latest.isFinal);
  const { state, sinceUs } = latest;
  const outcome = state === 'otherError' || state === 'stillFails' ? 'unchanged' : state;
  return {
    outcome,
    tookInUs: elapsedInUs(trial, outcome === 'fixed' || outcome === 'otherProblem' ? sinceUs : playhead.us),
  };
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
  const { beginTrial, snapshotOf } = await loadRules();
  const trial = beginTrial(chain, snapshotOf(session.trace, session.playhead.us, session.state.epochSeconds));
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
  const { outcome, tookInUs } = await awaitOutcome(session, trial);
  if (session.state.branch !== branch) return store.setState(null, true);
  keepSelectionAlive(session, chain);
  report(branch, outcome, tookInUs);
  if (playing) session.playhead.play();
}
