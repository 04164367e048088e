/** kubectl's latest request with its response, or the requests from outside with what each end makes of them. */
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { endsOfFault } from '../../../../protocol/fault.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { elide, wrapText } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { verbWithReason } from '../../../narration/event-text.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import { latestCommandContaining, type TerminalCommand } from '../../../trace/terminal-commands.ts';
import { clientsAt, responsesOfPod } from '../../../trace/traffic/responses.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { partFaultOn } from '../../cluster/model/part-fault.ts';
import { APISERVER, KUBECTL } from '../../cluster/model/topology.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  LINE,
  QUIET,
  type Scale,
  surface,
  TONES,
  word,
} from '../shapes/basics.ts';
import { type Drawing, type Form, type FormReading, isHidden } from './form.ts';
import { drawLanes, IDLE_LANE, type Lanes, REQUEST_COLOUR } from './lanes.ts';
import {
  FLOOR,
  formPodOf,
  outcomeMark,
  panel,
  subjectsBox,
  podBlock,
  podKeyOf,
  SECOND_IN_US,
  standsFor,
  statusBox,
  titleRow,
} from './parts.ts';
import { componentsBox, drawLinks, nodesBox } from './other-clients.ts';
import type { Sketch } from './sketch.ts';
import { pathSegmentsOf } from './path-segments.ts';

const MONO_WIDTH_IN_EM = 0.6;
const MARKS_MAX = 8;
/** Without a fault, the two ends are compared over this long. */
const TRAFFIC_SPAN_IN_US = 4 * SECOND_IN_US;

export function lanesOf(
  request: Pick<HopEvent, 'verb'> | undefined,
  response: Pick<HopEvent, 'verb'> | undefined,
  t: Translate,
): Lanes {
  const isRefused = response?.verb === 'RST';
  const verb = isRefused ? t('form.connection.refused') : verbWithReason(response?.verb ?? '');
  return {
    isRefused,
    isReversed: false,
    request: request
      ? { state: 'open', colour: REQUEST_COLOUR, verb: isRefused ? t('form.dns.connect') : request.verb }
      : IDLE_LANE,
    response: response
      ? { state: 'open', verb, colour: TONES[response.verb.startsWith('2') ? 'good' : 'bad'] }
      : IDLE_LANE,
  };
}

export function terminalBox({ prompt, output }: TerminalCommand, scale: Scale, width: number): Box {
  const size = Math.max(13, scale.label - 2);
  const lines = (content: string, linesMax: number, colour: string) =>
    wrapText(content, { size, isBold: true, isMono: true }, width, linesMax).map((line) =>
      code(elide(line, Math.floor(width / (size * MONO_WIDTH_IN_EM)) + 1), size, colour),
    );
  // Verbose output comes first.
  const last = output.findLast(({ text }) => text.trim() !== '');
  // Wrapped, a table is unreadable, so only its first column is shown.
  const isTable = /\S {3}.*\n/.test(last?.text.trim() ?? '');
  const rows = (last?.text.trim().split('\n') ?? []).slice(1, 6).map((line) => line.split(' ')[0] ?? '');
  return column(
    { gap: scale.gap },
    column({}, ...lines(`$ ${prompt.text.replace(/^kubectl /, '')}`, 3, INK)),
    isTable &&
      column(
        { cue: 0.85 },
        ...rows.map((name) =>
          code(elide(name, Math.floor(width / (size * MONO_WIDTH_IN_EM))), size, 'var(--t2)'),
        ),
      ),
    last &&
      !isTable &&
      column(
        { cue: 0.85 },
        ...lines(
          last.text.trim().replaceAll(/\s+/g, ' '),
          4,
          last.stream === 'stderr' ? TONES.bad : 'var(--t2)',
        ),
      ),
  );
}

function pathBox({ verb, label }: HopEvent, scale: Scale, isNarrow: boolean, t: Translate): Box {
  const segments = [{ text: verb, role: 'method' as const }, ...pathSegmentsOf(label)];
  const cells = segments.map(({ text, role }) =>
    centred(
      { gap: 3, justify: 'start' },
      code(
        elide(text, 20),
        scale.subject * (isNarrow ? 1 : 1.1),
        role === 'method' ? REQUEST_COLOUR : role || segments.length === 2 ? INK : QUIET,
      ),
      role &&
        column(
          { gap: 3, align: 'centre' },
          row({ height: 2, width: scale.subject * 2, paint: surface(LINE) }),
          word(t(`clusterScene.request.${role}`), scale.label, 'var(--t2)'),
        ),
    ),
  );
  const rows = isNarrow
    ? [0, 3, 6].map((i) => cells.slice(i, i + 3)).filter((some) => some.length > 0)
    : [cells];
  return panel(
    { id: 'path', paint: surface(GROUND, { stroke: REQUEST_COLOUR, strokeWidth: 2, radius: 13 }), cue: 0.3 },
    scale,
    ...rows.map((some) => row({ gap: scale.gap * 1.5, align: 'start', justify: 'centre' }, ...some)),
  );
}

