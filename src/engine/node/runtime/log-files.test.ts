import { describe, expect, it } from 'vitest';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { utf8Bytes, utf8Size } from '../../../base/encoding/utf8.ts';
import type { CriLogLine } from '../../wires/cri.ts';
import { createLogFiles, type LogFiles, readLines, rotated, sizeOfFile, withLines } from './log-files.ts';

const EPOCH = 1_767_603_600;
const line = (text: string, atUs = 1_500_000): CriLogLine => ({ atUs, stream: 'stdout', text });
const newest = (log: LogFiles) => log.files.at(-1) as LogFiles['files'][number];

/** A file from an offset on, read in pieces of a few bytes. */
function readAll(log: LogFiles, inode: number, maxInBytes: number, from = 0): string {
  let text = '';
  for (let offset = from; ;) {
    const read = readLines(log, inode, offset, maxInBytes, () => EPOCH);
    if (read === undefined) throw new Error(`no file ${inode}`);
    text += read.text;
    offset = read.offset;
    if (read.isAtEnd) return text;
  }
}

describe('log files of a container', () => {
  it('have the format of CRI, with long lines in pieces', () => {
    const log = withLines(createLogFiles('c', []), [line('héllo'), line('x'.repeat(16_385))]);
    const text = readAll(log, newest(log).inode, 1);
    expect(text.split('\n').map((one) => one.slice(0, 42))).toEqual([
      '2026-01-05T09:00:01.500000Z stdout F héllo',
      `2026-01-05T09:00:01.500000Z stdout P ${'x'.repeat(5)}`,
      '2026-01-05T09:00:01.500000Z stdout F x',
      '',
    ]);
    expect(sizeOfFile(log, newest(log))).toBe(utf8Bytes(text).length);
  });

  it('are compressed and removed as they get older; the newest two can be read', () => {
    let log = createLogFiles('c', []);
    const gone: number[] = [];
    for (let i = 0; i < 7; i += 1) {
      log = withLines(log, [line(`turn ${i}`), line('more')]);
      const step = rotated(log, `2026010${i}`, 5);
      log = step.log;
      gone.push(...step.gone.map(({ lineCount }) => lineCount));
    }
    expect(log.files.map(({ suffix }) => suffix)).toEqual([
      '.20260103.gz',
      '.20260104.gz',
      '.20260105.gz',
      '.20260106',
      '',
    ]);
    expect(gone).toEqual([2, 2, 2, 2, 2, 2]);
    const inodes = log.files.map(({ inode }) => inode);
    expect(new Set(inodes).size).toBe(5);
    expect(readLines(log, inodes[2] as number, 0, 100, () => EPOCH)).toBeUndefined();
    expect(readAll(log, inodes[3] as number, 1000)).toContain('turn 6');
    expect(readAll(log, inodes[4] as number, 1000)).toBe('');
  });

  it('give whoever reads on from any place the same lines, whatever is written and renamed meanwhile', () => {
    const random = new WordStream(Int32Array.from(streamSeed(7, 'logs')), 0);
    for (let run = 0; run < 60; run += 1) {
      let log = createLogFiles(`c${run}`, []);
      const written: string[] = [];
      let got = '';
      let offset = 0;
      let inode = newest(log).inode;
      let turns = 0;
      for (let step = 0; step < 40; step += 1) {
        const text = `${step} ${'é€😀x'.repeat(random.between(0, 6))}`;
        log = withLines(log, [line(text)]);
        written.push(text);
        if (random.next() < 0.5) {
          const read = readLines(log, inode, offset, random.between(1, 300), () => EPOCH);
          got += read?.text ?? '';
          offset = read?.offset ?? offset;
        }
        // Only once: what is compressed cannot be read any more.
        if (turns === 0 && random.next() < 0.05) {
          turns = 1;
          log = rotated(log, 'a', 5).log;
        }
      }
      got += readAll(log, inode, 200, offset);
      if (turns === 1) {
        inode = newest(log).inode;
        got += readAll(log, inode, 200);
      }
      const texts = got.split('\n').slice(0, -1);
      expect(texts.map((one) => one.slice(37))).toEqual(written);
    }
  });
});

it('counts bytes as UTF-8 has them', () => {
  for (const text of ['', 'abc', 'é', '€', '😀', 'a😀é€b'])
    expect(utf8Size(text)).toBe(utf8Bytes(text).length);
});
