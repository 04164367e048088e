import { describe, expect, test } from 'vitest';
import { AppendList } from './append-list.ts';
import { streamSeed, WordStream } from '../hashing/random-stream.ts';

describe('the append list', () => {
  test('an old version may be continued, and nobody sees the other tail', () => {
    const base = AppendList.empty<string>(1).append('a').append('b');
    const one = base.append('c').append('d');
    const other = base.append('x');
    expect([...base]).toEqual(['a', 'b']);
    expect([...one]).toEqual(['a', 'b', 'c', 'd']);
    expect([...other]).toEqual(['a', 'b', 'x']);
    const cut = one.cutFrom(2);
    expect([...cut.append('z')]).toEqual(['a', 'z']);
    expect([...one]).toEqual(['a', 'b', 'c', 'd']);
  });

  test('positions stay when the front is dropped', () => {
    let list = AppendList.empty<number>(1);
    for (let i = 1; i <= 10; i += 1) list = list.append(i * i);
    const late = list.dropBefore(5);
    expect(late.at(4)).toBeUndefined();
    expect(late.at(5)).toBe(25);
    expect(late.end).toBe(11);
    expect(late.slice(8)).toEqual([64, 81, 100]);
    expect(late.search((n) => n >= 50)).toBe(8);
  });
});

test('every version holds what a plain list would, whichever of them goes on', () => {
  const roll = new WordStream(new Int32Array(streamSeed(7, 'append')), 0);
  const versions = [{ list: AppendList.empty<number>(3), first: 3, plain: [] as number[] }];
  for (let step = 0; step < 3000; step += 1) {
    const { list, first, plain } =
      roll.between(0, 9) === 0 ? roll.pick(versions) : (versions.at(-1) as (typeof versions)[number]);
    const act = roll.between(0, 19);
    const count = roll.between(0, plain.length);
    if (act === 0) versions.push({ list: list.cutFrom(first + count), first, plain: plain.slice(0, count) });
    else if (act === 1)
      versions.push({
        list: list.dropBefore(first + count),
        first: first + count,
        plain: plain.slice(count),
      });
    else versions.push({ list: list.append(step), first, plain: [...plain, step] });
  }
  for (const { list, first, plain } of versions) {
    const limit = plain[plain.length >> 1] ?? 0;
    expect([list.first, list.size, list.at(first - 1), [...list]]).toEqual([
      first,
      plain.length,
      undefined,
      plain,
    ]);
    expect(list.lastWhile((item) => item >= limit)).toEqual(plain.slice(plain.length >> 1));
    expect(list.search((item) => item >= limit)).toBe(first + (plain.length >> 1));
  }
});
