/** Recognizes `#run=` links, without the code that reads them. */
import { RUN_FRAGMENT } from './repair-link.ts';
import { decodeHashText } from './url-hash.ts';

/** The parameters of a run link, plain or compressed, or null. Throws an UnreadableLinkError for a damaged `v1.` link. */
export async function runQueryOf(hash: string): Promise<string | null> {
  const unpacked = await decodeHashText(hash);
  if (unpacked !== null && !unpacked.startsWith('run=')) return null;
  // HTML that was copied as text has `&amp;`.
  const query = (unpacked ?? hash.replace(/^#/, '')).replaceAll('&amp;', '&');
  return RUN_FRAGMENT.test(`#${query}`) ? query : null;
}

/** Ask it before `decodeMomentHash`, which takes any `v1.` link for a moment, and reports a damaged one. */
export const isRunLink = async (hash: string): Promise<boolean> =>
  (await runQueryOf(hash).catch(() => null)) !== null;
