/** Merges the saved sessions with what the page did before storage responded. */
import { hasMoves } from './card-arrangement.ts';
import type { SessionStep } from '../../protocol/action.ts';
import { markEarlierSessions } from './earlier-sessions.ts';
import type { PendingWrite, SessionPosition, SavedSession, StoredSessions } from './journal.ts';
import { migrateLegacySessions } from './legacy-sessions.ts';
import { type JoinedSessions, joinOnLastUsed, joinSessions, withOtherBranch } from './joined-sessions.ts';
import { type SessionAtMoment, withMomentShown } from './moment-branch.ts';
import { isReadOnlyVisit } from './read-only-visit.ts';
import { comparable } from './step-log.ts';

/** What a page has when the storage answers. */
export interface LocalSessions {
  readonly saved: SavedSession;
  /** How many of the steps it has in common with what is kept. */
  readonly known: number;
  /** True if the storage was given steps behind those, so that they may be there already. */
  readonly hasMet: boolean;
  /** Sessions that were set aside meanwhile. */
  readonly aside: ReadonlyMap<string, SavedSession>;
  /** The name of the branch that a link gets if the user has changed its moment before. */
  readonly momentName: string;
}

/** What the answer of the storage means for the page. */
export type MergeEffect =
  /** It goes on as it is: nothing else was kept. */
  | { readonly kind: 'same' }
  /** Nothing was done here: the kept session takes the page's place. */
  | { readonly kind: 'appears'; readonly saved: SavedSession }
  /** The page shows a link that was opened before. Its moment stays on screen, now in the saved session. */
  | ({ readonly kind: 'reopened' } & SessionAtMoment)
  /** Something was done here: it lies behind the kept session now, on a branch of its own. */
  | { readonly kind: 'joined'; readonly joined: JoinedSessions }
  /** The kept session belongs to another world, or waits while a shared moment is looked at; `name` is where it was set aside. */
  | { readonly kind: 'beside'; readonly name: string };

export interface MergeResult {
  readonly arrival: MergeEffect;
  readonly current: SavedSession;
  readonly aside: ReadonlyMap<string, SavedSession>;
}

/** The name under which a session is set aside: two sessions of one name can be joined. */
export function sessionNameOf(place: Pick<SessionPosition, 'seed' | 'preset' | 'guest'>): string {
  return place.guest === undefined ? `${place.preset} ${place.seed}` : `link ${place.guest}`;
}

/** Brings together what was kept and what a page did before it knew. No change is lost and no step is taken twice. */
export function mergeWithStorage(
  stored: StoredSessions,
  mine: LocalSessions,
  isOffered: (preset: string) => boolean,
): MergeResult {
  const kept = migrateLegacySessions(markEarlierSessions(stored), sessionNameOf);
  // First what belongs right behind the kept steps, then what was done in clusters of their own.
  const notes = [...kept.notes.filter((note) => note.hasMet), ...kept.notes.filter((note) => !note.hasMet)];
  const shelf = withoutNamesake(notes.reduce(withPendingWrite, kept));
  const aside = new Map(shelf.aside);
  for (const [name, session] of mine.aside) aside.set(name, both(aside.get(name), session));
  const { saved } = mine;
  const name = sessionNameOf(saved.place);
  const found = shelf.current;
  if (found === null) return { arrival: { kind: 'same' }, current: saved, aside };
  const foundName = sessionNameOf(found.place);
  if (foundName === name) return { ...mergeOwnSession(found, mine), aside };
  const isUntouched = saved.steps.length === mine.known && saved.place.guest === undefined;
  if (isUntouched && isOffered(found.place.preset)) {
    const merged = withoutNamesake({ ...shelf, aside });
    const current = merged.current ?? found;
    return { arrival: { kind: 'appears', saved: current }, current, aside: merged.aside };
  }
  if (!isEmptySession(found)) aside.set(foundName, both(aside.get(foundName), found));
  const before = aside.get(name);
  aside.delete(name);
  if (before !== undefined) return { ...mergeOwnSession(before, mine), aside };
  const arrival: MergeEffect = isEmptySession(found) ? { kind: 'same' } : { kind: 'beside', name: foundName };
  return { arrival, current: saved, aside };
}

/** Another tab may have set aside a session with the current one's name. The next switch would overwrite it. */
function withoutNamesake(stored: StoredSessions): StoredSessions {
  if (stored.current === null) return stored;
  const name = sessionNameOf(stored.current.place);
  const namesake = stored.aside.get(name);
  if (namesake === undefined) return stored;
  const aside = new Map([...stored.aside].filter(([other]) => other !== name));
  return { ...stored, aside, current: both(stored.current, namesake) };
}

