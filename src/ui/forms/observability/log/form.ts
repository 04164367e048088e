/** The log pipeline from left to right, with one line that travels through it and gains fields. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { latestHop, latestEvidence } from '../../parts/sources.ts';
import {
  allOf,
  counted,
  inferred,
  observed,
  observedAll,
  stateOf,
  type Evidence,
} from '../../../../protocol/evidence.ts';
import type { LogEvent } from '../../../../protocol/trace.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import { bottomOf, centreOf, clamp, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { cardOfPart, responseTo } from '../../../trace/hop-search.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import {
  bold,
  centred,
  code,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { partId } from '../../../shapes/card.ts';
import { programBox } from '../../../shapes/nodes/tracked-node.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { closedPod, podId } from '../../../shapes/things/pod.ts';
import { sheetSurface } from '../../../shapes/things/record.ts';
import { stageCountOf } from '../../form.ts';
import { defineForm } from '../../declare.ts';
import { arrow } from '../../parts/connect.ts';
import { flow } from '../../parts/layout.ts';
import { HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { addonPanel, addonsAt, nodePanel, panel, standsFor } from '../../parts/panels.ts';
import { formPodOf, podBlock } from '../../parts/pods.ts';
import { declaration, type Reading } from './declaration.ts';
import { linesOfPod, LOG_STAGES, type LogJourney, logJourneyOf } from '../../parts/log-journey.ts';
import { drawMatch, drawTerminal } from './log-query.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const COLOUR = 'var(--map-logs)';
const STAGE_LOOK = { colour: COLOUR, width: 3.5, span: [0.1, 0.45] } as const;
const PEERS_MAX = 2;
const MEMBERS_MAX = 3;
const VERBS = ['write', 'read', 'ship', 'store'] as const;
const FILE_LINES = 3;
const INDEX = '_index';
const HEALTH_TONES = { green: 'good', yellow: 'warning', red: 'bad' } as const;

/** A lane has room for its verb. */
const laneWidthOf = ({ subject }: Scale): number => Math.max(28, subject * 1.9);

/** `followed` is the index of the line that the form follows. */
function fileBox(
  lines: readonly string[],
  followed: number,
  isGone: boolean,
  evidence: Evidence,
  { t, following }: Reading,
  { scale, isNarrow }: Sketch,
): Box {
  const size = Math.max(13, scale.label - 2);
  const isWide = following !== undefined && !isNarrow;
  const letters = isWide ? 21 : 13;
  const cut = (line: string) =>
    isWide ? line.slice(0, letters - 1).replace(/ \S*$/, ' ') : line.slice(0, letters - 1);
  return column(
    {
      id: 'log-file',
      evidence,
      gap: 2,
      padding: scale.gap,
      paint: { ...sheetSurface(isGone ? QUIET : 'var(--t2)', 0.04), isDashed: isGone },
    },
    bold(t('form.log.file'), scale.label, isGone ? QUIET : INK),
    column(
      { height: size * 1.25 * FILE_LINES, width: size * 0.6 * letters, justify: 'centre' },
      ...(isGone
        ? [bold(t('form.log.deleted'), size, TONES.bad)]
        : lines.map((line, i) =>
            row(
              i === followed ? { paint: HIGHLIGHT } : {},
              code(line.length > letters ? `${cut(line)}…` : line, size, 'var(--t2)'),
            ),
          )),
    ),
  );
}

