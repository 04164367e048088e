/** How much the scene shows at a zoom. */

export interface Detail {
  /** The smallest legible font size, in the scene's units. It changes in steps, so zooming seldom renders. */
  readonly textSize: number;
  /** Components show their replicas and inner parts. */
  readonly isOpen: boolean;
  /** Pods show their sandbox and containers. */
  readonly showsContainers?: boolean;
}

const TEXT_SIZES = [11, 15, 17, 20, 24, 32, 44, 56] as const;
const LEGIBLE_IN_PX = { normal: 10.5, large: 13 } as const;
/** From this zoom on, components are open. */
export const OPEN_ZOOM = 1.2;
/** From this zoom on, Pods are open. The whole cluster is never shown this large. */
export const CONTAINERS_ZOOM = 1.65;

export const textSizeAt = (zoom: number, setting: keyof typeof LEGIBLE_IN_PX): number =>
  TEXT_SIZES.find((size) => size * zoom >= LEGIBLE_IN_PX[setting]) ?? 56;

/** Pods are squares, and components show only their names. */
export const isFar = ({ textSize }: Detail): boolean => textSize > 24;
/** Even the smallest labels are legible. */
export const isClose = ({ textSize }: Detail): boolean => textSize < 15;
/** Small labels are legible. */
export const isNear = ({ textSize }: Detail): boolean => textSize <= 17;
