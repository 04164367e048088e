import { expect, test } from 'vitest';
import type { Answer, Script, Shell } from '../types.ts';
import { resumable } from './resumable.ts';

test('a replay with the same answers does no work again, and one with other answers starts over', () => {
  const shell = {} as Shell;
  let starts = 0;
  function* program(): Script {
    starts += 1;
    for (let sum = 0; ;) sum += (yield { do: 'sleep', inUs: sum })?.atUs ?? 0;
  }
  const replay = (...answers: readonly Answer[]) => {
    const script = resumable(shell, program);
    return [undefined, ...answers].map((answer) => script.next(answer).value).at(-1);
  };
  const [one, two, five] = [1, 2, 5].map((atUs) => ({ kind: 'slept', atUs })) as [Answer, Answer, Answer];
  expect([replay(one), replay(one, two), replay(one)]).toMatchObject([{ inUs: 1 }, { inUs: 3 }, { inUs: 1 }]);
  expect(starts).toBe(1);
  expect(replay(one, five)).toMatchObject({ inUs: 6 });
  expect(starts).toBe(2);
});
