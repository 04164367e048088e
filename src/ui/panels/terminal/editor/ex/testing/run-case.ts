import { DEFAULT_OPTIONS } from '../options.ts';
import { type Outcome, runEx } from '../run.ts';
import type { ExState } from '../state.ts';

/** Runs command lines as the editor does, starting on the first line. `answers` are the keys for `:s///c`. */
export function runCase(text: string, commands: readonly string[], answers = ''): [ExState, Outcome] {
  const state: ExState = {
    options: DEFAULT_OPTIONS,
    path: '/root/pod.yaml',
    lines: text.split('\n').map((line) => ({ text: line })),
    line: 1,
    column: 0,
    marks: new Map(),
    registers: new Map(),
    answers: answers.split(''),
    effects: [],
    message: '',
  };
  let outcome: Outcome = { kind: 'done' };
  for (const command of commands) if (outcome.kind === 'done') outcome = runEx(state, command);
  return [state, outcome];
}
