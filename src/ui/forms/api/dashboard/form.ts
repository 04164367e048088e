/** A click in the web UI, the Pod that forwards it, and kube-apiserver's verdict. */
import { appOf } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { inferred, observed, stateOf } from '../../../../protocol/evidence.ts';
import { type ClickHops, clickHopsOf } from '../click-hops.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import {
  type DashboardClick,
  type DashboardPage,
  type DashboardRow,
  readClick,
} from '../../../../protocol/addons/dashboard.ts';
import { KUBECONFIG } from '../../../../protocol/kubeconfig.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { cardOfPart, lastHop, SECOND_IN_US } from '../../../trace/hop-search.ts';
import { latestCommand } from '../../../trace/latest-command.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { verbWithReason } from '../../../narration/event-text.ts';
import { type ProxiedClick, proxiedClickAt } from '../../../trace/api-requests/dashboard-click.ts';
import { BROWSER, KUBECTL } from '../../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { gateBox } from '../../../shapes/control-plane/apiserver.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { bounded } from '../../parts/fold.ts';
import { outcomeMark, statusBox } from '../../parts/marks.ts';
import { addonPanel, addonsAt, apiserverPanel, panel, standsFor, titleRow } from '../../parts/panels.ts';
import { formPodOf, podBlock } from '../../parts/pods.ts';
import { subjectPodsOf, subjectsBox } from '../../parts/subjects.ts';
import { defineForm } from '../../declare.ts';
import { CHECK_TONES, clickButton } from '../cards.ts';
import { lanesOf } from '../kubectl-request.ts';
import { terminalBox, terminalPanel } from '../terminal.ts';
import { declaration, type Reading } from './declaration.ts';
import { drawLanes, type Lanes, REQUEST_COLOUR } from '../../parts/lanes.ts';
import { drawPermissions } from './permissions.ts';
import type { Sketch } from '../../../shapes/sketch.ts';

const accountOf = (name: string): string => name.split(/[:/]/).at(-1) ?? '';

const ROWS_MAX = 3;
const SHEET = surface(GROUND, { stroke: LINE });

const tokenBox = (account: string, scale: Scale, { t }: Reading): Box =>
  account === ''
    ? word(t('form.dashboard.noToken'), scale.label, 'var(--t2)')
    : row(
        {
          id: 'token',
          gap: 6,
          padding: [4, 12],
          paint: {
            kind: 'ticket',
            fill: tint(REQUEST_COLOUR, 0.14),
            stroke: REQUEST_COLOUR,
            strokeWidth: 1.6,
          },
        },
        icon('authorization', scale.label, inkOf(REQUEST_COLOUR)),
        scale.subject > 16 && word(t('form.dashboard.token'), scale.label, 'var(--t2)'),
        code(elide(account, 10), scale.subject, inkOf(REQUEST_COLOUR)),
      );

const nameIn = (key: string): string => elide(key.split('/').at(-1) ?? '', 15);

function listBox(rows: readonly DashboardRow[], scale: Scale, { t }: Reading): Box {
  const names = rows.map(({ on }) =>
    code(nameIn(on.replace(/-\w{8,10}-(\w{5})$/, ' $1')), scale.label, 'var(--t2)'),
  );
  return column(
    { gap: 2, padding: scale.gap, paint: SHEET, cue: 0.9 },
    ...bounded(names, ROWS_MAX, scale, t),
  );
}

/** The click that has changed something, or the deletion that a question is about. */
function clickOf(
  reading: Reading,
  request: ProxiedClick | undefined,
): Pick<DashboardClick, 'do' | 'on'> | undefined {
  if (request) return request.method === 'GET' ? undefined : readClick(request.click);
  const [pod] = subjectPodsOf(reading);
  return pod && reading.has('with:delete') ? { do: 'delete', on: appOf(pod).name } : undefined;
}

function pageBox(
  { user, copied, view }: DashboardPage,
  request: ProxiedClick | undefined,
  scale: Scale,
  reading: Reading,
): Box {
  const [click, result] = [clickOf(reading, request), request?.code ?? 0];
  return centred(
    { grow: 1, gap: scale.gap, padding: scale.gap, paint: FLOOR, evidence: stateOf(BROWSER) },
    tokenBox(accountOf(user || copied), scale, reading),
    click
      ? centred(
          { gap: scale.gap, padding: scale.gap, paint: SHEET },
          code(nameIn(click.on), scale.subject),
          clickButton(reading.t(`gates.click.${click.do}`), scale, [3, scale.padding]),
        )
      : result > 0 && view !== null && listBox(view.rows, scale, reading),
    result >= 300 && { ...statusBox({ text: verbWithReason(String(result)), tone: 'bad' }, scale), cue: 0.9 },
  );
}

