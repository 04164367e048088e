/** Joins a command's arguments to the lines of YAML that they became. */
import { ownValue } from '../../../base/lookup.ts';
import type { Evidence } from '../../../protocol/evidence.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { clamp, lerp } from '../../diagram/geometry.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import { connect } from '../../forms/parts/connect.ts';
import { bold, clipped, icon, INK, inkOf, type Scale, surface, tint, word } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { argumentsOf } from '../command/arguments.ts';
import type { Run } from '../command/runs.ts';
import type { OutputLine } from '../parts/output.ts';
import { INSET } from '../parts/places.ts';
import { codeLine, lettersIn, textSizeOf } from './boxes.ts';
import { foldOutline, type OutlineLine, withIndentUpTo } from './outline.ts';

const COLOUR = 'var(--w-http)';
export const COPIED_ID = 'copied';
const ARGUMENTS_MAX = 8;
/** These choose how the result is printed. */
const ABOUT_OUTPUT = new Set(['output', 'dry-run', 'filename']);
const SHORT_KINDS: Readonly<Record<string, string>> = {
  run: 'pod',
  expose: 'service',
  svc: 'service',
  cm: 'configmap',
  ns: 'namespace',
  sa: 'serviceaccount',
};

export interface PrintedLine extends OutlineLine {
  readonly argument: string | undefined;
  /** It names the kind of an object that has a joined line. */
  readonly isHeading: boolean;
  /** The colour of the record that it is copied from. */
  readonly origin?: string;
  /** How the values below it are encoded. */
  readonly note?: string | undefined;
}

