/** The terminal or a node does the work, beside a control plane that stays folded. */
import { type Evidence, inferred } from '../../../protocol/evidence.ts';
import { resultOf } from '../../../protocol/program-call.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { bottomOf, centreOf, lerpPoint, point, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { pill as pillOf } from '../../forms/parts/marks.ts';
import { apiserverPanel, etcdPanel, nodePanel, panel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  icon,
  INK,
  inkOf,
  LINE,
  noteBox,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { countWord } from '../../shapes/count.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { valueBox } from '../../shapes/records/record.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { nodeId, nodeShape, nodeTitle } from '../../shapes/things/node.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { Run } from '../command/runs.ts';
import { isHeader, type OutputLine } from '../parts/output.ts';
import { drawPlaces, foldedNodesWidthOf, type Places } from '../parts/places.ts';
import { clientPanel, outputBox } from '../parts/terminal.ts';
import { absencePill, drawExchange, passedGates, REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import { COPIED_ID, drawArgumentArrows } from './arguments.ts';
import {
  ANSWERED_AT,
  codeLine,
  fieldBox,
  lettersIn,
  messageBox,
  recordBox,
  sheetBox,
  textSizeOf,
} from './boxes.ts';
import { checkedFieldOf } from './equal-fields.ts';
import { REMOTE_ID, remoteBox } from './limit-view.ts';
import type { LocalEffects } from './local-effects.ts';
import { type Label, requestLabelOf, responseLabelOf, storedRecordOf, withCode } from './request.ts';
import { DONE_AT, type Remote, type View } from './view.ts';

const FIELDS_MAX = 4;
const MACHINES_MAX = 5;
const COMMAND_LINES_MAX = 3;
/** The room in which a response turns toward its line. */
const BEND = 24;
/** A view shows what these lines only point to. */
const HINT = /\n(?:See '|Use "|Run '|Usage: ).*/g;
const [CULPRIT_ID, VIEW_ID] = ['culprit', 'view'];
/** Of the folded control plane. */
const PLANE = { width: 166, height: 82 } as const;

export interface Local {
  readonly cluster: Snapshot;
  readonly t: Translate;
  readonly run: Run;
  /** The log events in which the terminal and its programs have reported their work. */
  readonly report: Evidence;
  readonly program: string;
  readonly command: string;
  /** The output, without the error. */
  readonly lines: readonly OutputLine[];
  readonly error: string;
  /** What the simulator says about its own limits, although the command succeeds. */
  readonly notice: string;
  /** The name of what the output is read from, or empty. */
  readonly source: string;
  /** The word of the command that the error names, or empty. */
  readonly culprit: string;
  readonly view: View | undefined;
  /** The objects that the client read first. */
  readonly reads: readonly Call[];
  /** Including discovery. */
  readonly hasRequests: boolean;
  /** It fails only after a write. */
  readonly hasWritten: boolean;
  /** It removes etcd's data, which has no effect in this cluster. */
  readonly hasEtcdGap: boolean;
  /** The component that a program on a machine has called, or empty. */
  readonly peer: string;
  readonly peerCall: Evidence | undefined;
  readonly effects: LocalEffects;
  readonly isPiped: boolean;
}

const colourOf = ({ view }: Local): string => (view?.isLimit ? TONES.warning : TONES.bad);

/** The command. If a word of it leads to a view, it ends with that word's line. */
function typedBox(local: Local, scale: Scale, width: number): Box {
  const { command, culprit, view } = local;
  const colour = colourOf(local);
  const typed = `$ ${command.split('\n')[0]}`.split(/\s+/);
  const at = typed.findLastIndex(
    (one) => culprit !== '' && [...one.split('='), ...one.split('/'), one].includes(culprit),
  );
  const paint = surface(tint(colour, 0.16), { stroke: colour, strokeWidth: 2 });
  // A line that leads to a view ends there, unless all of it fits in a smaller font.
  const isWhole = (size: number) => typed.join(' ').length + 3 <= lettersIn(width, size);
  const size = (view && at >= 0 && [scale.subject, scale.label].find(isWhole)) || scale.subject;
  const words = typed.map((one, i) =>
    i === at
      ? row({ id: CULPRIT_ID, padding: [0, 4], paint }, codeLine(one, size, width - 8, inkOf(colour), true))
      : codeLine(one, size, width - 32, INK, true),
  );
  const gap = size * 0.6;
  const { children: rows } = wrapped(width - 2 * gap, gap, words);
  const last = view ? rows.findIndex(({ children }) => children.some(({ id }) => id === CULPRIT_ID)) : -1;
  const end = last < 0 ? COMMAND_LINES_MAX : last + 1;
  const kept = rows.slice(0, end).filter((_, i) => i === 0 || i > end - COMMAND_LINES_MAX);
  const isCut = (one: Box, i: number) => one !== rows.at(-1) && rows[rows.indexOf(one) + 1] !== kept[i + 1];
  return column(
    { gap: 2 },
    ...kept.map((one, i) => row({ gap: 2 }, one, isCut(one, i) && word('…', scale.subject))),
  );
}

function settingBox(field: Field, scale: Scale, width: number): Box {
  const name = codeLine(`${field.name}:`, scale.subject, width * 0.5);
  const lettersAt = (size: number) =>
    Math.floor((lettersIn(width - name.width, size) - 3) / (field.was ? 1.8 : 1));
  const subject = field.value.length > lettersAt(scale.subject) ? scale.label : scale.subject;
  const value = valueBox(field, INK, { ...scale, subject, lettersMax: Math.max(5, lettersAt(subject)) });
  return row({ gap: scale.gap * 2, padding: scale.gap }, name, { ...value, cue: DONE_AT });
}

/** The component that a program on a machine calls. */
const peerBox = ({ program, peer, peerCall }: Local, scale: Scale): Child =>
  peer !== '' &&
  row(
    { gap: scale.gap, cue: DONE_AT - 0.1, evidence: peerCall },
    pillOf(INK, scale, program),
    icon('swap', scale.subject, INK),
    pillOf(INK, scale, elide(peer, 20)),
  );

function effectBoxes(
  { effects: { shell, services }, report, t }: Local,
  scale: Scale,
  width: number,
): readonly Child[] {
  const settings = (fields: readonly Field[]) =>
    fields
      .slice(0, FIELDS_MAX)
      .map((field) => ({ ...settingBox(field, scale, width - 6 * scale.gap), evidence: report }));
  return [
    services.length > 0 && sheetBox('node', 'systemd', scale, width, ...settings(services)),
    shell.length > 0 && sheetBox('client', t('replay.local.session'), scale, width, ...settings(shell)),
  ];
}

/** Without output, a here-document is what there is to see. */
function resultBox(local: Local, scale: Scale, width: number, height: number): Child {
  const { command, error, effects, isPiped, source, view, t } = local;
  const hasEffects = view !== undefined || effects.shell.length + effects.services.length > 0;
  const typed =
    command.includes('<<') && error === '' && !view?.hasOutput
      ? command
          .split('\n')
          .slice(1, -1)
          .map((text) => ({ text }))
      : [];
  const lines = local.lines.length > 0 ? local.lines : typed;
  if (lines.length === 0 && (hasEffects || error !== '' || local.hasEtcdGap)) return false;
  const terminal = { lines, t, ...(isPiped && { note: t('replay.piped') }) };
  const cue = local.reads.length > 0 ? ANSWERED_AT : DONE_AT;
  if (source === '') return outputBox(terminal, scale, { width, height, cue });
  const room = {
    width: width - 2 * scale.gap,
    height: height - sheetBox('file', '', scale, width).height - 2,
    cue,
  };
  return {
    ...sheetBox('file', source, scale, width, outputBox(terminal, scale, room)),
    evidence: local.report,
  };
}

/** A command with little to show is drawn larger. */
function scaleFor({ command, lines, error, notice }: Local, scale: Scale, width: number): Scale {
  const large = { ...scale, subject: scale.subject * 1.3, label: scale.label * 1.25, gap: scale.gap * 2 };
  const letters = lettersIn(width - 6 * large.gap, textSizeOf(large));
  const count = lines.length + (command.length + error.length + notice.length / 2) / letters;
  const isBrief =
    count + command.split('\n').length < 8.5 &&
    (lines.some(isHeader) || lines.every(({ text }) => text.length <= letters));
  return isBrief && width > scale.subject * 30 ? large : scale;
}

function errorBox(local: Local, scale: Scale, width: number, height: number): Child {
  const { error, notice, view, hasEtcdGap } = local;
  // An error only says that the directory is missing, which is part of the same gap.
  if (hasEtcdGap)
    return messageBox({ lead: error, reason: notice, colour: TONES.warning }, scale, width, height);
  if (error !== '')
    return messageBox(
      { lead: '', reason: view ? error.replaceAll(HINT, '') : error, colour: colourOf(local) },
      scale,
      width,
      height,
    );
  return (
    notice !== '' &&
    !view?.remote &&
    messageBox({ lead: notice, reason: '', colour: TONES.warning }, scale, width, height)
  );
}

const heightOf = (boxes: readonly Child[], { gap }: Scale): number =>
  boxes.reduce((sum, box) => sum + (box ? box.height + gap : 0), 0);

/** The view is the subject, so the error gets a smaller font. */
function viewContentOf(local: Local, view: View, scale: Scale, width: number, height: number): Box {
  const isSilent = local.lines.length === 0 && local.error === '' && !view.hasOutput;
  const isTyped = view.culprit !== undefined || (isSilent && !local.command.includes('<<'));
  const typed =
    isTyped && column({}, typedBox(local, scale, width), row({ height: view.culprit ? scale.subject : 0 }));
  const message = errorBox(
    local,
    { ...scale, subject: scale.label, gap: scale.padding / 2 },
    width,
    height * 0.4,
  );
  const free = height - heightOf([typed, message], scale);
  const least = !view.hasOutput && resultBox(local, scale, width, free * 0.3);
  const own = {
    ...view.draw(scale, width, free - heightOf([least], scale)),
    id: VIEW_ID,
    evidence: view.evidence ?? local.report,
  };
  const result = least && resultBox(local, scale, width, free - own.height - scale.gap);
  return column({ grow: 1, gap: scale.gap, justify: 'centre' }, typed, own, result, message);
}

function contentOf(local: Local, usual: Scale, width: number, height: number): readonly Child[] {
  const { view } = local;
  if (view) {
    const tight = viewContentOf(local, view, usual, width, height);
    const isRoomy = tight.height < height * 0.74 && width > usual.subject * 30 && !view.hasOutput;
    return [isRoomy ? viewContentOf(local, view, { ...usual, gap: usual.gap * 1.6 }, width, height) : tight];
  }
  const scale = scaleFor(local, usual, width);
  const parts = [typedBox(local, scale, width), ...effectBoxes(local, scale, width)];
  const message = errorBox(local, local.error === '' ? usual : scale, width, height * 0.55);
  const result = resultBox(local, scale, width, height - heightOf([...parts, message], scale));
  return [column({ grow: 1, gap: scale.gap, justify: 'centre' }, ...parts, result, message)];
}

/** The arrows inside the client: from arguments to lines, and from the wrong word to what was there instead. */
function drawPointers(sketch: Sketch, local: Local): void {
  drawArgumentArrows(sketch, local.report);
  if (!local.view || !sketch.items.some(({ id }) => id === CULPRIT_ID)) return;
  const [from, to] = [sketch.rectOf(CULPRIT_ID), sketch.rectOf(VIEW_ID)];
  const { x } = centreOf(from);
  const look = { colour: colourOf(local), width: 3, evidence: local.report, span: [0.3, DONE_AT] as const };
  sketch.wire('pointer', [point(x, bottomOf(from)), point(x, to.y)], look);
}

function drawDownload(sketch: Sketch, { state }: Remote, { report, t }: Local): void {
  const way = wayBetween(sketch.rectOf(REMOTE_ID), sketch.rectOf('client'));
  const isBlocked = state === 'blocked';
  const colour = isBlocked ? TONES.warning : REQUEST_COLOUR;
  const label = isBlocked
    ? noteBox({ text: t('replay.local.noDownload'), tone: 'warning' }, sketch.scale.label)
    : pillOf(colour, sketch.scale, t('replay.local.download'));
  // Only a real client would get the file.
  const evidence = isBlocked ? inferred('illustration', [report]) : report;
  sketch.wire('download', way, { colour, width: 3, evidence, span: [0.3, DONE_AT] });
  sketch.label('download', { ...label, evidence }, lerpPoint(...way, 0.42));
}

function drawAbsence(sketch: Sketch, from: string, to: string, pill: Box): void {
  const way = wayBetween(sketch.rectOf(from), sketch.rectOf(to));
  sketch.wire('absent', way, { colour: LINE, isDashed: true });
  sketch.label('absent', pill, lerpPoint(...way, 0.5));
}

/** The terminal does not say which output came from where, so several machines share one panel. */
function machinesTitleOf({ effects: { machines } }: Local, scale: Scale, width: number): Child {
  const titles = machines
    .slice(0, MACHINES_MAX)
    .map(({ name, evidence }) => ({ ...nodeTitle(name, scale.subject), evidence }));
  const more =
    machines.length > MACHINES_MAX ? [countWord('+', machines.slice(MACHINES_MAX), scale.label)] : [];
  return machines.length > 0 && wrapped(width, scale.subject, [...titles, ...more]);
}

function drawOnMachine(sketch: Sketch, local: Local): void {
  const { scale, area, isNarrow } = sketch;
  const {
    cluster,
    t,
    effects: { machine, machines },
    hasRequests,
  } = local;
  const pill = absencePill(t('replay.noRequest'), scale);
  const client = clientPanel('ssh', scale, {});
  const outlet = isNarrow ? pill.height + 20 : pill.width + 24;
  const width = isNarrow
    ? area.width
    : Math.max(scale.subject * 20, area.width - client.width - 16 - PLANE.width - outlet);
  const height = area.height - (isNarrow ? client.height + 10 + PLANE.height + outlet : 104);
  const note = peerBox(local, scale);
  const titles = machinesTitleOf(local, scale, width - 2 * scale.padding);
  const panelOf = (size: BoxOptions, ...inside: readonly Child[]): Box =>
    titles
      ? panel({ ...nodeShape(machine, {}), ...size }, scale, titles, ...inside)
      : nodePanel(machine, scale, { note, ...size }, ...inside);
  const heading = panelOf({}).height + scale.gap;
  const content = contentOf(local, scale, width - 2 * scale.padding, height - heading);
  const node = panelOf({ width, height: isNarrow ? 0 : height * 0.85 }, ...content);
  drawPlaces(sketch, {
    cluster,
    t,
    client,
    nodes: new Map([...machines.map(({ name }) => [name, row({})] as const), [machine, node]]),
    inlet: isNarrow ? 10 : 16,
    outlet,
  });
  if (!hasRequests) drawAbsence(sketch, isNarrow ? 'plane' : 'apiserver', nodeId(machine), pill);
  if (isNarrow) return;
  const [from, plane, to] = [sketch.rectOf('client'), sketch.rectOf('plane'), sketch.rectOf(nodeId(machine))];
  const [{ x }, y] = [centreOf(from), bottomOf(plane) + scale.label + 6];
  const trail = { verb: 'ssh', colour: REQUEST_COLOUR, index: 0, count: 1, at: point(centreOf(plane).x, y) };
  sketch.trail('login', [point(x, bottomOf(from)), point(x, y), point(to.x, y)], {
    ...trail,
    evidence: local.report,
  });
}

/** The server and the record that the client has read. */
function readBoxes(
  { cluster, run, reads, view, t }: Local,
  pill: Box,
  { scale, isNarrow }: Sketch,
): Pick<Places, 'apiserver' | 'etcd'> {
  if (reads.length === 0) return {};
  const serverOf = (...content: readonly Box[]) =>
    apiserverPanel(scale, { width: scale.subject * 13 }, ...content);
  const keys = [resultOf(run, 'mismatch')?.key ?? [], reads.map(({ request }) => request.subject)].flat();
  const record = keys.flatMap((key) => storedRecordOf(key, cluster) ?? [])[0];
  if (record === undefined || isNarrow)
    return { apiserver: serverOf(row({ gap: scale.gap }, passedGates(2, scale), SPACER, pill)) };
  const flag = run.flags['dry-run'] === 'client' ? '--dry-run=client' : undefined;
  const apiserver = serverOf(
    row({ id: 'lanes', height: (scale.label + 18) * 2 }),
    row({ gap: 4 }, flag !== undefined && codeLine(flag, 13, 130, 'var(--t2)', true), SPACER, pill),
  );
  const width = apiserver.width - 2 * scale.padding;
  const field = view?.copied ?? checkedFieldOf(run, record.key, cluster, t);
  const card = recordBox(
    record,
    scale,
    width,
    field && fieldBox(field.name, field.value, scale, width - 3 * scale.gap),
  );
  return { apiserver, etcd: etcdPanel(scale, {}, card) };
}

/** The client's reads, and the responses with the last one's code. */
function readLabelsOf({ reads }: Local): readonly [Label, Label] | undefined {
  const code = reads.at(-1)?.code;
  if (code === undefined) return undefined;
  return [requestLabelOf(reads), responseLabelOf(String(code), withCode(reads, code))];
}

/** The get passes the gates to the record, and the response ends at the line that is copied from it. */
function drawRead(sketch: Sketch, { reads, cluster }: Local, [get, answer]: readonly [Label, Label]): void {
  const colour = storedRecordOf(reads[0]?.request.subject ?? '', cluster)?.colour ?? REQUEST_COLOUR;
  const [lanes, edge, top] = [
    sketch.rectOf('lanes'),
    rightOf(sketch.rectOf('client')),
    bottomOf(sketch.rectOf('etcd')),
  ];
  const [there, back] = [lanes.y + lanes.height * 0.22, lanes.y + lanes.height * 0.72];
  const [x, middle] = [rightOf(lanes) - 8, (edge + BEND + sketch.rectOf('apiserver').x) / 2];
  const line = sketch.items.find(({ id }) => id === COPIED_ID)?.rect;
  const end = line
    ? [
        point(edge + BEND / 2, back),
        point(edge + BEND / 2, centreOf(line).y),
        point(rightOf(line), centreOf(line).y),
      ]
    : [point(edge, back)];
  const request = { ...get, colour: REQUEST_COLOUR, at: point(middle, there), index: 0, count: 2 };
  sketch.trail('request', [point(edge, there), point(x - 22, there), point(x - 22, top)], request);
  sketch.trail('response', [point(x, top), point(x, back), ...end], {
    ...answer,
    colour,
    at: point(middle, back),
    index: 1,
    count: 2,
  });
  sketch.label('gates', passedGates(2, sketch.scale), point(lanes.x + 4, there), [0, 0.5]);
}

function clientBox(local: Local, { scale, isNarrow }: Sketch, width: number, room: number): Box {
  const { program, view, t } = local;
  const name = /^(?:kubectl|helm)$/.test(program)
    ? t('replay.local.on', { program })
    : t('replay.local.computer');
  const remote = view?.remote && { ...remoteBox(view.remote, t, scale, width), evidence: local.report };
  const lane = scale.label + (isNarrow ? 32 : 44);
  const height = room - (remote ? remote.height + lane : 0);
  const inner = height - clientPanel(name, scale, {}).height - scale.gap;
  const content = contentOf(local, scale, width - 2 * scale.padding, inner);
  const client = clientPanel(
    name,
    { ...scale, lettersMax: name.length },
    { width, height: room * 0.5 },
    ...content,
  );
  return remote ? column({}, remote, row({ height: lane }), client) : client;
}

export const localDrawing =
  (local: Local): Drawing =>
  (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const { cluster, t, hasRequests, effects, view } = local;
    if (effects.machine !== '') {
      drawOnMachine(sketch, local);
      drawPointers(sketch, local);
      return;
    }
    const absent = hasRequests ? 'replay.noWrite' : 'replay.noRequest';
    const pill = absencePill(t(local.hasWritten ? 'replay.local.noRollback' : absent), scale);
    const labels = readLabelsOf(local);
    const { apiserver, etcd } = readBoxes(local, pill, sketch);
    const plane = apiserver ? { width: apiserver.width + 12, height: apiserver.height + 52 } : PLANE;
    const inlet = labels
      ? roomFor(sketch, ...labels.map(({ verb }) => verb))
      : (isNarrow ? pill.height : pill.width) + 30;
    const width = isNarrow
      ? area.width
      : Math.max(scale.subject * 22, area.width - inlet - foldedNodesWidthOf(sketch) - plane.width);
    const client = clientBox(local, sketch, width, area.height - (isNarrow ? inlet + plane.height : 0));
    drawPlaces(sketch, {
      cluster,
      t,
      client,
      inlet,
      subjects: [],
      ...(apiserver && { apiserver }),
      ...(etcd && { etcd, rise: 20 }),
    });
    drawPointers(sketch, local);
    if (view?.remote) drawDownload(sketch, view.remote, local);
    const colour = REQUEST_COLOUR;
    if (labels === undefined) drawAbsence(sketch, 'client', 'apiserver', pill);
    else if (etcd) drawRead(sketch, local, labels);
    else
      drawExchange(
        sketch,
        { ...labels[0], colour, index: 0, count: 2 },
        { ...labels[1], colour, index: 1, count: 2 },
      );
  };
