/** Converts an action to the fields of a `do` entry in a lesson file. */
import type { Action } from '../../../protocol/action.ts';
import { clickText } from '../../../protocol/addons/dashboard.ts';
import type { ActiveFault, Fault } from '../../../protocol/fault.ts';
import type { DraftStep } from '../../../lessons/format/lesson-draft.ts';

/** An act as a lesson's file has it behind `do`; null where lessons have no word for it. `on` are the faults that were on when it was done. */
export function fieldsOfAction(action: Action, on: readonly ActiveFault[]): DraftStep | null {
  switch (action.kind) {
    case 'kubectl': {
      const { line, session, files, omitted, isTyped } = action;
      const texts = Object.entries(files ?? {}).filter(([name]) => !Object.hasOwn(omitted ?? {}, name));
      const typed = line.startsWith('kubectl ')
        ? { kubectl: line.slice('kubectl '.length) }
        : { terminal: line };
      return {
        ...typed,
        ...(session === 't1' ? {} : { session }),
        ...(files === undefined ? {} : { files: Object.fromEntries(texts) }),
        ...(omitted && { omitted }),
        ...(isTyped && { written: true }),
      };
    }
    case 'traffic': {
      const { url, perSecond, keptConnections, headers } = action.traffic;
      return {
        traffic: url,
        'per-second': perSecond,
        ...(keptConnections === 0 ? {} : { 'kept-connections': keptConnections }),
        ...(headers.length === 0 ? {} : { headers: Object.fromEntries(headers) }),
      };
    }
    case 'dashboard':
      return { dashboard: clickText(action.click) };
    case 'fault':
      return fieldsOfFaults([action.fault]);
    case 'faults':
      return action.heal.length === 0 ? fieldsOfFaults(action.begin) : healed(action.heal, on, action.begin);
    case 'heal':
      return healed([action.fault], on, []);
    case 'heal-all':
      return { heal: 'all' };
    default:
      return null;
  }
}

const OF_PARTS: ReadonlySet<string> = new Set(['stop', 'crash', 'restart', 'isolate']);

/** Several faults are one act where they are of one kind. */
function fieldsOfFaults(faults: readonly Fault[]): DraftStep | null {
  const [first] = faults;
  if (first === undefined || faults.some(({ kind }) => kind !== first.kind)) return null;
  if (first.kind === 'cut' && faults.length === 1)
    return { cut: 'a' in first ? `${first.a} ~ ${first.b}` : `${first.from} > ${first.to}` };
  if (first.kind === 'clock-skew')
    return faults.length === 1 ? { 'clock-skew': first.machine, 'by-s': first.offsetInSeconds } : null;
  const places = faults.flatMap((fault) =>
    'part' in fault && OF_PARTS.has(fault.kind) ? [fault.part] : 'machine' in fault ? [fault.machine] : [],
  );
  if (places.length !== faults.length) return null;
  return { [first.kind]: places.length === 1 ? places[0] : places };
}

/** A lesson heals by the names of parts and machines: faults have other numbers in other runs. */
function healed(
  ids: readonly number[],
  on: readonly ActiveFault[],
  begun: readonly Fault[],
): DraftStep | null {
  if (begun.length > 0) return null;
  if (ids.length === on.length) return { heal: 'all' };
  const places = on.flatMap(({ id, fault }) =>
    !ids.includes(id) ? [] : 'part' in fault ? [fault.part] : 'machine' in fault ? [fault.machine] : [],
  );
  return places.length === ids.length ? { heal: places } : null;
}
