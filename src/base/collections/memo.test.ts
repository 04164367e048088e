import { expect, test } from 'vitest';
import { Memo } from './memo.ts';

test('a memo tells words apart that would be one text, and forgets all when it is full', () => {
  const memo = new Memo<number>(2);
  memo.keep(memo.start().at('a/b').at('c'), 1);
  expect(memo.start().at('a/b').at('c').value).toBe(1);
  expect(memo.start().at('a').at('b/c').value).toBeUndefined();
  memo.keep(memo.start().at('a').at('b/c'), 2);
  expect(memo.start().at('a/b').at('c').value).toBeUndefined();
});
