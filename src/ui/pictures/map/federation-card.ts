/** The corner while the tour adds Karmada: this cluster is one of several that it calls. */
import { inferred } from '../../../protocol/evidence.ts';
import { row } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rect, rowOf } from '../../diagram/geometry.ts';
import { bold, centred, icon, INK, surface } from '../../shapes/basics.ts';
import { ON_FILL, PANEL_PAINT, PAPER, PURPOSES, strong, ZONE } from './look.ts';
import type { Painter } from './painter.ts';

const MEMBERS = ['own', 'other', 'other'] as const;

export function drawFederationCard(area: Rect, painter: Painter): void {
  const { colour } = PURPOSES.api;
  const top = rect(area.x + 6, area.y + 5, area.width - 12, 23);
  const paint = surface(PAPER, { radius: 7, stroke: colour, strokeWidth: 2 });
  painter.put(row({ id: 'corner', paint: PANEL_PAINT }), area);
  painter.put(
    row(
      { id: 'federation', gap: 5, justify: 'centre', paint },
      icon('system', 15, colour),
      bold('Karmada', 15),
    ),
    top,
  );
  const below = rect(top.x, bottomOf(top) + 17, top.width, bottomOf(area) - bottomOf(top) - 22);
  for (const [i, place] of rowOf(below, MEMBERS.length, 5).entries()) {
    const [kind = 'other', { x }] = [MEMBERS[i], centreOf(place)];
    const [fill, ink] = kind === 'own' ? [colour, ON_FILL] : [ZONE, INK];
    const words = painter
      .say(`federation.${kind}`)
      .split(' ')
      .map((part) => strong(part, place.width - 4, 14, ink));
    painter.put(
      centred(
        {
          id: `peer ${i}`,
          paint: surface(fill, { radius: 8, stroke: kind === 'own' ? fill : 'var(--line3)' }),
        },
        ...words,
      ),
      place,
    );
    painter.wires.push({
      id: `to peer ${i}`,
      points: [point(x, bottomOf(top)), point(x, place.y)],
      colour,
      width: 2.5,
      evidence: inferred('illustration'),
    });
  }
}
