/** What a picture says: its places, the cards in them, and the messages between those. It has no coordinates. */
import type { Cited } from '../../protocol/evidence.ts';
import type { Box } from '../diagram/box.ts';
import type { Scale } from '../shapes/basics.ts';
import type { Note } from '../shapes/poses/pose.ts';

/** How much room a picture has. Each step of `fold` leaves out more of what is beside the point. */
export interface Density {
  readonly scale: Scale;
  readonly isNarrow: boolean;
  readonly isBesidePanel: boolean;
  readonly fold: 0 | 1 | 2 | 3;
}

export interface PlaceContents {
  /** The ID of the box that `draw` returns. */
  readonly id: string;
  /** An `open` place gets the spare room. One that is `idle` in a whole story is left out where room is short. */
  readonly role: 'open' | 'used' | 'idle';
  /** For a node: the width that suits it, in units of the label's size. */
  readonly widthInEm?: number;
  /** Nothing gets through between it and kube-apiserver. */
  readonly isCutOff?: boolean;
  readonly draw: (width: number) => Box;
}

/** The IDs of a box and of what stands in for it, such as its place. The first one that is drawn counts. */
export type End = readonly string[];

export interface Message extends Cited {
  readonly from: End;
  /** A box that it passes through, such as kube-apiserver. */
  readonly via?: End | undefined;
  readonly to: End;
  /** Empty for a later leg of the same request. */
  readonly verb: string;
  /** `confirmed` stresses that it arrives. */
  readonly outcome: 'arrives' | 'confirmed' | 'late' | 'lost';
  /** Its place in the step's sequence. Without one, it is routine. Neither that nor an inference has a number. */
  readonly turn?: number | undefined;
}

/** A connection that has a fault, or has just been repaired or given up. */
export interface NotedLink {
  readonly a: End;
  readonly via?: End | undefined;
  readonly b: End;
  readonly note: Note;
}

export interface FloorPicture {
  readonly client: PlaceContents;
  readonly etcd: PlaceContents;
  readonly apiserver: PlaceContents;
  readonly controllers: PlaceContents;
  readonly scheduler: PlaceContents;
  /** The same nodes in the same order, in all pictures of a story. */
  readonly nodes: readonly PlaceContents[];
  /** Counts the nodes that are left out, given the IDs of those that are drawn. */
  readonly moreNodes?: (drawn: readonly string[]) => Box | undefined;
  readonly users?: PlaceContents | undefined;
  /** A verdict or a gauge, across the whole width. */
  readonly footer?: ((width: number) => Box | undefined) | undefined;
  readonly links: readonly NotedLink[];
  readonly messages: readonly Message[];
}

export type PictureSource = (density: Density) => FloorPicture;
