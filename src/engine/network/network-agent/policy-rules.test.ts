import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { contains, parseCidr, parseIp } from '../../../kube/notation/ip-address.ts';
import { without } from './policy-rules.ts';

const isIn = (range: string, ip: string) => {
  const [cidr, address] = [parseCidr(range), parseIp(ip)];
  return cidr !== undefined && address !== undefined && contains(cidr, address);
};

test('a block without its holes holds every address of the block that is in none of them', () => {
  const words = new Int32Array(streamSeed(3, 'holes'));
  const random = new WordStream(words, 0);
  const block = '10.244.0.0/16';
  for (let round = 0; round < 40; round += 1) {
    const holes = Array.from({ length: random.between(0, 4) }, () => {
      const bits = random.between(17, 32);
      const host = random.between(0, 65_535);
      const base = host - (host % 2 ** (32 - bits));
      return `10.244.${base >> 8}.${base & 255}/${bits}`;
    });
    const parts = without(block, holes);
    for (let i = 0; i < 60; i += 1) {
      const ip = `10.244.${random.between(0, 255)}.${random.between(0, 255)}`;
      const count = parts.filter((part) => isIn(part, ip)).length;
      expect(count).toBe(holes.some((hole) => isIn(hole, ip)) ? 0 : 1);
    }
  }
  expect(without(block, [])).toEqual([block]);
  expect(without(block, ['10.0.0.0/8'])).toEqual([]);
});