/** The kept session is of the page's own world. */
function mergeOwnSession(found: SavedSession, mine: LocalSessions): Pick<MergeResult, 'arrival' | 'current'> {
  const { saved } = mine;
  const isLinkOnly = saved.place.guest !== undefined && !mine.hasMet && saved.steps.length === mine.known;
  if (isLinkOnly && !hasSameWork(found, saved)) {
    const shown = withMomentShown(found, saved, mine.momentName);
    return { arrival: { kind: 'reopened', ...shown }, current: shown.saved };
  }
  const isKnown = startsWith(found.steps, saved.steps.slice(0, mine.known));
  const known = isKnown ? mine.known : 0;
  const done = saved.steps.slice(known);
  const there = found.steps.slice(known);
  const isSame =
    there.length === 0
      ? known > 0 ||
        (done.length > 0 && found.place.bookmarks.length === 0 && !hasMoves(found.place.arrangement))
      : mine.hasMet && isKnown && startsWith(done, there);
  if (isSame) {
    const steps = [...found.steps, ...saved.steps.slice(found.steps.length)];
    return { arrival: { kind: 'same' }, current: { ...saved, steps } };
  }
  if (done.length === 0 || isReadOnlyVisit(saved))
    return { arrival: { kind: 'appears', saved: found }, current: found };
  const joined = joinSessions(found, saved);
  return { arrival: { kind: 'joined', joined }, current: withOtherBranch(joined.saved, joined.left) };
}

function hasSameWork(one: SavedSession, other: SavedSession): boolean {
  const marksOf = ({ place }: SavedSession) => JSON.stringify([place.bookmarks, place.arrangement?.moves]);
  const isAsLong = one.steps.length === other.steps.length;
  return isAsLong && startsWith(one.steps, other.steps) && marksOf(one) === marksOf(other);
}

/** The shelf with what a closed page had noted. */
function withPendingWrite(shelf: StoredSessions, note: PendingWrite): StoredSessions {
  const aside = new Map(shelf.aside);
  for (const [name, session] of note.aside) aside.set(name, both(aside.get(name), session));
  const isOld = !note.hasMet && shelf.taken.includes(note.visit);
  const name = sessionNameOf(note.place);
  const isCurrent = shelf.current === null || sessionNameOf(shelf.current.place) === name;
  const found = isCurrent ? shelf.current : (aside.get(name) ?? null);
  // If storage has lost the steps before these, they would replay as a different session.
  const hasGap = note.behind > (found?.steps.length ?? 0);
  const session = isOld || hasGap ? found : noted(found, note);
  if (session === null || session === found) return { ...shelf, aside };
  if (!isCurrent) aside.set(name, session);
  return {
    ...shelf,
    aside,
    current: isCurrent ? session : shelf.current,
    taken: [...shelf.taken, ...note.taken, note.visit],
  };
}

function noted(found: SavedSession | null, note: PendingWrite): SavedSession | null {
  const { steps, behind, place } = note;
  if (found === null) return steps.length === 0 ? null : { steps, place };
  const there = found.steps.slice(behind);
  if (there.length === 0 || (note.hasMet && startsWith(steps, there))) {
    if (behind === 0 && steps.length === 0) return found;
    const isLater = steps.length > there.length || (place.turn ?? 0) > (found.place.turn ?? 0);
    return isLater ? { steps: [...found.steps.slice(0, behind), ...steps], place } : found;
  }
  if (steps.length === 0 || (note.hasMet && startsWith(there, steps))) return found;
  return joinOnLastUsed(found, { steps: [...found.steps.slice(0, behind), ...steps], place });
}

/** Two sessions of one name as one. */
function both(found: SavedSession | undefined, later: SavedSession): SavedSession {
  if (found === undefined || startsWith(later.steps, found.steps)) return later;
  return startsWith(found.steps, later.steps) ? found : joinOnLastUsed(found, later);
}

function startsWith(steps: readonly SessionStep[], first: readonly SessionStep[]): boolean {
  return (
    first.length <= steps.length &&
    first.every((step, i) => step === steps[i] || comparable(step) === comparable(steps[i]))
  );
}

/** True if nothing would be lost without it. */
export function isEmptySession({ steps, place }: SavedSession): boolean {
  return steps.length === 0 && place.bookmarks.length === 0 && !hasMoves(place.arrangement);
}
