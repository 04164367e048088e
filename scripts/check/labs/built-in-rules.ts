/** What a built-in lab needs beyond the format. A teacher's own lab may do with less. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { TEXT_FILES } from '../../../src/labs/format/lab-texts.ts';
import type { GradedCheck, Lab, LabProblem, LabSource } from '../../../src/labs/format/lab.ts';
import { variantOf } from '../../build/lab-files.ts';
import { LESSONS } from '../../build/lesson-files.ts';

const COMPARED_VARIANTS = 8;

const isLesson = (id: string): boolean => id !== '' && existsSync(join(LESSONS, id));

function* gapsIn(problem: LabProblem, { kind }: Lab): Iterable<string> {
  const { solutions, cheats, hints, explanation, advice, cause, fix, clue, lesson } = problem;
  if (new Set(solutions.map((steps) => JSON.stringify(steps))).size < 2) yield 'two different solutions';
  if (cheats.length === 0) yield 'a cheat';
  if (!isLesson(lesson)) yield 'an existing lesson';
  if (kind === 'troubleshoot' && clue === null) yield 'a clue';
  const texts = {
    'hint-1': hints[0],
    'hint-2': hints[1],
    explanation,
    advice,
    ...(kind === 'troubleshoot' && { cause, fix }),
  };
  for (const [name, text] of Object.entries(texts))
    if (text.en.length === 0 || text['zh-CN'].length === 0) yield `"${name}" in both languages`;
}

const brokenIn = (rules: Readonly<Record<string, boolean>>): readonly string[] =>
  Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : [rule]));

function variantsOf(source: LabSource): readonly [Lab, ...Lab[]] {
  const first = variantOf(source, 0);
  const count = Math.max(first.faultCount, COMPARED_VARIANTS);
  return [first, ...Array.from({ length: count - 1 }, (_, i) => variantOf(source, i + 1))];
}

/** A student can read one command in a failed check, but not a script. */
const describesScripts = ({ conditions, wording }: GradedCheck): boolean =>
  conditions.every(
    (one, i) => one.kind !== 'command' || !(one.shows ?? one.line).includes('\n') || wording[i]?.tried.en,
  );

const commonRules = (source: LabSource, variants: readonly [Lab, ...Lab[]]) => ({
  'the lab needs both languages': Object.values(TEXT_FILES).every((name) => name in source.files),
  'the lab needs competencies': variants[0].competencies.length > 0,
  'a check that runs a script needs "shows" or a "tried" text': variants[0].checks.every(describesScripts),
  'the task must vary with the seed': new Set(variants.map(({ task }) => JSON.stringify(task))).size > 1,
});

export function builtInProblems(source: LabSource): readonly string[] {
  const variants = variantsOf(source);
  const [first] = variants;
  const gaps = variants.flatMap((lab) =>
    lab.problems.flatMap((problem) => [...gapsIn(problem, lab)].map((gap) => `"${problem.id}" needs ${gap}`)),
  );
  const rules = {
    ...commonRules(source, variants),
    'the lab needs a summary': first.summary.en !== '' && first.summary['zh-CN'] !== '',
    'a troubleshooting lab needs at least two faults': first.kind === 'build' || first.faultCount >= 2,
  };
  return [...new Set(gaps), ...brokenIn(rules)];
}

/** A task of a mock exam has no hints, and each of its parts earns points of its own. */
export function examTaskProblems(source: LabSource): readonly string[] {
  const variants = variantsOf(source);
  const [{ checks, problems }] = variants;
  return brokenIn({
    ...commonRules(source, variants),
    'partial credit needs at least two checks': checks.length >= 2,
    'a guard would forfeit the partial credit': checks.every(({ isGuard }) => !isGuard),
    'the task needs a cheat': problems.every(({ cheats }) => cheats.length > 0),
    'the task needs an existing lesson': problems.every(({ lesson }) => isLesson(lesson)),
    'the task needs an explanation': problems.every(({ explanation }) =>
      Object.values(explanation).every((blocks) => blocks.length > 0),
    ),
  });
}
