/** kubectl turns a command and its manifest into an HTTPS request, and prints the response. */
import { allOf } from '../../../protocol/evidence.ts';
import { type Box, column, row, text } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { HIGHLIGHT, ON_AMBER } from '../../forms/parts/marks.ts';
import type { Board } from '../../pictures/map/board.ts';
import { API_COLOUR, cargoBox, drawPanel, hubBox, nameBox, SOFT } from '../../pictures/map/board-shapes.ts';
import { bold, code, icon, INK, inkOf, surface, tint, TONES, word } from '../../shapes/basics.ts';
import { sheetSurface } from '../../shapes/things/record.ts';
import { after, API_HUB, type Arrows, type Picture, type TourPod, WELL } from './parts.ts';

export interface Exchange {
  /** Such as `kubectl create -f hello.yaml`. */
  readonly command: string;
  readonly output: string;
  readonly method: string;
  readonly path: string;
  readonly status: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly pod: TourPod;
  readonly arrows: Arrows<'command' | 'request' | 'response' | 'output'>;
}

const TURNS = 3;
const TERMINAL = surface(INK, { radius: 9 });
const ON_TERMINAL = 'var(--s1)';
const AMBER = surface('var(--barrier)', { radius: 5 });

const marked = (content: string, size: number, paint = HIGHLIGHT, ink = INK): Box =>
  row({ padding: [0, 4], paint }, code(content, size, ink));

/** Returns the rows that become the method, the path and the body. */
function drawSources(board: Board, exchange: Exchange): readonly Rect[] {
  const [{ font }, { command, output, apiVersion, kind, pod, arrows }] = [board, exchange];
  const [program = '', verb = '', ...rest] = command.split(' ');
  const [padding, size] = [[0, board.pick(14, 8)] as const, font.value];
  const line = board.put(
    row(
      { id: 'command', evidence: arrows.command, gap: size * 0.4, padding, paint: TERMINAL },
      code(`$ ${program}`, size, ON_TERMINAL),
      marked(verb, size, AMBER, ON_AMBER),
      code(rest.join(' '), size, ON_TERMINAL),
    ),
    board.area([14, 50, 452, 60], [8, 28, 344, 28]),
  );
  const field = (name: string, value?: Box) =>
    row({ gap: size * 0.4 }, text(`${name}:`, { size, colour: SOFT, isMono: true }), value);
  const kindPaint = surface(tint(API_COLOUR, 0.22), { radius: 5 });
  board.put(
    column(
      {
        id: 'manifest',
        evidence: arrows.request,
        gap: board.pick(5, 0),
        padding,
        justify: 'centre',
        paint: sheetSurface(pod.colour),
      },
      nameBox({ id: 'file', name: rest.at(-1) ?? '', symbol: 'file' }, font.text),
      field('apiVersion', marked(apiVersion, size, kindPaint)),
      field('kind', marked(kind, size, kindPaint)),
      field('metadata', code(`{ name: ${pod.name} }`, size, inkOf(pod.colour))),
      !board.isNarrow && field('spec', code('…', size)),
    ),
    board.area([14, 122, 452, 208], [8, 60, 344, 82]),
  );
  board.put(
    row(
      { id: 'output', evidence: arrows.output, padding, paint: TERMINAL },
      after(2, TURNS, code(output, size, ON_TERMINAL)),
    ),
    board.area([14, 342, 452, 60], [8, 146, 344, 28]),
  );
  return [line, board.area([14, 124, 452, 140]), board.area([14, 240, 452, 90])];
}

