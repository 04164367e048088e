/**
 * "What if this node were full, tainted, off?" A decision is made again: back to the instant just before the person's act that led to the Pod, the what-if
 * is done there as a real act, on a branch of its own, and then the person's act once more. Works through the session's public methods alone.
 */
import { podRequestNumbers } from '../../kube/pods/pod-requests.ts';
import { milliValueOf } from '../../kube/notation/quantity.ts';
import type { Node } from '../../kube/types/node.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { Action } from '../../protocol/action.ts';
import type { BranchInfo } from '../../protocol/update.ts';
import type { DecisionCheck } from '../narration/decision/checks.ts';
import { type SchedulingCycle, schedulingCyclesOf } from '../narration/decision/cycles.ts';
import type { Session } from './session.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

export const WHAT_IFS = ['full', 'tainted', 'off'] as const;

export interface WhatIf {
  readonly kind: (typeof WHAT_IFS)[number];
  readonly node: string;
}

/** The person's act that a Pod goes back to, and which of the Pods that came of it this one is. */
interface Origin {
  readonly action: Action;
  readonly atUs: number;
  readonly nth: number;
}

const TERMINAL = 't1';
const TAINT = 'what-if=tainted:NoSchedule';
const fileOf = (node: string) => `fill-${node}.yaml`;
/** What the session says of another branch; whoever chose this one knows already, and where the way back is. */
const BRANCH_BANNER = 'branch';
/** Longer than kubectl and the watch to the scheduler take. */
const EFFECT_MAX_IN_US = 10_000_000;
/** Longer than a Deployment takes to its last Pod's decision. */
const DECISION_MAX_IN_US = 30_000_000;
const LOOK_EVERY_IN_US = 50_000;

/** The Pods that a root of causes led to, in the order in which the scheduler heard of them. */
function podsFrom(trace: TraceWindow, root: number): readonly string[] {
  const pods = new Set<string>();
  for (const part of trace.parts()) {
    for (const phase of trace.phasesOf(part)) {
      if (phase.chart !== 'scheduling-cycle' || phase.from !== 'PreEnqueue' || phase.id < root) continue;
      if (trace.causesOf(phase.id).at(-1)?.id === root) pods.add(phase.subject);
    }
  }
  return [...pods];
}

function originOf(session: Session, pod: string): Origin | undefined {
  const { trace } = session;
  for (const part of trace.parts()) {
    const queued = trace
      .phasesOf(part)
      .find((phase) => phase.subject === pod && phase.chart === 'scheduling-cycle');
    const causes = queued ? trace.causesOf(queued.id) : [];
    const root = causes.at(-1);
    // Entering the line again would not repeat its download.
    if (root === undefined || causes.some((one) => one.kind === 'note' && 'editor' in one.params)) continue;
    const entry = currentBranch(session)?.journal.findLast(
      ({ atUs, action }) => atUs === root.atUs && action.kind === 'kubectl',
    );
    if (entry !== undefined) return { ...entry, nth: podsFrom(trace, root.id).indexOf(pod) };
  }
  return undefined;
}

function currentBranch({ state }: Session): BranchInfo | undefined {
  return state.branches.find(({ id }) => id === state.branch);
}

/** CPU that no Pod has asked for on a node at an instant, in thousandths. */
export function freeMilliCpu(trace: TraceWindow, node: string, us: number): number {
  const stored = trace.objectAt(`nodes/${node}`, us)?.object as Node | undefined;
  let free = milliValueOf(stored?.status?.allocatable?.['cpu']);
  for (const { object } of trace.objectsAt(us, 'pods/')) {
    const pod = object as Pod;
    const over = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
    if (pod.spec.nodeName === node && !over) free -= podRequestNumbers(pod).get('cpu') ?? 0;
  }
  return Math.max(0, free);
}

function fillingPod(node: string, milliCpu: number): string {
  return `apiVersion: v1
kind: Pod
metadata:
  name: fill-${node}
spec:
  nodeName: ${node}
  containers:
  - name: pause
    image: registry.k8s.io/pause:3.10
    resources:
      requests:
        cpu: ${milliCpu}m
`;
}

