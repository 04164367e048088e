/** The room that a picture has. */
import type { Size } from '../diagram/geometry.ts';

export const MARGIN = 6;
/** In a narrower area, a step's requests come in from the left edge, where the terminal is. */
export const ROOMY_FROM_WIDTH = 1000;

/** What the Evidence panel asks of the picture. */
export interface OpenPanel {
  /** The height to keep free at the bottom of etcd. */
  readonly etcdFooter: number;
  /** It shows a packet, so the network needs more room than the control plane. */
  readonly isOfPacket?: boolean;
}

export interface Canvas extends Size {
  /** How far the page's controls reach into the top left corner. */
  readonly corner?: Size | undefined;
  /** The user has zoomed in, so every card has this many times the room. */
  readonly zoom?: number;
  /** The zoom buttons float over its left edge. */
  readonly hasButtons?: boolean;
  /** The largest text is tried even if the canvas is narrow. */
  readonly prefersLargeText?: boolean;
  /** The Evidence panel is open, so the picture holds still. */
  readonly panel?: OpenPanel | undefined;
}
