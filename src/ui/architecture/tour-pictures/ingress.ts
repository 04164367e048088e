/** The Ingress controller's latest request: the rule that matches it, and the Pod that gets it. */
import { allOf, type Cited, type Evidence } from '../../../protocol/evidence.ts';
import type { IngressRule, RoutedRequest } from '../../../protocol/addons/ingress.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { centreOf, point, type Rect, rightOf, rowOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { envelope, HIGHLIGHT } from '../../forms/parts/marks.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  blockBox,
  drawPanel,
  fieldBox,
  hubBox,
  outlineOf,
  sheetOptions,
  sheetTitle,
  SOFT,
  stackOf,
} from '../../pictures/map/board-shapes.ts';
import { ON_FILL, PAPER, PURPOSES } from '../../pictures/map/look.ts';
import { bold, centred, code, icon, INK, noteBox, word } from '../../shapes/basics.ts';
import { lastSegmentOf } from '../../trace/hop-search.ts';
import {
  after,
  API_HUB,
  type Arrows,
  CARD,
  drawAddOn,
  litWellOf,
  type Picture,
  type TourPod,
  WELL,
} from './parts.ts';

const TURNS = 2;
const { colour: COLOUR } = PURPOSES.traffic;

export interface Route extends Cited {
  readonly rule: IngressRule;
  readonly service: string;
  readonly isChosen: boolean;
  /** The one that got the request is the last. */
  readonly pods: readonly TourPod[];
}

const valueBox = ({ font }: Board, value: string, isMarked: boolean): Box =>
  row({ padding: [0, 6], ...(isMarked && { paint: HIGHLIGHT }) }, code(elide(value, 13), font.value));

function ruleBox(board: Board, { rule, service, isChosen, evidence }: Route, { path }: RoutedRequest): Box {
  const { font, t } = board;
  const verdict = isChosen
    ? ({ text: t('architecture.rule.match'), tone: 'good' } as const)
    : ({ text: t('architecture.rule.noMatch'), tone: 'plain', icon: 'barrier' } as const);
  // A rule that matches can still lose to a longer one.
  const note = (isChosen || !path.startsWith(rule.path)) && after(0, TURNS, noteBox(verdict, font.text));
  return column(
    {
      id: `rule ${rule.id}`,
      evidence,
      gap: 3,
      justify: 'centre',
      padding: [0, board.pick(12, 7)],
      paint: isChosen ? { ...litWellOf(COLOUR), fill: PAPER } : CARD,
    },
    fieldBox(board, 'path', valueBox(board, rule.path, isChosen)),
    fieldBox(board, 'service', valueBox(board, service, false)),
    row({}, SPACER, note),
  );
}

/** Returns the place of its last Pod. */
function drawBackend(board: Board, area: Rect, { rule, service, pods, isChosen }: Route): Rect {
  const { font, t, isNarrow } = board;
  const name = t(isNarrow ? 'architecture.podsOf.short' : 'architecture.podsOf', {
    name: elide(service, 10),
  });
  const inner = drawPanel(board, area, { id: `backend ${rule.id}`, name, paint: outlineOf({}) });
  const places = isNarrow ? stackOf(inner, pods.length, 4).toReversed() : rowOf(inner, pods.length, 8);
  for (const [i, pod] of pods.entries()) {
    const isDim = !isChosen || i < pods.length - 1;
    board.put(
      blockBox({ ...pod, isDim }, font.value, {}, !isNarrow && word(pod.address, 16, isDim ? SOFT : ON_FILL)),
      places[i] ?? inner,
    );
  }
  return places.at(-1) ?? inner;
}