function whatIfActions(session: Session, { kind, node }: WhatIf, us: number): readonly Action[] {
  if (kind === 'off')
    return session.state.roster
      .filter(({ machine, kind: part }) => machine === node && (part === 'kubelet' || part === 'runtime'))
      .map(({ id }) => ({ kind: 'fault', fault: { kind: 'crash', part: id } }));
  if (kind === 'tainted')
    return [{ kind: 'kubectl', session: TERMINAL, line: `kubectl taint nodes ${node} ${TAINT}` }];
  const text = fillingPod(node, freeMilliCpu(session.trace, node, us));
  const file = fileOf(node);
  return [{ kind: 'kubectl', session: TERMINAL, line: `kubectl apply -f ${file}`, files: { [file]: text } }];
}

/** What `tryWhatIf` would do for each of them before the person's act; nothing for a Pod that came of no act. */
export function plannedActions(
  session: Session,
  pod: string,
  whatIfs: readonly WhatIf[],
): readonly { readonly whatIf: WhatIf; readonly acts: readonly Action[] }[] {
  const origin = originOf(session, pod);
  if (origin === undefined) return [];
  return whatIfs.map((whatIf) => ({ whatIf, acts: whatIfActions(session, whatIf, origin.atUs - 1) }));
}

/** Resolves when the engine has answered every command sent so far. */
export function answered(session: Session): Promise<void> {
  return new Promise((done) => {
    session.ask({ kind: 'get-object', key: '', atUs: 0 }, (update) => {
      if (update.kind === 'object') done();
      return update.kind === 'object';
    });
  });
}

/** Runs an action at the playhead and stays paused there. */
export async function applyActionHere(session: Session, action: Action): Promise<void> {
  await session.act(action);
  session.playhead.pause();
  await answered(session);
}

/** Has the engine compute on until `find` finds something; undefined when `withinUs` have passed without it. */
async function until<T>(
  session: Session,
  withinUs: number,
  find: () => T | undefined,
): Promise<T | undefined> {
  const limitUs = session.playhead.us + withinUs;
  for (;;) {
    const found = find();
    const { frontierUs } = session.trace;
    if (found !== undefined || frontierUs >= limitUs) return found;
    await session.waitForFrontier(Math.min(limitUs, frontierUs + LOOK_EVERY_IN_US));
  }
}

/** When the scheduler has heard of the what-if and kubectl has ended; an engine that is off is known to nobody. */
function effectAt(session: Session, { kind, node }: WhatIf, fromUs: number): number | undefined {
  if (kind === 'off') return fromUs;
  const { trace } = session;
  const key = kind === 'full' ? `pods/default/fill-${node}` : `nodes/${node}`;
  const storedAtUs = trace
    .objectHistory(key)
    .find(({ atUs, object }) => atUs > fromUs && isDone(object))?.atUs;
  const ended = trace
    .logsOf(TERMINAL, trace.frontierUs)
    .find(({ atUs, stream }) => atUs > fromUs && stream === 'exit');
  if (ended === undefined) return undefined;
  // kubectl was refused: there is nothing to wait for.
  if (storedAtUs === undefined) return ended.atUs + 1;
  const heard = trace.hops.find(
    (hop) => hop.atUs >= storedAtUs && hop.subject === key && hop.to.startsWith('kube-scheduler'),
  );
  return heard === undefined ? undefined : Math.max(heard.dueAtUs, ended.atUs) + 1;
}

/** The filling Pod is there, or the node has the taint. */
function isDone(object: unknown): boolean {
  const { kind, spec } = (object ?? {}) as Partial<Node>;
  return kind === 'Pod' || spec?.taints?.some(({ key }) => TAINT.startsWith(`${key}=`)) === true;
}

/** The decision for the nth Pod that came of the last act of this branch. */
function decidedAgain(
  session: Session,
  { nth }: Origin,
): { readonly pod: string; readonly cycle: SchedulingCycle } | undefined {
  const { trace } = session;
  const root = trace.notes.findLast((note) => note.code === 'root.action');
  const pod = root && podsFrom(trace, root.id)[nth];
  const cycle = pod === undefined ? undefined : schedulingCyclesOf(trace, pod)[0];
  return pod === undefined || cycle === undefined ? undefined : { pod, cycle };
}

/**
 * Makes the decision for a Pod (`pods/default/web`) again in a world where the what-if holds, and opens it at its beginning. Answers the code of a
 * sentence when it cannot be done, else null. `name` is what the new branch is called.
 */
