import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { lessonFolders } from '../../scripts/build/lesson-files.ts';

/** In a caption's code, a `with:command=` or an `if:`, up to the closing quote. */
const NEEDS_IMAGE = /(?:`|=)(?:kubectl )?(?:run|create (?:deployment|job|cronjob)) [^`"\n]+/g;

test('a command that is shown without its required image marks the omission', () => {
  const shown = lessonFolders().flatMap((folder) =>
    ['lesson.yaml', 'en.md', 'zh-CN.md'].flatMap((file) =>
      (readFileSync(join(folder, file), 'utf8').match(NEEDS_IMAGE) ?? []).map(
        (command) => `${basename(folder)}/${file}: ${command.slice(1)}`,
      ),
    ),
  );
  expect(shown).not.toEqual([]);
  expect(shown.filter((command) => !/--image|--from|…/.test(command))).toEqual([]);
});
