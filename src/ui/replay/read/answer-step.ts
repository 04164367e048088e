/** A read's second click: the records that kube-apiserver returns, and the output that they become. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { citeResponses } from '../command/call-evidence.ts';
import { allOf, type Evidence, stored } from '../../../protocol/evidence.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { type Box, row } from '../../diagram/box.ts';
import { centreOf, point, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { nodePanel } from '../../forms/parts/panels.ts';
import { code, noteBox, type Scale, TONES } from '../../shapes/basics.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { closedPod, podInk } from '../../shapes/things/pod.ts';
import { nameOf } from '../../story/poses/names.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import { argumentsOf } from '../command/arguments.ts';
import { textOf } from '../command/runs.ts';
import { type Answer, commonColourOf, drawAnswer } from '../parts/answer.ts';
import { firstOf } from '../parts/first-of.ts';
import type { OutputLine } from '../parts/output.ts';
import type { Pipeline } from '../parts/pipeline.ts';
import { isGrepped } from '../parts/processing.ts';
import { absencePill, REQUEST_COLOUR } from '../parts/trails.ts';
import { withBlame } from './blame.ts';
import { documentContents } from './document.ts';
import { kindsContents, reportContents } from './groups.ts';
import { SECTION } from './lines.ts';
import { listContents } from './list.ts';
import {
  hasError,
  hasStaleCounts,
  isCutOff,
  isDecoded,
  nodeOf,
  originOf,
  type Reading,
  sheetsOf,
} from './reading.ts';
import { countOfRecords, ENCODED, isUnhealthy } from './records.ts';
import { requestLabelOf } from './request-step.ts';
import { callsOf, kindsOf } from './sources.ts';

const CONTENTS = { list: listContents, kinds: kindsContents, record: reportContents, report: reportContents };
const OPEN_NODES_MAX = 3;
const VALUES_MAX = 5;
const NODE_WIDTH = 164;

/** In a table of several kinds, each row has its app's colour, and every kind keeps one. Healthy rows fold first. */
function kindLinesOf({ terminal: { lines }, sources, cluster }: Reading): readonly OutputLine[] {
  const looks = new Map(
    sources.flatMap(({ returned }) =>
      returned
        .toSorted((a, b) => Number(isUnhealthy(b.object)) - Number(isUnhealthy(a.object)))
        .map(({ key, object }, i) => {
          const rank = Math.min(-1 / (i + 1), isUnhealthy(object) ? -0.6 : 0);
          return [key, { colour: cluster.colourOf(object), rank }] as const;
        }),
    ),
  );
  return lines.map((line) => ({ ...line, ...looks.get(line.key ?? '') }));
}

/** What really runs on the nodes, beside what their records say. */
function openNodesOf({ focus, cluster, t }: Reading, scale: Scale): ReadonlyMap<string, Box> {
  const byNode = [...groupBy(focus.returned, ({ object }) => nodeOf(object))].filter(([name]) => name !== '');
  const isLost = (name: string) => isCutOff(cluster, name);
  const shown = byNode.toSorted(([a], [b]) => Number(isLost(b)) - Number(isLost(a))).slice(0, OPEN_NODES_MAX);
  return new Map(
    shown.map(([name, records]) => {
      const isOff = partFaultOn(cluster.trace, cluster.us, `kubelet/${name}`) === 'power-off';
      const blocks = records
        .filter(({ object }) => object.kind === 'Pod')
        .slice(0, 2)
        .map(({ key, object }) => {
          const look = {
            colour: cluster.colourOf(object),
            state: isOff ? 'off' : podStateOf(object as Pod),
          } as const;
          return closedPod(
            key,
            { ...look, evidence: stored(key, object) },
            { height: 28 },
            code(elide(nameOf(object), 12), scale.label, podInk(look)),
          );
        });
      const text = t(isOff ? 'replay.read.poweredOff' : 'replay.read.silent');
      const fault = isLost(name) && row({}, noteBox({ text, tone: 'bad', icon: 'fault' }, 14));
      const options = { grow: 0, width: NODE_WIDTH, gap: 4, isBroken: isLost(name) };
      return [name, nodePanel(name, { ...scale, subject: scale.label }, options, ...blocks, fault)];
    }),
  );
}

function responseOf(
  { form, focus, sources, cluster, format, isTabular, isHistory, client, t }: Reading,
  evidence: Evidence,
): Answer['response'] {
  const records =
    form === 'list'
      ? focus.returned
      : sources.flatMap(({ returned, unused = [] }) => [...returned, ...unused]);
  if (records.length === 0 && focus.missing.length > 0) return { verb: '404', colour: TONES.bad, evidence };
  if (records.length === 0) return { verb: t('replay.read.emptyList'), colour: TONES.good, evidence };
  const colours = [...groupBy(records, ({ object }) => cluster.colourOf(object))];
  const [colour = REQUEST_COLOUR] = colours.length === 1 ? (colours[0] ?? []) : [];
  // kube-apiserver builds the rows of kubectl's usual table itself.
  const isTable = client.value === 'kubectl' && isTabular && !isHistory && /^(?:wide)?$/.test(format);
  return {
    verb: t(isTable ? 'replay.read.rows' : 'replay.read.records', { n: records.length }),
    colour,
    evidence: allOf(evidence, countOfRecords(records)),
  };
}

