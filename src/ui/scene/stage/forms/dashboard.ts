/** A click in the web UI, the Pod that forwards it, and kube-apiserver's verdict. */
import { type DashboardPage, readClick } from '../../../../protocol/addons/dashboard.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { lastHop, SECOND_IN_US } from '../../../trace/hop-search.ts';
import { latestCommandContaining } from '../../../trace/terminal-commands.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import {
  type Check,
  type ProxiedClick,
  proxiedClickAt,
} from '../../../trace/api-requests/dashboard-click.ts';
import { APISERVER, BROWSER, KUBECTL } from '../../cluster/model/topology.ts';
import { viewStateDetailOf } from '../../cluster/model/view-state-detail.ts';
import { gateBox } from '../shapes/apiserver.ts';
import {
  bold,
  centred,
  code,
  icon,
  INK,
  inkOf,
  LINE,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../shapes/basics.ts';
import { lanesOf, terminalBox } from './connection.ts';
import { type Form, type FormReading, isHidden } from './form.ts';
import { drawLanes, REQUEST_COLOUR } from './lanes.ts';
import { addonPanel, addonsAt, FLOOR, panel, standsFor, statusBox, subjectsBox, titleRow } from './parts.ts';
import type { Sketch } from './sketch.ts';
import '../../cluster/gates/texts.ts';

const GATE_TONES = { untried: 'plain', passed: 'good', failed: 'bad' } as const satisfies Record<
  Check,
  string
>;

const accountOf = (name: string): string => name.split(/[:/]/).at(-1) ?? '';

function pageBox(
  { user, copied }: DashboardPage,
  request: ProxiedClick | undefined,
  scale: Scale,
  t: Translate,
): Box {
  const click = readClick(request?.click ?? '');
  const token = accountOf(user || copied);
  const result = request?.code ?? 0;
  return column(
    { grow: 1, gap: scale.gap, padding: scale.gap, paint: FLOOR, justify: 'centre', align: 'centre' },
    token === ''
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
          code(elide(token, 10), scale.subject, inkOf(REQUEST_COLOUR)),
        ),
    click &&
      centred(
        { padding: [5, scale.padding], paint: surface('var(--now)') },
        bold(t(`gates.click.${click.do}`), scale.subject, 'var(--nowink)'),
      ),
    result > 0 && {
      ...statusBox(
        {
          text: t(result < 300 ? 'form.dashboard.shown' : 'form.dashboard.denied'),
          tone: result < 300 ? 'good' : 'bad',
        },
        scale,
      ),
      cue: 0.9,
    },
  );
}

function serverBox({ t }: FormReading, user: string, request: ProxiedClick | undefined, scale: Scale): Box {
  const gate = (name: 'authentication' | 'authorization') => {
    const check = request?.[name] ?? 'untried';
    const result =
      name === 'authentication' && check === 'passed' ? accountOf(user) : t(`form.dashboard.${check}`);
    return row(
      { gap: scale.gap, grow: 1 },
      { ...gateBox(name, GATE_TONES[check], scale.subject), id: `check:${name}`, cue: 0.6 },
      column({}, word(t(`scene.gate.${name}`), scale.label, 'var(--t2)'), {
        ...bold(result, scale.subject, inkOf(TONES[GATE_TONES[check]])),
        cue: 0.6,
      }),
    );
  };
  return panel(
    { id: 'apiserver', target: standsFor(APISERVER) },
    scale,
    titleRow('apiserver', APISERVER, scale),
    gate('authentication'),
    gate('authorization'),
  );
}

const pathBox = (request: ProxiedClick, { scale, isNarrow }: Sketch): Box =>
  row(
    {
      id: 'path',
      gap: scale.gap,
      padding: scale.gap,
      paint: surface('var(--s1)', { stroke: LINE, radius: 10 }),
    },
    code(request.method, scale.label, REQUEST_COLOUR),
    code(elide(request.uri.split('?')[0] ?? '', isNarrow ? 34 : 60), scale.label, INK),
  );

export const dashboardForm: Form = (reading) => {
  const { trace, us, t } = reading;
  const page = viewStateDetailOf(trace.viewStateAt(BROWSER, us), 'browser')?.page;
  if (page === undefined) return undefined;
  const [part] = addonsAt(reading, 'dashboard');
  // The Pod that forwarded an earlier click may be gone.
  const request =
    part === undefined || isHidden(reading, 'click') ? undefined : (proxiedClickAt(trace, us) ?? undefined);
  const command = reading.subjects.includes(KUBECTL) ? latestCommandContaining(trace, us, '') : undefined;
  const direct =
    command &&
    lastHop(
      trace,
      us,
      (us - command.prompt.atUs) / SECOND_IN_US,
      ({ from, role }) => from === KUBECTL && role === 'request',
    );
  const lanes = lanesOf(
    request && { verb: request.method },
    request?.code ? { verb: String(request.code) } : undefined,
    t,
  );
  const short = { ...lanes, response: { ...lanes.response, verb: lanes.response.verb.slice(0, 3) } };

  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    const browser = panel(
      { id: 'client:browser', width: isNarrow ? 0 : scale.subject * 9.5, target: standsFor(BROWSER) },
      scale,
      titleRow('browser', t('canvas.browser'), scale),
      pageBox(page, request, scale, t),
    );
    const proxy = addonPanel(
      { id: 'dashboard', symbol: 'container', name: 'Headlamp', part, justify: 'centre' },
      scale,
      t,
    );
    const [server, lane] = [
      serverBox(reading, page.user, request, scale),
      row({ grow: 1, width: scale.subject * (isNarrow ? 5 : 5.4) }),
    ];
    const results = subjectsBox(reading, scale);
    const terminal =
      command &&
      panel(
        { id: 'client', target: standsFor(KUBECTL) },
        scale,
        titleRow('client', KUBECTL, scale),
        terminalBox(command, scale, isNarrow ? area.width - 20 : scale.subject * 22),
      );
    sketch.fill(
      column(
        { gap: scale.padding, justify: 'centre' },
        row(
          { align: 'stretch', height: Math.min(area.height * 0.62, scale.subject * 13) },
          browser,
          lane,
          proxy,
          ...(isNarrow ? [] : [lane, server, results && row({ width: scale.padding }), results]),
        ),
        isNarrow && server,
        row(
          { align: 'start', height: scale.subject * 5.6 },
          terminal ?? (request && pathBox(request, sketch)),
        ),
        isNarrow && !terminal && results,
      ),
    );
    const [first, second, third] = [
      sketch.rectOf('client:browser'),
      sketch.rectOf(proxy.id ?? ''),
      sketch.rectOf('apiserver'),
    ];
    drawLanes(sketch, short, first, second, { index: 0, count: isNarrow ? 1 : 2 });
    if (isNarrow) return;
    drawLanes(sketch, short, second, third, { index: 1, count: 2 });
    if (direct === undefined) return;
    const from = sketch.rectOf('client');
    const [{ x }, { y }] = [centreOf(third), centreOf(from)];
    const points = [point(rightOf(from), y), point(x, y), point(x, bottomOf(third))];
    sketch.trail('direct', points, {
      verb: direct.verb,
      colour: REQUEST_COLOUR,
      at: point((rightOf(from) + x) / 2, y),
      index: 0,
      count: 1,
    });
  };
};
