/** A write on its way: from what the user gave, through the gates, to the record in etcd. */
import { type Box, column, firstFitting, row, wrapped } from '../../diagram/box.ts';
import { bottomOf, lerpPoint, point, rightOf, type Size } from '../../diagram/geometry.ts';
import { apiserverPanel, etcdPanel, FLOOR } from '../../forms/parts/panels.ts';
import { centred, code, icon, INK, type Scale, SMALL, word } from '../../shapes/basics.ts';
import { cueOf, type Sketch } from '../../shapes/sketch.ts';
import { INSET } from '../parts/places.ts';
import { absencePill, roomFor } from '../parts/trails.ts';
import { cardBox, enlargedScalesOf } from './cards.ts';
import { SUBJECT_ID } from './chain.ts';
import { lettersIn } from '../no-change/boxes.ts';
import { clientBox } from './client.ts';
import type { Scene } from './links.ts';
import {
  FLOOR_PADDING,
  isRoomy,
  gatesBox,
  drawGates,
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

const SAMPLE = 'hello';

/** How many lines a card shows, and how many cards there are. */
const FORMS = [
  ...[8, 6, 5, 4, 3, 2, 1, 0].map((rows) => [rows, 8] as const),
  [0, 6],
  [0, 4],
  [0, 2],
  [0, 1],
] as const;

/** Several records share the room in two columns, and those that do not fit are counted. */
function recordsBox({ cards, t }: View, { scale, isNarrow }: Sketch, room: Size): Box {
  const columns = cards.length > 2 && !isNarrow ? 2 : 1;
  const width = (room.width - (columns - 1) * scale.gap) / columns;
  const grid = (boxes: readonly Box[]) => {
    const more = cards.slice(boxes.length).flatMap(({ names }) => names).length;
    const cells = boxes.map((box) => ({ ...box, width: Math.max(box.width, width) }));
    return column(
      { id: SUBJECT_ID, gap: scale.gap, grow: 1, cue: cueOf({ index: 1, count: 3 }) },
      more > 0 && word(t('replay.stored.more', { n: more }), scale.label, 'var(--t2)'),
      ...wrapped(room.width + 1, scale.gap, cells).children.map((line) => ({ ...line, grow: 1 })),
    );
  };
  const texts = cards.flatMap(({ names, lines }) => [
    ...names,
    ...lines.flatMap(({ name, value }) => [name, value]),
  ]);
  const longest = Math.max(...texts.map(({ length }) => length));
  const large = enlargedScalesOf(scale)
    .filter(({ subject, padding }) => longest <= lettersIn(width - 2 * padding - 24, subject))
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
    { gap: subject, padding: [3, 6], justify: 'centre', paint: INSET },
    part(code(SAMPLE, subject), t('replay.stored.sample')),
    part(icon('swap', subject * 1.25, INK), t('replay.stored.reversible')),
    part(code(btoa(SAMPLE), subject), 'base64'),
  );
}

export function drawWrite(sketch: Sketch, view: View, verdict?: VerdictBar): void {
  const { area, scale, isNarrow } = sketch;
  const { command, verb, status, absence } = view;
  const bar = verdict?.(area.width, sketch);
  const height = area.height - (bar ? bar.height + 8 : 0);
  const [cue, rise] = [cueOf({ index: 2, count: 3 }), scale.label + 26];
  const pill = centred({ padding: [5, 0], cue }, absencePill(absence, scale));
  const sample = writesSecrets(view) && encodingBox(view, scale);
  const etcdBox = (size: Size) => {
    const room = etcdRoomOf(scale, {
      ...size,
      height: size.height - (sample ? sample.height + scale.gap : 0),
    });
    return etcdPanel(scale, { grow: 1 }, sample, recordsBox(view, sketch, room));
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
    const [inlet, nodes] = [roomFor(sketch, verb, status) - 10, isRoomy(sketch) && nodesBox(view)];
    const client = clientBox(command, view, scale, {
      width: area.width * (nodes ? 0.35 : 0.32),
      height: height - FLOOR_PADDING,
      cue,
      isOpen: true,
    });
    const width = area.width - client.width - inlet - (nodes ? nodes.width + 12 : 0) - 2 * FLOOR_PADDING;
    const server = apiserverPanel(
      scale,
      {},
      row({ gap: 4 }, gatesBox(view, scale, true), row({ grow: 1 }), TURN, row({ grow: 1 })),
    );
    const lower = column({}, server, pill, componentsBox(view, sketch, width));
    const etcd = etcdBox({ width, height: height - lower.height - rise - 2 * FLOOR_PADDING });
    const place = column(
      { justify: 'end', padding: [FLOOR_PADDING / 2, 0] },
      { ...client, height: Math.max(client.height, lower.height + 4) },
    );
    const plane = column(
      { id: 'plane', paint: FLOOR, padding: FLOOR_PADDING, grow: 1 },
      etcd,
      gap(rise),
      lower,
    );
    sketch.fill(
      column(
        {},
        row(
          { align: 'stretch', grow: 1 },
          place,
          row({ width: inlet }),
          plane,
          nodes && row({ width: 12 }),
          nodes,
        ),
        bar && gap(8),
        bar,
      ),
    );
  }
  drawTrails(sketch, view, rise);
}

function drawTrails(sketch: Sketch, view: View, rise: number): void {
  const [{ scale, isNarrow }, { verb, status, t }] = [sketch, view];
  const [client, server, etcd] = [sketch.rectOf('client'), sketch.rectOf('apiserver'), sketch.rectOf('etcd')];
  const { points, at, turn } = wayOf(sketch);
  const colour = view.cards[0]?.colour ?? INK;
  const [end, y] = [
    point(turn.x, isNarrow ? etcd.y : bottomOf(sketch.rectOf(SUBJECT_ID))),
    turn.y + scale.label + 20,
  ];
  const back = isNarrow
    ? ([point(rightOf(server) - 76, server.y), point(rightOf(server) - 76, bottomOf(client))] as const)
    : ([point(server.x, y), point(rightOf(client), y)] as const);
  sketch.trail('request', points, { verb, colour, at, index: 0, count: 3 });
  sketch.trail('store', [turn, end], {
    verb: t(view.cards.every(({ look }) => look === 'gone') ? 'replay.stored.remove' : 'replay.stored.store'),
    colour,
    at: point(turn.x, isNarrow ? etcd.y - rise / 2 - 4 : server.y - rise / 2 + 1),
    index: 1,
    count: 3,
  });
  sketch.trail('response', back, {
    verb: status,
    colour: INK,
    at: lerpPoint(...back, isNarrow ? 0.4 : 0.47),
    index: 2,
    count: 3,
  });
  drawGates(sketch);
}