function kubectlConnection(reading: FormReading): Drawing {
  const { trace, us, t, topology } = reading;
  const command = latestCommandContaining(trace, us, '');
  const latest = trace.hops
    .slice(
      countUpTo(trace.hops, (command?.prompt.atUs ?? us) - 1, ({ atUs }) => atUs),
      countUpTo(trace.hops, us, ({ atUs }) => atUs),
    )
    .findLast(({ from, role, wire }) => from === KUBECTL && role === 'request' && wire === 'http');
  const server = latest?.to ?? topology.components.find(({ id }) => id === APISERVER)?.parts[0] ?? '';
  const fault = partFaultOn(trace, us, server);
  // A request from before the server failed or recovered says nothing about it now.
  const isStale = latest !== undefined && partFaultOn(trace, latest.atUs, server) !== fault;
  const request = isStale ? undefined : latest;
  const answer = request && trace.answerOf(request.id);
  const lanes = lanesOf(request, answer && answer.atUs <= us ? answer : undefined, t);
  const explained = lanes.isRefused || isHidden(reading, 'path') ? undefined : request;

  const serverBox = ({ scale, isNarrow }: Sketch): Box => {
    const gates = (['authentication', 'authorization', 'admission'] as const).map((gate) =>
      centred(
        { padding: scale.gap / 2 + 2, paint: surface('var(--s2)', { stroke: LINE }) },
        icon(gate, scale.subject, fault ? LINE : 'var(--t2)'),
      ),
    );
    return panel(
      { id: 'apiserver', isBroken: fault !== null, target: standsFor(APISERVER) },
      scale,
      isNarrow
        ? bold(APISERVER, scale.label)
        : titleRow('apiserver', server === topology.balancer ? t('form.balancer') : APISERVER, scale),
      row(
        { grow: 1, gap: scale.gap, justify: 'centre' },
        isNarrow ? column({ gap: scale.gap }, ...gates) : row({ gap: scale.gap }, ...gates),
      ),
      row(
        { justify: 'centre', height: scale.subject * 1.3 },
        fault !== null && statusBox({ text: t(`canvas.fault.${fault}`), tone: 'bad', icon: 'fault' }, scale),
      ),
    );
  };
  const below = ({ scale, isNarrow }: Sketch, hasPlane: boolean): readonly Box[] => {
    if (hasPlane) return [row({ grow: 1, height: scale.subject * 1.6 }), componentsBox(reading, scale)];
    return [
      explained
        ? pathBox(explained, scale, isNarrow, t)
        : row({ height: isNarrow ? 0 : scale.subject * 3.7 }),
    ];
  };

  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    const width = isNarrow ? area.width * 0.34 : scale.subject * 11.5;
    const hasPlane = reading.subjects.includes('control-plane') && !isNarrow;
    const results = !hasPlane && subjectsBox(reading, scale);
    const main = column(
      { gap: scale.padding * 1.5, justify: 'centre', grow: 1 },
      row(
        {
          align: 'stretch',
          height: Math.min(area.height * (isNarrow || hasPlane ? 0.5 : 0.62), scale.subject * 13),
        },
        panel(
          { id: 'client', width, target: standsFor(KUBECTL) },
          scale,
          titleRow('client', KUBECTL, scale),
          command && !isStale && terminalBox(command, scale, width - 2 * scale.padding),
        ),
        row({ grow: 1, width: scale.subject * (isNarrow ? 7 : 9) }),
        serverBox(sketch),
        results && !isNarrow && row({ width: scale.padding }),
        !isNarrow && results,
      ),
      ...below(sketch, hasPlane),
    );
    sketch.fill(
      row({ align: 'stretch', gap: scale.subject * 4 }, main, hasPlane && nodesBox(reading, scale)),
    );
    if (hasPlane) drawLinks(sketch, reading, fault !== null);
    drawLanes(sketch, lanes, sketch.rectOf('client'), sketch.rectOf('apiserver'));
  };
}