export async function tryWhatIf(
  session: Session,
  pod: string,
  whatIf: WhatIf,
  name: string,
): Promise<'noAct' | 'failed' | null> {
  const { playhead } = session;
  const origin = originOf(session, pod);
  if (origin === undefined) return 'noAct';
  playhead.pause();
  playhead.seek(origin.atUs - 1);
  for (const action of whatIfActions(session, whatIf, playhead.us)) await applyActionHere(session, action);
  session.renameBranch(session.state.branch, name);
  const fromUs = playhead.us;
  const effectUs = await until(session, EFFECT_MAX_IN_US, () => effectAt(session, whatIf, fromUs));
  if (effectUs === undefined) return 'failed';
  await session.waitForFrontier(effectUs);
  playhead.seek(effectUs);
  await applyActionHere(session, origin.action);
  const again = await until(session, DECISION_MAX_IN_US, () => decidedAgain(session, origin));
  if (again === undefined) return 'failed';
  session.set({ inside: again.pod });
  session.unsay(BRANCH_BANNER);
  playhead.seek(again.cycle.checks[0]?.atUs ?? again.cycle.decision.startedAtUs);
  return null;
}

/** What was tried on a branch, read from what was done first on it; undefined if that was something else. */
export function whatIfOf({ parent, forkAtUs, journal }: BranchInfo): WhatIf | undefined {
  if (parent === '') return undefined;
  const acts = journal.flatMap(({ atUs, action }) => (atUs === forkAtUs ? [action] : []));
  const crashed = acts.flatMap((act) =>
    act.kind === 'fault' && act.fault.kind === 'crash' ? [act.fault.part.split('/')[1]] : [],
  );
  // A node is off when all that runs on it is: one part that crashed is something else.
  if (crashed.length > 1 && crashed[0] !== undefined && crashed.every((node) => node === crashed[0]))
    return { kind: 'off', node: crashed[0] };
  const [first] = acts;
  if (first?.kind !== 'kubectl') return undefined;
  const tainted = /^kubectl taint nodes (\S+) what-if=/.exec(first.line)?.[1];
  if (tainted !== undefined) return { kind: 'tainted', node: tainted };
  const full = /^kubectl apply -f fill-(\S+)\.yaml$/.exec(first.line)?.[1];
  return full === undefined ? undefined : { kind: 'full', node: full };
}

/** The branch of the first decision and those on which it was made again, oldest first; only the current one when nothing was tried. */
export function decisionBranchesOf(branches: readonly BranchInfo[], current: string): readonly BranchInfo[] {
  const byId = new Map(branches.map((branch) => [branch.id, branch]));
  const firstOf = (branch: BranchInfo): string => {
    const parent = whatIfOf(branch) && byId.get(branch.parent);
    return parent ? firstOf(parent) : branch.id;
  };
  const now = byId.get(current);
  if (now === undefined) return [];
  const first = firstOf(now);
  return branches.filter((branch) => firstOf(branch) === first);
}

/** Shows the same step of the same Pod's decision on another branch. */
export async function showDecisionBranch(
  session: Session,
  branch: string,
  pod: string,
  step: DecisionCheck | undefined,
): Promise<void> {
  const origin = originOf(session, pod);
  const there = session.state.branches.find(({ id }) => id === branch);
  if (origin === undefined || there === undefined || branch === session.state.branch) return;
  const wanted = JSON.stringify(origin.action);
  const act = there.journal.findLast(({ action }) => JSON.stringify(action) === wanted);
  session.switchBranch(branch);
  await shown(session, branch);
  const found = await until(session, DECISION_MAX_IN_US, () => {
    const root = session.trace.notes.find((note) => note.code === 'root.action' && note.atUs === act?.atUs);
    const same = root && podsFrom(session.trace, root.id)[origin.nth];
    const cycle = same === undefined ? undefined : schedulingCyclesOf(session.trace, same)[0];
    return same === undefined || cycle === undefined ? undefined : { pod: same, cycle };
  });
  if (found === undefined) return;
  session.set({ inside: found.pod });
  session.unsay(BRANCH_BANNER);
  const { checks } = found.cycle;
  const same = checks.find(
    (check) => check.kind === step?.kind && check.plugin === step.plugin && check.node === step.node,
  );
  session.playhead.seek((same ?? checks.find(({ kind }) => kind === step?.kind) ?? checks[0])?.atUs ?? 0);
}

/** The trace of a branch has come. */
function shown(session: Session, branch: string): Promise<void> {
  return new Promise((done) => {
    const look = () => {
      if (session.trace.branch !== branch) return;
      stop();
      done();
    };
    const stop = session.trace.subscribe(look);
    look();
  });
}
