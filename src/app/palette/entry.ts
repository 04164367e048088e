import type { ObjectStatus } from '../../ui/widgets/objects/object-status.ts';
import type { Session } from '../../ui/session/session.ts';
import type { SearchDocument } from '../../ui/search/search-index.ts';

/** One row of the palette. */
export interface Entry extends SearchDocument {
  /** An API kind for objects and tables, or the kind of a component. */
  readonly icon?: string;
  readonly status?: ObjectStatus | undefined;
  /** The keyboard shortcut, as it is shown. */
  readonly keys?: string;
  readonly run: (session: Session) => void;
}

export const entryKey = ({ type, id }: SearchDocument): string => `${type}:${id}`;
