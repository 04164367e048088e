import * as v from 'valibot';
import { inEnglish } from '../../../base/schema/english.ts';
import { expected, sentence, validate } from '../../../base/schema/issue.ts';
import { mapping } from '../../../base/schema/mappings.ts';
import { convert, list, nonBlankText } from '../../../base/schema/values.ts';
import type { JournalEntry } from '../../../protocol/action.ts';
import { presetOf } from '../presets.ts';
import { ScenarioError } from './scenario-error.ts';
import { stepSchema } from './scenario-step.ts';
import { timeInUs } from './scenario-time.ts';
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

const PRESET = expected('a preset name such as ha+dns');

const presetName = convert(nonBlankText(PRESET), (name, report) => {
  try {
    presetOf(name);
    return name;
  } catch (error) {
    return report(name.startsWith('{') ? PRESET : sentence((error as Error).message));
  }
});

/** `anchorKeys` are the extra top-level keys that this file may have. */
export const scenarioSchema = (anchorKeys: readonly string[]) =>
  mapping(
    {
      preset: v.optional(presetName, 'standard'),
      until: v.optional(timeInUs, '30s'),
      // `steps:` has no value when all of its steps are commented out.
      steps: v.nullish(list(stepSchema, expected('a list: start each step with "- "')), []),
    },
    { ignored: anchorKeys, notMapping: expected('a mapping with the keys preset, until, steps') },
  );

/** Reads a scenario. Throws a ScenarioError with all of its problems. */
export function parseScenario(text: string): Scenario {
  const { value, anchorKeys, lineOf } = openScenarioYaml(text);
  const result = validate(scenarioSchema(anchorKeys), value, 'all');
  if ('issues' in result) {
    const problems = result.issues.map((issue) => ({
      line: lineOf(issue.path),
      message: inEnglish(issue, 'the scenario'),
    }));
    throw new ScenarioError(problems.sort((a, b) => a.line - b.line));
  }
  const { preset, until, steps } = result.output;
  const withLine = (step: JournalEntry, i: number): ScenarioStep => {
    const key = step.action.kind === 'heal-all' ? 'heal' : step.action.kind;
    return { ...step, line: lineOf(['steps', i, key]) };
  };
  return { preset, untilUs: until, steps: steps.map(withLine) };
}