/** The members, each with the copy of the newest index that it has. */
function membersOf(reading: Reading, scale: Scale) {
  const { trace, us } = reading;
  const members = addonsAt(reading, 'elasticsearch').flatMap((part) => {
    const detail = viewStateDetailOf(trace.viewStateAt(part, us), 'elasticsearch');
    return detail ? { ...detail, part } : [];
  });
  const master = members.find(({ name, master: own }) => name === own) ?? members[0];
  const copies = master?.indices[0]?.copies.filter(({ shard }) => shard === 0) ?? [];
  const names = [
    ...new Set([...members.map(({ name }) => name), ...copies.flatMap(({ member }) => member || [])]),
  ].sort();
  const isNotable = (name: string) =>
    !master?.members.includes(name) || copies.some(({ member }) => member === name);
  const shown = names
    .toSorted((a, b) => Number(isNotable(b)) - Number(isNotable(a)))
    .slice(0, MEMBERS_MAX)
    .sort();
  const n = names.length - shown.length;
  return {
    evidence: master && stateOf(master.part),
    more: n > 0 && word(reading.t('form.pods.more', { n }), scale.label, 'var(--t2)'),
    health: master && statusBox({ text: master.health, tone: HEALTH_TONES[master.health] }, scale),
    members: shown.map((name) => {
      const copy = copies.find(({ member }) => member === name);
      const isUp = master?.members.includes(name) === true;
      const colour = isUp ? (copy?.state === 'STARTED' ? COLOUR : LINE) : TONES.bad;
      const role = isUp ? copy && (copy.isPrimary ? 'primary' : 'replica') : 'down';
      return { name, copy, isUp, colour, role: role ? reading.t(`form.log.${role}`) : '' };
    }),
  };
}

/** Elasticsearch alone, with the followed line in each member that has a copy. */
function drawMembers(sketch: Sketch, reading: Reading, log: LogEvent | undefined, ink: string): void {
  const [{ scale, isNarrow }, { t }] = [sketch, reading];
  const { subject, label, gap, padding } = scale;
  const { health, members, more, evidence } = membersOf(reading, scale);
  const line =
    log &&
    centred(
      { padding, paint: sheetSurface(ink), evidence: observed(log) },
      code(elide(log.text.trim(), 14), subject, inkOf(ink)),
    );
  const cards = members.map(({ name, copy, isUp, colour, role }) =>
    column(
      {
        id: `member:${name}`,
        gap,
        padding,
        align: 'centre',
        width: subject * 12,
        height: subject * (isNarrow ? 7 : 11),
        paint: surface(tint(colour, 0.1), { stroke: colour, strokeWidth: 2, isDashed: !isUp, radius: 12 }),
      },
      code(elide(name, 18), subject),
      centred(
        { grow: 1, gap },
        bold(role || t('form.log.noCopy'), subject, role ? inkOf(colour) : QUIET),
        isUp && copy?.state === 'STARTED' && line,
      ),
    ),
  );
  const owner = reading.cluster.get(cardOfPart(addonsAt(reading, 'elasticsearch')[0] ?? ''))?.metadata
    .ownerReferences?.[0]?.kind;
  const title = row(
    { gap: padding },
    bold('Elasticsearch', subject),
    word(owner ?? '', label, 'var(--t2)'),
    SPACER,
    more,
    health,
  );
  sketch.place(
    'store',
    panel(
      { id: 'elasticsearch', evidence, gap: padding, target: standsFor('elasticsearch') },
      scale,
      title,
      flow(sketch, { gap: padding }, ...cards),
    ),
    centreOf(sketch.area),
  );
}

function storeBox(reading: Reading, stored: string | undefined, scale: Scale): Box {
  const { health, members, more, evidence } = membersOf(reading, scale);
  const rows = members.map(({ name, copy, isUp, colour, role }) =>
    row(
      {
        id: `member:${name}`,
        gap: scale.gap,
        padding: [2, scale.gap],
        paint: surface(tint(colour, 0.1), { stroke: colour, strokeWidth: 1.6, isDashed: !isUp }),
      },
      code(name.replace('elasticsearch', 'es'), scale.label),
      SPACER,
      isUp &&
        copy &&
        stored !== undefined &&
        row({ width: scale.label * 0.8, height: scale.label, paint: sheetSurface(stored, 0.5), cue: 0.5 }),
      bold(role, scale.label, inkOf(colour)),
    ),
  );
  return panel(
    {
      id: 'elasticsearch',
      evidence,
      gap: 4,
      isBroken: health === undefined,
      target: standsFor('elasticsearch'),
      justify: 'centre',
    },
    scale,
    bold('Elasticsearch', scale.subject),
    ...rows,
    more,
    health,
  );
}

