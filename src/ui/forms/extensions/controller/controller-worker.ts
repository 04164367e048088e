/** What the worker runs: the lines of `reconcile`, or only its API calls. */
import type { ApiCall } from '../../../../protocol/addons/extension-controller.ts';
import { type Box, column, row, SPACER, text } from '../../../diagram/box.ts';
import { clamp } from '../../../diagram/geometry.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import {
  code,
  icon,
  INK,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { moreLine } from '../../parts/fold.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { HIGHLIGHT } from '../../parts/marks.ts';
import type { Loop } from './controller-loop.ts';

const LINES_MAX = 12;
const LETTERS_MAX = 62;
const CALLS_MAX = 4;
const FAILED = surface(tint(TONES.bad, 0.2));
const CALL_MARKS = {
  ok: ['check', TONES.good],
  missing: ['check', TONES.good],
  waiting: ['plain', REQUEST_COLOUR],
  failed: ['cross', TONES.bad],
} as const;

/** From the head of `reconcile` to its closing brace, or the part of it around `line`. */
function excerptOf(source: string, line: number) {
  const lines = source.split('\n').map((content, i) => ({
    number: i + 1,
    content: content.replaceAll('\t', '  ').trimEnd(),
  }));
  const head = lines.findIndex(({ content }) => /function\s+reconcile\b|\breconcile\s*=/.test(content));
  const end = lines.findIndex(({ content }, i) => i >= head && content.startsWith('}')) + 1 || lines.length;
  const isInside = line === 0 || (line > head && line <= end);
  const [from, to] = isInside ? [Math.max(0, head), end] : [0, lines.length];
  const start = clamp(line - LINES_MAX / 2, from, to - LINES_MAX);
  return lines.slice(start, Math.min(to, start + LINES_MAX));
}

function codeLine(content: string, size: number, isLit: boolean): readonly Box[] {
  const shown = content.length > LETTERS_MAX ? `${content.slice(0, LETTERS_MAX - 1)}…` : content;
  const indent = shown.length - shown.trimStart().length;
  return [
    row({ width: indent * size * MONO_ADVANCE_IN_EM }),
    ...shown
      .trimStart()
      .replaceAll(/ +/g, ' ')
      .split(/(api\.[\w.]+(?=\())/)
      .flatMap((piece, i) => {
        if (piece === '') return [];
        return i % 2
          ? code(piece, size, isLit ? INK : inkOf(REQUEST_COLOUR))
          : text(piece, { size, colour: INK, isMono: true });
      }),
  ];
}

interface CallCues {
  readonly read: number;
  readonly request: number;
}

/** The trace has only the lines of calls. A step marks others with `with:line`. */
export function sourceBox(
  { loop, markedLines = [] }: Readonly<{ loop: Loop; markedLines?: readonly number[] }>,
  source: string,
  scale: Scale,
  width: number,
  cues: CallCues,
): Box {
  const { detail, reconcile } = loop;
  const calls = detail?.running?.calls ?? [];
  const failedLine = reconcile?.error?.line;
  const lines = excerptOf(source, failedLine ?? calls.at(-1)?.line ?? 0);
  const letters = Math.min(LETTERS_MAX, Math.max(...lines.map(({ content }) => content.length))) + 4;
  const size = clamp(Math.floor(width / letters / MONO_ADVANCE_IN_EM), 13, scale.subject);
  const paintOf = (number: number, call: ApiCall | undefined) => {
    if (number === failedLine || call?.error) return FAILED;
    if (call === undefined) return markedLines.includes(number) ? HIGHLIGHT : surface('none');
    return call === calls.at(-1) ? HIGHLIGHT : surface(tint(QUIET, 0.18));
  };
  return column(
    { grow: 1 },
    ...lines.map(({ number, content }) => {
      const call = calls.findLast(({ line }) => line === number);
      const paint = paintOf(number, call);
      const isLit = paint === HIGHLIGHT;
      const cue = call && { cue: call.source === 'server' ? cues.request : cues.read };
      return row(
        { id: `line:${number}`, grow: 1, paint, ...cue },
        row(
          { width: size * 1.5, justify: 'end' },
          text(String(number), { size, colour: isLit ? INK : QUIET, isMono: true }),
        ),
        row({ width: size * 0.7 }),
        ...codeLine(content, size, isLit),
      );
    }),
  );
}

export function callsBox({ detail, reconcile }: Loop, scale: Scale, t: Translate, isNarrow: boolean): Box {
  const { calls = [], error } = reconcile ?? {};
  const line = (id: string, paint: Box['paint'], number: number, ...content: readonly Box[]) =>
    row(
      { id, gap: scale.gap, padding: [1, scale.gap], ...(paint && { paint }) },
      ...content,
      SPACER,
      word(t('form.controller.line', { line: number }), scale.label, 'var(--t2)'),
    );
  const hasThrown = error !== undefined && calls.at(-1)?.error === undefined;
  const excess = calls.length + Number(hasThrown) - CALLS_MAX;
  // The count of the earlier calls takes a line itself.
  const skipped = excess > 0 ? excess + 1 : 0;
  return column(
    { height: CALLS_MAX * (scale.label * 1.25 + 2) },
    moreLine(skipped, scale, t),
    ...calls.slice(skipped).map((call, i) => {
      const [mark, colour] = CALL_MARKS[call.outcome];
      const isCurrent = call === detail?.running?.calls.at(-1);
      return line(
        `call:${skipped + i}`,
        call.error ? FAILED : isCurrent ? HIGHLIGHT : undefined,
        call.line,
        icon(mark, scale.label, colour),
        code(
          isNarrow || call.verb.length > 6 ? call.verb : `${call.verb} ${elide(call.kind, 10)}`,
          scale.label,
        ),
      );
    }),
    hasThrown &&
      line('thrown', FAILED, error.line, icon('cross', scale.label, TONES.bad), code('throw', scale.label)),
  );
}