const unquoted = (content: string): string => content.replaceAll(/["']/g, '');

function valueLikenessOf(flag: string, given: string, key: string, value: string): number {
  const [first = '', ...rest] = given.split(/[=,]/);
  const isNamed = key.toLowerCase().includes(flag.replaceAll('-', ''));
  if (value !== '' && (value === given || value === rest[0])) return isNamed ? 3 : 2;
  return rest.length > 0 && (key === first || value === first) ? 1 : 0;
}

/** 0 if the line has nothing of the argument. */
function likenessOf(argument: string, line: string): number {
  const [, flag = 'name', given = ''] = /^(?:--?([\w-]+)[= ])?(.*)/.exec(unquoted(argument)) ?? [];
  const [, key = '', value = ''] = /^[\s-]*(?:([\w./-]+):(?: |$))?(.*)/.exec(unquoted(line)) ?? [];
  if (!line.startsWith('kind:') || argument.startsWith('-')) return valueLikenessOf(flag, given, key, value);
  return value.toLowerCase().startsWith(ownValue(SHORT_KINDS, given) ?? given) ? 3 : 0;
}

/** Helm names the template that each object comes from. Other output is empty, unless it has one `source`. */
export function renderedLinesOf(output: readonly OutputLine[], source?: string): readonly PrintedLine[] {
  let template = source;
  return output.flatMap(({ text }): PrintedLine[] => {
    template = /^# Source: .*?([^/]+)$/.exec(text)?.[1] ?? template;
    if (template === undefined || !/^(?:kind:|metadata:| {2}name:)/.test(text)) return [];
    const argument = text.startsWith('kind:') ? template : undefined;
    return [{ text: text.trim(), indent: text.length - text.trimStart().length, argument, isHeading: false }];
  });
}

/** Empty if no argument can be found in the output. */
export function printedLinesOf(run: Run, output: readonly OutputLine[]): readonly PrintedLine[] {
  const found = new Map<number, string>();
  for (const { text: argument, flag = '' } of argumentsOf(run)) {
    if (ABOUT_OUTPUT.has(flag)) continue;
    const scores = output.map(({ text }, i) => (found.has(i) ? 0 : likenessOf(argument, text)));
    const best = Math.max(0, ...scores);
    if (best > 0 && found.size < ARGUMENTS_MAX) found.set(scores.indexOf(best), argument);
  }
  if (found.size === 0) return [];
  const starts = output.flatMap(({ text }, i) => (i === 0 || text === '---' ? i : []));
  const documentAt = (i: number) => starts.findLast((start) => start <= i);
  const joined = new Set([...found.keys()].map(documentAt));
  const isSecret = output.some(({ text }) => text === 'kind: Secret');
  // Of several objects, those without a joined line keep only their kind.
  return output.flatMap(({ text }, i) => {
    const [isKind, isJoined] = [text.startsWith('kind:'), joined.has(documentAt(i))];
    if (starts.length > 1 && !isKind && (!isJoined || /^(?:---|#|apiVersion)/.test(text))) return [];
    const isItem = text.trimStart().startsWith('- ');
    const indent = text.length - text.trimStart().length + (isItem ? 2 : 0);
    const argument = found.get(i);
    const note = isSecret && text === 'data:' ? 'base64' : undefined;
    return { text: text.trim(), indent, isItem, argument, note, isHeading: isKind && isJoined };
  });
}

function rankOf({ argument, origin, isHeading, indent, text }: PrintedLine): number {
  if (argument !== undefined || origin !== undefined || isHeading) return -1;
  if (indent === 0 && text.startsWith('kind:')) return 0;
  return 1 + indent + (/(?:\{\}|:|null)$/.test(text) ? 40 : 0);
}

export function argumentsBox(
  lines: readonly PrintedLine[],
  [title, result]: readonly [string, string],
  isFile: boolean,
  scale: Scale,
  room: number,
  height: number,
): Box {
  // Overflowing selects a smaller scale, at which the lines keep their values.
  const width = Math.max(room, scale.subject * 25);
  const [lane, padding] = [scale.subject * 2, scale.gap];
  const joined = lines.filter(({ argument }) => argument !== undefined);
  const longest = Math.max(9, ...joined.map(({ argument = '' }) => argument.length));
  const widest = Math.max(16, ...joined.map(({ text, indent }) => text.length + indent + 2));
  const free = width - lane - 8 * padding - 2;
  const size = longest + widest <= lettersIn(free, textSizeOf(scale)) ? textSizeOf(scale) : scale.label;
  const usable = height - scale.subject * 1.25 - 2 * padding;
  const pitch = clamp((usable * 0.85) / lines.length - 2, size * 1.5, size * 2.2);
  const count = Math.floor(usable / (pitch + 2));
  // A chart may have more objects than there are lines.
  const kept = foldOutline(lines, count, rankOf).slice(0, count);
  const share = Math.max(0.45, Math.min(0.6, longest / (longest + widest)));
  const left = clamp(longest * size * MONO_ADVANCE_IN_EM, free * 0.3, free * share) + 4 * padding + 1;
  const [right, paint] = [width - lane - left, surface(tint(COLOUR, 0.16), { radius: 5 })];
  const shown = withIndentUpTo(kept, lettersIn(right / 4, size));
  const cell = { height: pitch, padding: [0, padding] } as const;
  const options = { gap: 2, padding, paint: INSET };
  const [from, to] = spanOf(0, 1);
  const printed = (line: PrintedLine, i: number) => {
    const margin = Math.min(right / 2, (line.indent - (line.isItem ? 2 : 0)) * size * MONO_ADVANCE_IN_EM);
    const isJoined = line.argument !== undefined;
    const colour = isJoined ? COLOUR : line.origin;
    const content = codeLine(
      line.text,
      size,
      right - margin - 4 * padding,
      colour ? inkOf(colour) : INK,
      Boolean(colour),
    );
    const note = line.note !== undefined && word(line.note, scale.label, 'var(--t2)');
    return row(
      {
        ...cell,
        cue: lerp(from, to, (i + 1) / shown.length),
        ...(isJoined && { id: `printed:${i}`, paint }),
        ...(line.origin && {
          id: COPIED_ID,
          paint: surface(tint(line.origin, 0.16), { stroke: line.origin }),
        }),
      },
      row({ width: margin }),
      content,
      note &&
        content.width + note.width + margin + 6 * padding < right &&
        row({ padding: [0, padding * 2] }, note),
    );
  };
  const given = ({ argument }: PrintedLine, i: number) =>
    argument === undefined
      ? row(cell)
      : row(
          { ...cell, id: `argument:${i}`, paint },
          codeLine(
            elide(argument, lettersIn(left - 4 * padding, size)),
            size,
            left - 4 * padding,
            inkOf(COLOUR),
            true,
          ),
        );
  return row(
    { gap: lane, align: 'stretch' },
    column({ ...options, id: 'arguments', width: left }, bold(title, scale.subject), ...shown.map(given)),
    column(
      { ...options, id: 'printed', width: right },
      row(
        { gap: 5 },
        isFile && icon('file', scale.subject, INK),
        clipped(result, scale.subject, right - 2 * padding - scale.subject - 5, INK, true),
      ),
      ...shown.map(printed),
    ),
  );
}

export function drawArgumentArrows(sketch: Sketch, evidence: Evidence): void {
  const ids = sketch.items.map(({ id }) => id).filter((id) => /^argument:\d+$/.test(id));
  for (const [i, id] of ids.entries())
    connect(sketch, id, id.replace('argument', 'printed'), {
      colour: COLOUR,
      evidence,
      span: spanOf(i, ids.length),
    });
}
