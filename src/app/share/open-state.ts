import { decodeMomentHash } from '../../ui/storage/link/url-hash.ts';
import { repairFragment, repairLink } from '../../ui/storage/link/repair-link.ts';
import { decodeShareCode } from '../../ui/storage/link/share-code.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import type { Session } from '../../ui/session/session.ts';
import { catchUpToStep } from './catch-up.ts';
import { openAsBranch } from './open-as-branch.ts';
import { parseStepReference } from './step-reference.ts';

const SHOWN_MAX = 40;

/** Opens what a person has typed or pasted: an address, what stands behind its `#`, a lesson's step, or the letters of a state. Throws Unreadable with the reason. */
export async function openSharedState(session: Session, typed: string): Promise<void> {
  const text = typed.trim();
  const behind = repairLink(text).split('#')[1] ?? repairFragment(text);
  if (behind.startsWith('playlist=')) {
    const { openPlaylistFromUrl } = await import('../../ui/lecture/playlist/open-playlist.ts');
    return openPlaylistFromUrl(session, new URL(`#${behind}`, location.href));
  }
  const step = parseStepReference(behind);
  if (step !== null) return catchUpToStep(session, step);
  const moment = await decodeMomentHash(behind);
  if (moment !== null) return openAsBranch(session, moment);
  if (/^[\dA-Z]{4}(?:-[\dA-Z]{1,4}){2,}$/.test(behind) && text.includes('#'))
    return openAsBranch(session, decodeShareCode(behind));
  if (text.includes('/') || text.includes('#') || text === '')
    throw new UnreadableLinkError({ code: 'state.bad.none', params: { text: text.slice(0, SHOWN_MAX) } });
  return openAsBranch(session, decodeShareCode(text));
}
