import { describe, expect, it } from 'vitest';
import { WordStream, streamSeed } from '../../../base/hashing/random-stream.ts';
import { type Box, bestSheetPosition } from './sheet-position.ts';

const SIZE = { width: 300, height: 120 };
const meet = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

describe('the place of a sheet on the map', () => {
  it('is free if there is a free one, and the nearest of these', () => {
    const subject = { x: 800, y: 270, width: 460, height: 120 };
    const above = { x: 800, y: 130, width: 460, height: 120 };
    const at = bestSheetPosition(SIZE, {
      room: { width: 1366, height: 460 },
      subject,
      cards: [above],
      controls: [],
      wires: [],
    });
    const sheet = { ...at, ...SIZE };
    expect(meet(sheet, subject) || meet(sheet, above)).toBe(false);
    expect(at.x + SIZE.width).toBeGreaterThan(760);
  });

  it('keeps off the wires where it can', () => {
    const wires = Array.from({ length: 20 }, (_, i) => ({ x: 600 + i * 10, y: 200 }));
    const subject = { x: 800, y: 150, width: 100, height: 100 };
    const at = bestSheetPosition(SIZE, {
      room: { width: 1000, height: 460 },
      subject,
      cards: [],
      controls: [],
      wires,
    });
    expect(wires.some(({ x, y }) => meet({ ...at, ...SIZE }, { x, y, width: 1, height: 1 }))).toBe(false);
  });

  it('never covers its subject while there is any room beside it, and stays on the map', () => {
    const roll = new WordStream(new Int32Array(streamSeed(5, 'places')), 0);
    for (let round = 0; round < 200; round += 1) {
      const room = { width: roll.between(700, 1900), height: roll.between(400, 900) };
      const boxOf = (): Box => {
        const [width, height] = [roll.between(60, 300), roll.between(40, 120)];
        const [x, y] = [roll.between(0, room.width - width), roll.between(0, room.height - height)];
        return { x, y, width, height };
      };
      const subject = boxOf();
      const cards = Array.from({ length: roll.between(0, 12) }, boxOf);
      const at = bestSheetPosition(SIZE, { room, subject, cards, controls: [], wires: [] });
      expect(meet({ ...at, ...SIZE }, subject), JSON.stringify({ room, subject, cards })).toBe(false);
      expect(at.x + SIZE.width).toBeLessThanOrEqual(room.width);
      expect(at.y + SIZE.height).toBeLessThanOrEqual(room.height);
    }
  });

  it('has an answer on a map smaller than the sheet', () => {
    const around = { room: { width: 200, height: 80 }, subject: null, cards: [], controls: [], wires: [] };
    expect(bestSheetPosition(SIZE, around)).toEqual({ x: 12, y: 12 });
  });
});