function usersBox(board: Board, { host, method, path }: RoutedRequest): Box {
  const { font, t, isNarrow } = board;
  const field = (name: string, value: string) =>
    centred(
      { gap: 2, grow: Number(isNarrow), padding: [board.pick(10, 4), 4], paint: WELL },
      word(name, font.text, SOFT),
      valueBox(board, value, true),
    );
  return (isNarrow ? row : column)(
    {
      id: 'users',
      gap: board.pick(12, 6),
      padding: 8,
      justify: 'centre',
      align: 'stretch',
      paint: outlineOf({}),
    },
    centred(
      { padding: [0, 6] },
      icon('users', board.pick(44, 22), COLOUR),
      bold(t('architecture.name.users'), font.title, INK),
    ),
    field('Host', host),
    field(method, path),
  );
}

export const routingPicture =
  (
    routes: readonly Route[],
    request: RoutedRequest,
    ingress: Evidence,
    arrows: Arrows<'request' | 'proxy' | 'watch'>,
  ): Picture =>
  (board) => {
    const [{ t, font, isNarrow }, rule] = [board, routes.find(({ isChosen }) => isChosen)?.rule];
    const controller = board.area([590, 0, 370, 414], [0, 120, 360, 206]);
    const inner = drawAddOn(board, controller, {
      name: t('architecture.name.ingress'),
      symbol: 'balancer',
      purpose: 'traffic',
    });
    const sheet = {
      key: 'ingress',
      evidence: ingress,
      kind: 'Ingress',
      name: lastSegmentOf(rule?.source ?? ''),
      colour: COLOUR,
      isCopy: true,
    };
    board.put(
      column(
        { ...sheetOptions(board, sheet), justify: 'start', padding: board.pick([8, 14] as const, [5, 8]) },
        sheetTitle(board, sheet),
        fieldBox(board, 'host', valueBox(board, rule?.host ?? '', true)),
      ),
      inner,
    );
    const split = (area: Rect, gap: number) =>
      isNarrow ? rowOf(area, routes.length, gap) : stackOf(area, routes.length, gap);
    const rules = split(board.area([616, 134, 318, 258], [14, 202, 332, 110]), 8);
    const backends = split(board.area([0, 0, 450, 414], [0, 380, 360, 168]), 12);
    const users = board.put(
      { ...usersBox(board, request), evidence: arrows.request },
      board.area([1100, 0, 180, 414], [0, 0, 360, 74]),
    );
    const packet = { colour: COLOUR, cargo: envelope('', COLOUR, font.value) };
    board.trail('request', wayBetween(users, controller), {
      evidence: arrows.request,
      ...packet,
      number: 1,
      verb: t('architecture.request'),
      turn: [0, TURNS],
    });
    for (const [i, route] of routes.entries()) {
      const [from, backend] = [
        board.put(ruleBox(board, route, request), rules[i] ?? inner),
        backends[i] ?? inner,
      ];
      const pod = drawBackend(board, backend, route);
      const [start, end, x] = [centreOf(from).y, centreOf(pod).y, board.at(520, 0).x];
      const at = board.pick(point(x, centreOf(from).y), point(board.at(330, 0).x, board.at(0, 353).y));
      const chosen = board.pick(
        [point(from.x, start), point(rightOf(pod), start)],
        wayBetween(from, pod, 0, 0.92),
      );
      const idle = board.pick(
        [point(from.x, start), point(x, start), point(x, end), point(rightOf(backend), end)],
        wayBetween(from, backend),
      );
      if (route.isChosen)
        board.trail('proxy', chosen, {
          evidence: allOf(arrows.proxy, ingress),
          ...packet,
          at,
          number: 2,
          verb: t('architecture.proxy'),
          turn: [1, TURNS],
          side: board.pick('above', 'left'),
        });
      else
        board.trail(`idle ${i}`, idle, { evidence: route.evidence, colour: 'var(--line3)', isDashed: true });
    }
    if (isNarrow) return;
    const hub = board.put(hubBox(API_HUB, font.title), board.area([590, 484, 370, 56]));
    board.trail('watch', wayBetween(hub, controller), {
      evidence: arrows.watch,
      verb: t('architecture.watch.ingress'),
      isDotted: true,
      width: 3,
    });
  };
