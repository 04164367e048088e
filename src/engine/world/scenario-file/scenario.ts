import type { JournalEntry } from '../../../protocol/action.ts';
import { presetOf } from '../presets.ts';
import { readAction } from './scenario-action.ts';
import {
  durationOf,
  expectKnownKey,
  type Field,
  FieldError,
  fieldOf,
  itemsOf,
  keysOf,
  reject,
  ScenarioError,
  type ScenarioProblem,
  textOf,
} from './scenario-value.ts';
import { openScenarioYaml } from './scenario-yaml.ts';

export interface ScenarioStep extends JournalEntry {
  /** The line of the step's action. */
  readonly line: number;
}

/** A preset and a list of timed actions. See docs/reference/scenario-files.md. */
export interface Scenario {
  readonly preset: string;
  readonly untilUs: number;
  /** In the order of the file. */
  readonly steps: readonly ScenarioStep[];
}

const KEYS = ['preset', 'until', 'steps'];
const DEFAULT_PRESET = 'standard';
const DEFAULT_UNTIL_US = 30_000_000;

/** Reads a scenario. Throws a ScenarioError with the first problem of each key and each step. */
export function parseScenario(text: string): Scenario {
  const { value, anchorKeys, lineOf } = openScenarioYaml(text);
  const root: Field = { value, path: '' };
  const problems: ScenarioProblem[] = [];
  const attempt = <T>(field: Field, read: (field: Field) => T): T | undefined => {
    try {
      return field.value === undefined ? undefined : read(field);
    } catch (error) {
      if (!(error instanceof FieldError)) throw error;
      problems.push({ line: lineOf(error.path), message: error.message });
      return undefined;
    }
  };
  const readStep = (step: Field): ScenarioStep => {
    const action = readAction(step);
    const key = action.kind === 'heal-all' ? 'heal' : action.kind;
    return { atUs: durationOf(fieldOf(step, 'at')), action, line: lineOf(fieldOf(step, key).path) };
  };
  for (const key of attempt(root, () => keysOf(root, `a mapping with the keys ${KEYS.join(', ')}`)) ?? [])
    if (!anchorKeys.includes(key)) attempt(root, () => expectKnownKey(root, key, KEYS));
  const scenario = {
    preset: attempt(fieldOf(root, 'preset'), readPresetName) ?? DEFAULT_PRESET,
    untilUs: attempt(fieldOf(root, 'until'), durationOf) ?? DEFAULT_UNTIL_US,
    steps: (attempt(fieldOf(root, 'steps'), stepsOf) ?? []).flatMap((step) => attempt(step, readStep) ?? []),
  };
  if (problems.length > 0) throw new ScenarioError(problems.sort((a, b) => a.line - b.line));
  return scenario;
}

/** `steps:` has no value when all of its steps are commented out. */
const stepsOf = (field: Field): readonly Field[] =>
  field.value === null ? [] : itemsOf(field, 'a list: start each step with "- "');

function readPresetName(field: Field): string {
  const expected = 'a preset name such as ha+dns';
  const name = textOf(field, expected);
  try {
    presetOf(name);
    return name;
  } catch (error) {
    if (name.startsWith('{')) reject(field, expected);
    throw new FieldError(field.path, (error as Error).message);
  }
}
