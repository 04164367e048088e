import { describe, expect, it } from 'vitest';
import { AppendList } from '../collections/append-list.ts';
import { SmallMap } from '../collections/small-map.ts';
import { SortedMap } from '../collections/sorted-map.ts';
import { decodeGraph } from './decode.ts';
import { encodeGraph } from './encode.ts';
import { checksumOf, GraphError } from './format.ts';
import { named } from './named-values.ts';

const copyOf = <T>(value: T): T => decodeGraph(structuredClone(encodeGraph(value))) as T;

describe('an encoded graph', () => {
  it('keeps every kind of plain value', () => {
    const value = {
      literals: [undefined, null, true, false],
      numbers: [
        0,
        -0,
        127,
        128,
        -1,
        0.1,
        2 ** 50 - 1,
        2 ** 50,
        2 ** 53,
        Number.NaN,
        Number.POSITIVE_INFINITY,
      ],
      strings: ['', '节点', '\ud800'],
      sparse: Object.assign([], { 2: 'last' }),
      map: new Map<unknown, unknown>([[1, { a: undefined }]]),
      set: new Set(['b', 'a']),
      binary: [Uint8Array.of(1, 2, 3).subarray(1), Int32Array.of(-1), Float64Array.of(0.5)],
    };
    expect(copyOf(value)).toStrictEqual(value);
  });

  it('keeps the order of keys, and treats __proto__ as a key', () => {
    const text = '{"b":1,"__proto__":{"polluted":true},"a":2}';
    const copy = copyOf(JSON.parse(text) as object);
    expect(JSON.stringify(copy)).toBe(text);
    expect('polluted' in copy).toBe(false);
  });

  it('stores a shared object once, also inside collections', () => {
    const pod = { name: 'web' };
    const copy = copyOf({
      pod,
      equal: { ...pod },
      sorted: SortedMap.from([['web', pod]]),
      small: SmallMap.from([['web', pod]]),
    });
    expect(copy.sorted.get('web')).toBe(copy.pod);
    expect(copy.small.get('web')).toBe(copy.pod);
    expect(copy.equal).not.toBe(copy.pod);
  });

  it('keeps the versions of a persistent list independent', () => {
    const short = AppendList.empty<string>().append('a');
    const copy = copyOf({ short, long: short.append('b') });
    expect([[...copy.short.append('c')], [...copy.long]]).toEqual([
      ['a', 'c'],
      ['a', 'b'],
    ]);
  });

  it('refers to named values instead of copying them', () => {
    const none = named('test/none', {});
    const key = named('test/key', Symbol('key'));
    const copy = copyOf({ [key]: none });
    expect(copy[key]).toBe(none);
  });

  it('refuses what it could not restore', () => {
    const cycle: unknown[] = [];
    cycle.push(cycle);
    for (const value of [() => 1, Symbol('x'), 1n, /x/, new WeakMap(), { [Symbol('x')]: 1 }, cycle])
      expect(() => encodeGraph([value])).toThrow(GraphError);
    expect(() => encodeGraph([[], [], []], 2)).toThrow('more than 2 objects');
  });

  it('detects damage and unknown names', () => {
    const graph = encodeGraph({ replicas: 3 });
    expect(() => decodeGraph({ ...graph, bytes: graph.bytes.with(3, 99) })).toThrow('checksum');
    const strings = graph.strings.replace('Object', 'Unknown');
    expect(() => decodeGraph({ ...graph, strings, checksum: checksumOf(graph.bytes, strings) })).toThrow(
      'no value is named "Unknown"',
    );
  });
});
