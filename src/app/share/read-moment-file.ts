import { EncodingError, readTextUpTo } from '../../base/encoding/decode-text.ts';
import { decodeMomentFile } from '../../ui/storage/link/url-hash.ts';
import { MOMENT_BYTES_MAX, readTraceHead } from '../../ui/storage/link/moment-in-trace.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import './texts.ts';

/** The moment of a moment's file, or the one that a trace carries. Throws Unreadable with the reason. */
export async function readMomentFile(file: Blob): Promise<SharedMoment> {
  const head = await readTextUpTo(file, MOMENT_BYTES_MAX).catch((error: unknown) => {
    throw error instanceof EncodingError ? new UnreadableLinkError(error.text) : error;
  });
  const trace = readTraceHead(head);
  if (trace === null) {
    if (file.size <= MOMENT_BYTES_MAX) return decodeMomentFile(head);
    const params = { size: Math.ceil(file.size / 1e6), most: MOMENT_BYTES_MAX / 1e6 };
    throw new UnreadableLinkError({ code: 'state.bad.large', params });
  }
  if (trace.kind === 'foreign') throw new UnreadableLinkError({ code: 'state.bad.foreignTrace' });
  if (trace.kind === 'torn') throw new UnreadableLinkError({ code: 'state.bad.tornTrace' });
  if (trace.moment === '') throw new UnreadableLinkError({ code: 'state.bad.bareTrace' });
  return decodeMomentFile(trace.moment);
}