function drawStages(
  sketch: Sketch,
  stations: readonly Rect[],
  stages: readonly Evidence[],
  hasRuntime: boolean,
  { t }: Reading,
): void {
  const { scale, isNarrow } = sketch;
  for (const [i, to] of stations.slice(1).entries()) {
    if (hasRuntime && i === 0) continue;
    const from = stations[i] as Rect;
    // On a phone, the pipeline continues on a second row.
    const [a, b, y] = [centreOf(from).x, centreOf(to).x, (bottomOf(from) + to.y) / 2];
    const points =
      to.x < from.x
        ? [point(a, bottomOf(from)), point(a, y), point(b, y), point(b, to.y)]
        : elbowBetween(from, to);
    const [[start = to], end = to, verb, evidence] = [points, points.at(-1), VERBS[i], stages[i + 1]];
    if (evidence) arrow(sketch, `stage:${i}`, points, { ...STAGE_LOOK, evidence });
    else sketch.wire(`pipe:${i}`, points);
    if (!evidence || isNarrow) continue;
    const name = {
      ...bold(t(`form.log.${verb ?? 'show'}`), Math.max(13, scale.label - 3), inkOf(COLOUR)),
      evidence,
    };
    const [middle, x] = [(start.x + end.x) / 2, end.x - laneWidthOf(scale) / 2];
    if (hasRuntime) {
      const number = trailLabel(i + 1, '', COLOUR, { ...scale, label: 14 }, evidence);
      sketch.label(`stage:${i}`, number, point(middle, start.y - 10), ANCHORS.bottom);
      sketch.label(`verb:${i}`, name, point(Math.max(x - 4, middle), start.y + 8), ANCHORS.top);
    } else if (verb) sketch.label(`verb:${i}`, name, point(x, start.y - 8), ANCHORS.bottom);
  }
}

/** Only a chosen line has its runtime drawn. */
const runtimeOf = ({ following, topology }: Reading, node: string): string | undefined =>
  following === undefined ? undefined : topology.machines.find(({ name }) => name === node)?.runtime;

const runtimeRow = (runtime: string | undefined, { label, subject }: Scale): Box =>
  runtime === undefined
    ? row({ height: subject * 1.25 })
    : column({}, row({ height: subject * 2.2 }), row({}, programBox(runtime, 'container', label, true)));

/** The runtime takes the Pod's output, and writes it to the file. Returns whether it is drawn. */
function drawRuntime(
  sketch: Sketch,
  name: string | undefined,
  [pod, file]: readonly Rect[],
  stages: readonly Evidence[],
  t: Translate,
): boolean {
  if (name === undefined || sketch.isNarrow || !pod || !file) return false;
  const runtime = sketch.rectOf(partId(name));
  const [{ x }, { y }, end] = [centreOf(pod), centreOf(runtime), centreOf(file).x + file.width / 4];
  const legs = [
    ['stdout', [point(x, bottomOf(pod)), point(x, runtime.y)], point(x + 8, runtime.y - 24)],
    [
      'write',
      [point(rightOf(runtime), y), point(end, y), point(end, bottomOf(file))],
      point(end + 8, y - 16),
    ],
  ] as const;
  for (const [i, [verb, points, at]] of legs.entries()) {
    const evidence = stages[i];
    const label = trailLabel(
      i,
      t(`form.log.${verb}`),
      COLOUR,
      { ...sketch.scale, subject: 15, label: 14 },
      evidence,
    );
    if (evidence) {
      arrow(sketch, `stage:${verb}`, points, { ...STAGE_LOOK, evidence });
      sketch.label(`stage:${verb}`, label, at, ANCHORS.left);
    } else sketch.wire(`pipe:${verb}`, points);
  }
  return true;
}

