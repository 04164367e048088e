import { chromeTrace } from '../../session/export/chrome-trace.ts';
import type { RunSpan } from '../../session/export/run-span.ts';
import { momentEntry } from '../../session/link/moment-in-trace.ts';
import { momentNow } from '../../session/link/moment-now.ts';
import type { MomentRecord } from '../../session/link/moment-record.ts';
import { Unreadable } from '../../session/link/unreadable.ts';
import type { Session } from '../../session/session.ts';

/** A part of the run for Perfetto, with the moment at its end by which this page opens it again. Throws RangeError if it holds too many events. */
export async function traceFile(
  session: Session,
  title: string,
  span: RunSpan,
): Promise<{ readonly text: string; readonly opensAgain: boolean }> {
  const carried = momentEntry(await momentAt(session, span.toUs));
  const roster = [...session.membersAt(span.toUs).roster, ...session.trace.newcomers.presentAt(span.toUs)];
  const file = chromeTrace(session.trace, span, { roster, title, carried });
  return { text: JSON.stringify(file), opensAgain: carried.kubeOrreryMoment !== '' };
}

/** Null where the run is too long to be computed again: Perfetto shows its trace all the same. */
async function momentAt(session: Session, atUs: number): Promise<MomentRecord | null> {
  try {
    // What is looked into belongs to the playhead's instant.
    return await momentNow(session, { atUs, inside: null });
  } catch (error) {
    if (error instanceof Unreadable) return null;
    throw error;
  }
}
