/** Puts a miniature of the map beside a component's picture, with that component marked. */
import { arrange, column, row } from '../../diagram/box.ts';
import { type Frame, type Item, mix } from '../../diagram/frame.ts';
import { inflate, type Point, point, type Rect, rect, type Size } from '../../diagram/geometry.ts';
import { cachedLayout, type Layout } from '../../pictures/clip.ts';
import { PANEL_PAINT, PAPER, strong, ZONE } from '../../pictures/map/look.ts';
import { icon, INK, surface } from '../../shapes/basics.ts';
import { API_COLOUR } from './parts.ts';

const CARD = { width: 164, height: 128, margin: 6, padding: 7 };
const COLUMN_WIDTH = CARD.width + 2 * CARD.margin;
const RIGHT_MARGIN = 18;
/** A narrower canvas needs all of its width for the picture. */
const WIDTH_MIN = 1200;
const MAP_CANVAS: Size = { width: 1240, height: 560 };
const SHAPE_WIDTH_MIN = 50;

const SMALL_ZONE = surface(mix(ZONE, 'var(--line3)', 0.22), { radius: 3 });
const SMALL_SHAPE = surface(PAPER, { radius: 2, stroke: 'var(--line3)', strokeWidth: 0.8 });

/** Only the large shapes that the tour has built, and only the subject in colour. */
function miniatureOf(map: Frame, home: Rect): readonly Item[] {
  const factor = home.width / map.size.width;
  const scaled = ({ x, y, width, height }: Rect) =>
    rect(home.x + x * factor, home.y + y * factor, width * factor, height * factor);
  const shapes = map.items.flatMap(({ id, rect: area, paint }) => {
    const isLarge = area.width >= SHAPE_WIDTH_MIN && area.height >= 40;
    if (paint?.kind !== 'rect' || paint.fill === 'none' || !isLarge) return [];
    return arrange(
      row({ id: `locator ${id}`, paint: paint.fill === ZONE ? SMALL_ZONE : SMALL_SHAPE }),
      scaled(area),
    );
  });
  const place = map.zoom?.place;
  const mark = row({ id: 'locator mark', paint: surface(API_COLOUR, { radius: 3 }) });
  return [...shapes, ...(place ? arrange(mark, inflate(scaled(place), 1)) : [])];
}

function shiftedBy({ size, items, wires, labels, cargo = [] }: Frame, by: number): Frame {
  const at = ({ x, y }: Point) => point(x + by, y);
  const itemOf = ({ rect: area, way, ...item }: Item): Item => ({
    ...item,
    rect: { ...area, x: area.x + by },
    way: way && { ...way, points: way.points.map(at) },
  });
  return {
    size: { ...size, width: size.width + by + RIGHT_MARGIN },
    items: items.map(itemOf),
    labels: labels.map(itemOf),
    cargo: cargo.map(itemOf),
    wires: wires.map(({ junction, ...wire }) => ({
      ...wire,
      points: wire.points.map(at),
      ...(junction && { junction: at(junction) }),
    })),
  };
}

export const withLocator = (picture: Layout, map: Layout, heading: string, name: string): Layout =>
  cachedLayout((canvas) => {
    if (canvas.width < WIDTH_MIN) return picture(canvas);
    const inner = picture({
      ...canvas,
      width: canvas.width - COLUMN_WIDTH - RIGHT_MARGIN,
      corner: undefined,
    });
    const shifted = shiftedBy(inner, COLUMN_WIDTH);
    const card = rect(CARD.margin, canvas.height - CARD.margin - CARD.height, CARD.width, CARD.height);
    const title = row(
      { gap: 4, height: 25 },
      icon('zone', 15, API_COLOUR),
      strong(heading, CARD.width - 36, 14, API_COLOUR),
    );
    const subject = strong(name.replace(/^kube-(?=controller)/, ''), CARD.width - 2 * CARD.padding, 14, INK);
    const box = column({ id: 'locator', padding: [0, CARD.padding], paint: PANEL_PAINT }, title, subject);
    const home = rect(card.x + CARD.padding, card.y + 50, card.width - 2 * CARD.padding, 0);
    return {
      ...shifted,
      items: [...arrange(box, card), ...miniatureOf(map(MAP_CANVAS), home), ...shifted.items],
    };
  });
