/** The scene's shapes and colours inside HTML. */
import type { CSSProperties } from 'react';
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

export function placeIn({ items }: Frame, id: string): CSSProperties | undefined {
  const at = items.find((item) => item.id === id)?.rect;
  return at && { left: at.x, top: at.y, width: at.width, height: at.height };
}
