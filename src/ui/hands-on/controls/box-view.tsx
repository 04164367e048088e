/** The scene's shapes and colours inside HTML. */
import type { CSSProperties } from 'react';
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { arrange, type Box } from '../../diagram/box.ts';
import type { Frame } from '../../diagram/frame.ts';
import { FrameView } from '../../canvas/frame-view.tsx';
import { inkOf, tint } from '../../shapes/basics.ts';

export function BoxView({ box }: { readonly box: Box }) {
  const { width, height } = box;
  return (
    <svg width={width} height={height} overflow="visible" style={{ flex: 'none' }} aria-hidden>
      <FrameView frame={{ items: arrange(box, { x: 0, y: 0, width, height }) }} />
    </svg>
  );
}

export const appStyle = (colour: string): CSSProperties =>
  ({ '--app': colour, '--app-ink': inkOf(colour), '--app-tint': tint(colour, 0.09) }) as CSSProperties;

/** A large cluster has controls for every node. Of two items with one ID, the first counts. */
const rectsById = memoizeByIdentity(
  (items: Frame['items']) => new Map(items.toReversed().map(({ id, rect }) => [id, rect])),
);

export function placeIn({ items }: Frame, id: string): CSSProperties | undefined {
  const at = rectsById(items).get(id);
  return at && { left: at.x, top: at.y, width: at.width, height: at.height };
}
