/** A click in the browser reaches the Dashboard's Pod, which calls the API as the user. */
import { BROWSER } from '../../cluster-model/components/topology.ts';
import { counted, type Evidence, stateOf } from '../../../protocol/evidence.ts';
import { type Box, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { type Rect } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { verbWithReason } from '../../narration/event-text.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  API_COLOUR,
  blockBox,
  drawNode,
  drawPanel,
  drawStore,
  hubBox,
  SOFT,
  STORAGE_COLOUR,
} from '../../pictures/map/board-shapes.ts';
import { ON_FILL, PAPER } from '../../pictures/map/look.ts';
import { bold, code, icon, INK, inkOf, surface, TONES, word } from '../../shapes/basics.ts';
import { sheetSurface } from '../../shapes/things/record.ts';
import type { Check, ProxiedClick } from '../../trace/api-requests/dashboard-click.ts';
import { after, API_HUB, type Arrows, neighboursBox, type Picture, type TourPod, WELL } from './parts.ts';

const TURNS = 4;
const SHEETS_MAX = 24;

export interface Listing {
  readonly request: ProxiedClick;
  readonly user: string;
  /** The request's verb and resource. */
  readonly access: string;
  readonly arrows: Arrows<'click' | 'call' | 'checks' | 'response' | 'show'>;
  /** Undefined if kube-apiserver has answered from its cache. */
  readonly reading: Evidence | undefined;
  readonly dashboard: TourPod;
  readonly neighbours: readonly TourPod[];
  /** When the response reached the browser. */
  readonly shownUs: number;
  /** The Pods in the browser's table at that time. */
  readonly rows: readonly (TourPod & { readonly phase: string })[];
}

/** Returns the places of its button and its table. */
function drawBrowser(board: Board, { rows, user, shownUs }: Listing): readonly Rect[] {
  const { font, t } = board;
  const account = row({ gap: 5 }, icon('authentication', font.text, SOFT), code(user, font.text));
  drawPanel(
    board,
    board.area([0, 0, 400, 414], [0, 0, 360, 150]),
    { id: 'browser', name: t('canvas.browser'), symbol: 'browser' },
    account,
  );
  const shown = rows.slice(0, board.pick(5, 2));
  const lines = shown.map(({ name, colour, phase }) =>
    row({ grow: 1 }, code(name, font.value, inkOf(colour)), SPACER, word(phase, font.text, INK)),
  );
  const rest = rows.slice(shown.length);
  const more = rest.length > 0 && {
    ...word(t('form.pods.more', { n: rest.length }), font.text, SOFT),
    evidence: counted(rest),
  };
  const button = row(
    { id: 'button', gap: 8, justify: 'centre', paint: surface('var(--now)', { radius: 10 }) },
    !board.isNarrow && icon('candidate', font.title, 'var(--nowink)'),
    bold(t('architecture.listPods'), font.title, 'var(--nowink)'),
  );
  return [
    board.put(button, board.area([14, 60, 372, 64], [8, 34, 112, 108])),
    board.put(
      column(
        {
          id: 'table',
          evidence: stateOf(BROWSER, shownUs),
          padding: board.pick([10, 16] as const, [5, 9]),
          paint: WELL,
        },
        after(3, TURNS, column({ grow: 1 }, ...lines, more)),
      ),
      board.area([14, 140, 372, 262], [128, 34, 224, 108]),
    ),
  ];
}

function checkBox(board: Board, gate: 'authentication' | 'authorization', value: string, check: Check): Box {
  const [{ font, t, isNarrow }, tone] = [board, check === 'passed' ? ('good' as const) : ('bad' as const)];
  return row(
    {
      width: board.pick(250, 150),
      gap: 8,
      padding: board.pick([10, 14] as const, [4, 8]),
      paint: surface(PAPER, { radius: 10 }),
    },
    icon(gate, board.pick(28, 16), API_COLOUR),
    column({}, !isNarrow && word(t(`scene.gate.${gate}`), font.text, SOFT), code(value, font.value)),
    SPACER,
    after(1, TURNS, icon(tone, font.title, TONES[tone])),
  );
}

