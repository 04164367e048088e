/** Logstash collects the lines of every node's Filebeat, and sends them on in one batch. */
import { column, row } from '../../diagram/box.ts';
import { centreOf, point, rightOf, rowOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { blockBox, drawNode, drawPanel, stackOf } from '../../pictures/map/board-shapes.ts';
import { surface } from '../../shapes/basics.ts';
import {
  carriersOf,
  ELASTICSEARCH,
  eventBox,
  FILEBEAT,
  lineCargo,
  LOG_COLOUR,
  LOGSTASH,
  type PodLine,
} from './log-lines.ts';
import { after, arrowBox, closedAddOnBox, drawAddOn, type Picture } from './parts.ts';

const TURNS = 2;

export const batchPicture =
  (lines: readonly PodLine[]): Picture =>
  (board) => {
    const { t, font, isNarrow } = board;
    const names = [...new Set(lines.map(({ pod }) => pod.node))];
    const nodes = isNarrow
      ? rowOf(board.area([0, 0, 360, 110]), names.length, 5)
      : stackOf(board.area([0, 0, 330, 414]), names.length, 10);
    const middleY = centreOf(nodes[Math.floor(nodes.length / 2)] ?? board.area([0, 0, 330, 414])).y;
    const collector = board.area([510, 0, 420, 540], [0, 164, 360, 276]);
    const outline = surface('none', { radius: 12, stroke: LOG_COLOUR, strokeWidth: 2, isDashed: true });
    const batch = drawAddOn(board, collector, LOGSTASH);
    const inner = drawPanel(board, batch, {
      id: 'batch',
      name: t('architecture.batch'),
      symbol: 'system',
      accent: LOG_COLOUR,
      paint: outline,
    });
    board.put(
      after(
        0,
        TURNS,
        column(
          { id: 'events', gap: board.pick(10, 4) },
          ...lines.map((line, i) => eventBox(board, `event ${i}`, line)),
        ),
      ),
      inner,
    );
    for (const [i, name] of names.entries()) {
      const own = lines.filter(({ pod }) => pod.node === name);
      const pods = own.map(({ pod }) => pod);
      const [node, id] = [nodes[i] ?? collector, `filebeat ${name}`];
      board.put(
        (isNarrow ? column : row)(
          { id: `${name} contents`, gap: board.pick(8, 4), align: 'stretch' },
          row(
            { grow: 1, gap: 4, width: board.pick(128, 0), align: 'stretch' },
            ...pods.map((pod) => blockBox({ ...pod, name: pod.app }, font.value, { grow: 1 })),
          ),
          !isNarrow && row({}, arrowBox(board, LOG_COLOUR, carriersOf(own, 'read'))),
          { ...closedAddOnBox(board, FILEBEAT, id), grow: 1 },
        ),
        drawNode(board, node, name),
      );
      const agent = board.rectOf(id) ?? node;
      const [from, to, x] = [
        centreOf(agent).y,
        centreOf(agent).y + middleY - centreOf(node).y,
        board.at(380, 0).x,
      ];
      const bends = Math.abs(from - to) < 2 ? [] : [point(x, from), point(x, to)];
      const way = isNarrow
        ? wayBetween(agent, collector, 0, 0.15)
        : [point(rightOf(agent), from), ...bends, point(collector.x, bends.length > 0 ? to : from)];
      const label =
        i === 0 &&
        ({
          number: 1,
          verb: t('form.log.ship'),
          side: board.pick('above', 'right'),
          at: board.pick(point(board.at(444, 0).x, to), point(way[0]?.x ?? 0, board.at(0, 137).y)),
        } as const);
      board.trail(`ship ${i}`, way, {
        evidence: carriersOf(own, 'ship'),
        labelEvidence: carriersOf(lines, 'ship'),
        ...label,
        colour: LOG_COLOUR,
        turn: [0, TURNS],
        cargo: column({ gap: 2 }, ...pods.map(({ colour }) => lineCargo(colour))),
      });
    }
    const store = board.put(
      closedAddOnBox(board, ELASTICSEARCH, 'elasticsearch', true),
      board.area([1100, 150, 180, 240], [0, 494, 360, 54]),
    );
    const cargo = column({ gap: 2 }, ...lines.map(({ pod }) => lineCargo(pod.colour)));
    board.trail('send', wayBetween(collector, store), {
      evidence: carriersOf(lines, 'index'),
      cargo,
      number: 2,
      verb: t('architecture.sendBatch'),
      colour: LOG_COLOUR,
      turn: [1, TURNS],
      detail: !isNarrow && cargo,
    });
  };
