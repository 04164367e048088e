/** What a card says. Plain data, so that it can be measured before it is rendered. */
import type { GlyphStatus } from '../../kit/status-glyph.tsx';

export interface Status {
  readonly glyph: GlyphStatus;
  readonly word: string;
}

/** From left to right. */
export interface Line {
  readonly cells?: { readonly ready: number; readonly desired: number };
  readonly status?: Status;
  readonly strong?: string;
  readonly text?: string;
  readonly end?: string;
}

/** A path of an Ingress or HTTPRoute. */
export interface PathRow {
  /** Set on the first path of each host. */
  readonly host?: string;
  readonly path: string;
  /** Where the backend is in the object. The edge with this field starts at this row. */
  readonly field: string;
  readonly status: Status;
}

export interface Details {
  /** At the right of the kind. */
  readonly note?: string;
  /** At the right of the name. */
  readonly aside?: string;
  readonly lines?: readonly Line[];
  readonly paths?: readonly PathRow[];
}

export interface CardContent extends Details {
  readonly kind: string;
  readonly name: string;
  /** Pods and stacks have two lines: the name, then the first of `lines`. */
  readonly isSlim?: boolean;
  /** The name of a stack already says its kind. */
  readonly isStack?: boolean;
  /** Why edges of this card are broken, drawn under it. */
  readonly faults?: readonly string[];
}
