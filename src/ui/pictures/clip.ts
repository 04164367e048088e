/** A clip takes the cluster's place on the stage: the architecture, all clusters, or a step of a storyline. */
import type { Frame } from '../diagram/frame.ts';
import { tween } from '../diagram/tween.ts';
import type { Canvas } from './canvas-size.ts';

export type Layout = (canvas: Canvas) => Frame;

export interface Clip {
  /** The frame that it holds. */
  readonly frameOn: Layout;
  /** The frames on the way there. Without them, the stage glides from what it showed before. */
  readonly motionOn?: ((canvas: Canvas) => (progress: number) => Frame) | undefined;
}

/** Lays out once for each size. */
export function cachedLayout(layOut: Layout): Layout {
  let known: { readonly size: string; readonly frame: Frame } | undefined;
  return (canvas) => {
    const size = JSON.stringify(canvas);
    if (known?.size !== size) known = { size, frame: layOut(canvas) };
    return known.frame;
  };
}

export const clipBetween = (from: Layout | undefined, to: Layout): Clip => ({
  frameOn: to,
  motionOn:
    from &&
    ((canvas) => {
      const [before, after] = [from(canvas), to(canvas)];
      // What has already travelled is not sent again.
      const cargo = after.cargo?.filter(({ id }) => !before.cargo?.some((one) => one.id === id)) ?? [];
      return tween(before, { ...after, cargo });
    }),
});
