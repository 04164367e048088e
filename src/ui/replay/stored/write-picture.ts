/** A write on its way: from what the user gave, through the gates, to the record in etcd. */
import { inferred, observed } from '../../../protocol/evidence.ts';
import { type Box, column, firstFitting, row, wrapped } from '../../diagram/box.ts';
import { bottomOf, inflate, lerpPoint, point, rightOf, type Size } from '../../diagram/geometry.ts';
import { outlineOf } from '../../diagram/wiring.ts';
import { apiserverPanel, etcdPanel } from '../../forms/parts/panels.ts';
import { centred, code, icon, INK, type Scale, SMALL, word } from '../../shapes/basics.ts';
import { cueOf, type Sketch } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import { INSET } from '../parts/places.ts';
import { absencePill, roomFor } from '../parts/trails.ts';
import { cardBox, countOf, enlargedScalesOf } from './cards.ts';
import { SUBJECT_ID } from './chain.ts';
import { lettersIn } from '../no-change/boxes.ts';
import { clientBox } from './client.ts';
import type { Scene } from './links.ts';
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
  TURN,
  type VerdictBar,
  type View,
  wayOf,
} from './pieces.ts';

const SAMPLE = 'hello';

/** How many lines a card shows, and how many cards there are. */
const FORMS = [
  ...[8, 6, 5, 4, 3, 2, 1, 0].map((rows) => [rows, 8] as const),
  [0, 6],
  [0, 4],
  [0, 2],
  [0, 1],
] as const;

/** Several records get the whole width, above the client. */
const isGroup = ({ cards }: View, { isNarrow }: Sketch): boolean => cards.length > 1 && !isNarrow;

/** Several records share the room in columns, and those that do not fit are counted. */
function recordsBox(view: View, sketch: Sketch, room: Size): Box {
  const [{ cards, t }, { scale, isNarrow }] = [view, sketch];
  const most = isNarrow ? 1 : Math.floor(room.width / (scale.subject * 14));
  const columns = Math.ceil(cards.length / Math.ceil(cards.length / Math.max(1, most)));
  const width = (room.width - (columns - 1) * scale.gap) / columns;
  const grid = (boxes: readonly Box[]) => {
    const more = cards.slice(boxes.length).flatMap(({ sources }) => sources);
    const cells = boxes.map((box) => ({ ...box, width: Math.max(box.width, width) }));
    return column(
      {
        id: SUBJECT_ID,
        gap: scale.gap,
        grow: Number(!isGroup(view, sketch)),
        height: Math.min(room.height, scale.subject * 8),
        cue: cueOf({ index: 1, count: 3 }),
      },
      more.length > 0 && {
        ...word(t('replay.stored.more', { n: more.length }), scale.label, 'var(--t2)'),
        evidence: countOf(more),
      },
      ...wrapped(room.width + 1, scale.gap, cells).children.map((line) => ({ ...line, grow: 1 })),
    );
  };
  const texts = cards.flatMap(({ names, lines }) => [
    ...names,
    ...lines.flatMap(({ name, value }) => [name, value]),
  ]);
  const longest = Math.max(...texts.map(({ length }) => length));
  const large = enlargedScalesOf(scale)
    .filter(
      ({ subject, padding }) =>
        longest <= lettersIn(width - 2 * padding - 24, subject) * (columns > 1 ? 2 : 1),
    )
    .map((one) => grid(cards.map((card) => cardBox(card, { scale: one, width, rows: 8, t }))))
    .find((box) => box.width <= room.width + 0.01 && box.height <= room.height);
  return (
    large ??
    firstFitting(
      isNarrow && scale.subject > SMALL.subject ? FORMS.slice(0, -4) : FORMS,
      room,
      ([rows, count]) => grid(cards.slice(0, count).map((card) => cardBox(card, { scale, width, rows, t }))),
    )
  );
}

export const writesSecrets = ({ writes }: Scene): boolean =>
  writes.every(({ object, after }) => object.kind === 'Secret' && after !== undefined);

/** The user's values stay hidden, so a sample shows that the encoding can be reversed. */
function encodingBox({ t }: View, { subject, label }: Scale): Box {
  const part = (top: Box, name: string) =>
    centred({}, row({ height: subject * 1.25 }, top), word(name, label, INK));
  return row(
    { gap: subject, padding: [3, 6], justify: 'centre', paint: INSET, evidence: inferred('illustration') },
    part(code(SAMPLE, subject), t('replay.stored.sample')),
    part(icon('swap', subject * 1.25, INK), t('replay.stored.reversible')),
    part(code(btoa(SAMPLE), subject), 'base64'),
  );
}

