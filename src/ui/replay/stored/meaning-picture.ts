/** The Outcome: the stored record among its links, above the component that will read it. */
import { APISERVER } from '../../cluster-model/components/topology.ts';
import { arrange, type Box, column, row } from '../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  inflate,
  point,
  type Rect,
  rect,
  rightOf,
  type Size,
} from '../../diagram/geometry.ts';
import { etcdPanel, FLOOR } from '../../forms/parts/panels.ts';
import { bold, centred, icon, INK, paragraph, QUIET } from '../../shapes/basics.ts';
import { FORM_ID, type Sketch } from '../../shapes/sketch.ts';
import { panelPaint } from '../../shapes/things/panel.ts';
import type { Command } from '../command/command.ts';
import { foldedBox } from '../parts/places.ts';
import { linesOf } from '../parts/output.ts';
import { outputWidthOf } from '../parts/terminal.ts';
import { roomFor } from '../parts/trails.ts';
import { chainBox, drawLinks, LINKS_CUE, SUBJECT_ID } from './chain.ts';
import { clientBox } from './client.ts';
import type { Meaning, Reader } from './meaning.ts';
import {
  FLOOR_PADDING,
  isRoomy,
  gatesBox,
  drawGates,
  readerBox,
  componentsBox,
  nodesBox,
  etcdRoomOf,
  gap,
  wayOf,
  TURN,
  narrowServerBox,
  type VerdictBar,
  type View,
} from './pieces.ts';

function drawFloor(sketch: Sketch, id: string, at: Rect): void {
  const items = arrange(row({ id, paint: FLOOR }), inflate(at, FLOOR_PADDING));
  sketch.items.unshift(...items.map((item) => ({ ...item, parent: FORM_ID })));
}

/** The width at which the output takes two lines, or one for each object. */
function lettersOfOutput({ output }: Command): number {
  const lengths = linesOf(output).flatMap(({ text }) => (text.startsWith('Warning') ? [] : text.length));
  return lengths.length > 1 ? Math.max(...lengths) : (lengths[0] ?? 0) / 2 + 8;
}

/** The row below etcd: the client, the control plane and the nodes, one of which reads the record. */
function lowerBox(sketch: Sketch, view: View, reader: Reader | undefined): Box {
  const { area, scale } = sketch;
  const client = clientBox(view.command, view, scale, {
    width: clamp(
      outputWidthOf(lettersOfOutput(view.command), scale.label) + 2 * scale.padding,
      area.width * 0.22,
      area.width * 0.33,
    ),
    height: scale.subject * 6.6,
    cue: 0,
    isOpen: false,
  });
  const side =
    reader?.place === 'node'
      ? readerBox(reader, scale, area.width * 0.21)
      : isRoomy(sketch) && nodesBox(view);
  const [inlet, outlet] = [roomFor(sketch, view.verb) - 10, reader?.place === 'node' ? 44 : 18];
  const width = area.width - client.width - inlet - (side ? side.width + outlet : FLOOR_PADDING);
  const own = column(
    { gap: 4, justify: 'centre' },
    row({ gap: 6 }, icon('apiserver', scale.label, INK), bold(APISERVER, scale.label)),
    gatesBox(view, scale, reader?.place === 'node' && width > scale.label * 24),
  );
  const inset =
    reader?.place === 'apiserver' && readerBox(reader, scale, width - own.width - 26 - 2 * scale.padding);
  const server = row(
    {
      id: 'apiserver',
      grow: 1,
      padding: [scale.gap, scale.padding],
      paint: panelPaint({}),
      align: 'stretch',
    },
    own,
    inset ? TURN : { ...TURN, grow: 1 },
    inset,
  );
  return row(
    { align: 'stretch' },
    client,
    row({ width: inlet }),
    column({ id: 'lower', width, gap: 6 }, server, componentsBox(view, sketch, width, reader)),
    side && row({ width: outlet }),
    side,
  );
}

/** `others` names the written records that are not drawn. */
export function drawMeaning(
  sketch: Sketch,
  view: View,
  meaning: Meaning,
  others: string,
  verdict: VerdictBar,
): void {
  const { area, scale, isNarrow } = sketch;
  const { reader, subject } = meaning;
  const [bar, rise] = [verdict(area.width, sketch), isNarrow ? 14 : 24];
  const etcdBox = (size: Size) =>
    etcdPanel(
      scale,
      { grow: 1, note: others !== '' && paragraph(others, scale.label, size.width - 120, 'var(--t2)') },
      centred({ grow: 1 }, chainBox(meaning, etcdRoomOf(scale, size), sketch, view.t)),
    );
  if (isNarrow) {
    const upper = column(
      {},
      foldedBox('client', 'kubectl', { id: 'client', isBroken: false }),
      gap(scale.label + 20),
      narrowServerBox(view, sketch),
      gap(rise),
    );
    const lower = column({ gap: 6 }, gap(0), reader && readerBox(reader, scale, area.width), bar);
    sketch.fill(
      column(
        {},
        upper,
        etcdBox({ width: area.width, height: area.height - upper.height - lower.height }),
        lower,
      ),
    );
  } else {
    const lower = column({}, gap(rise), lowerBox(sketch, view, reader), gap(FLOOR_PADDING + 6), bar);
    const size = {
      width: area.width - 2 * FLOOR_PADDING,
      height: area.height - lower.height - FLOOR_PADDING,
    };
    sketch.fill(
      column({}, gap(FLOOR_PADDING), column({ grow: 1, padding: [0, FLOOR_PADDING] }, etcdBox(size)), lower),
    );
    const [etcd, plane] = [sketch.rectOf('etcd'), sketch.rectOf('lower')];
    drawFloor(sketch, 'plane', etcd);
    drawFloor(sketch, 'plane:lower', rect(plane.x, etcd.y, plane.width, bottomOf(plane) - etcd.y));
  }
  const [etcd, record, server] = [
    sketch.rectOf('etcd'),
    sketch.rectOf(SUBJECT_ID),
    sketch.rectOf('apiserver'),
  ];
  const { points, at, turn } = wayOf(sketch);
  const isAbove = turn.x > record.x + 20 && turn.x < rightOf(record) - 20;
  const [x, y] = [
    isAbove ? turn.x : clamp(turn.x, record.x + 60, rightOf(record) - 60),
    bottomOf(etcd) + rise / 2,
  ];
  const rest = isNarrow
    ? [point(turn.x, etcd.y)]
    : [point(turn.x, y), point(x, y), point(x, bottomOf(record))];
  sketch.trail('request', [...points, ...rest], {
    verb: view.verb,
    colour: subject.colour,
    at,
    index: 0,
    count: 2,
  });
  if (reader?.place === 'node' && !isNarrow) {
    const level = centreOf(server).y;
    const ends = [point(rightOf(server), level), point(sketch.rectOf('reader').x, level)];
    sketch.wire('read', ends, {
      colour: QUIET,
      isDotted: true,
      hasArrow: !reader.isMissing,
      span: [LINKS_CUE, LINKS_CUE + 0.15],
    });
  }
  drawGates(sketch);
  drawLinks(sketch, meaning.left, 'left');
  drawLinks(sketch, meaning.right, 'right');
}
