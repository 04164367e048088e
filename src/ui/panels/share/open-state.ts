import { decodeMomentHash } from '../../storage/link/url-hash.ts';
import { decodeShareCode } from '../../storage/link/share-code.ts';
import { UnreadableLinkError } from '../../storage/link/unreadable-link-error.ts';
import type { Session } from '../../session/session.ts';
import { catchUpToStep } from './catch-up.ts';
import { openAsBranch } from './open-as-branch.ts';
import { parseStepReference } from './step-reference.ts';

const SHOWN_MAX = 40;

/** Opens what a person has typed or pasted: an address, what stands behind its `#`, a lesson's step, or the letters of a state. Throws Unreadable with the reason. */
export async function openSharedState(session: Session, typed: string): Promise<void> {
  const text = typed.trim();
  const behind = decoded(text.slice(text.indexOf('#') + 1));
  const step = parseStepReference(behind);
  if (step !== null) return catchUpToStep(session, step);
  const moment = await decodeMomentHash(behind);
  if (moment !== null) return openAsBranch(session, moment);
  if (text.includes('/') || text.includes('#') || text === '')
    throw new UnreadableLinkError({ code: 'state.bad.none', params: { text: text.slice(0, SHOWN_MAX) } });
  return openAsBranch(session, decodeShareCode(text));
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