export function drawWrite(sketch: Sketch, view: View, verdict?: VerdictBar): void {
  const { area, scale, isNarrow } = sketch;
  const { command, request, response, absence } = view;
  const bar = verdict?.(area.width, sketch);
  const height = area.height - (bar ? bar.height + 8 : 0);
  const [cue, rise] = [cueOf({ index: 2, count: 3 }), scale.label + 26];
  const pill = centred({ padding: [5, 0], cue }, absencePill(absence, scale));
  const sample = writesSecrets(view) && encodingBox(view, scale);
  const etcdBox = (size: Size) => {
    const margin = isGroup(view, sketch) ? 6 : 0;
    const room = etcdRoomOf(scale, {
      width: size.width - 2 * margin,
      height: size.height - 2 * margin - (sample ? sample.height + scale.gap : 0),
    });
    const records = column({ grow: 1, justify: 'centre', padding: margin }, recordsBox(view, sketch, room));
    return etcdPanel(scale, { grow: 1 }, sample, records);
  };
  if (isNarrow) {
    const client = clientBox(command, view, scale, {
      width: area.width,
      height: height * 0.36,
      cue,
      isOpen: true,
    });
    const server = narrowServerBox(view, sketch);
    const rest = height - client.height - server.height - pill.height - 2 * rise;
    sketch.fill(
      column(
        {},
        client,
        gap(rise),
        server,
        gap(rise),
        etcdBox({ width: area.width, height: rest }),
        pill,
        bar && gap(8),
        bar,
      ),
    );
  } else {
    const inlet = roomFor(sketch, request.verb, response?.verb ?? '') - 10;
    const nodes = isRoomy(sketch) && nodesBox(view, isGroup(view, sketch) ? scale.subject * 8.6 : height);
    const client = clientBox(command, view, scale, {
      width: area.width * (nodes ? 0.35 : 0.32),
      height: isGroup(view, sketch) ? scale.subject * 8.6 : height - FLOOR_PADDING,
      cue,
      isOpen: !isGroup(view, sketch),
    });
    const width = area.width - client.width - inlet - (nodes ? nodes.width + 12 : 0) - 2 * FLOOR_PADDING;
    const server = apiserverPanel(
      scale,
      {},
      row({ gap: 4 }, gatesBox(view, scale, true), row({ grow: 1 }), TURN, row({ grow: 1 })),
    );
    const lower = column({ id: 'lower', width }, server, pill, componentsBox(view, sketch, width));
    const place = column(
      { justify: 'end', padding: [FLOOR_PADDING / 2, 0] },
      { ...client, height: Math.max(client.height, lower.height + 4) },
    );
    const around = (plane: Box) =>
      row({ align: 'stretch' }, place, row({ width: inlet }), plane, nodes && row({ width: 12 }), nodes);
    const above = (size: Size) => [
      etcdBox({ ...size, height: size.height - rise - 2 * FLOOR_PADDING }),
      gap(rise),
    ];
    if (isGroup(view, sketch)) {
      const below = around(column({ padding: [0, FLOOR_PADDING] }, lower, gap(FLOOR_PADDING)));
      const size = { width: area.width - 2 * FLOOR_PADDING, height: height - below.height };
      const upper = column({ grow: 1, padding: [0, FLOOR_PADDING] }, gap(FLOOR_PADDING), ...above(size));
      sketch.fill(column({}, upper, below, bar && gap(8), bar));
    } else {
      const plane = column(
        { padding: FLOOR_PADDING, grow: 1 },
        ...above({ width, height: height - lower.height }),
        lower,
      );
      sketch.fill(column({}, { ...around(plane), grow: 1 }, bar && gap(8), bar));
    }
    drawFloors(sketch);
  }
  drawTrails(sketch, view, rise);
}

function drawTrails(sketch: Sketch, view: View, rise: number): void {
  const [{ scale, isNarrow }, { request, response, writes, t }] = [sketch, view];
  const [client, server, etcd] = [sketch.rectOf('client'), sketch.rectOf('apiserver'), sketch.rectOf('etcd')];
  const { points, at, turn } = wayOf(sketch);
  const colour = view.cards[0]?.colour ?? INK;
  const records = inflate(sketch.rectOf(SUBJECT_ID), isGroup(view, sketch) ? 5 : 0);
  const [end, y] = [point(turn.x, isNarrow ? etcd.y : bottomOf(records)), turn.y + scale.label + 20];
  if (isGroup(view, sketch)) sketch.wire('bracket', outlineOf(records), { colour, span: spanOf(1, 3) });
  const back = isNarrow
    ? ([point(rightOf(server) - 76, server.y), point(rightOf(server) - 76, bottomOf(client))] as const)
    : ([point(server.x, y), point(rightOf(client), y)] as const);
  sketch.trail('request', points, { ...request, colour, at, index: 0, count: 3 });
  const [first, ...rest] = writes as Writes;
  sketch.trail('store', [turn, end], {
    evidence: observed(first.event, ...rest.map(({ event }) => event)),
    verb: t(view.cards.every(({ look }) => look === 'gone') ? 'replay.stored.remove' : 'replay.stored.store'),
    colour,
    at: point(turn.x, isNarrow ? etcd.y - rise / 2 - 4 : server.y - rise / 2 + 1),
    index: 1,
    count: 3,
  });
  if (response)
    sketch.trail('response', back, {
      ...response,
      colour: INK,
      at: lerpPoint(...back, isNarrow ? 0.4 : 0.47),
      index: 2,
      count: 3,
    });
  drawGates(sketch);
}
