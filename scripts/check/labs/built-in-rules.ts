/** What a built-in lab needs beyond the format. A teacher's own lab may do with less. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { TEXT_FILES } from '../../../src/labs/format/lab-texts.ts';
import type { Lab, LabProblem, LabSource } from '../../../src/labs/format/lab.ts';
import { variantOf } from '../../build/lab-files.ts';
import { LESSONS } from '../../build/lesson-files.ts';

const COMPARED_VARIANTS = 8;

function* gapsIn(problem: LabProblem, { kind }: Lab): Iterable<string> {
  const { solutions, cheats, hints, explanation, advice, cause, fix, clue, lesson } = problem;
  if (new Set(solutions.map((steps) => JSON.stringify(steps))).size < 2) yield 'two different solutions';
  if (cheats.length === 0) yield 'a cheat';
  if (lesson === '' || !existsSync(join(LESSONS, lesson))) yield 'an existing lesson';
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

export function builtInProblems(source: LabSource): readonly string[] {
  const first = variantOf(source, 0);
  const count = Math.max(first.faultCount, COMPARED_VARIANTS);
  const variants = Array.from({ length: count }, (_, seed) => variantOf(source, seed));
  const gaps = variants.flatMap((lab) =>
    lab.problems.flatMap((problem) => [...gapsIn(problem, lab)].map((gap) => `"${problem.id}" needs ${gap}`)),
  );
  const rules = {
    'the lab needs both languages': Object.values(TEXT_FILES).every((name) => name in source.files),
    'the lab needs a summary': first.summary.en !== '' && first.summary['zh-CN'] !== '',
    'the lab needs competencies': first.competencies.length > 0,
    'the task must vary with the seed': new Set(variants.map(({ task }) => JSON.stringify(task))).size > 1,
    'a troubleshooting lab needs at least two faults': first.kind === 'build' || first.faultCount >= 2,
  };
  return [...new Set(gaps), ...Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : [rule]))];
}
