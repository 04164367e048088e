import type { PlainObject } from '../../../base/schema/mappings.ts';
import { encodeMomentFile } from './url-hash.ts';

/** Far more than a moment needs, and little enough to be read at once. No more than this is read of any file. */
export const MOMENT_BYTES_MAX = 5_000_000;
/** For the keys that stand before the moment in a trace. */
const ROOM_BEFORE_IN_BYTES = 1_000;

const KEY = 'kubeOrreryMoment';

/**
 * A moment as one entry of a trace's `otherData`, where the format keeps texts that viewers only show. The entry is empty where no moment could be made, or none
 * would be read again: the file then still says who wrote it.
 */
export function momentEntry(record: PlainObject | null): { readonly [KEY]: string } {
  const file = record === null ? '' : JSON.stringify(JSON.parse(encodeMomentFile(record)));
  const fits = new Blob([JSON.stringify(file)]).size <= MOMENT_BYTES_MAX - ROOM_BEFORE_IN_BYTES;
  return { [KEY]: fits ? file : '' };
}

/** What the beginning of a file says about it. */
export type TraceHead =
  /** `moment` is the text of a moment's file; empty if it was saved without one. */
  | { readonly kind: 'own'; readonly moment: string }
  /** Ours, and it ends or breaks inside its moment. */
  | { readonly kind: 'torn' }
  | { readonly kind: 'foreign' };

// Within a text every quote has a backslash before it, so these match keys only.
const OWN = new RegExp(String.raw`"${KEY}"\s*:\s*(?=")`);
/** The format has two forms: an object with the events in it, and their bare list. */
const ANY = /"traceEvents"\s*:\s*\[|^\s*\[\s*\{[^]{0,2000}?"ph"\s*:/;

/** Null if it is no trace. The events are never parsed: a trace may have a hundred megabytes, and the engine computes them all again. */
export function readTraceHead(head: string): TraceHead | null {
  const found = OWN.exec(head);
  if (found === null) return ANY.test(head) ? { kind: 'foreign' } : null;
  const start = found.index + found[0].length;
  let end = start + 1;
  while (end < head.length && head[end] !== '"') end += head[end] === '\\' ? 2 : 1;
  try {
    return { kind: 'own', moment: String(JSON.parse(head.slice(start, end + 1))) };
  } catch {
    return { kind: 'torn' };
  }
}