/** Returns the places of its method, path and body. */
function drawRequest(
  board: Board,
  area: Rect,
  { method, path, apiVersion, kind, pod }: Exchange,
): readonly Rect[] {
  const [{ font, t }, size] = [board, board.pick(20, 13)];
  const kindPaint = surface(tint(API_COLOUR, 0.22), { radius: 5 });
  const [before = '', between = ''] = path.slice(0, path.lastIndexOf('/') + 1).split(apiVersion);
  const parts = {
    method: row({}, marked(method, size, AMBER, ON_AMBER)),
    path: row(
      {},
      code(before, size),
      marked(apiVersion, size, kindPaint),
      code(between, size),
      marked(path.slice(path.lastIndexOf('/') + 1), size, kindPaint),
    ),
    body: code(`{"kind":"${kind}", … "name":"${pod.name}" …}`, size, inkOf(pod.colour)),
  };
  const cells = {
    method: board.area([574, 46, 452, 72], [8, 252, 304, 46]),
    path: board.area([574, 140, 452, 84], [8, 302, 304, 46]),
    body: board.area([574, 246, 452, 78], [8, 352, 304, 46]),
  };
  drawPanel(board, area, {
    id: 'request',
    name: t('architecture.https.request'),
    symbol: 'lock',
    accent: API_COLOUR,
  });
  return (['method', 'path', 'body'] as const).map((part) =>
    board.put(
      column(
        { id: part, justify: 'centre', padding: [0, board.pick(14, 7)], paint: WELL },
        word(t(`architecture.https.${part}`), font.text, SOFT),
        after(0, TURNS, parts[part]),
      ),
      cells[part],
    ),
  );
}

export const exchangePicture =
  (exchange: Exchange): Picture =>
  (board) => {
    const { t, font } = board;
    const { arrows } = exchange;
    const [client, request] = [
      board.area([0, 0, 480, 414], [0, 0, 360, 182]),
      board.area([560, 0, 480, 336], [0, 224, 320, 182]),
    ];
    const hub = board.area([1160, 0, 120, 540], [0, 500, 360, 48]);
    drawPanel(board, client, { id: 'kubectl', name: 'kubectl', symbol: 'client', accent: API_COLOUR });
    const [sources, parts] = [drawSources(board, exchange), drawRequest(board, request, exchange)];
    const ways = board.isNarrow
      ? [wayBetween(client, request)]
      : sources.map((one, i) => wayBetween(one, parts[i] ?? one));
    for (const [i, way] of ways.entries())
      board.trail(`becomes ${i}`, way, {
        evidence: allOf(arrows.command, arrows.request),
        colour: SOFT,
        width: 2.5,
        turn: [0, TURNS],
      });
    const lines = board.pick(['kube-', 'apiserver'], [API_HUB.name]);
    board.put(hubBox({ ...API_HUB, name: lines.join('\n') }, font.title), hub);
    const sent = {
      evidence: arrows.request,
      number: 1,
      verb: t('architecture.send'),
      turn: [1, TURNS],
      cargo: cargoBox(exchange.pod.colour),
    } as const;
    board.trail('send', wayBetween(request, hub, 0, board.pick(0.54, 0.1)), sent);
    const good = { colour: TONES.good, turn: [2, TURNS] } as const;
    const status = row(
      { gap: 8 },
      icon('good', font.title, TONES.good),
      bold(exchange.status, font.title, inkOf(TONES.good)),
    );
    if (board.isNarrow) {
      const way = wayBetween(hub, client, 0, 0.95);
      return board.trail('respond', way, {
        evidence: arrows.response,
        ...good,
        side: 'right',
        detail: status,
        at: point(way[0].x, hub.y - 46),
      });
    }
    const response = board.area([560, 404, 480, 136]);
    const inner = drawPanel(board, response, {
      id: 'response',
      name: t('architecture.https.response'),
      symbol: 'lock',
      accent: TONES.good,
    });
    board.put(row({ id: 'status', padding: [0, 14], paint: WELL }, after(2, TURNS, status)), inner);
    board.trail('respond', wayBetween(hub, response), {
      evidence: arrows.response,
      ...good,
      number: 2,
      verb: t('architecture.reply'),
    });
    const [x, { y }] = [rightOf(client) - 80, centreOf(response)];
    board.trail('print', [point(response.x, y), point(x, y), point(x, bottomOf(client))], {
      ...good,
      evidence: arrows.output,
    });
  };
