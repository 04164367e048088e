import type { EventId } from '../../../protocol/ids.ts';
import type { Ending } from '../beat.ts';
import type { Way } from './moments.ts';

/** What a person did, and what is told of it. Changed while the trace is walked, copied for checkpoints. */
export interface Run {
  /** The note in which all its causes end. */
  readonly root: EventId;
  readonly kind: 'line' | 'fault' | 'own';
  /** run, create, delete, get …; empty if no line was typed. */
  readonly verb: string;
  /** kubectl only reads for it: get, describe, logs … */
  readonly isQuestion: boolean;
  /** Marks one start of a real kubectl, which says neither what it prints nor how it ends; else empty. */
  readonly terminal: string;
  /** What was changed, by object key, and how it is to end. */
  readonly goals: Map<string, 'there' | 'gone'>;
  /** Moments that were told: each is told once a run. */
  readonly said: Set<string>;
  /** Of several Pods those whose way is told: one that comes, and one that goes. */
  readonly heroes: Map<Way, string>;
  /** The object that kubectl asked to change first; empty if it only read, or asked nothing. */
  subject: string;
  hasAsked: boolean;
  /** kubectl's exit code; empty while it is at work. */
  exit: string;
  /** The line opened a shell in a container. */
  isInside: boolean;
  /** What kubectl said last on stderr. */
  error: string;
  /** Number of the last chapter that was told. */
  chapter: number;
  /** Latest instant at which something of it is known to move. */
  busyUntilUs: number;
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
  'events',
]);

/** Flags that stand before the verb, with a value behind them. */
const WITH_VALUE = new Set(['-n', '--namespace', '--context']);

/** What a line asks kubectl for: its first word, and the one behind that, which may be a command of its own. */
export function askedOf(line: string): readonly [verb: string, detail: string] {
  const words = line.split(/[\s|;&()]+/);
  const [verb = '', detail = ''] = words
    .slice(words.findIndex((word) => word === 'kubectl' || word === 'k') + 1)
    .filter((word, i, all) => !word.startsWith('-') && !WITH_VALUE.has(all[i - 1] ?? ''));
  return [verb, detail];
}

/** Whether the run takes an object away that kubectl has changed: a drained node keeps its own. */
export function takesAway(run: Run, key: string): boolean {
  return run.verb === 'delete' || (run.verb === 'drain' && key.startsWith('pods/'));
}

export function newRun(root: EventId, kind: Run['kind'], verb = '', terminal = '', detail = ''): Run {
  return {
    root,
    kind,
    verb,
    isQuestion: QUESTIONS.has(verb) || QUESTIONS.has(`${verb} ${detail}`),
    terminal,
    goals: new Map(),
    said: new Set(),
    heroes: new Map(),
    subject: '',
    hasAsked: false,
    exit: '',
    isInside: false,
    error: '',
    chapter: 0,
    busyUntilUs: 0,
    ending: '',
  };
}

export function copyOf(run: Run): Run {
  return { ...run, goals: new Map(run.goals), heroes: new Map(run.heroes), said: new Set(run.said) };
}
