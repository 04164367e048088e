/** What the page needs from its URL before the session starts. */
import { repairLink } from '../ui/storage/link/repair-link.ts';
import type { SharedMoment } from '../ui/storage/shared-moment.ts';

/** Undoes what a chat program did to the page's URL. */
export function repairPageUrl(): void {
  const given = location.search + location.hash;
  const repaired = repairLink(given);
  if (repaired !== given) history.replaceState(history.state, '', location.pathname + repaired);
}

/**
 * The moment in the address, so that the engine can start with its run. Null for one that is invalid, which its
 * place reports, and for a compressed `#run=` link, which does not decode as a moment.
 */
export async function readMomentFromUrl(): Promise<SharedMoment | null> {
  const { hash } = location;
  if (!/^#v\d/.test(hash)) return null;
  return import('../ui/storage/link/url-hash.ts')
    .then(({ decodeMomentHash }) => decodeMomentHash(hash))
    .catch(() => null);
}
