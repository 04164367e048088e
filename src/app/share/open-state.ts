import { startLesson } from '../../ui/lesson-state/lesson-lifecycle.ts';
import { decodeMomentHash } from '../../ui/storage/link/url-hash.ts';
import { repairFragment, repairLink } from '../../ui/storage/link/repair-link.ts';
import { isRunLink } from '../../ui/storage/link/run-query.ts';
import { decodeShareCode } from '../../ui/storage/link/share-code.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { goTo } from '../../ui/session/places/navigator.ts';
import type { Session } from '../../ui/session/session.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import { findStep, firstStepOf } from './catch-up.ts';
import { openAsBranch } from './open-moment.ts';
import { parseStepReference } from './step-reference.ts';

const SHOWN_MAX = 40;

/** Returns the function that opens what a person has typed or pasted: an address, what stands behind its `#`, a lesson's step, or the letters of a state. Throws Unreadable with the reason. */
export async function readSharedState(session: Session, typed: string): Promise<() => Promise<unknown>> {
  const asBranch = (moment: SharedMoment) => () => openAsBranch(session, moment);
  const text = typed.trim();
  const link = repairLink(text.startsWith('run=') ? `#${text}` : text);
  const behind = /#(.*)/s.exec(link)?.[1] ?? repairFragment(text);
  if (await isRunLink(`#${behind}`))
    return () => {
      session.set({ overlay: null });
      return goTo(session, { kind: 'run', hash: `#${behind}` });
    };
  if (behind.startsWith('playlist=')) {
    const { openPlaylistFromUrl } = await import('../../ui/lecture/playlist/open-playlist.ts');
    return () => openPlaylistFromUrl(session, new URL(`#${behind}`, location.href));
  }
  const step = parseStepReference(behind) ?? (await firstStepOf(behind));
  if (step !== null) {
    const found = await findStep(step);
    return () => {
      session.set({ overlay: null });
      return startLesson(session, found.id, found.step);
    };
  }
  const moment = await decodeMomentHash(behind);
  if (moment !== null) return asBranch(moment);
  if (/^[\dA-Z]{4}(?:-[\dA-Z]{1,4}){2,}$/.test(behind) && text.includes('#'))
    return asBranch(decodeShareCode(behind));
  if (text.includes('/') || text.includes('#') || text === '')
    throw new UnreadableLinkError({ code: 'state.bad.none', params: { text: text.slice(0, SHOWN_MAX) } });
  return asBranch(decodeShareCode(text));
}

export async function openSharedState(session: Session, typed: string): Promise<void> {
  await (await readSharedState(session, typed))();
}
