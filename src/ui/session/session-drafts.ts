/** Finds the drafts of a session's editors. Separate from `Session`, to keep them out of the first load. */
import { Drafts } from '../storage/drafts.ts';
import { records } from '../storage/record-store.ts';
import { labRulesOf } from './place.ts';
import type { Session } from './session.ts';

/** The Editor's one draft in earlier releases. Those of vi have the form `HOST:PATH`. */
export const MANIFEST_DRAFT = 'manifest';

/** By scope, because a lab's task gets a new session whenever it is shown. */
const stored = new Map<string, Drafts>();
const inMemory = new WeakMap<Session, Drafts>();

function storedDrafts(scope: string, copiedScope?: string): Drafts {
  const known = stored.get(scope);
  if (known !== undefined) return known;
  const drafts = new Drafts(records, scope, copiedScope);
  stored.set(scope, drafts);
  window.addEventListener('pagehide', () => drafts.flush());
  // A tablet may discard a hidden tab without `pagehide`.
  window.addEventListener('visibilitychange', () => drafts.flush());
  return drafts;
}

/** The drafts that belong to what is on screen. Every shared moment has its own. */
export function draftsOf(session: Session): Drafts {
  const { draftScope } = session;
  const { guest } = session.state;
  if (draftScope === undefined) {
    const drafts = inMemory.get(session) ?? new Drafts();
    inMemory.set(session, drafts);
    return drafts;
  }
  // A task opens like a shared moment, whose ID changes with every action. Its scope already identifies it.
  if (guest === '' || labRulesOf(session.state) !== undefined) return storedDrafts(draftScope);
  return storedDrafts(`${draftScope}.${guest}`, session.isLegacyGuest ? draftScope : undefined);
}

/** A user who has drafts but no saved session also needs a way back from a link. */
export async function offerOwnDrafts(session: Session): Promise<void> {
  if (session.draftScope === undefined) return;
  const own = storedDrafts(session.draftScope);
  await own.loaded;
  if (own.names().length > 0) session.offerOwnSession();
}
