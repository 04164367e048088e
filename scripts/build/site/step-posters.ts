/** The posters of a lesson's later steps are written with its page, because only that build plays it to its end. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { stepPostersFileOf } from '../../../src/app/prepared/file-names.ts';
import { lastStepNumber, stepsUpTo } from '../../../src/app/share/step-reference.ts';
import type { Lesson } from '../../../src/lessons/format/lesson.ts';
import { posterJson } from '../prepared/posters.ts';
import { preparedFolderIn } from '../prepared/prepare.ts';
import { LOCALES } from './addresses.ts';
import type { PlayedSteps } from './content/page-step.ts';

export function writeStepPosters(
  dist: string,
  lesson: Lesson,
  posters: NonNullable<PlayedSteps['posters']>,
): void {
  const folder = preparedFolderIn(dist);
  if (folder === undefined) return;
  const numbersOnScreen = Array.from({ length: lastStepNumber(lesson.steps) }, (_, i) =>
    stepsUpTo(lesson, i + 1),
  );
  for (const locale of LOCALES)
    writeFileSync(
      join(folder, stepPostersFileOf(lesson.id, locale)),
      gzipSync(posterJson({ posters: posters[locale], numbersOnScreen })),
    );
}