function tallyBox(heading: string, ok: number, failed: number, verdict: string, scale: Scale): Box {
  const total = ok + failed;
  const okMarks = total <= MARKS_MAX ? ok : Math.round((MARKS_MAX * ok) / total);
  const marks = Array.from({ length: Math.min(total, MARKS_MAX) }, (_, i) =>
    outcomeMark(i < okMarks, scale.subject),
  );
  return column(
    { gap: scale.gap, cue: 0.8 },
    word(heading, scale.label, 'var(--t2)'),
    bold(verdict, scale.subject * 1.3, total === 0 ? QUIET : TONES[failed > ok ? 'bad' : 'good']),
    row({ gap: 3, height: scale.subject }, ...marks),
  );
}

function outsideConnection(reading: FormReading): Drawing | undefined {
  const { trace, us, t, cluster, subjects } = reading;
  const clients = clientsAt(trace, us);
  const pods = cluster.index
    .list<Pod>('pods')
    .filter(({ key, object }) => subjects.includes(key) && isPodActive(object));
  const [first] = pods;
  if (clients === null || first === undefined) return undefined;
  const cuts = trace.faultsAt(us).flatMap(({ fault, sinceUs }) => {
    const ends = fault.kind === 'cut' ? endsOfFault(fault) : null;
    return ends && [ends.a, ends.b].includes(CLIENTS) ? { ...ends, sinceUs } : [];
  });
  const startUs = trace.traffic.sinceUs(us);
  const sinceUs = Math.max(startUs, cuts[0]?.sinceUs ?? us - TRAFFIC_SPAN_IN_US);
  const seen = (pattern: RegExp) => {
    const countAt = (at: number) =>
      (clientsAt(trace, at)?.answers ?? []).reduce(
        (sum, { code: own, count }) => sum + (pattern.test(own) ? count : 0),
        0,
      );
    return countAt(us) - (sinceUs === startUs ? 0 : countAt(sinceUs));
  };
  const [ok, failed] = [seen(/^[123]/), seen(/^[^123]/)];
  const logged = pods.reduce(
    (sum, { object }) => sum + responsesOfPod(trace, podKeyOf(object), sinceUs, us).ok,
    0,
  );
  const isTorn = (from: boolean) => cuts.some(({ a, isOneWay }) => !isOneWay || (a === CLIENTS) === from);
  const isHandshake = cuts.length > 0 && clients.keptConnections === 0;
  const lanes: Lanes = {
    isRefused: false,
    isReversed: true,
    request: {
      state: isTorn(true) ? 'torn' : 'open',
      colour: REQUEST_COLOUR,
      verb: t(isHandshake ? 'form.connection.syn' : 'form.connection.requests'),
    },
    response: isTorn(true)
      ? IDLE_LANE
      : {
          state: isTorn(false) ? 'torn' : 'open',
          colour: TONES.good,
          verb: t(isHandshake ? 'form.connection.synAck' : 'form.connection.responses'),
        },
  };

  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    const width = isNarrow ? 0 : scale.subject * 10.5;
    const verdict =
      failed > ok
        ? t('form.connection.timeouts', { count: failed })
        : ok > 0
          ? `${ok} × 200 OK`
          : t('form.connection.nothing');
    sketch.fill(
      row(
        { align: 'stretch', padding: [Math.max(0, (area.height - scale.subject * 17) / 2), 0] },
        panel(
          { id: 'server', width },
          scale,
          podBlock({ ...formPodOf(first.object, reading), isSubject: false }, scale, '', { grow: 1 }),
          tallyBox(
            t('form.connection.log'),
            logged,
            0,
            logged > 0 ? `${logged} × 200 OK` : t('form.connection.nothing'),
            scale,
          ),
        ),
        row({ grow: 1, width: scale.subject * 7 }),
        panel(
          { id: 'users', width, target: standsFor(CLIENTS) },
          scale,
          centred(
            { grow: 1, gap: scale.gap, paint: FLOOR },
            icon('users', scale.subject * 2.4, INK),
            bold(t('form.clients'), scale.subject),
          ),
          tallyBox(t('form.connection.seen'), ok, failed, verdict, scale),
        ),
      ),
    );
    drawLanes(sketch, lanes, sketch.rectOf('server'), sketch.rectOf('users'));
  };
}

export const connectionForm: Form = (reading) =>
  reading.key === CLIENTS ? outsideConnection(reading) : kubectlConnection(reading);
