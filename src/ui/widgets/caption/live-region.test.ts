import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { announcePolitely } from './live-region.ts';

/** As much of an element as a line of the region needs. */
class Line {
  readonly dataset: Record<string, string> = {};
  textContent = '';
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('HTMLElement', Line);
  vi.stubGlobal('document', { createElement: () => new Line() });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Tells a new sentence four times a second for five seconds; answers those that were heard. */
function heard(gapInMs: number, silent: boolean): readonly string[] {
  const lines: string[] = [];
  const region = { append: (line: Line) => lines.push(line.textContent) } as unknown as Element;
  for (let i = 0; i < 20; i += 1) {
    const takeBack = announcePolitely(region, String(i), `sentence ${i}`, gapInMs, silent);
    vi.advanceTimersByTime(249);
    takeBack();
    vi.advanceTimersByTime(1);
  }
  return lines;
}

test('a screen reader hears every step, while it plays the newest sentence every two seconds, and at high speed nothing', () => {
  expect(heard(0, false)).toHaveLength(20);
  expect(heard(2_000, false)).toEqual(['sentence 0', 'sentence 8', 'sentence 16']);
  expect(heard(0, true)).toEqual([]);
});
