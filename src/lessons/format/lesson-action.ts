/**
 * Lesson actions: fills in their variables, converts them to engine actions and recognises them in the trace.
 */
import type { Action } from '../../protocol/action.ts';
import { clickText } from '../../protocol/addons/dashboard.ts';
import { type ActiveFault, endsOfFault, faultTargetOf, type Fault } from '../../protocol/fault.ts';
import type { TraceEvent } from '../../protocol/trace.ts';
import type { LessonAction } from './lesson.ts';
import type { LessonTrace } from './lesson-trace.ts';
import { type LessonVariables, interpolateVariables } from './pattern.ts';

/** An act with everything put in that has a name by now. */
export function interpolateAction(act: LessonAction, names: LessonVariables): LessonAction {
  if (act.kind === 'traffic')
    return { ...act, traffic: { ...act.traffic, url: interpolateVariables(act.traffic.url, names) } };
  if (act.kind === 'dashboard')
    return { ...act, click: { ...act.click, on: interpolateVariables(act.click.on, names) } };
  if (act.kind === 'faults') return { ...act, faults: act.faults.map((fault) => namedFault(fault, names)) };
  if (act.kind === 'heal')
    return { ...act, parts: act.parts?.map((part) => interpolateVariables(part, names)) ?? null };
  if (act.kind !== 'kubectl') return act;
  const files = Object.entries(act.files).map(([name, text]) => [name, interpolateVariables(text, names)]);
  return {
    ...act,
    line: interpolateVariables(act.line, names),
    files: Object.fromEntries(files) as Record<string, string>,
  };
}

/** Parts and machines that have a name by now: `{leader}`. */
function namedFault(fault: Fault, names: LessonVariables): Fault {
  const places = Object.entries(fault).map(([field, value]) => [
    field,
    typeof value === 'string' && field !== 'kind' ? interpolateVariables(value, names) : value,
  ]);
  return Object.fromEntries(places) as Fault;
}

type Healing = Extract<LessonAction, { readonly kind: 'heal' }>;

/** Those of the faults that are on that an act ends. */
function healedBy({ parts }: Healing, on: readonly ActiveFault[]): readonly ActiveFault[] {
  return parts === null ? on : on.filter(({ fault }) => parts.includes(faultTargetOf(fault)));
}

/** The same act as the page takes it; `on` are the faults that are on when it is done. */
export function toEngineAction(act: LessonAction, on: readonly ActiveFault[]): Action {
  if (act.kind === 'faults') {
    const [first, ...others] = act.faults;
    return first !== undefined && others.length === 0
      ? { kind: 'fault', fault: first }
      : { kind: 'faults', begin: act.faults, heal: [] };
  }
  if (act.kind === 'heal')
    return act.parts === null
      ? { kind: 'heal-all' }
      : { kind: 'faults', begin: [], heal: healedBy(act, on).map(({ id }) => id) };
  if (act.kind === 'traffic') return { kind: 'traffic', traffic: act.traffic };
  if (act.kind === 'dashboard') return { kind: 'dashboard', click: act.click };
  const { session, line, files, omitted, isTyped } = act;
  return {
    kind: 'kubectl',
    session,
    line,
    ...(Object.keys(files).length > 0 ? { files } : {}),
    ...(omitted && { omitted }),
    ...(isTyped && { isTyped }),
  };
}

/** Nothing is left to be healed: the reader has done it by hand. */
export function isAlreadyHealed(trace: LessonTrace, us: number, act: LessonAction): boolean {
  return act.kind === 'heal' && healedBy(act, trace.faultsAt(us)).length === 0;
}

const READ_ONLY_COMMAND =
  /^(get|describe|logs|top|events|explain|diff|wait|help|api-|version|cluster-info|config |auth (can-i|whoami)|rollout (status|history))/;
const CHANGES_NOTHING =
  /^(echo|sleep|alias|export|exit|cat|cd|grep|ls|mkdir|nano|pwd|upload|vim?)\b|^:(q|wq? ~)|\s(--help|-h|--dry-run(=client|=server)?)(\s|$)/;

/** Whether no command in a line can change the cluster. */
function isReadOnly(line: string): boolean {
  return line.split(/;|&&|\|/).every((part, i) => {
    if (CHANGES_NOTHING.test(part.trim())) return true;
    const [, words] = /\bkubectl\s+(?:(?:-n|--namespace|--context)[ =]\S+\s+)*(.*)/s.exec(part) ?? [];
    // After the first command, anything but kubectl is a text filter.
    return words === undefined ? i > 0 : READ_ONLY_COMMAND.test(words);
  });
}

/** Whether the event is an action that may change the cluster. */
export function isMutatingAction(event: TraceEvent): boolean {
  if (event.kind !== 'note') return false;
  const { code, params } = event;
  return code === 'root.fault' || (code === 'root.action' && !isReadOnly(String(params['line'] ?? '')));
}

/** Whether an event is the trace of this act: who did it, the lesson or the reader, makes no difference. */
export function isEventOfAction(trace: LessonTrace, event: TraceEvent, act: LessonAction): boolean {
  if (event.kind !== 'note') return false;
  const { code, params } = event;
  if (act.kind === 'kubectl') return code === 'root.action' && params['line'] === act.line;
  if (act.kind === 'dashboard') return code === 'root.action' && params['line'] === clickText(act.click);
  if (act.kind === 'traffic')
    return code === 'root.action' && params['line'] === `${act.traffic.perSecond}/s ${act.traffic.url}`;
  if (code !== 'root.fault') return false;
  if (act.kind === 'heal') return params['healed'] === 1 && isAlreadyHealed(trace, event.atUs, act);
  const last = act.faults.at(-1);
  return last !== undefined && params['healed'] !== 1 && isNoteOf(params, last);
}

function isNoteOf(params: Readonly<Record<string, string | number>>, fault: Fault): boolean {
  if (params['fault'] !== fault.kind) return false;
  const ends = endsOfFault(fault);
  if (ends !== null)
    return params['a'] === ends.a && params['b'] === ends.b && (params['isOneWay'] === 1) === ends.isOneWay;
  return 'hop' in fault || params['part'] === faultTargetOf(fault);
}
