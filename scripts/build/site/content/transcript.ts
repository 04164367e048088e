/** Turns a lesson's actions and their output into rows. It shows each file and each printed line once. */
import { sanitizeTerminalText } from '../../../../src/base/encoding/terminal-text.ts';
import type { Lesson, LessonAction } from '../../../../src/lessons/format/lesson.ts';
import { clickText } from '../../../../src/protocol/addons/dashboard.ts';
import type { Translate } from '../../../../src/ui/kit/i18n.ts';
import { markLines, narrowColumns } from '../../../../src/ui/learn/exhibits/blocks.ts';
import { shownCommandOf } from '../../../../src/ui/lesson-state/shown-command.ts';
import { describeFault } from '../../../../src/ui/narration/fault-labels.ts';
import { commandsIn, TERMINALS } from '../../../../src/ui/trace/terminal-commands.ts';
import type { TraceWindow } from '../../../../src/ui/trace/trace-window.ts';
import { fileChangeOf, linesOf } from './file-change.ts';
import type { CommandRow, Row } from './page-step.ts';

export const OUTPUT_LIMITS = { linesMax: 12, columnsMax: 200 } as const;
/** Such as a token, or a patch in an error message. */
const LONG_WORD = /(\S{60})\S{60,}/g;
/** Such as `deployment.apps/shop created`, which says nothing that the caption does not. */
const CONFIRMATION = /^(?:[\w.-]+\/[\w.:-]+|[\w.-]+ "[^"]+") [a-z][a-z -]*\.?$/;

/** From the commands that only let time pass, and from the next command's interrupt. */
const OF_WAITING = / condition met$|^\^C$/;
/** Of a web page, it only matters that it came. */
const PAGE_LINES_MAX = 3;
const TABLE_HEADING = /^[A-Z][A-Z()/ -]+ {3}[A-Z]/;

const isTelling = ({ output }: CommandRow): boolean =>
  output.some(({ lines }) => lines.some((line) => !/^…?$/.test(line) && !CONFIRMATION.test(line)));

const isAwaited = ({ output }: CommandRow): boolean => output.some(({ marks }) => marks.length > 0);

const clipped = (line: string): string => line.replaceAll(LONG_WORD, '$1…');

export class Transcript {
  #files: ReadonlyMap<string, string> = new Map();
  readonly #shownFiles = new Map<string, string>();
  #readUntilUs = 0;
  readonly #hasTwoTerminals: boolean;
  readonly #t: Translate;

  constructor({ steps }: Pick<Lesson, 'steps'>, t: Translate) {
    const actions = steps.flatMap(({ acts }) => acts);
    this.#hasTwoTerminals = new Set(actions.flatMap((one) => ('session' in one ? one.session : []))).size > 1;
    this.#t = t;
  }

  /** An action that is only offered leaves no files behind. */
  rowsOf(action: LessonAction, isTaken = true): readonly Row[] {
    if (action.kind !== 'kubectl') return [this.#described(action)];
    const files = new Map([...this.#files, ...Object.entries(action.files)]);
    if (isTaken) this.#files = files;
    // An action may bring files that only later commands use.
    const named = action.line.split(/[\s;=<'"]+/).filter((word) => files.has(word));
    const names = new Set(named.length > 0 ? named : Object.keys(action.files));
    const rows = [...names].flatMap((name): Row[] => {
      const text = files.get(name) ?? '';
      if (this.#shownFiles.get(name) === text) return [];
      const change = fileChangeOf(text, this.#shownFiles);
      if (isTaken) this.#shownFiles.set(name, text);
      return [{ kind: 'file', name, text, change }];
    });
    const command = this.#command(action.line, action.session);
    return command.line === '' ? rows : [...rows, command];
  }

  /** Adds what has been printed up to `us` to the rows of its commands. An earlier command is repeated with it. */
  withOutput(rows: readonly Row[], trace: TraceWindow, us: number, marks: readonly string[]): readonly Row[] {
    const printed = TERMINALS.flatMap((terminal) => this.#read(trace, terminal, us, marks));
    this.#readUntilUs = us;
    const isOwn = (row: Row, one: CommandRow) =>
      row.kind === 'command' && row.line === one.line && row.terminal === one.terminal;
    return [
      ...printed
        .filter((one) => isTelling(one) && !rows.some((row) => isOwn(row, one)))
        .map((one) => ({ ...one, isEarlier: true })),
      ...rows.map(
        (row) => printed.findLast((one) => isOwn(row, one) && (isTelling(one) || isAwaited(one))) ?? row,
      ),
    ];
  }

  #read(trace: TraceWindow, terminal: string, us: number, marks: readonly string[]): readonly CommandRow[] {
    const sinceUs = this.#readUntilUs;
    return commandsIn(trace.logsOf(terminal, us)).map(({ prompt, output }) => {
      const all = output
        .filter(({ atUs }) => atUs > sinceUs)
        .flatMap(({ text }) => linesOf(sanitizeTerminalText(text)))
        .filter((line) => !OF_WAITING.test(line));
      const lines = (TABLE_HEADING.test(all[0] ?? '') ? narrowColumns(all) : all).map(clipped);
      const linesMax = /^<!doctype html/i.test(all[0] ?? '') ? PAGE_LINES_MAX : OUTPUT_LIMITS.linesMax;
      const blocks = markLines(lines, marks, { ...OUTPUT_LIMITS, linesMax, headingLines: 1 });
      return { ...this.#command(prompt.text, terminal), output: blocks };
    });
  }

  #command(line: string, session: string): CommandRow {
    const terminal = this.#hasTwoTerminals ? Number(session.slice(1)) : undefined;
    return { kind: 'command', line: shownCommandOf(line), terminal, output: [] };
  }

  #described(action: Exclude<LessonAction, { readonly kind: 'kubectl' }>): Row {
    const t = this.#t;
    const list = (items: readonly string[]) => items.join(t('site.comma'));
    switch (action.kind) {
      case 'faults': {
        const faults = list(action.faults.map((fault) => t.say(describeFault(fault, (id) => id))));
        return { kind: 'action', icon: 'fault', text: { code: 'site.action.fault', params: { faults } } };
      }
      case 'heal': {
        const names = action.parts?.map((id) => (id === 'links' ? t('site.action.heal.links') : id));
        const code = names ? 'site.action.heal' : 'site.action.heal.all';
        return { kind: 'action', icon: 'heal', text: { code, params: { parts: list(names ?? []) } } };
      }
      case 'traffic': {
        const { url, perSecond: n, headers } = action.traffic;
        const code = `site.action.traffic${n === 0 ? '.stop' : headers.length > 0 ? '.headers' : ''}`;
        const params = { url, n, headers: list(headers.map(([name, value]) => `\`${name}: ${value}\``)) };
        return { kind: 'action', icon: 'traffic', text: { code, params } };
      }
      case 'dashboard': {
        const text = { code: 'site.action.dashboard', params: { click: clickText(action.click) } };
        return { kind: 'action', icon: 'click', text };
      }
    }
  }
}
