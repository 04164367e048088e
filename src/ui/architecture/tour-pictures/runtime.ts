/** The kubelet's CRI calls for a new Pod, and what the runtime makes of each. */
import { type Cited, stateOf } from '../../../protocol/evidence.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  API_COLOUR,
  chipBox,
  drawNode,
  drawPanel,
  programBox,
  sheetTitle,
  SOFT,
  stackOf,
} from '../../pictures/map/board-shapes.ts';
import { ON_FILL, PAPER } from '../../pictures/map/look.ts';
import { bold, centred, code, icon, inkOf, surface, tint, word } from '../../shapes/basics.ts';
import { openPodShape } from '../../shapes/things/pod.ts';
import { spanOf } from '../../shapes/timing.ts';
import {
  after,
  arrowBox,
  drawFoldedNodes,
  neighboursBox,
  type Picture,
  podSheetOf,
  type TourPod,
  WELL,
} from './parts.ts';

const SYMBOLS = { RunPodSandbox: 'proxy', CreateContainer: 'system', StartContainer: 'program' } as const;

/** The calls that the picture explains. */
export const CRI_VERBS = Object.keys(SYMBOLS) as readonly (keyof typeof SYMBOLS)[];

/** Each call and its effect have a turn. */
const TURNS = CRI_VERBS.length * 2;

interface Call extends Cited {
  readonly verb: (typeof CRI_VERBS)[number];
}

export interface Start {
  readonly pod: TourPod;
  readonly phase: string;
  readonly calls: readonly Call[];
  readonly container: string;
  readonly image: string;
  readonly runtime: string;
  /** The Pods on the other nodes. */
  readonly others: readonly TourPod[];
}

/** Returns the places of its sandbox and its container. */
function drawPod(board: Board, { pod, phase, container, image }: Start): readonly Rect[] {
  const [{ font, t }, { colour }] = [board, pod];
  const inset = board.pick(14, 8);
  board.put(
    column(
      { ...openPodShape(pod, colour), cue: spanOf(1, TURNS)[1] },
      row({ height: board.pick(44, 28), padding: [0, inset] }, sheetTitle(board, podSheetOf(pod))),
    ),
    board.area([900, 50, 366, 350], [8, 330, 344, 210]),
  );
  const heading = row(
    { gap: 12, height: board.pick(80, 40), justify: 'centre' },
    bold(t('architecture.sandbox'), font.title, inkOf(colour)),
    code(`IP ${pod.address}`, font.value),
  );
  const sandbox = column(
    { id: 'sandbox', evidence: pod.evidence, paint: surface(tint(colour, 0.22), { radius: 10 }) },
    heading,
  );
  const running = centred(
    { id: 'container', evidence: pod.evidence, gap: 4, paint: surface(colour, { radius: 8 }) },
    row(
      { gap: 8 },
      icon('container', font.title, ON_FILL),
      bold(t('architecture.container'), font.title, ON_FILL),
      code(container, font.value, ON_FILL),
    ),
    code(image, font.text, ON_FILL),
    after(
      5,
      TURNS,
      row(
        { gap: 5, padding: [3, 10], paint: surface(PAPER, { radius: 9 }) },
        icon('good', font.text, 'var(--st-ready)'),
        bold(phase, font.value, inkOf('var(--st-ready)')),
      ),
    ),
  );
  return [
    board.put(after(1, TURNS, sandbox), board.area([914, 96, 338, 292], [16, 358, 328, 174])),
    board.put(after(3, TURNS, running), board.area([930, 196, 306, 178], [26, 400, 308, 122])),
  ];
}

function taskBox(board: Board, { verb }: Call): Box {
  const { font, t, isNarrow } = board;
  const lines = t(`architecture.cri.${verb}`).split('\n');
  return row(
    { id: `task ${verb}`, gap: 12, padding: [0, board.pick(14, 5)], paint: WELL },
    !isNarrow && icon(SYMBOLS[verb], 30, API_COLOUR),
    column({}, ...lines.map((line) => bold(line, board.pick(18, font.text)))),
  );
}

export const startPicture =
  (start: Start): Picture =>
  (board) => {
    const [{ t, font, isNarrow }, { pod, calls, runtime, others }] = [board, start];
    drawNode(board, board.area([0, 0, 1280, 414], [0, 0, 360, 548]), pod.node);
    const kubelet = board.put(
      programBox(
        board,
        { id: 'kubelet', name: 'kubelet', symbol: 'kubelet' },
        !isNarrow && word(t('architecture.role.kubelet'), font.text, SOFT),
      ),
      board.area([14, 50, 190, 350], [8, 32, 64, 256]),
    );
    board.put(
      column(
        {
          id: 'cri',
          align: 'centre',
          padding: board.pick(8, 4),
          paint: surface(tint(API_COLOUR, 0.08), { radius: 11 }),
        },
        bold('CRI', font.title, API_COLOUR),
      ),
      board.area([222, 50, 226, 350], [76, 32, 154, 256]),
    );
    const daemon = board.area([466, 50, 300, 350], [234, 32, 118, 256]);
    const inner = drawPanel(board, daemon, {
      id: 'runtime',
      name: runtime,
      symbol: board.pick('container', undefined),
      accent: API_COLOUR,
    });
    const [sandbox = daemon, container = daemon] = drawPod(board, start);
    for (const [i, area] of stackOf(inner, calls.length, 8).entries()) {
      const call = calls[i] as Call;
      board.put(taskBox(board, call), area);
      const way = wayBetween(kubelet, area, 0, 0.62);
      board.trail(call.verb, way, {
        evidence: call.evidence,
        number: i + 1,
        verb: call.verb,
        turn: [2 * i, TURNS],
        at: point(board.at(board.pick(335, 153), 0).x, way[0].y),
      });
      const effect = [point(rightOf(area), way[0].y), point((i === 0 ? sandbox : container).x, way[0].y)];
      if (!isNarrow)
        board.trail(`effect ${i}`, effect, {
          evidence: call.evidence,
          colour: pod.colour,
          turn: [2 * i + 1, TURNS],
        });
    }
    if (isNarrow)
      board.trail('effect', wayBetween(daemon, board.area([8, 330, 344, 210])), {
        evidence: { kind: 'all', of: calls.map(({ evidence }) => evidence) },
        colour: pod.colour,
        turn: [1, TURNS],
      });
    drawFoldedNodes(board, [...new Set(others.map(({ node }) => node))].slice(0, 2), (node) => [
      chipBox(board, { id: `kubelet ${node}`, name: 'kubelet', isDim: true }),
      arrowBox(board, 'var(--line3)', stateOf(`kubelet/${node}`)),
      chipBox(board, { id: `runtime ${node}`, name: runtime, isDim: true }),
      arrowBox(board, 'var(--line3)', stateOf(`${runtime}/${node}`)),
      neighboursBox(
        board,
        others.filter((one) => one.node === node),
        38,
      ),
    ]);
  };
