/** The Outcome: the stored record among its links, above the component that will read it. */
import { observed } from '../../../protocol/evidence.ts';
import { APISERVER } from '../../cluster-model/components/topology.ts';
import { arrange, type Box, column, row } from '../../diagram/box.ts';
import type { Item } from '../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  overlaps,
  point,
  type Rect,
  rightOf,
  type Size,
} from '../../diagram/geometry.ts';
import { etcdPanel } from '../../forms/parts/panels.ts';
import { bold, centred, icon, INK, paragraph, QUIET } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { panelPaint } from '../../shapes/things/panel.ts';
import { recordId } from '../../shapes/things/record.ts';
import type { Command } from '../command/command.ts';
import { foldedBox } from '../parts/places.ts';
import { linesOf } from '../parts/output.ts';
import { outputWidthOf } from '../parts/terminal.ts';
import { roomFor } from '../parts/trails.ts';
import { chainBox, drawLinks, LINKS_CUE, OUTSIDE_ID, SUBJECT_ID } from './chain.ts';
import { clientBox } from './client.ts';
import type { Others } from './links.ts';
import type { Meaning, Reader } from './meaning.ts';
import {
  componentsBox,
  drawFloors,
  drawGates,
  etcdRoomOf,
  FLOOR_PADDING,
  gap,
  gatesBox,
  isRoomy,
  narrowServerBox,
  nodesBox,
  readerBox,
  TURN,
  type VerdictBar,
  type View,
  wayOf,
} from './pieces.ts';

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
      : isRoomy(sketch) && nodesBox(view, scale.subject * 6.6);
  const [inlet, outlet] = [roomFor(sketch, view.request.verb) - 10, reader?.place === 'node' ? 44 : 18];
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

/** Where etcd begins, if users or groups stand to the left of all records. */
function edgeBeside(items: readonly Item[]): number | undefined {
  const rectsOf = (prefix: string) => items.flatMap(({ id, rect: at }) => (id.startsWith(prefix) ? at : []));
  const edge = Math.max(...rectsOf(`${OUTSIDE_ID}left`).map(rightOf)) + 22;
  return edge > 0 && rectsOf(recordId('')).every(({ x }) => x > edge) ? edge : undefined;
}

/** It ends at the subject, and forks to the command's other records in the same row. */
function drawRequest(sketch: Sketch, { request, writes }: View, colour: string, rise: number): void {
  const [etcd, record] = [sketch.rectOf('etcd'), sketch.rectOf(SUBJECT_ID)];
  const { points, at, turn } = wayOf(sketch);
  const y = bottomOf(etcd) + rise / 2;
  const upTo = (x: number) => [point(turn.x, y), point(x, y), point(x, bottomOf(record))];
  const isAbove = turn.x > record.x + 20 && turn.x < rightOf(record) - 20;
  const rest = sketch.isNarrow
    ? [point(turn.x, etcd.y)]
    : upTo(isAbove ? turn.x : clamp(turn.x, record.x + 60, rightOf(record) - 60));
  sketch.trail('request', [...points, ...rest], { ...request, colour, at, index: 0, count: 2 });
  const look = { colour, width: 3, span: [LINKS_CUE, LINKS_CUE + 0.15] } as const;
  for (const { key, request: own } of writes) {
    const card = sketch.rectOf(recordId(key));
    if (!overlaps(card, record) && Math.abs(bottomOf(card) - bottomOf(record)) < 2)
      sketch.wire(`fork:${key}`, [point(turn.x, y + rise / 2), ...upTo(centreOf(card).x)], {
        ...look,
        evidence: observed(own),
      });
  }
}

export function drawMeaning(
  sketch: Sketch,
  view: View,
  meaning: Meaning,
  others: Others | undefined,
  verdict: VerdictBar,
): void {
  const { area, scale, isNarrow } = sketch;
  const { reader, subject } = meaning;
  const [bar, rise] = [verdict(area.width, sketch), isNarrow ? 14 : 24];
  const chainIn = (size: Size) =>
    centred({ id: 'chain', grow: 1 }, chainBox(meaning, etcdRoomOf(scale, size), sketch, view.t));
  const etcdBox = (width: number, content?: Box) =>
    etcdPanel(
      scale,
      {
        grow: 1,
        note: others && {
          ...paragraph(others.text, scale.label, width - 120, 'var(--t2)'),
          evidence: others.evidence,
        },
      },
      content,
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
        etcdBox(
          area.width,
          chainIn({ width: area.width, height: area.height - upper.height - lower.height }),
        ),
        lower,
      ),
    );
  } else {
    const lower = column({}, gap(rise), lowerBox(sketch, view, reader), gap(FLOOR_PADDING + 6), bar);
    const size = {
      width: area.width - 2 * FLOOR_PADDING,
      height: area.height - lower.height - FLOOR_PADDING,
    };
    const chain = chainIn(size);
    const whole = column(
      {},
      gap(FLOOR_PADDING),
      column({ grow: 1, padding: [0, FLOOR_PADDING] }, etcdBox(size.width, chain)),
      lower,
    );
    const items = arrange(whole, area);
    const edge = edgeBeside(items);
    if (edge === undefined || whole.height > area.height + 0.5) sketch.fill(whole);
    else {
      const [panel, place] = ['etcd', 'chain'].map((id) => items.find((item) => item.id === id)?.rect) as [
        Rect,
        Rect,
      ];
      sketch.fill(etcdBox(rightOf(panel) - edge), { ...panel, x: edge, width: rightOf(panel) - edge });
      sketch.fill(chain, place);
      sketch.fill(column({ id: 'below', justify: 'end' }, lower), {
        ...area,
        y: bottomOf(panel),
        height: lower.height,
      });
    }
    drawFloors(sketch);
  }
  drawRequest(sketch, view, subject.colour, rise);
  if (reader?.place === 'node' && !isNarrow) {
    const server = sketch.rectOf('apiserver');
    const level = centreOf(server).y;
    const ends = [point(rightOf(server), level), point(sketch.rectOf('reader').x, level)];
    sketch.wire('read', ends, {
      colour: QUIET,
      evidence: reader.delivery ?? reader.evidence,
      isHeadless: reader.isMissing,
      span: [LINKS_CUE, LINKS_CUE + 0.15],
    });
  }
  drawGates(sketch);
  drawLinks(sketch, meaning.left, 'left');
  drawLinks(sketch, meaning.right, 'right');
}