export const clickPicture =
  (listing: Listing): Picture =>
  (board) => {
    const [{ t, font, isNarrow }, { request, user, dashboard, neighbours, rows }] = [board, listing];
    const { access, arrows, reading } = listing;
    const [button, table] = drawBrowser(board, listing) as [Rect, Rect];
    drawNode(board, board.area([530, 0, 230, 540], [0, 196, 360, 112]), dashboard.node);
    const pod = board.put(
      blockBox(
        { ...dashboard, name: dashboard.app, colour: API_COLOUR },
        font.title,
        {},
        word(t('map.podOf', { name: 'Dashboard' }), font.value, ON_FILL),
        !isNarrow && icon('browser', 64, ON_FILL),
      ),
      board.area([544, 50, 202, 380], [92, 224, 260, 76]),
    );
    if (!isNarrow) board.put(neighboursBox(board, neighbours), board.area([544, 440, 202, 88]));
    const checks = (isNarrow ? row : column)(
      { evidence: arrows.checks, gap: board.pick(12, 6), padding: [board.pick(8, 0), 0] },
      checkBox(board, 'authentication', elide(user, 12), request.authentication),
      checkBox(board, 'authorization', access, request.authorization),
    );
    const hub = board.put(
      hubBox(API_HUB, font.title, checks),
      board.area([980, 230, 300, 310], [0, 366, 360, 76]),
    );
    const store = board.area([980, 0, 300, 190], [0, 462, 360, 86]);
    const inner = drawStore(board, store, {
      ...word(t('map.pods', { n: rows.length }), font.text, SOFT),
      evidence: counted(rows),
    });
    const sheets = rows.slice(0, SHEETS_MAX).map(({ colour, evidence }) =>
      row({
        evidence,
        width: board.pick(26, 17),
        height: board.pick(32, 20),
        paint: sheetSurface(colour, 0.4),
      }),
    );
    board.put(
      column({ id: 'records', justify: 'centre' }, wrapped(inner.width, board.pick(7, 4), sheets)),
      inner,
    );
    board.trail('stores', wayBetween(hub, store), {
      evidence: reading,
      colour: STORAGE_COLOUR,
      width: board.pick(4, 3),
    });
    const answer = TONES[request.code < 300 ? 'good' : 'bad'];
    const labelled = board.pick({}, { side: 'left', at: board.at(105, 173) } as const);
    board.trail('click', wayBetween(button, pod), {
      evidence: arrows.click,
      number: 1,
      verb: t('architecture.click'),
      turn: [0, TURNS],
      ...labelled,
    });
    board.trail('call', wayBetween(pod, hub, 0, board.pick(0.35, 0.03)), {
      evidence: arrows.call,
      number: 2,
      verb: `${request.method} ${elide(request.uri.split('?')[0] ?? '', 18)}`,
      turn: [1, TURNS],
      ...(isNarrow && { at: board.at(100, 330) }),
    });
    board.trail('response', wayBetween(hub, pod, 0, board.pick(0.8, 0.95)), {
      evidence: arrows.response,
      number: 3,
      verb: t('architecture.reply'),
      detail: !isNarrow && bold(verbWithReason(String(request.code)), font.value, inkOf(answer)),
      colour: answer,
      turn: [2, TURNS],
      ...(isNarrow && { side: 'left', at: board.at(339, 342) }),
    });
    board.trail('show', wayBetween(pod, table, 0, board.pick(0.6, 0.4)), {
      evidence: arrows.show,
      number: 4,
      verb: t('form.log.show'),
      colour: answer,
      turn: [3, TURNS],
      ...(isNarrow && { at: board.at(218, 173) }),
    });
  };
