/** Replays the same commands with plain names and with misleading ones. No caption and no ending may change. */
import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { testSize } from '../../base/testing/test-size.ts';
import type { Text } from '../../protocol/text.ts';
import { type Translate, translatorFor } from '../kit/i18n.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { actionStory } from '../replay/action-story.ts';
import { CASE_SEED, perform } from './testing/cases.ts';
import {
  linesWith,
  MISLEADING_NAMES,
  MISLEADING_VALUES,
  type Names,
  ROLES,
} from './testing/misleading-lines.ts';

const SEEDS = Array.from({ length: testSize('MISLEADING_SEEDS', 1, 40) }, (_, i) => i + 1);

const codesIn = (params: Text['params'] = {}): string =>
  Object.values(params)
    .flatMap((value) => String(value).match(/⟦[^⟧]*⟧/g) ?? [])
    .join('');

/** Leaves a text's code in place of its words, so that a caption's parameters show the texts nested in them. */
const t = Object.assign(
  (code: string, params?: Text['params']) => `⟦${code}⟧${codesIn(params)}`,
  translatorFor('en'),
) as Translate;

const keyOf = ({ code, params }: Text): string => code + codesIn(params);

function storiesOf(lines: readonly string[]): readonly (readonly string[])[] {
  const harness = openStoryHarness(CASE_SEED, 'standard');
  return lines.map((line) =>
    actionStory(harness.trace, perform(harness, line, {}), t).map(({ what, why, ending }) =>
      [keyOf(what), keyOf(why), ending].filter(Boolean).join(' '),
    ),
  );
}

const namesOf = (nameOf: (role: string) => string): Names =>
  Object.fromEntries(ROLES.map((role) => [role, nameOf(role)])) as Names;

const plain = storiesOf(
  linesWith(
    namesOf((role) => `my-${role}`),
    () => 'hello world',
  ),
);

test.each(SEEDS)('names and values choose no caption, seed %i', (seed) => {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'misleading')), 0);
  const unused = [...MISLEADING_NAMES];
  const names = namesOf(() => unused.splice(random.between(0, unused.length - 1), 1).join());
  const lines = linesWith(names, () => random.pick(MISLEADING_VALUES));
  const changed = storiesOf(lines).flatMap((story, i) =>
    story.join() === plain[i]?.join() ? [] : { line: lines[i], plain: plain[i], misled: story },
  );
  expect(changed).toEqual([]);
});
