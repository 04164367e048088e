/** Where everything on the map is. It depends on the canvas and on what is installed, never on the light. */
import type { Point, Rect, Size } from '../../diagram/geometry.ts';
import type { Canvas } from '../canvas-size.ts';
import type { LineId } from './lines.ts';
import type { MapPose, Purpose, StationId } from './map-pose.ts';

/** A narrower canvas has the stacked plan. */
const WIDE_MIN = 700;
/** In a narrower one, the wide plan is reduced, which the Evidence panel must not cause. */
const UNREDUCED_MIN = 1240;

export const isStackedOn = ({ width, panel }: Canvas): boolean => width < (panel ? UNREDUCED_MIN : WIDE_MIN);

/** The text `map.<text>` beside a point. */
export interface Word {
  readonly text: string;
  readonly at: Point;
  /** The side of the point on which the text lies. A pill covers the point. */
  readonly side: 'left' | 'right' | 'centre' | 'pill';
}

export interface Heading extends Word {
  /** A group of add-ons, which has its heading only while one of them is lit. It lies above the first that is drawn. */
  readonly group?: { readonly purpose: Purpose; readonly stations: readonly StationId[] };
}

export interface Plan {
  readonly size: Size;
  /** There is room only for names. */
  readonly isCompact: boolean;
  readonly zones: readonly Rect[];
  readonly headings: readonly Heading[];
  readonly stations: Readonly<Record<StationId, Rect>>;
  readonly openNode: Rect;
  readonly tray: Rect | undefined;
  /** The kernel's table of rules. */
  readonly rules: Rect | undefined;
  readonly foldedNodes: readonly {
    readonly rect: Rect;
    readonly watch: readonly Point[];
    /** Its own ends of the lines that every node has. */
    readonly branches?: Partial<Readonly<Record<LineId, readonly Point[]>>>;
  }[];
  readonly paths: Readonly<Record<LineId, readonly Point[]>>;
  /** Beside the lines of a user's request, in the opposite direction. */
  readonly responses: Partial<Readonly<Record<LineId, readonly Point[]>>>;
  readonly words: Partial<Readonly<Record<LineId, readonly Word[]>>>;
  readonly responseWord?: Word;
  readonly remarkAt?: Point;
  /** They replace a line's usual words while it is lit. */
  readonly litWords?: Plan['words'];
  readonly branchWords: Partial<Readonly<Record<LineId, Word>>>;
  /** Where the watches to the nodes part. */
  readonly fork: Point | undefined;
  readonly corner: Rect;
  /** On a phone, the places for what is too large for the corner, best first. */
  readonly panels: readonly Rect[];
  /** The places for the subject's card, best first. */
  readonly cards: readonly Rect[];
}

const TOP_ROW: readonly StationId[] = [
  'prometheus',
  'metrics-server',
  'filebeat',
  'logstash',
  'elasticsearch',
];

/** Without these add-ons, their room goes to more nodes. */
export const hasTopRow = ({ stations }: MapPose): boolean => TOP_ROW.some((id) => stations[id] !== undefined);

/** A path from alternating x and y coordinates. */
export const pathOf = (at: (x: number, y: number) => Point, values: readonly number[]): readonly Point[] =>
  values.flatMap((x, i) => (i % 2 === 0 ? at(x, values[i + 1] ?? 0) : []));