function proxyBox(reading: Reading, part: string | undefined, scale: Scale): Box {
  const pod = part === undefined ? undefined : reading.cluster.index.get<Pod>(cardOfPart(part));
  const own = { id: 'dashboard', symbol: 'container', name: 'Headlamp', part, justify: 'centre' } as const;
  return addonPanel(
    own,
    scale,
    reading.t,
    pod &&
      podBlock({ ...formPodOf(pod, reading), name: appOf(pod).name }, scale, 'Running', {
        id: 'dashboard:pod',
        padding: [2, 4],
      }),
  );
}

function drawDirect(sketch: Sketch, request: HopEvent, server: Rect): void {
  const from = sketch.rectOf('client');
  const [{ x }, { y }] = [centreOf(server), centreOf(from)];
  const points = [point(rightOf(from), y), point(x, y), point(x, bottomOf(server))];
  const at = point((rightOf(from) + x) / 2, y);
  sketch.trail('direct', points, {
    verb: request.verb,
    evidence: observed(request),
    at,
    colour: REQUEST_COLOUR,
    index: 0,
    count: 1,
  });
}

/** kubectl would send the same request with the same token. */
function drawTwin(sketch: Sketch, { t }: Reading, response: HopEvent, server: Rect): void {
  const status = Number(response.verb);
  const evidence = inferred('authorization', [observed(response.exchange, response)]);
  const [from, { subject, label }] = [sketch.rectOf('client'), sketch.scale];
  const [x, y] = [
    Math.min(rightOf(from) - subject, server.x - subject * 2),
    bottomOf(server) - subject * 0.7,
  ];
  const [bend, turn] = [(from.y + bottomOf(server)) / 2, server.x - subject * 2];
  const points = [
    point(x, from.y),
    ...(x < turn ? [point(x, bend), point(turn, bend)] : []),
    point(turn, y),
    point(server.x, y),
  ];
  sketch.wire('twin', points, { colour: REQUEST_COLOUR, width: 3, evidence });
  sketch.label(
    'twin',
    { ...bold(t('form.dashboard.same', { status }), label, TONES[status < 300 ? 'good' : 'bad']), evidence },
    point(x - 10, bend),
    [1, 0.5],
  );
}

type Checks = Pick<ProxiedClick, 'authentication' | 'authorization'>;

function serverBox({ t }: Reading, user: string, request: Checks | undefined, scale: Scale): Box {
  const gate = (name: 'authentication' | 'authorization') => {
    const check = request?.[name] ?? 'untried';
    const result =
      name === 'authentication' && check === 'passed'
        ? elide(accountOf(user), 16)
        : t(`form.dashboard.${check}`);
    return row(
      { gap: scale.gap, grow: 1 },
      { ...gateBox(name, CHECK_TONES[check], scale.subject), id: `check:${name}`, cue: 0.6 },
      column({}, word(t(`scene.gate.${name}`), scale.label, 'var(--t2)'), {
        ...bold(result, result.length > 10 ? scale.label : scale.subject, inkOf(TONES[CHECK_TONES[check]])),
        cue: 0.6,
      }),
    );
  };
  return apiserverPanel(scale, {}, gate('authentication'), gate('authorization'));
}

const pathBox = (request: ProxiedClick, { scale, isNarrow }: Sketch): Box =>
  row(
    {
      id: 'path',
      evidence: stateOf(BROWSER),
      gap: scale.gap,
      padding: scale.gap,
      paint: { ...SHEET, radius: 10 },
    },
    code(request.method, scale.label, REQUEST_COLOUR),
    code(elide(request.uri.split('?')[0] ?? '', isNarrow ? 34 : 60), scale.label, INK),
  );

const browserBox = ({ scale, isNarrow }: Sketch, { t }: Reading, page: Box): Box =>
  panel(
    { id: 'client:browser', width: isNarrow ? 0 : scale.subject * 9.5, target: standsFor(BROWSER) },
    scale,
    titleRow('browser', t('canvas.browser'), scale),
    page,
  );

/** The request's path, alone or as kubectl would send it. */
function requestBox(
  sketch: Sketch,
  reading: Reading,
  request: ProxiedClick | undefined,
  account: string,
): Box | undefined {
  const [{ scale, isNarrow }, path] = [sketch, request && pathBox(request, sketch)];
  if (!path || isNarrow || !reading.has('with:kubectl')) return path;
  const token = { ...tokenBox(accountOf(account), scale, reading), id: 'token:kubectl' };
  return terminalPanel(scale, { note: token }, path);
}

