/** The dotted background of the map. */
import { Background, BackgroundVariant, useStore } from '@xyflow/react';

/** The ground of the map. Its size is in px: with its own 100 % Chromium paints the whole map anew whenever anything on the page is laid out. */
export function DotBackground() {
  const width = useStore((state) => state.width);
  const height = useStore((state) => state.height);
  return (
    <Background
      variant={BackgroundVariant.Dots}
      gap={24}
      size={1.5}
      color="var(--dot)"
      style={{ width, height }}
    />
  );
}
