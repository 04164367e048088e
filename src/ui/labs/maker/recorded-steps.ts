/** Turns the actions of a Playground session into steps of a lab. */
import { ownValue } from '../../../base/lookup.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Action, JournalEntry } from '../../../protocol/action.ts';
import { HOME, UPLOAD } from '../../../protocol/terminal.ts';
import type { ObjectEvent } from '../../../protocol/trace.ts';
import { fieldsOfAction } from '../../learn/editor/action-fields.ts';
import { onlyReads } from '../../learn/editor/only-reads.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { blankFileCommand, fileCommand, objectCommand } from './object-command.ts';

export interface RecordedStep {
  readonly atUs: number;
  /** A shell script, or the fields of a lesson action. Null if a lab cannot repeat the action. */
  readonly step: string | Readonly<Record<string, unknown>> | null;
  /** What the teacher did, in one line. */
  readonly label: string;
  readonly takesInUs: number;
  readonly hasFailed: boolean;
  /** False for a command that only looks, such as `kubectl get`. */
  readonly isChange: boolean;
  /** A file was saved in the Editor or in `vi`. */
  readonly isSave?: boolean;
}

type Line = Extract<Action, { kind: 'kubectl' }>;
type Recorded = Pick<RecordedStep, 'step' | 'label'> & Partial<RecordedStep>;

/** A request reaches etcd well within this time. */
const WRITE_DELAY_MAX_IN_US = 2_000_000;

/** The first write that the action at this instant caused. Later ones are the controllers' reactions. */
function writeCausedAt(trace: TraceWindow, atUs: number): Recorded | undefined {
  const write = trace
    .eventsBetween(atUs, atUs + WRITE_DELAY_MAX_IN_US)
    .filter((event): event is ObjectEvent => event.kind === 'object' && !event.background)
    .find(({ id }) => trace.causesOf(id).at(-1)?.atUs === atUs);
  if (write === undefined) return undefined;
  const versionAt = (us: number) => trace.objectAt(write.key, us)?.object as KubeObject | undefined;
  const step = objectCommand(write.key, versionAt(write.atUs - 1), versionAt(write.atUs));
  return { step, label: step.split('\n', 1)[0] ?? '' };
}

function terminalAt(trace: TraceWindow, session: string, atUs: number) {
  const detail = trace.viewStateAt('kubectl', atUs)?.detail;
  return detail?.kind === 'kubectl' ? detail.sessions.find(({ id }) => id === session) : undefined;
}

function recordLine(
  { line, session, files = {}, omitted = {} }: Line,
  atUs: number,
  trace: TraceWindow,
): Recorded {
  const isSave = line === UPLOAD;
  const folder = isSave ? `${HOME}/` : '';
  const writes = Object.entries(files).map(([name, text]) => {
    const [path, size] = [name.startsWith('/') ? name : folder + name, ownValue(omitted, name)];
    return size === undefined ? fileCommand(path, text) : blankFileCommand(path, size);
  });
  const logs = trace.logsOf(session, Number.POSITIVE_INFINITY).filter((log) => log.atUs >= atUs);
  const prompt = logs.findIndex(({ stream }) => stream === 'prompt');
  const exit = logs.slice(prompt).find(({ stream }) => stream === 'exit');
  return {
    step: [...writes, ...(isSave ? [] : [line])].join('\n'),
    label: isSave ? [line, ...Object.keys(files)].join(' ') : line,
    isSave,
    takesInUs: (exit?.atUs ?? atUs) - atUs,
    hasFailed: exit?.text !== '0',
  };
}

/** The editor cannot be replayed, because its text holds resource versions. Its effect can. */
function recordSave(
  { session, save, closes }: Extract<Action, { kind: 'editor' }>,
  atUs: number,
  trace: TraceWindow,
): Recorded | undefined {
  const terminal = terminalAt(trace, session, atUs - 1);
  if (terminal?.editor?.path.includes('kubectl-edit')) return closes ? writeCausedAt(trace, atUs) : undefined;
  if (save === undefined) return undefined;
  const host = terminal?.editor?.host ?? '';
  const step = fileCommand(save.path, save.text, host === terminal?.machine ? '' : host);
  return { step, label: `vi ${save.path}`, isSave: true };
}

function record(journal: readonly JournalEntry[], index: number, trace: TraceWindow): Recorded | undefined {
  const { atUs, action } = journal[index] as JournalEntry;
  switch (action.kind) {
    case 'kubectl': {
      const next = journal
        .slice(index + 1)
        .find((later) => 'session' in later.action && later.action.session === action.session);
      return next?.action.kind === 'editor' ? undefined : recordLine(action, atUs, trace);
    }
    case 'editor':
      return recordSave(action, atUs, trace);
    case 'http':
      return action.request.method === 'GET' ? undefined : writeCausedAt(trace, atUs);
    case 'download':
      return { step: null, label: action.url };
    case 'dashboard':
      return writeCausedAt(trace, atUs);
    case 'interrupt':
    case 'http-cancel':
      return undefined;
    default: {
      const step = fieldsOfAction(action, trace.faultsAt(atUs - 1));
      const [name, target] = Object.entries(step ?? {})[0] ?? [action.kind, ''];
      return { step, label: `${name} ${String(target)}`.trim() };
    }
  }
}

export function recordedStepsOf(
  journal: readonly JournalEntry[],
  trace: TraceWindow,
): readonly RecordedStep[] {
  return journal.flatMap((entry, index) => {
    const recorded = record(journal, index, trace);
    if (recorded === undefined) return [];
    const isChange = !onlyReads(trace.events, entry);
    return [{ atUs: entry.atUs, takesInUs: 0, hasFailed: false, isChange, ...recorded }];
  });
}

/** The last change, or the saves that lead up to it: in the setup, they would hand students the corrected file. */
export function likelyRepairOf(steps: readonly RecordedStep[]): RecordedStep | undefined {
  const changes = steps.filter(({ isChange, hasFailed }) => isChange && !hasFailed);
  const last = changes.at(-1);
  // A save that needs no command, as of a static Pod's manifest, may follow the save that broke the file.
  if (last?.isSave) return last;
  return changes[changes.slice(0, -1).findLastIndex(({ isSave }) => !isSave) + 1];
}

/** The machine that the terminal is logged in to just before an instant, or an empty string. */
export const loginBefore = (trace: TraceWindow, atUs: number): string =>
  terminalAt(trace, 't1', atUs - 1)?.machine ?? '';
