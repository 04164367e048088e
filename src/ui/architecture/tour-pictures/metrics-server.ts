/** metrics-server polls each kubelet, and its clients read the result through kube-apiserver. */
import { type Cited, type Evidence, inferred } from '../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { type Rect, rowOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  blockBox,
  chipBox,
  drawNode,
  hubBox,
  programBox,
  SOFT,
  stackOf,
} from '../../pictures/map/board-shapes.ts';
import { ON_HUB, PURPOSES } from '../../pictures/map/look.ts';
import { code, inkOf, surface, word } from '../../shapes/basics.ts';
import { after, API_HUB, CARD, drawAddOn, moreBox, type Picture, type TourPod } from './parts.ts';

const TURNS = 3;
const { colour: COLOUR } = PURPOSES.metrics;
const READERS = [
  { name: 'kubectl top', symbol: 'client', role: 'architecture.usage.top' },
  { name: 'HPA', symbol: 'overflow', role: 'architecture.usage.autoscaler' },
] as const;

export interface NodeUsage extends Cited {
  readonly node: string;
  /** metrics-server's latest request to its kubelet. */
  readonly poll: Evidence;
  /** The Pods that have no bar. */
  readonly rest: readonly TourPod[];
  readonly pods: readonly (TourPod & { readonly milliCpu: number })[];
}

function barsBox(board: Board, { node, rest, pods, evidence }: NodeUsage, most: number): Box {
  const { font } = board;
  const bars = pods.map(({ name, colour, milliCpu }) =>
    row(
      { gap: 8 },
      row({ width: font.value * 6 }, code(name, font.value, inkOf(colour))),
      after(
        0,
        TURNS,
        row({
          width: Math.max(3, (board.pick(190, 150) * milliCpu) / most),
          height: font.value * 1.4,
          paint: surface(colour, { radius: 4, isGrowing: true }),
        }),
      ),
      after(0, TURNS, code(`${milliCpu}m`, font.value)),
      SPACER,
    ),
  );
  return column(
    {
      id: `usage ${node}`,
      evidence,
      gap: board.pick(10, 2),
      justify: 'centre',
      padding: [0, board.pick(14, 8)],
      paint: CARD,
    },
    ...bars,
    !board.isNarrow && row({}, moreBox(board, rest)),
  );
}

/** Returns the kubelet's place. */
function drawKubelet(board: Board, area: Rect, { node, pods }: NodeUsage): Rect {
  const inner = drawNode(board, area, node);
  const id = `kubelet ${node}`;
  const blocks = pods.map((pod) => blockBox({ ...pod, name: pod.app }, board.font.text, { grow: 1 }));
  board.put(
    column(
      { id: `${node} contents`, gap: board.pick(8, 4) },
      { ...chipBox(board, { id, name: 'kubelet', symbol: 'kubelet', accent: COLOUR }), grow: 1 },
      row({ gap: board.pick(8, 4), grow: 1, align: 'stretch' }, ...blocks),
    ),
    inner,
  );
  return board.rectOf(id) ?? inner;
}

export const usagePicture =
  (usages: readonly NodeUsage[]): Picture =>
  (board) => {
    const { t, font, isNarrow } = board;
    const most = Math.max(1, ...usages.flatMap(({ pods }) => pods.map(({ milliCpu }) => milliCpu)));
    const server = board.area([470, 0, 430, 540], [0, 190, 360, 192]);
    const inner = drawAddOn(
      board,
      server,
      { name: 'metrics-server', symbol: 'gauge', purpose: 'metrics' },
      t('architecture.usage.cpu'),
    );
    const nodes = isNarrow
      ? rowOf(board.area([0, 436, 360, 112]), usages.length, 5)
      : stackOf(board.area([1040, 0, 240, 540]), usages.length, 10);
    const cards = stackOf(inner, usages.length, board.pick(10, 4));
    const polls = { kind: 'all', of: usages.map(({ poll }) => poll) } as const;
    for (const [i, usage] of usages.entries()) {
      const [node, card] = [nodes[i] ?? inner, board.put(barsBox(board, usage, most), cards[i] ?? inner)];
      const kubelet = drawKubelet(board, node, usage);
      const way = isNarrow ? wayBetween(server, node, 0, 0.2) : wayBetween(card, kubelet);
      const label = (!isNarrow || i === 0) && { number: 1, verb: t('form.usage.poll') };
      board.trail(`poll ${i}`, way, {
        evidence: usage.poll,
        labelEvidence: polls,
        ...label,
        colour: COLOUR,
        turn: [0, TURNS],
      });
    }
    const hub = board.put(
      hubBox(API_HUB, font.title, word('Metrics API', font.text, ON_HUB)),
      board.area([0, 290, 330, 124], [0, 92, 360, 52]),
    );
    // Nobody has read the metrics in the tour's run.
    const evidence = inferred('illustration', [usages[0]?.evidence], 'kubectl top pods');
    for (const [i, area] of rowOf(
      board.area([0, 0, 330, 190], [0, 0, 360, 50]),
      READERS.length,
      10,
    ).entries()) {
      const { name, symbol, role } = READERS[i] ?? READERS[0];
      board.put(programBox(board, { id: name, name, symbol }, word(t(role), font.text, SOFT)), area);
      board.trail(`read ${i}`, wayBetween(area, hub, 0, 0.2), {
        evidence,
        verb: t('form.usage.read'),
        turn: [1, TURNS],
      });
    }
    board.trail('serve', wayBetween(hub, server), {
      evidence,
      verb: t('form.usage.proxy'),
      turn: [2, TURNS],
    });
  };
