/** The terminal or a node does the work, beside a control plane that stays folded. */
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { bottomOf, centreOf, lerpPoint, point } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { pill as pillOf } from '../../forms/parts/marks.ts';
import { apiserverPanel, nodePanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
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
} from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { valueBox } from '../../shapes/records/record.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { sheetSurface } from '../../shapes/things/record.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import { isHeader, type OutputLine } from '../parts/output.ts';
import { drawPlaces, foldedNodesWidthOf } from '../parts/places.ts';
import { clientPanel, outputBox } from '../parts/terminal.ts';
import { absencePill, drawExchange, passedGates, REQUEST_COLOUR, roomFor } from '../parts/trails.ts';
import { argumentsBox, drawArgumentArrows, type PrintedLine } from './arguments.ts';
import { ANSWERED_AT, codeLine, lettersIn, messageBox, sheetBox, textSizeOf } from './boxes.ts';
import type { FileChange, LocalEffects } from './local-effects.ts';
import { verbOf } from './request.ts';

const FILES_MAX = 4;
const FIELDS_MAX = 4;
const COMMAND_LINES_MAX = 3;
const DONE_AT = 0.55;
/** Of the folded control plane. */
const PLANE = { width: 166, height: 82 } as const;

export const UNSUPPORTED = /not simulated|^kube-orrery: /im;

export interface Local {
  readonly cluster: Snapshot;
  readonly t: Translate;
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
  /** The argument that the error asks for, or empty. */
  readonly slot: string;
  /** The path that was not found, or empty. */
  readonly absentPath: string;
  readonly printed: readonly PrintedLine[];
  /** The objects that the client read first. */
  readonly reads: readonly Call[];
  /** Including discovery. */
  readonly hasRequests: boolean;
  /** It fails only after a write. */
  readonly hasWritten: boolean;
  /** The component that a program on a machine has called, or empty. */
  readonly peer: string;
  readonly effects: LocalEffects;
  readonly isPiped: boolean;
}

const colourOf = (error: string): string => (UNSUPPORTED.test(error) ? TONES.warning : TONES.bad);