/** The forwarded token, and the wire of the path's box. */
function drawRequest(
  sketch: Sketch,
  reading: Reading,
  hops: ClickHops | undefined,
  account: string,
  proxy: Rect,
): void {
  if (hops === undefined) return;
  const { request, response } = hops;
  const [{ scale }, browser, server] = [sketch, sketch.rectOf('client:browser'), sketch.rectOf('apiserver')];
  const token = tokenBox(accountOf(account), { ...scale, subject: 15, label: 13 }, reading);
  const at = point((rightOf(proxy) + server.x) / 2, centreOf(proxy).y - scale.subject * 4.8);
  if (request && !reading.has('hide:checks'))
    sketch.label('token:sent', { ...token, id: 'token:sent:ticket', evidence: observed(request) }, at);
  const x = browser.x + scale.subject;
  if (!reading.has('with:kubectl'))
    sketch.wire('path', [point(x, bottomOf(browser)), point(x, sketch.rectOf('path').y)]);
  else if (response) drawTwin(sketch, reading, response, server);
}

function drawUnreachable(sketch: Sketch, part: string | undefined, browser: Rect, proxy: Rect): void {
  const at = point((rightOf(browser) + proxy.x) / 2, centreOf(browser).y);
  if (part === undefined) sketch.label('unreachable', outcomeMark(false, sketch.scale.subject * 1.5), at);
}

function shortLanesOf({ t }: Reading, request: HopEvent | undefined, response: HopEvent | undefined): Lanes {
  const lanes = lanesOf(t, request, response);
  return { ...lanes, response: { ...lanes.response, verb: lanes.response.verb.slice(0, 3) } };
}

/** From the browser to the Pod, and from there to kube-apiserver. */
const chainLanesOf = (reading: Reading, hops: ClickHops | undefined): readonly [Lanes, Lanes] => [
  shortLanesOf(reading, hops?.sent, hops?.returned),
  shortLanesOf(reading, hops?.request, hops?.response),
];

export const dashboardForm = defineForm(declaration, (reading) => {
  const { trace, us } = reading;
  const page = viewStateDetailOf(trace.viewStateAt(BROWSER, us), 'browser')?.page;
  if (page === undefined) return undefined;
  const [part] = addonsAt(reading, 'dashboard');
  // The Pod that forwarded an earlier click may be gone.
  const request =
    part === undefined || reading.has('hide:click') ? undefined : (proxiedClickAt(trace, us) ?? undefined);
  const command = reading.subjects.includes(KUBECTL) ? latestCommand(trace, us) : undefined;
  const direct =
    command &&
    lastHop(
      trace,
      us,
      (us - command.prompt.atUs) / SECOND_IN_US,
      ({ from, role }) => from === KUBECTL && role === 'request',
    );
  const isAllowed = direct && trace.answerOf(direct.id)?.verb.startsWith('2');
  const shown = reading.has('hide:checks') ? undefined : request;
  const checks: Checks | undefined = isAllowed
    ? { authentication: 'passed', authorization: 'passed' }
    : shown;
  const [user, account] = [direct ? KUBECONFIG.user : page.user, page.user || page.copied];
  const hops = request && clickHopsOf(reading, request);
  const [front, back] = chainLanesOf(reading, shown && hops);

  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    const browser = browserBox(sketch, reading, pageBox(page, request, scale, reading));
    const proxy = proxyBox(reading, part, scale);
    const [server, lane] = [
      serverBox(reading, user, checks, scale),
      row({ grow: 1, width: scale.subject * (isNarrow ? 5 : 5.4) }),
    ];
    const results = subjectsBox(reading, scale);
    const terminal =
      command &&
      terminalPanel(scale, {}, terminalBox(command, scale, isNarrow ? area.width - 20 : scale.subject * 22));

    sketch.fill(
      column(
        { gap: scale.padding, justify: 'centre' },
        row(
          { align: 'stretch', height: Math.min(area.height * 0.62, scale.subject * 15) },
          browser,
          lane,
          proxy,
          ...(isNarrow ? [] : [lane, server, results && row({ width: scale.padding }), results]),
        ),
        isNarrow && server,
        row(
          { align: 'centre', height: scale.subject * 7 },
          terminal ?? requestBox(sketch, reading, request, account),
        ),
        isNarrow && !terminal && results,
      ),
    );
    const [first, second, third] = [
      sketch.rectOf('client:browser'),
      sketch.rectOf(proxy.id ?? ''),
      sketch.rectOf('apiserver'),
    ];
    drawLanes(sketch, front, first, second, { index: 0, count: isNarrow ? 1 : 2 });
    drawUnreachable(sketch, part, first, second);
    if (isNarrow) return;
    if (!terminal) drawRequest(sketch, reading, hops, account, second);
    drawLanes(sketch, back, second, third, { index: 1, count: 2 });
    if (direct) drawDirect(sketch, direct, third);
    else if (shown === request) drawPermissions(sketch, reading, account, request);
  };
});
