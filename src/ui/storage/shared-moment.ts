import type { RunProvenance } from './provenance.ts';
import type { SavedSession } from './journal.ts';
import type { SessionState } from '../session/state.ts';

/** A moment that came by an address: a whole session, and how it is to be looked at. */
export interface SharedMoment {
  readonly saved: SavedSession;
  readonly view: Partial<Pick<SessionState, 'depth' | 'locale' | 'lesson' | 'inside'>>;
  /** The name of whoever shared it, if they gave one. */
  readonly by?: string;
  /** Who computed it, and what came of it there. */
  readonly made?: RunProvenance;
}
