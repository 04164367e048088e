import type { EventId } from '../../../protocol/ids.ts';
import type { ProgramCall } from '../../../protocol/program-call.ts';
import type { RefusalCause } from '../../../protocol/refusal-cause.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import type { Ending } from '../story-step.ts';
import { isWorkload, type PodSnapshot } from './cluster-state.ts';
import type { Moment, PodDirection } from './moments.ts';

/**
 * `there`, `gone`: kubectl asked for that. `follows`: nobody asked for anything of this workload, but it makes or loses Pods by what was done. `back`: it
 * was deleted, and a controller has made it again.
 */
export type RunGoal = 'there' | 'gone' | 'follows' | 'back';

export interface UnconfirmedWrite {
  readonly moment: Moment;
  readonly name: string;
  readonly text: string;
  readonly subject: string;
}

/** What a person did, and what is told of it. Changed while the trace is walked, copied for checkpoints. */
export interface StoryRun {
  /** The note in which all its causes end. */
  readonly root: EventId;
  readonly kind: 'line' | 'fault' | 'own';
  /** run, create, delete, get …; empty if no line was typed, or none for kubectl. */
  verb: string;
  /** The first program of its line. */
  program: string;
  /** kubectl only reads for it: get, describe, logs … A line of several commands stops being one at its first wish. */
  isQuestion: boolean;
  /** Marks one start of a real kubectl, which says neither what it prints nor how it ends; else empty. */
  readonly terminal: string;
  /** What was changed, by object key, and how it is to end. */
  readonly goals: Map<string, RunGoal>;
  /** What kubectl asked to delete or evict, and has not asked for anew since. */
  readonly taken: Set<string>;
  /** Moments that were told: each is told once a run. */
  readonly said: Set<string>;
  /** Of several Pods those whose way is told: one that comes, and one that goes. */
  readonly heroes: Map<PodDirection, string>;
  /** The object that kubectl asked to change first; empty if it only read, or asked nothing. */
  subject: string;
  hasAsked: boolean;
  /** The program that ran last, as captions name it. */
  cli: string;
  isInHelm: boolean;
  /** The final caption, if Helm has changed a release. */
  helmEnding: { readonly text: string; readonly params: NoteEvent['params'] } | undefined;
  /** Who only says what would be done. Empty from the first real wish on: a dry run's output is often piped into one. */
  dryRun: '' | 'client' | 'server';
  /** kubectl's exit code; empty while it is at work. */
  exit: string;
  /** The command changed the prompt: it opened a shell, or changed the directory in one. */
  isInside: boolean;
  /** The command's subject in a diagnosis, `commands/<id of its prompt>`. Empty if none was typed. */
  command: string;
  /** A write that kubectl has no response to yet. It is narrated early if a component reacts to it first. */
  unconfirmedWrite: UnconfirmedWrite | undefined;
  /** The call that printed last on stderr. */
  errorBy: number | undefined;
  /** The latest call that has printed there and failed, with the `errorCause` of that time. */
  failure: { readonly call: ProgramCall; readonly cause: RefusalCause | undefined } | undefined;
  /** The latest refusal that kubectl got, unless a later response has made up for it. */
  refusal: { readonly subject: string; readonly cause: RefusalCause } | undefined;
  /** The cause of that refusal when `errorBy` printed. */
  errorCause: RefusalCause | undefined;
  /** Number of the last chapter that was told. */
  chapter: number;
  /** Latest instant at which something of it is known to move. */
  busyUntilUs: number;
  /** Time of its latest story step. */
  narratedAtUs: number;
  /** Until then a container that was crashing has to stay up, before it counts as running; 0 if none is on trial. */
  trialUntilUs: number;
  ending: Ending | '';
}

const QUESTIONS = new Set([
  'get',
  'describe',
  'logs',
  'explain',
  'top',
  'diff',
  'auth can-i',
  'auth whoami',
  'config view',
  'config get-contexts',
  'config current-context',
  'rollout history',
  'rollout status',
  'version',
  'api-resources',
  'api-versions',
  'cluster-info',
  'events',
]);

/** `command` is such as `kubectl rollout status`. */
export function setKubectlCommand(run: StoryRun, command: string): void {
  const [program, verb = '', detail] = command.split(' ');
  if (program !== 'kubectl') return;
  run.verb = verb;
  run.isQuestion = QUESTIONS.has(verb) || QUESTIONS.has(`${verb} ${detail}`);
}

/** Something comes of a run that had ended: it goes on, towards what is given it from now on. */
export function reopenRun(run: StoryRun): void {
  if (run.ending !== 'done') return;
  run.goals.clear();
  run.ending = '';
}

/** A Pod or a workload is waited for by one run at a time: an earlier one leaves it to this one, and says no more if nothing else is left to it. */
export function takeOverGoal(runs: ReadonlyMap<EventId, StoryRun>, run: StoryRun, key: string): void {
  for (const other of runs.values()) {
    if (other.root >= run.root || other.exit === '' || other.ending === 'done' || !other.goals.delete(key))
      continue;
    if (![...other.goals].some(([left, goal]) => goal === 'follows' || (goal === 'there' && isAlive(left))))
      other.ending = 'done';
  }
}

const isAlive = (key: string): boolean => key.startsWith('pods/') || isWorkload(key);

/** The run is over only when this workload has its Pods, too. */
export function followWorkload(runs: ReadonlyMap<EventId, StoryRun>, run: StoryRun, workload: string): void {
  if (run.kind !== 'line') return;
  for (const other of runs.values())
    if (other.root > run.root && other.ending !== 'done' && other.goals.has(workload)) return;
  reopenRun(run);
  if (!run.goals.has(workload)) run.goals.set(workload, 'follows');
  takeOverGoal(runs, run, workload);
}

export function newRun(root: EventId, kind: StoryRun['kind'], verb = '', terminal = ''): StoryRun {
  return {
    root,
    kind,
    verb,
    program: '',
    isQuestion: false,
    terminal,
    goals: new Map(),
    said: new Set(),
    heroes: new Map(),
    taken: new Set(),
    subject: '',
    hasAsked: false,
    cli: 'kubectl',
    isInHelm: false,
    helmEnding: undefined,
    dryRun: '',
    exit: '',
    isInside: false,
    command: '',
    unconfirmedWrite: undefined,
    errorBy: undefined,
    failure: undefined,
    refusal: undefined,
    errorCause: undefined,
    chapter: 0,
    busyUntilUs: 0,
    narratedAtUs: 0,
    trialUntilUs: 0,
    ending: '',
  };
}

export function copyRun(run: StoryRun): StoryRun {
  return {
    ...run,
    goals: new Map(run.goals),
    taken: new Set(run.taken),
    heroes: new Map(run.heroes),
    said: new Set(run.said),
  };
}

/** The run that narrates an event about a Pod. `cause` is the run in which the event's causes end. */
export function runOfPod(
  pod: PodSnapshot | undefined,
  cause: StoryRun | undefined,
  runs: ReadonlyMap<EventId, StoryRun>,
): StoryRun | undefined {
  if (pod === undefined) return cause;
  // With several API servers, components can react to a deletion before the trace records the write.
  const isBeingDeleted = !pod.isLeaving && cause?.exit === '' && cause.taken.has(pod.key);
  return isBeingDeleted ? cause : (runs.get(pod.run) ?? cause);
}
