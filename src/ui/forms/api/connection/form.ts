/** kubectl's latest request with its response. */
import { appOf } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide, wrapText } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { verbWithReason } from '../../../narration/event-text.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import { latestCommandContaining, type TerminalCommand } from '../../../trace/terminal-commands.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { type PartFault, partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { APISERVER, KUBECTL } from '../../../cluster-model/components/topology.ts';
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
} from '../../../shapes/basics.ts';
import { defineForm } from '../../declare.ts';
import { HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { FLOOR, floorTitle, panel, standsFor, titleRow } from '../../parts/panels.ts';
import { formPodOf, podBlock } from '../../parts/pods.ts';
import { paper } from '../../parts/records.ts';
import { subjectsBox } from '../../parts/subjects.ts';
import { declaration, type Reading } from './declaration.ts';
import { drawLanes, IDLE_LANE, type Lanes, REQUEST_COLOUR } from '../../parts/lanes.ts';
import { kubeconfigBox } from './kubeconfig.ts';
import { drawWriters, writersBox } from './writers.ts';
import { outsideConnection } from './outside-connection.ts';
import type { Drawing, Sketch } from '../../../shapes/sketch.ts';
import { pathSegmentsOf } from './path-segments.ts';

const MONO_WIDTH_IN_EM = 0.6;
const OBJECTS_MAX = 3;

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

/** A command that has not run yet. */
export function typedBox(command: string, { label }: Scale, width: number): Box {
  const lines = wrapText(`$ ${command}`, { size: label, isBold: true, isMono: true }, width - 8, 4);
  return column({ padding: 4, paint: HIGHLIGHT }, ...lines.map((line) => code(line, label)));
}

export function terminalBox({ prompt, output }: TerminalCommand, scale: Scale, width: number): Box {
  const size = Math.max(13, scale.label - 2);
  const lines = (content: string, linesMax: number, colour: string) =>
    wrapText(content, { size, isBold: true, isMono: true }, width, linesMax).map((line) =>
      code(elide(line, Math.floor(width / (size * MONO_WIDTH_IN_EM)) + 1), size, colour),
    );
  const flag = / --namespace=\S+/.exec(prompt.text)?.[0] ?? '';
  // Verbose output comes first.
  const last = output.findLast(({ text }) => text.trim() !== '');
  // Wrapped, a table is unreadable, so only its first column is shown.
  const isTable = /\S {3}.*\n/.test(last?.text.trim() ?? '');
  const rows = (last?.text.trim().split('\n') ?? [])
    .slice(1, 6)
    .map((line) => [line.split(' ')[0], / \S+\/v\d\w*/.exec(line)?.[0]].join(''));
  return column(
    { gap: scale.gap },
    column(
      { align: 'start' },
      ...lines(`$ ${prompt.text.replace(/^kubectl /, '').replace(flag, '')}`, 4, INK),
      flag !== '' && row({ paint: HIGHLIGHT }, column({}, ...lines(flag.trim(), 2, INK))),
    ),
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
          last.text
            .trim()
            .replaceAll(/\s+/g, ' ')
            .replace(/^The connection to .* was refused.*/, 'connection refused')
            .replace(/^Context "[^"]*"/, 'Context')
            .replace(/"[^"]{22,}"/, (name) => elide(name, 20)),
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
      { gap: 3, justify: 'start', ...(role === 'namespace' && { paint: HIGHLIGHT, padding: [0, 4] }) },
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

/** The step's objects under their namespace, or the kinds that a question is about. */
function objectsBox(reading: Reading, full: Scale): Box | false {
  const { cluster, subjects, t } = reading;
  const scale = { ...full, subject: Math.min(full.subject, 20), padding: 8 };
  const objects = subjects.flatMap((key) => {
    const object = cluster.get(key);
    return object ? { key, object } : [];
  });
  const boxes = [
    ...(reading.setting('with:missing')?.split(',') ?? []).map((kind) =>
      paper({ key: kind, kind, name: '?', colour: QUIET, isAbsent: true }, scale),
    ),
    ...objects.map(({ key, object }) =>
      object.kind === 'Pod'
        ? podBlock(
            { ...formPodOf(object as Pod, reading), name: appOf(object).name, isSubject: false },
            scale,
            `Pod · ${(object as Pod).status?.phase ?? ''}`,
          )
        : paper(
            { key, kind: object.kind, name: object.metadata.name ?? '', colour: cluster.colourOf(object) },
            scale,
          ),
    ),
  ].slice(0, OBJECTS_MAX);
  const namespace = objects[0]?.object.metadata.namespace;
  return (
    boxes.length > 0 &&
    column(
      { id: 'results', gap: scale.gap, width: scale.subject * 9, cue: 0.6 },
      namespace !== undefined && floorTitle(namespace, scale, t),
      ...boxes,
    )
  );
}

/** Beside the kubeconfig, it keeps its width while it is empty, so that the server stays in place. */
function storedBox(reading: Reading, scale: Scale): Box | false {
  if (!reading.has('with:kubeconfig')) return subjectsBox(reading, scale);
  const content = objectsBox(reading, scale);
  return centred(
    { id: 'stored', gap: 4, width: scale.subject * 11, padding: scale.gap, paint: FLOOR },
    bold(reading.t('form.connection.cluster'), scale.label, 'var(--t2)'),
    content || word(reading.t('form.connection.empty'), scale.label, 'var(--t2)'),
  );
}

interface Exchange {
  readonly command: TerminalCommand | undefined;
  readonly server: string;
  readonly fault: PartFault | null;
  readonly lanes: Lanes;
  /** The request whose path is explained. */
  readonly explained: HopEvent | undefined;
}

/** A request from before the server failed or recovered says nothing about it now, nor about a command that comes next. */
function isOutdated(reading: Reading, request: HopEvent | undefined, fault: PartFault | null): boolean {
  if (reading.setting('with:command') !== undefined || reading.has('hide:request')) return true;
  return request !== undefined && partFaultOn(reading.trace, request.atUs, request.to) !== fault;
}

export function exchangeOf(reading: Reading): Exchange {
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
  const isStale = isOutdated(reading, latest, fault);
  const request = isStale || reading.has('with:writers') ? undefined : latest;
  const answer = request && trace.answerOf(request.id);
  const lanes = lanesOf(request, answer && answer.atUs <= us ? answer : undefined, t);
  const explained = lanes.isRefused || reading.has('hide:path') ? undefined : request;
  return { server, fault, lanes, explained, command: isStale ? undefined : command };
}

function serverBox({ t, topology }: Reading, { server, fault }: Exchange, { scale, isNarrow }: Sketch): Box {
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
}

function clientBox(reading: Reading, { command }: Exchange, { scale, isNarrow, area }: Sketch): Box {
  const width = isNarrow ? area.width * 0.34 : scale.subject * 12.5;
  const next = reading.setting('with:command');
  return panel(
    { id: 'client', width, target: standsFor(KUBECTL) },
    scale,
    titleRow('client', KUBECTL, scale),
    next !== undefined && typedBox(next, scale, width - 2 * scale.padding),
    command && terminalBox(command, scale, width - 2 * scale.padding),
    ...(reading.has('with:kubeconfig') && !isNarrow ? [SPACER, kubeconfigBox(reading, scale)] : []),
  );
}

function belowBox(reading: Reading, { command, explained }: Exchange, { scale, isNarrow }: Sketch): Box {
  if (reading.has('with:writers') && !isNarrow)
    return writersBox(reading, command?.prompt.atUs ?? reading.us, scale);
  if (isNarrow && !explained && reading.has('with:kubeconfig')) return kubeconfigBox(reading, scale);
  return explained
    ? pathBox(explained, scale, isNarrow, reading.t)
    : row({ height: isNarrow ? 0 : scale.subject * 3.7 });
}

function kubectlConnection(reading: Reading): Drawing {
  const exchange = exchangeOf(reading);
  const { lanes, command } = exchange;
  const idle = reading.has('with:writers') ? 'form.connection.done' : 'form.connection.none';
  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    const results = !isNarrow && storedBox(reading, scale);
    const height = Math.min(area.height * (isNarrow ? 0.5 : 0.72), scale.subject * 17);
    const main = column(
      { gap: scale.padding * 1.5, justify: 'centre', grow: 1 },
      row(
        { align: 'stretch', height },
        clientBox(reading, exchange, sketch),
        row({ grow: 1, width: scale.subject * (isNarrow ? 7 : 9) }),
        serverBox(reading, exchange, sketch),
        ...(results ? [row({ width: scale.padding }), results] : []),
      ),
      belowBox(reading, exchange, sketch),
    );
    sketch.fill(main);
    drawWriters(sketch);
    const [client, server] = [sketch.rectOf('client'), sketch.rectOf('apiserver')];
    drawLanes(sketch, lanes, client, server);
    if (lanes.request.state !== 'idle' || !reading.has('with:kubeconfig') || reading.has('hide:request'))
      return;
    sketch.place(
      'idle',
      bold(command ? reading.t(idle) : '?', scale.subject, 'var(--t2)'),
      point((rightOf(client) + server.x) / 2, centreOf(client).y - scale.subject * 3.2),
    );
  };
}

export const connectionForm = defineForm(declaration, (reading) =>
  reading.key === CLIENTS ? outsideConnection(reading) : kubectlConnection(reading),
);
