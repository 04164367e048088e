import { readFile } from '../../session/link/address.ts';
import { MOMENT_BYTES_MAX, readTraceHead } from '../../session/link/moment-in-trace.ts';
import { Unreadable } from '../../session/link/unreadable.ts';
import type { SharedMoment } from '../../session/shared-moment.ts';
import './texts.ts';

/** The moment of a moment's file, or the one that a trace carries. Throws Unreadable with the reason. */
export async function readMomentFile(file: Blob): Promise<SharedMoment> {
  const head = await file.slice(0, MOMENT_BYTES_MAX).text();
  const trace = readTraceHead(head);
  if (trace === null) {
    if (file.size <= MOMENT_BYTES_MAX) return readFile(head);
    const params = { size: Math.ceil(file.size / 1e6), most: MOMENT_BYTES_MAX / 1e6 };
    throw new Unreadable({ code: 'state.bad.large', params });
  }
  if (trace.kind === 'foreign') throw new Unreadable({ code: 'state.bad.foreignTrace' });
  if (trace.kind === 'torn') throw new Unreadable({ code: 'state.bad.tornTrace' });
  if (trace.moment === '') throw new Unreadable({ code: 'state.bad.bareTrace' });
  return readFile(trace.moment);
}
