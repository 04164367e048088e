import { expect, test } from 'vitest';
import { STREAM_WORDS, streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { isIn } from './mvcc/store.ts';
import type { Watch } from './types.ts';
import { watchesOf } from './watch-ranges.ts';

test('a key is heard of by exactly those watches whose range holds it, however ranges overlap', () => {
  const words = new Int32Array(STREAM_WORDS);
  words.set(streamSeed(11, 'ranges'), 0);
  const stream = new WordStream(words, 0);
  const below = (limit: number) => Math.floor(stream.next() * limit);
  const word = () => Array.from({ length: 1 + below(3) }, () => 'abcd'[below(4)]).join('');
  for (let round = 0; round < 200; round += 1) {
    const watches = new Map<string, Watch>();
    for (let id = 0; id < 12; id += 1) {
      const end = ['', '\0', word()][below(3)] as string;
      watches.set(`${id}`, {
        id,
        key: word(),
        end,
        nextRevision: 1,
        from: 'a',
        exchange: 0,
        background: false,
        subject: '',
      });
    }
    const key = word();
    const all = [...watches.values()].filter((watch) => isIn(key, watch.key, watch.end)).map(({ id }) => id);
    const found = watchesOf(watches, key).map(({ id }) => id);
    expect([...found].sort((a, b) => a - b)).toEqual(all);
  }
});
