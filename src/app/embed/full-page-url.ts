/** The URL that opens the current moment in the full page. */
import { encodeMomentHash } from '../../ui/storage/link/url-hash.ts';
import { currentMomentRecord } from '../../ui/session/current-moment.ts';
import type { Session } from '../../ui/session/session.ts';

/** The address of the full page at the instant that is shown. Throws Unreadable when there is none. */
export async function fullPageUrl(session: Session): Promise<string> {
  const address = new URL(location.href);
  address.searchParams.delete('embed');
  address.hash = await encodeMomentHash(await currentMomentRecord(session));
  return address.href;
}