/** The other nodes' agents ship to the same place. */
function drawPeers(
  sketch: Sketch,
  reading: Reading,
  agents: readonly string[],
  node: Rect,
  parser: Rect,
): void {
  const { t, cluster } = reading;
  const [{ gap, label }, area, { x }] = [sketch.scale, sketch.rectOf('peers'), centreOf(parser)];
  for (const [i, part] of agents.slice(0, PEERS_MAX).entries()) {
    const parts = i === PEERS_MAX - 1 ? agents.slice(i) : [part];
    const n = parts.length;
    const pods = parts.map((one) => ({ evidence: cluster.evidenceOf(cardOfPart(one)) }));
    const shipped = parts.map((one) =>
      latestHop(reading, ({ from, verb }) => from === one && verb === 'events'),
    );
    const name = n > 1 ? t('entrance.moreNodes', { n }) : elide(part.split('/')[1] ?? '', 16);
    const peer = closedPod(
      cardOfPart(part),
      {
        state: 'ready',
        colour: QUIET,
        isMuted: true,
        evidence: n > 1 ? counted(pods) : cluster.evidenceOf(cardOfPart(part)),
      },
      { padding: [3, gap] },
      row({ gap }, word(name, label, 'var(--t2)'), bold('Filebeat', label)),
    );
    const at = point(rightOf(node), area.y + (area.height * (i + 0.5)) / PEERS_MAX);
    sketch.place(`peer:${i}`, peer, at, ANCHORS.right);
    sketch.wire(`peer:${i}`, [at, point(x, at.y), point(x, parser.y)], {
      colour: QUIET,
      evidence: observedAll(shipped),
    });
  }
}

/** What has brought the line to each of `LOG_STAGES` that it has reached. */
function stagesOf(
  { trace, us }: Reading,
  line: LogEvent | undefined,
  journey: LogJourney,
): readonly Evidence[] {
  const { read, received, indexed, searchableUs } = journey;
  const events = [line, line, read && (responseTo(trace, read, us) ?? read), received, indexed];
  return [
    ...events.flatMap((event) => (event ? observed(event) : [])),
    // The cluster has no Kibana, so no search of its own is in the trace.
    ...(indexed && searchableUs !== undefined ? [inferred('illustration', [observed(indexed)])] : []),
  ];
}

/** The line, and the messages that have added its fields. A Pod without a line has an empty document. */
const documentEvidenceOf = ([line, , ...rest]: readonly Evidence[], pod: Evidence): Evidence =>
  allOf(line ?? pod, ...rest.filter(({ kind }) => kind === 'observed'));

/** What the line has gained in its first `count` stages. */
function fieldsOf(
  { trace, us }: Reading,
  pod: Pod,
  message: string,
  journey: LogJourney,
  count: number,
): readonly (readonly string[])[] {
  const agent = journey.read && trace.viewStateAt(journey.read.from, journey.read.atUs);
  const hasMetadata = viewStateDetailOf(agent, 'log-agent')?.addsPodMetadata;
  const index = viewStateDetailOf(trace.viewStateAt(journey.indexed?.to ?? '', us), 'elasticsearch')
    ?.indices[0]?.name;
  return [
    ['message', message.split('\n')[0] ?? ''],
    ...(count > 2 && hasMetadata
      ? [
          ['kubernetes.pod.name', pod.metadata.name ?? ''],
          ['kubernetes.namespace', pod.metadata.namespace ?? ''],
        ]
      : []),
    ...(count > 4 && index ? [[INDEX, index]] : []),
  ];
}

/** `query` is empty until somebody searches. */
const kibanaBox = (query: string, scale: Scale, { t }: Reading): Box =>
  panel(
    { id: 'part:kibana', justify: 'centre', align: 'centre', target: standsFor('kibana') },
    scale,
    icon('search', scale.subject * 1.4, INK),
    bold('Kibana', scale.subject),
    query !== '' && row({ padding: [2, 6], paint: HIGHLIGHT, cue: 0.3 }, code(elide(query, 8), scale.label)),
    row(
      { height: scale.label * 1.6 },
      query !== '' && { ...statusBox({ text: t('form.log.found'), tone: 'good' }, scale), cue: 0.5 },
    ),
  );

/** Below the station that the line has reached. */
function drawDocument(sketch: Sketch, document: Box, at: Rect | undefined, colour: string): void {
  if (at === undefined) return;
  const { area, isNarrow } = sketch;
  const [{ x }, top] = [centreOf(at), sketch.rectOf('below').y];
  const left = clamp(x, area.x + document.width / 2, rightOf(area) - document.width / 2);
  sketch.place('line', document, point(left, top), ANCHORS.top);
  if (!isNarrow)
    sketch.wire('pointer', [point(x, bottomOf(at)), point(x, top)], { colour, isDotted: true, width: 3 });
}