function typedBox({ command, culprit, slot, program, error }: Local, scale: Scale, width: number): Box {
  const colour = colourOf(error);
  const typed = `$ ${command.split('\n')[0]}`.split(/\s+/);
  const words = typed.map((one) => {
    const isCulprit = culprit !== '' && one.split('=').includes(culprit);
    const shown = codeLine(one, scale.subject, width - 8, isCulprit ? inkOf(colour) : INK, true);
    return isCulprit
      ? row({ padding: [0, 4], paint: surface(tint(colour, 0.16), { stroke: colour }) }, shown)
      : shown;
  });
  // Helm takes a single argument for the chart, so its name is missing before that.
  const flagAt = [...typed, '-'].findIndex((one) => one.startsWith('-'));
  const slotAt =
    slot === 'NAME' && program === 'helm'
      ? 3
      : slot.startsWith('-')
        ? [...typed, '--'].indexOf('--')
        : flagAt;
  const paint = surface('none', { stroke: TONES.bad, strokeWidth: 2, isDashed: true });
  if (slot !== '')
    words.splice(
      slotAt,
      0,
      row(
        { padding: [0, 12], paint, cue: DONE_AT },
        codeLine(slot, scale.subject, width / 2, inkOf(TONES.bad)),
      ),
    );
  const gap = scale.subject * 0.6;
  const { children: rows } = wrapped(width - 2 * gap, gap, words);
  const kept = rows.slice(0, COMMAND_LINES_MAX);
  const isCut = (i: number) => i === kept.length - 1 && rows.length > kept.length;
  return column(
    { gap: 2 },
    ...kept.map((one, i) => row({ gap: 2 }, one, isCut(i) && word('…', scale.subject))),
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
const peerBox = ({ program, peer }: Local, scale: Scale): Child =>
  peer !== '' &&
  row(
    { gap: scale.gap, cue: DONE_AT - 0.1 },
    pillOf(INK, scale, program),
    icon('swap', scale.subject, INK),
    pillOf(INK, scale, elide(peer, 20)),
  );

function fileBox({ path, change }: FileChange, t: Translate, scale: Scale, width: number): Box {
  const colour = { created: TONES.good, changed: TONES.good, removed: QUIET, absent: TONES.bad }[change];
  const note = bold(t(`replay.local.${change}`), scale.label, inkOf(colour));
  const room = width - note.width - scale.subject - 3 * scale.gap - 2 * scale.padding - 8;
  return row(
    {
      gap: scale.gap,
      padding: [scale.gap, scale.padding],
      cue: DONE_AT,
      paint: { ...sheetSurface(change === 'absent' ? colour : QUIET), isDashed: colour !== TONES.good },
    },
    icon('file', scale.subject, 'var(--t2)'),
    codeLine(elide(path, lettersIn(room, textSizeOf(scale))), textSizeOf(scale), room, INK, true),
    SPACER,
    row({}, note, row({ width: 8 })),
  );
}

function effectBoxes(
  { effects: { files, shell, kubeconfig, services }, absentPath, t }: Local,
  scale: Scale,
  width: number,
): readonly Child[] {
  const settings = (fields: readonly Field[]) =>
    fields.slice(0, FIELDS_MAX).map((field) => settingBox(field, scale, width - 6 * scale.gap));
  if (kubeconfig.length > 0) return [sheetBox('file', 'kubeconfig', scale, width, ...settings(kubeconfig))];
  return [
    absentPath !== '' && fileBox({ path: absentPath, change: 'absent' }, t, scale, width),
    services.length > 0 && sheetBox('node', 'systemd', scale, width, ...settings(services)),
    shell.length > 0 && sheetBox('client', t('replay.local.session'), scale, width, ...settings(shell)),
    ...files.slice(0, FILES_MAX).map((file) => fileBox(file, t, scale, width)),
    files.length > FILES_MAX &&
      word(t('replay.unchanged.more', { n: files.length - FILES_MAX }), scale.label, 'var(--t2)'),
  ];
}

/** Without output, a here-document is what there is to see. */
function resultBox(local: Local, scale: Scale, width: number, height: number): Child {
  const { command, error, effects, isPiped, source, t } = local;
  const hasEffects = effects.files.length + effects.shell.length + effects.services.length > 0;
  const typed =
    command.includes('<<') && error === ''
      ? command
          .split('\n')
          .slice(1, -1)
          .map((text) => ({ text }))
      : [];
  const lines = local.lines.length > 0 ? local.lines : typed;
  if (lines.length === 0 && (hasEffects || error !== '')) return false;
  const terminal = { lines, t, ...(isPiped && { note: t('replay.piped') }) };
  const cue = local.reads.length > 0 ? ANSWERED_AT : DONE_AT;
  if (source === '') return outputBox(terminal, scale, { width, height, cue });
  const room = {
    width: width - 2 * scale.gap,
    height: height - sheetBox('file', '', scale, width).height - 2,
    cue,
  };
  return sheetBox('file', source, scale, width, outputBox(terminal, scale, room));
}

/** A command with little to show is drawn larger. */
function scaleFor({ command, lines, error, notice, effects }: Local, scale: Scale, width: number): Scale {
  const large = { ...scale, subject: scale.subject * 1.3, label: scale.label * 1.25, gap: scale.gap * 2 };
  const letters = lettersIn(width - 6 * large.gap, textSizeOf(large));
  const count =
    lines.length +
    1.5 * (effects.files.length + effects.kubeconfig.length) +
    (command.length + error.length + notice.length / 2) / letters;
  const isBrief =
    count + command.split('\n').length < 8.5 &&
    (lines.some(isHeader) || lines.every(({ text }) => text.length <= letters));
  return isBrief && width > scale.subject * 30 ? large : scale;
}

function contentOf(local: Local, usual: Scale, width: number, height: number): readonly Child[] {
  const scale = scaleFor(local, usual, width);
  const { printed, error, notice, program, t } = local;
  const title = t(program === 'helm' ? 'replay.local.templates' : 'replay.local.arguments');
  if (printed.length > 0) return [argumentsBox(printed, title, t, usual, width, height)];
  const typed = typedBox(local, scale, width);
  const effects = effectBoxes(local, scale, width);
  const colour = colourOf(error);
  const message =
    error === ''
      ? notice !== '' &&
        messageBox({ lead: notice, reason: '', colour: TONES.warning }, usual, width, height * 0.55)
      : messageBox({ lead: '', reason: error, colour }, scale, width, height * 0.55);
  const used = [typed, ...effects, message].reduce((sum, box) => sum + (box ? box.height + scale.gap : 0), 0);
  const result = resultBox(local, scale, width, height - used);
  return [column({ grow: 1, gap: scale.gap, justify: 'centre' }, typed, ...effects, result, message)];
}

function drawAbsence(sketch: Sketch, from: string, to: string, pill: Box): void {
  const way = wayBetween(sketch.rectOf(from), sketch.rectOf(to));
  sketch.wire('absent', way, { colour: LINE, isDashed: true });
  sketch.label('absent', pill, lerpPoint(...way, 0.5));
}

function drawOnMachine(sketch: Sketch, local: Local): void {
  const { scale, area, isNarrow } = sketch;
  const {
    cluster,
    t,
    effects: { machine },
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
  const heading = nodePanel(machine, scale, { note }).height + scale.gap;
  const content = contentOf(local, scale, width - 2 * scale.padding, height - heading);
  const node = nodePanel(machine, scale, { note, width, height: isNarrow ? 0 : height * 0.85 }, ...content);
  drawPlaces(sketch, {
    cluster,
    t,
    client,
    nodes: new Map([[machine, node]]),
    inlet: isNarrow ? 10 : 16,
    outlet,
  });
  if (!hasRequests) drawAbsence(sketch, isNarrow ? 'plane' : 'apiserver', nodeId(machine), pill);
  if (isNarrow) return;
  const [from, plane, to] = [sketch.rectOf('client'), sketch.rectOf('plane'), sketch.rectOf(nodeId(machine))];
  const [{ x }, y] = [centreOf(from), bottomOf(plane) + scale.label + 6];
  const trail = { verb: 'ssh', colour: REQUEST_COLOUR, index: 0, count: 1, at: point(centreOf(plane).x, y) };
  sketch.trail('login', [point(x, bottomOf(from)), point(x, y), point(to.x, y)], trail);
}

export const localDrawing =
  (local: Local): Drawing =>
  (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const { cluster, t, program, reads, hasRequests, effects } = local;
    if (effects.machine !== '') {
      drawOnMachine(sketch, local);
      drawArgumentArrows(sketch);
      return;
    }
    const absent = hasRequests ? 'replay.noWrite' : 'replay.noRequest';
    const pill = absencePill(t(local.hasWritten ? 'replay.local.noRollback' : absent), scale);
    const [verb, code] = [verbOf(reads), String(reads.at(-1)?.code)];
    const apiserver =
      reads.length > 0 &&
      apiserverPanel(scale, {}, row({ gap: scale.gap }, passedGates(2, scale), SPACER, pill));
    const plane = apiserver ? { width: apiserver.width + 12, height: apiserver.height + 52 } : PLANE;
    const inlet = apiserver ? roomFor(sketch, verb, code) : (isNarrow ? pill.height : pill.width) + 30;
    const width = isNarrow
      ? area.width
      : Math.max(scale.subject * 22, area.width - inlet - foldedNodesWidthOf(sketch) - plane.width);
    const name = /^(?:kubectl|helm)$/.test(program) ? program : t('replay.local.computer');
    const height =
      area.height - (isNarrow ? inlet + plane.height : 0) - clientPanel(name, scale, {}).height - scale.gap;
    const client = clientPanel(
      name,
      scale,
      { width, height: height * 0.6 },
      ...contentOf(local, scale, width - 2 * scale.padding, height),
    );
    drawPlaces(sketch, { cluster, t, client, inlet, subjects: [], ...(apiserver && { apiserver }) });
    drawArgumentArrows(sketch);
    const colour = REQUEST_COLOUR;
    if (apiserver)
      drawExchange(sketch, { verb, colour, index: 0, count: 2 }, { verb: code, colour, index: 1, count: 2 });
    else drawAbsence(sketch, 'client', 'apiserver', pill);
  };
