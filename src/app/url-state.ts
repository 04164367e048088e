/** Opens the shared moment in the page's URL, on load and when the URL changes. */
import { repairLink } from '../ui/storage/link/repair-link.ts';
import type { UnreadableLinkError } from '../ui/storage/link/unreadable-link-error.ts';
import type { Session } from '../ui/session/session.ts';
import type { SharedMoment } from '../ui/storage/shared-moment.ts';

/** What the address asked for and could not be read, until there is a session to say it. */
let problem: UnreadableLinkError | null = null;

/** Undoes what a chat program did to the page's URL. */
export function repairPageUrl(): void {
  const given = location.search + location.hash;
  const repaired = repairLink(given);
  if (repaired !== given) history.replaceState(history.state, '', location.pathname + repaired);
}

/** The moment that the page's address holds, or null. */
export async function readMomentFromUrl(): Promise<SharedMoment | null> {
  if (!/^#v\d/.test(location.hash)) return null;
  // Most visits have no such address: what reads it is fetched by those that do.
  const [{ decodeMomentHash }, { UnreadableLinkError: Known }] = await Promise.all([
    import('../ui/storage/link/url-hash.ts'),
    import('../ui/storage/link/unreadable-link-error.ts'),
  ]);
  try {
    return await decodeMomentHash(location.hash);
  } catch (error) {
    if (!(error instanceof Known)) throw error;
    problem = error;
    return null;
  }
}

/** For a session that was started with `opened`: says what there is to say about it, and opens what is pasted into the address bar from now on. */
export async function watchUrl(session: Session, opened: SharedMoment | null): Promise<void> {
  const openIndex = () => {
    const [hash, id] = /^#lessons(?:\/(.+))?$/.exec(location.hash) ?? [];
    if (hash !== undefined) session.set({ isOnLearnHome: true });
    if (id !== undefined)
      void import('./share/open-from-url.ts').then(({ checkLessonInUrl }) => checkLessonInUrl(session, id));
  };
  openIndex();
  window.addEventListener('hashchange', openIndex);
  window.addEventListener('hashchange', () => void openPasted(session));
  if (opened === null && problem === null) return;
  leaveAddress();
  const { showLinkError } = await import('../ui/session/open-moment.ts');
  if (problem !== null) showLinkError(session, problem);
  problem = null;
  if (opened !== null) await finishOpening(session, opened);
}

const finishOpening = async (session: Session, moment: SharedMoment): Promise<void> =>
  (await import('./share/finish-opening.ts')).finishOpening(session, moment);

async function openPasted(session: Session): Promise<void> {
  const moment = await readMomentFromUrl();
  if (moment === null && problem === null) return;
  const { showLinkError } = await import('../ui/session/open-moment.ts');
  if (problem !== null) showLinkError(session, problem);
  problem = null;
  if (moment !== null) {
    session.set({ overlay: null });
    await session.openShared(moment);
    await finishOpening(session, moment);
  }
  leaveAddress();
}

/** The moment is in the session now: a reload brings back what was done since, and not the moment again. */
function leaveAddress(): void {
  history.replaceState(history.state, '', location.pathname + location.search);
}
