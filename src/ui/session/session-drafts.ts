/** Finds the drafts of a session's editors. Separate from `Session`, to keep them out of the first load. */
import { Drafts } from '../storage/drafts.ts';
import { records } from '../storage/record-store.ts';
import type { Session } from './session.ts';

/** The name of the manifest editor's draft. Those of files have the form `HOST:PATH`. */
export const MANIFEST_DRAFT = 'manifest';

/** By scope, because a lab's task gets a new session whenever it is shown. */
const stored = new Map<string, Drafts>();
const inMemory = new WeakMap<Session, Drafts>();

export function draftsOf(session: Session): Drafts {
  const { draftScope } = session;
  if (draftScope === undefined) {
    const drafts = inMemory.get(session) ?? new Drafts();
    inMemory.set(session, drafts);
    return drafts;
  }
  const known = stored.get(draftScope);
  if (known !== undefined) return known;
  const drafts = new Drafts(records, draftScope);
  stored.set(draftScope, drafts);
  window.addEventListener('pagehide', () => drafts.flush());
  return drafts;
}
