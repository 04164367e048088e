/** A miniature of the map in a corner of each picture, with that picture's component marked. */
import { column, row } from '../../diagram/box.ts';
import { type Frame, mix } from '../../diagram/frame.ts';
import { inflate, type Rect, rect, type Size } from '../../diagram/geometry.ts';
import type { Board } from '../../pictures/map/board.ts';
import { API_COLOUR, SOFT } from '../../pictures/map/board-shapes.ts';
import { HUB, PANEL_PAINT, PAPER, strong, ZONE } from '../../pictures/map/look.ts';
import { bold, centred, icon, INK, surface } from '../../shapes/basics.ts';

export const MAP_CANVAS: Size = { width: 1240, height: 560 };

const SHAPE_MIN: Size = { width: 50, height: 40 };
const PADDING = 8;
const TEXT_WIDTH = 116;
const NAMES: Readonly<Record<string, string>> = { etcd: 'etcd', apiserver: 'API' };

/** Only the large shapes. What the tour has yet to add is left out. */
function drawMiniature(board: Board, map: Frame, home: Rect): void {
  const [scaleX, scaleY] = [home.width / map.size.width, home.height / map.size.height];
  const scaled = ({ x, y, width, height }: Rect) =>
    rect(home.x + x * scaleX, home.y + y * scaleY, width * scaleX, height * scaleY);
  for (const { id, rect: area, paint } of map.items) {
    const isLarge = area.width >= SHAPE_MIN.width && area.height >= SHAPE_MIN.height;
    if (paint?.kind !== 'rect' || paint.fill === 'none' || !isLarge || /^member|^corner|halo$/.test(id))
      continue;
    const isOutlined = paint.stroke !== undefined || paint.fill === HUB;
    const look = isOutlined
      ? surface(PAPER, { radius: 2, stroke: 'var(--line3)', strokeWidth: 0.8 })
      : surface(paint.fill === ZONE ? mix(ZONE, 'var(--line3)', 0.28) : mix(PAPER, paint.fill, 0.7), {
          radius: 2,
        });
    const name = NAMES[id];
    board.put(
      centred({ id: `locator ${id}`, paint: look }, name !== undefined && bold(name, 13, SOFT)),
      scaled(area),
    );
  }
  const mark = surface(mix('transparent', API_COLOUR, 0.3), {
    radius: 3,
    stroke: API_COLOUR,
    strokeWidth: 2.5,
  });
  if (map.zoom?.place)
    board.put(row({ id: 'locator mark', paint: mark }), inflate(scaled(map.zoom.place), 1.5));
}

export function drawLocator(board: Board, map: Frame, name: string): void {
  const card = board.area([0, 428, 330, 112]);
  const lines = name.split(/(?<=controller-)| /).map((line) => strong(line, TEXT_WIDTH, 16, INK));
  const heading = row(
    { gap: 3 },
    icon('zone', 15, API_COLOUR),
    strong(board.t('locator.heading'), TEXT_WIDTH - 18, 14, API_COLOUR),
  );
  board.put(
    row(
      { id: 'locator', justify: 'end', padding: [0, 4], paint: PANEL_PAINT },
      column({ width: TEXT_WIDTH, gap: 2 }, heading, ...lines),
    ),
    card,
  );
  drawMiniature(board, map, { ...inflate(card, -PADDING), width: card.width - TEXT_WIDTH - 2.5 * PADDING });
}
