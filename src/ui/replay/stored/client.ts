/** kubectl, with what the user gave it and the output that they got. */
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import { allOf, type Cited } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { LINE_HEIGHT_IN_EM } from '../../diagram/measure-text.ts';
import { INK, inkOf, type Scale, surface, tint } from '../../shapes/basics.ts';
import type { Command } from '../command/command.ts';
import { codeLine, lettersIn, sheetBox, textSizeOf } from '../no-change/boxes.ts';
import { type DocumentLine, documentOf, LAST_APPLIED } from '../no-change/document.ts';
import { foldOutline } from '../no-change/outline.ts';
import { linesOf, wrapCode } from '../parts/output.ts';
import { clientPanel, commandBox, outputBox } from '../parts/terminal.ts';
import { sentOf } from '../no-change/request.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import { HIDDEN } from '../../story/poses/fields.ts';
import { argumentsOf } from '../command/arguments.ts';
import { NO_RUN, type Run } from '../command/runs.ts';
import { labelChangesOf, linesOfWrite } from './lines.ts';
import { type Scene, versionOf } from './links.ts';

const OUTPUT_LETTERS_MAX = 80;
const MARKED_MAX = 5;
const ARGUMENTS_MAX = 5;
const SECRET_VALUE =
  /(--from-literal[= ][^=\s]+=|\s(?:--docker-password|-p|--patch)[= ])(?:[^\s'";]|"[^"]*"|'[^']*')+/g;
const ROUTINE = /^(?:apiGroups?|apiVersions|admissionReviewVersions)$/;

const highlight = (colour: string) => surface(tint(colour, 0.16), { radius: 5 });

/** The trace has no files. An applied object keeps its manifest, and any other stands in for it. */
function manifestOf(object: KubeObject): unknown {
  let applied: unknown;
  try {
    applied = JSON.parse(
      object.metadata.annotations?.[LAST_APPLIED] ?? JSON.stringify(object),
      (key, value: unknown) => (ROUTINE.test(key) ? undefined : value),
    );
  } catch {
    applied = object;
  }
  const {
    apiVersion: _version,
    status: _status,
    metadata: _metadata,
    kind: _kind,
    ...body
  } = isObject(applied) ? applied : object;
  return { kind: object.kind, metadata: { name: object.metadata.name }, ...body };
}

interface Sheet extends Cited {
  readonly title: string;
  readonly lines: readonly DocumentLine[];
}

const NAMING = /^(?:kind|metadata(?:\.name)?)$/;

/** The user's file, the object that kubectl has built from arguments, or else the request. */
function sheetOf(file: string | undefined, { exchanges }: Command, scene: Scene): Sheet | undefined {
  const { writes, t } = scene;
  const isOne = writes.length === 1;
  const call = exchanges.find(({ kind }) => kind === 'write')?.calls.at(-1);
  if (file === undefined && writes.some(({ before }) => before))
    return call && (isOne || writes.every((write) => labelChangesOf(write).length > 0))
      ? sentOf(call, t)
      : undefined;
  const name = /[\w.-]+\.(?:ya?ml|json)$/.exec(file ?? '')?.[0] ?? t('replay.stored.manifest');
  const [first, ...rest] = writes as Writes;
  return {
    evidence: allOf(versionOf(first, scene), ...rest.map((write) => versionOf(write, scene))),
    title: file === undefined ? t('replay.stored.built') : t('replay.stored.excerpt', { title: name }),
    lines: writes.flatMap(({ object, after }) =>
      isOne
        ? documentOf(manifestOf(object), object.kind).filter(({ path }) => after ?? NAMING.test(path))
        : [{ path: '', indent: 0, text: `${object.kind} ${object.metadata.name}`, isMarked: true }],
    ),
  };
}

/** The lines whose values are on the record are highlighted, and stay. */
function excerptBox(
  { title, lines, evidence }: Sheet,
  { writes, cluster, t }: Scene,
  scale: Scale,
  { width, height }: Size,
): Box {
  const [write] = writes as Writes;
  const [colour, room] = [cluster.colourOf(write.object), width - 2 * scale.gap - 8];
  const words = new Set(
    linesOfWrite(write, [], t)
      .filter(({ mark }, i) => (write.before ? mark : i < MARKED_MAX))
      .flatMap(({ name, value }) => [
        name,
        value,
        ...value.split(', '),
        ...`${name} ${value}`.split(/[ ,:="]+|(?=\/)/),
      ])
      .filter(Boolean),
  );
  const isMarked = (line: DocumentLine) =>
    line.isMarked ??
    (!NAMING.test(line.path) &&
      !line.text.endsWith(':') &&
      (words.has(String(line.value)) || words.has(line.text.split(': ')[0] ?? '')));
  const contentOf = ({ isItem, text }: DocumentLine) => `${isItem ? '- ' : ''}${text}`;
  const marginOf = ({ indent, isItem }: DocumentLine) =>
    Math.min(room / 3, (indent - (isItem ? 2 : 0)) * scale.label * 0.45);
  const countAt = (size: number) =>
    Math.floor((height - scale.label * 1.25 - 2 * scale.gap) / (size * LINE_HEIGHT_IN_EM + 2));
  const large = textSizeOf(scale);
  const isWhole =
    lines.length <= countAt(large) &&
    lines.every((line) => contentOf(line).length <= lettersIn(room - marginOf(line), large));
  const size = isWhole ? large : scale.label;
  const shown = foldOutline(lines, Math.max(2, countAt(size)), (line) =>
    NAMING.test(line.path) ? 0 : isMarked(line) ? 1 : 2,
  );
  const lineBox = (line: DocumentLine) => {
    const isOn = isMarked(lines.find(({ path }) => path === line.path) ?? line);
    return row(
      { padding: [0, 4], ...(isOn && { paint: highlight(colour) }) },
      row({ width: marginOf(line) }),
      codeLine(contentOf(line), size, room - marginOf(line), isOn ? inkOf(colour) : INK, isOn),
    );
  };
  return { ...sheetBox('file', title, scale, width, ...shown.map(lineBox)), evidence };
}

/** The words up to the object's name, and then each argument that carries a value. Undefined if they are too many. */
function splitCommandOf(run: Run): { readonly head: string; readonly rest: readonly string[] } | undefined {
  const all = argumentsOf(run);
  const texts = all.map(({ text }) => text);
  const start = all.findIndex(({ text, flag }, i) => i > 0 && (flag !== undefined || /[=:]|-$/.test(text)));
  if (start < 0 || all.length - start > ARGUMENTS_MAX) return undefined;
  return { head: [run.typed[0], ...texts.slice(0, start)].join(' '), rest: texts.slice(start) };
}

function argumentBox(argument: string, colour: string, scale: Scale, width: number): Box {
  const size = argument.length > lettersIn(width - 12, textSizeOf(scale)) ? scale.label : textSizeOf(scale);
  const lines = wrapCode(argument.replaceAll(/\s+/g, ' '), { size, isMono: true }, width - 12, 4);
  return column(
    { padding: [2, 6], paint: highlight(colour) },
    ...lines.map((line) => codeLine(line, size, width - 11.9, inkOf(colour), true)),
  );
}

/** A long line loses its API group, and not the verb at its end. */
const withoutGroup = (text: string): string =>
  text.length > OUTPUT_LETTERS_MAX ? text.replace(/^(\w+)\.[\w.]+\//, '$1…/') : text;

export interface ClientRoom extends Size {
  /** When the output appears. */
  readonly cue: number;
  /** It shows the manifest or the arguments. */
  readonly isOpen: boolean;
}

export function clientBox(command: Command, scene: Scene, scale: Scale, room: ClientRoom): Box {
  const [{ prompt, output }, { cluster, writes, t }] = [command, scene];
  const width = room.width - 2 * scale.padding;
  const lines = linesOf(output)
    .filter(({ stderrOf, isError }) => room.isOpen || !stderrOf || isError)
    .map((one) => ({ ...one, text: room.isOpen ? one.text : withoutGroup(one.text), isWrapped: true }));
  const isSecret = writes.some(({ object }) => object.kind === 'Secret');
  const masked = (text: string) =>
    isSecret ? ` ${text}`.replaceAll(SECRET_VALUE, `$1${HIDDEN}`).slice(1) : text;
  const line = masked(prompt.text);
  const run = command.exchanges.findLast(({ kind }) => kind === 'write')?.run ?? NO_RUN;
  const file = run.flags['filename'] ?? run.flags['kustomize'];
  const sheet = sheetOf(file, command, scene);
  const saved = run.file;
  const share = Math.max(
    room.height * (writes.length > 1 ? 0.42 : 0.26),
    sheet ? 0 : room.height - scale.subject * 9,
  );
  const answer = outputBox(
    { lines, t, ...(saved && { note: t('replay.read.saved', { file: saved }) }) },
    scale,
    {
      width,
      height: room.isOpen ? share : room.height - scale.subject * 2.6,
      cue: room.cue,
      size: scale.label,
    },
  );
  const panel = (...content: readonly Child[]) =>
    clientPanel('kubectl', scale, { width: room.width }, ...content, answer);
  if (!room.isOpen) return panel();
  const typedBox = (text: string) => commandBox({ name: 'kubectl', command: text }, scale, width, 3);
  const isPlain = file === undefined && command.runs.length === 1;
  const { head, rest } = (isPlain && splitCommandOf(run)) || { head: line, rest: [] };
  const colour = cluster.colourOf(writes[0]?.object as KubeObject);
  const apart = column(
    { gap: scale.gap },
    typedBox(head),
    ...rest.map((one) => argumentBox(masked(one), colour, scale, width)),
  );
  const typed = panel(apart).height <= room.height ? apart : typedBox(line);
  const height = room.height - panel(typed).height - scale.gap;
  return panel(
    typed,
    sheet && height > scale.label * 5.5 && excerptBox(sheet, scene, scale, { width, height }),
  );
}
