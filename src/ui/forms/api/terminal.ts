/** kubectl's card, with a command and its output. */
import { observed } from '../../../protocol/evidence.ts';
import { resultOf } from '../../../protocol/program-call.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { type Box, type BoxOptions, type Child, column, row } from '../../diagram/box.ts';
import { elide, MONO_ADVANCE_IN_EM, wrapText } from '../../diagram/measure-text.ts';
import { code, INK, type Scale, TONES } from '../../shapes/basics.ts';
import { printerOf, type ReportedCommand } from '../../trace/latest-command.ts';
import { HIGHLIGHT } from '../parts/marks.ts';
import { panel, standsFor, titleRow } from '../parts/panels.ts';

const ROWS_MAX = 5;

export const terminalPanel = (
  scale: Scale,
  { note, ...options }: BoxOptions & { readonly note?: Child },
  ...content: readonly Child[]
): Box =>
  panel(
    { id: 'client', target: standsFor(KUBECTL), ...options },
    scale,
    titleRow('client', KUBECTL, scale, note),
    ...content,
  );

/** A command that has not run yet. */
export function typedBox(command: string, { label }: Scale, width: number): Box {
  const lines = wrapText(`$ ${command}`, { size: label, isBold: true, isMono: true }, width - 8, 4);
  return column({ padding: 4, paint: HIGHLIGHT }, ...lines.map((line) => code(line, label)));
}

/** A narrower card leaves `kubectl` to its title. */
const LETTERS_FOR_NAME = 24;

/** Without a kubeconfig, kubectl tries a port on which nothing listens. */
function wasRefused(command: ReportedCommand, log: LogEvent): boolean {
  const program = log.stream === 'stderr' ? printerOf(command, log) : undefined;
  const failure = program && resultOf(program, 'no-connection')?.failure;
  return failure === 'refused' || failure === 'noConfig';
}

export function terminalBox(command: ReportedCommand, scale: Scale, width: number): Box {
  const { prompt, output, programs } = command;
  const size = Math.max(13, scale.label - 2);
  const letters = Math.floor(width / (size * MONO_ADVANCE_IN_EM));
  // The card may grow by a letter, except at the smallest scale.
  const lineLetters = letters + Number(scale.lettersMax > 16);
  const lines = (content: string, linesMax: number, colour: string) =>
    wrapText(content, { size, isBold: true, isMono: true }, width, linesMax).map((line) =>
      code(elide(line, lineLetters), size, colour),
    );
  const hasNamespace = programs.some(({ flags }) => 'namespace' in flags);
  const flag = hasNamespace ? (/ --namespace=\S+/.exec(prompt.text)?.[0] ?? '') : '';
  const typed = prompt.text.replace(flag, '');
  // Verbose output comes first.
  const last = output.findLast(({ text }) => text.trim() !== '');
  // Wrapped, a table is unreadable, so only its first column is shown.
  const isTable = /\S {3}.*\n/.test(last?.text.trim() ?? '');
  const rows = (last?.text.trim().split('\n') ?? [])
    .slice(1)
    .map((line) => [line.split(' ')[0], / \S+\/v\d\w*/.exec(line)?.[0]].join(''));
  return column(
    { gap: scale.gap, evidence: observed(prompt, last) },
    column(
      { align: 'start' },
      ...lines(`$ ${letters >= LETTERS_FOR_NAME ? typed : typed.replace(/^kubectl /, '')}`, 4, INK),
      flag !== '' && row({ paint: HIGHLIGHT }, column({}, ...lines(flag.trim(), 2, INK))),
    ),
    isTable &&
      column(
        { cue: 0.85 },
        ...rows.slice(0, ROWS_MAX).map((name) => code(elide(name, letters), size, 'var(--t2)')),
        rows.length > ROWS_MAX && code(`+${rows.length - ROWS_MAX}`, size, 'var(--t2)'),
      ),
    last &&
      !isTable &&
      column(
        { cue: 0.85 },
        ...lines(
          (wasRefused(command, last) ? 'connection refused' : last.text)
            .trim()
            .replaceAll(/\s+/g, ' ')
            .replace(/^Context "[^"]*"/, 'Context')
            .replace(/"[^"]{22,}"/, (name) => elide(name, 20)),
          4,
          last.stream === 'stderr' ? TONES.bad : 'var(--t2)',
        ),
      ),
  );
}