const TEMPLATE_FORMAT = /^(?:jsonpath|custom-columns|(?:go-)?template)/;

/** The flags that choose the fields, as they were typed. Otherwise empty. */
function templateOf({ run, format }: Reading): string {
  const own = argumentsOf(run).filter(({ flag }) => flag === 'output' || flag === 'template');
  return TEMPLATE_FORMAT.test(format) ? own.map(({ text }) => text).join(' ') || `-o ${format}` : '';
}

/** The last stage has a box of its own, and any before it share one. */
function shellStagesOf({ run: { stages, file } }: Reading): readonly string[] {
  const texts = stages.map((stage) => `| ${textOf(stage)}`);
  return [
    texts.slice(0, -1).join(' '),
    [...texts.slice(-1), ...(file === '' ? [] : [`> ${file}`])].join(' '),
  ];
}

/** Undefined if the output is simply what the program prints. */
function pipelineOf(read: Reading): Pipeline | undefined {
  const { sources, cluster, t } = read;
  const template = templateOf(read);
  const commands = [template, ...shellStagesOf(read)]
    .filter(Boolean)
    .map((one) => one.replaceAll(/\s*[\n\t]\s*/g, ' '));
  const sheets = sources.flatMap(({ returned }) => returned).map(({ object }) => cluster.colourOf(object));
  const input = template ? t('replay.read.wholeRecords', { n: sheets.length }) : t('replay.read.whole');
  return commands.length > 0 && sheets.length > 0 && !hasError(read)
    ? {
        sheets,
        input,
        commands,
        evidence: read.reports,
        ...(isDecoded(read) && { lastInput: ENCODED }),
      }
    : undefined;
}

/** The few values that a command picks from the records are the subject. */
function shownLinesOf(read: Reading): readonly OutputLine[] {
  const { lines } = read.terminal;
  if (read.form === 'kinds') return kindLinesOf(read);
  if (isDecoded(read))
    return lines.map((line) => ({ ...line, colour: REQUEST_COLOUR, note: read.t('replay.read.decoded') }));
  const sheets = lines.length <= VALUES_MAX && lines.every(({ isRow }) => !isRow) && pipelineOf(read)?.sheets;
  return sheets ? lines.map((line) => ({ ...line, isFaint: false, colour: commonColourOf(sheets) })) : lines;
}

export function answerDrawing(read: Reading): Drawing {
  const { cluster, t, calls, form, terminal, stale } = read;
  const origins = new Set((form === 'list' ? [read.focus] : read.sources).map(originOf));
  const title = firstOf<'sources' | 'computed' | 'lookedUp' | 'fetched' | 'cache'>(
    [
      [origins.size > 1, 'sources'],
      [origins.has('computed'), 'computed'],
      [origins.has('cached'), 'cache'],
      [form === 'record' && read.focus.returned.length === 0, 'lookedUp'],
    ],
    'fetched',
  );
  const isSectioned = terminal.lines.some(({ key }) => key?.startsWith(SECTION));
  const asked = form === 'list' ? read.focus.calls : callsOf(read.sources);
  const { verb, evidence } = requestLabelOf(asked.length > 1 ? calls : asked);
  const answer: Answer = {
    cluster,
    terminal: {
      ...(isGrepped(read.run) && { note: t('replay.read.noLine') }),
      ...terminal,
      lines: shownLinesOf(read),
    },
    sheets: sheetsOf(read),
    subjects: read.sources[0].returned.map(({ object }) => object),
    pipeline: pipelineOf(read),
    isUnasked: true,
    ...(read.unsent !== '' && { unsent: t('replay.read.unsent', { verb: read.unsent }) }),
    request: verb,
    evidence,
    response: responseOf(read, citeResponses(asked)),
    gates: 2,
    isFromEtcd: origins.size === 1 && origins.has('direct'),
    title: [t(`replay.read.${title}`), form === 'list' && kindsOf(read.focus)].filter(Boolean).join(' · '),
    contents: (room) => withBlame(read, room, isSectioned ? documentContents : CONTENTS[form]),
  };
  return (sketch) => {
    if (stale.length === 0 || hasStaleCounts(read) || sketch.area.width < 1000) {
      const etcdNote = absencePill(t('replay.noWrite'), { ...sketch.scale, label: 13 });
      drawAnswer(sketch, { ...answer, etcdNote });
      return;
    }
    const pill = absencePill(t('replay.noRequest'), { ...sketch.scale, label: 14 });
    const nodes = openNodesOf(read, sketch.scale);
    drawAnswer(sketch, { ...answer, nodes, outlet: pill.width + 12 });
    const [plane, node] = [sketch.rectOf('plane'), sketch.rectOf(nodeId([...nodes.keys()][0] ?? ''))];
    const at = point((rightOf(plane) + node.x) / 2, centreOf(sketch.rectOf('apiserver')).y);
    sketch.label('no-request', pill, at);
  };
}
