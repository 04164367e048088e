import { chromeTrace } from '../../storage/export/chrome-trace.ts';
import type { RunSpan } from '../../storage/export/run-span.ts';
import { momentEntry } from '../../storage/link/moment-in-trace.ts';
import { exportedMomentRecord } from '../../session/current-moment.ts';
import type { MomentRecord } from '../../storage/link/moment-record.ts';
import { UnreadableLinkError } from '../../storage/link/unreadable-link-error.ts';
import type { RunExport } from '../../storage/privacy/export-run.ts';
import type { Session } from '../../session/session.ts';

/** A part of the run for Perfetto, with the moment at its end by which this page opens it again. Throws RangeError if it holds too many events. */
export function traceFile(
  session: Session,
  exported: RunExport,
  title: string,
  span: RunSpan,
): { readonly text: string; readonly opensAgain: boolean } {
  const carried = momentEntry(momentAt(session, exported, span.toUs));
  const roster = [
    ...session.membersAt(span.toUs).roster,
    ...session.trace.dynamicComponents.presentAt(span.toUs),
  ];
  const file = chromeTrace(session.trace, span, { roster, title, carried });
  return { text: JSON.stringify(file), opensAgain: carried.kubeOrreryMoment !== '' };
}

/** Null where the run is too long to be computed again: Perfetto shows its trace all the same. */
function momentAt(session: Session, exported: RunExport, atUs: number): MomentRecord | null {
  try {
    // What is looked into belongs to the playhead's instant.
    return exportedMomentRecord(session, exported, { atUs, inside: null });
  } catch (error) {
    if (error instanceof UnreadableLinkError) return null;
    throw error;
  }
}
