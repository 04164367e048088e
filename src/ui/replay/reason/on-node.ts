/** One node opens to show a Reason, and every other place folds. */
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, row } from '../../diagram/box.ts';
import type { Translate } from '../../kit/i18n.ts';
import { QUIET } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { drawPlaces } from '../parts/places.ts';

/** The folded client and control plane, with their gaps. */
const FOLDED_WIDTH = { roomy: 350, low: 250 } as const;

const isRoomy = ({ area }: Sketch): boolean => area.width >= 1000;

/** Inside a panel in the open node. */
export function reasonWidthOf(sketch: Sketch): number {
  const { area, scale, isNarrow } = sketch;
  const folded = isNarrow ? 0 : FOLDED_WIDTH[isRoomy(sketch) ? 'roomy' : 'low'];
  return area.width - folded - 4 * scale.padding - 4;
}

export function drawOnNode(
  sketch: Sketch,
  cluster: Snapshot,
  t: Translate,
  name: string,
  node: string,
  open: Box,
): void {
  const client = row(
    {
      id: 'client',
      padding: [6, isRoomy(sketch) ? 12 : 6],
      justify: 'centre',
      paint: panelPaint({ emphasis: 'muted' }),
    },
    panelTitle('client', isRoomy(sketch) || sketch.isNarrow ? name : '', 14, { colour: QUIET }),
  );
  drawPlaces(sketch, { cluster, t, client, inlet: 12, outlet: 16, nodes: new Map([[node, open]]) });
}