/** Logstash's output names the index, which is the document's last field. */
function drawIndexChoice(
  sketch: Sketch,
  reached: readonly Rect[],
  fields: readonly (readonly string[])[],
  evidence: Evidence | undefined,
  t: Translate,
): void {
  if (sketch.isNarrow || LOG_STAGES[reached.length - 1] !== 'shard' || fields.at(-1)?.[0] !== INDEX) return;
  const parser = reached[LOG_STAGES.indexOf('logstash')] as Rect;
  const [document, { gap, label, padding }] = [sketch.rectOf('line'), sketch.scale];
  const [{ x }, y, edge] = [centreOf(parser), bottomOf(document) - padding - label * 0.65, document.x];
  if (edge < x + 2 * gap) return;
  const points = [point(x, bottomOf(parser)), point(x, y), point(edge, y)];
  arrow(sketch, 'index', points, { colour: COLOUR, evidence, span: [0.3, 0.6] });
  const verb = bold(t('form.log.picksIndex'), label, inkOf(COLOUR));
  sketch.label('index', { ...verb, evidence, cue: 0.3 }, point(x - gap, y), ANCHORS.right);
}

/** The file's lines from the followed one on, or up to one that the user has chosen. */
function excerptOf(
  lines: readonly LogEvent[],
  line: LogEvent | undefined,
  isChosen: boolean,
): readonly LogEvent[] {
  const first = Math.max(0, lines.indexOf(line as LogEvent) - (isChosen ? FILE_LINES - 1 : 0));
  return lines.slice(first, first + FILE_LINES);
}

function agentHasLogFile({ trace, us, key }: Reading, agent: string | undefined): boolean {
  return (
    viewStateDetailOf(trace.viewStateAt(agent ?? '', us), 'log-agent')?.files.some(({ name }) =>
      `pods/${name}`.startsWith(`${key}/`),
    ) === true
  );
}

export const logForm = defineForm(declaration, (reading) => {
  const { trace, us, t, key, subjects, cluster } = reading;
  const pod = (cluster.index.get(key) ?? lastVersionOf(trace, key, us)) as Pod | undefined;
  const [isDeleted, node] = [cluster.index.get(key) === undefined, pod?.spec.nodeName];
  if (!pod || !node) return undefined;
  const lines = linesOfPod(trace, key, us);
  const line = lines.find(({ id }) => String(id) === reading.following) ?? lines[0];
  const journey = logJourneyOf(trace, line, us);
  const stages = stagesOf(reading, line, journey);
  const count = Math.min(
    // Nobody searches unless the step says so.
    Math.min(stageCountOf(reading, LOG_STAGES), LOG_STAGES.length - Number(!reading.has('reached:search'))),
    stages.length,
  );
  const agent = addonsAt(reading, 'log-agent').find((part) => part.startsWith(`process/${node}/`));
  const others = addonsAt(reading, 'log-agent')
    .filter((part) => part !== agent)
    .sort();
  const [logstash] = addonsAt(reading, 'logstash');
  const hasFile = !isDeleted || agentHasLogFile(reading, agent);
  const message = line?.text ?? '';
  const fields = fieldsOf(reading, pod, message, journey, count);
  const own = { ...formPodOf(pod, reading), evidence: latestEvidence(reading, key, pod) };
  if (reading.has('with:members')) return (sketch) => drawMembers(sketch, reading, line, own.colour);
  const app = own.app || own.name;
  const stored = count > 4 ? own.colour : undefined;
  const lit = isDeleted || subjects.includes(KUBECTL) ? [] : stages.slice(0, count);
  const isChosen = reading.following !== undefined;
  const runtime = runtimeOf(reading, node);
  const written = count < 2 ? [] : excerptOf(lines, line, isChosen);
  const podEvidenceOf = (part: string | undefined) =>
    part ? cluster.evidenceOf(cardOfPart(part)) : undefined;
  const fileEvidence = observedAll(written) ?? own.evidence;
  const lineEvidence = documentEvidenceOf(stages.slice(0, count), own.evidence);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const lane = row({ grow: 1, width: isNarrow ? 20 : laneWidthOf(scale) });
    const shipper = centred(
      {
        id: agent ? podId(cardOfPart(agent)) : 'filebeat',
        evidence: podEvidenceOf(agent),
        padding: scale.gap,
        height: scale.subject * 2.6,
        paint: surface('var(--map-logs-fill)'),
        target: standsFor('filebeat'),
      },
      bold('Filebeat', scale.subject, agent ? INK : TONES.bad),
      word(agent ? 'DaemonSet' : t('form.noPod'), scale.label, 'var(--t2)'),
    );
    const source = podBlock(
      { ...own, name: app, app: '', ...(isDeleted && { state: 'off' }), isSubject: false },
      scale,
      isDeleted ? t('form.log.deleted') : 'Pod',
      isNarrow ? { height: scale.subject * 5.5 } : {},
    );
    const foot = runtimeRow(runtime, scale);
    const onNode = nodePanel(
      node,
      scale,
      { grow: isNarrow ? 0 : 3 },
      row(
        { grow: 1 },
        source,
        lane,
        fileBox(
          written.map(({ text }) => text),
          written.indexOf(line as LogEvent),
          !hasFile,
          fileEvidence,
          reading,
          sketch,
        ),
        lane,
        shipper,
      ),
      !isNarrow && foot,
    );
    const parser = addonPanel(
      {
        id: 'logstash',
        symbol: 'filter',
        name: 'Logstash',
        part: logstash,
        evidence: podEvidenceOf(logstash),
        justify: 'centre',
        padding: scale.gap + 2,
      },
      { ...scale, subject: Math.min(20, scale.subject) },
      t,
    );
    const search = {
      ...kibanaBox(count > 5 ? app : '', scale, reading),
      evidence: stages.slice(0, count)[5],
    };
    const rest: readonly Child[] = [parser, lane, storeBox(reading, stored, scale), lane, search];
    const document = column(
      {
        evidence: lineEvidence,
        gap: 3,
        padding: scale.padding,
        paint: { ...sheetSurface(own.colour), strokeWidth: 2 },
      },
      ...fields.map(([name = '', value = ''], i) =>
        row(
          { gap: scale.gap, ...(i > 0 && { cue: 0.5 }) },
          count > 2 && word(name, scale.label, 'var(--t2)'),
          code(elide(value, isNarrow ? 22 : 30), i === 0 ? scale.subject : scale.label, inkOf(own.colour)),
          row({ width: 8 }),
        ),
      ),
    );
    // It keeps the other stations level with the node's first row.
    const level = row({ height: foot.height - scale.subject * 1.25 });
    const below = row({ id: 'below', height: scale.subject * 6.6 });
    sketch.fill(
      isNarrow
        ? column({ gap: 26, justify: 'centre' }, onNode, row({ align: 'stretch' }, ...rest), below)
        : column(
            { justify: 'centre', gap: scale.padding },
            row({ id: 'peers', height: scale.label * 3.4 }),
            row({ align: 'stretch' }, onNode, lane, column({ grow: 2 }, row({ grow: 1 }, ...rest), level)),
            row({ height: scale.gap }),
            below,
          ),
    );
    if (!isNarrow)
      drawPeers(sketch, reading, others, sketch.rectOf(nodeId(node)), sketch.rectOf(parser.id ?? ''));
    const stations = [source, { id: 'log-file' }, shipper, parser, { id: 'elasticsearch' }, search].map(
      ({ id = '' }) => sketch.rectOf(id),
    );
    drawStages(sketch, stations, lit, drawRuntime(sketch, runtime, stations, lit, t), reading);
    const top = sketch.rectOf('below').y;
    if (!subjects.includes(KUBECTL) || drawTerminal(sketch, reading, top))
      drawDocument(sketch, document, stations[count - 1], own.colour);
    drawIndexChoice(sketch, stations.slice(0, lit.length), fields, lit.at(-1), t);
    drawMatch(sketch);
  };
});
