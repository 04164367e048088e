import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { useWallProgress } from './use-wall-progress.ts';

/** A server render runs no effects, so this is the progress before any animation frame. */
function firstProgress(seconds: number | undefined): number {
  const Probe = (): number => useWallProgress(seconds, () => undefined);
  return Number(renderToStaticMarkup(createElement(Probe)));
}

test('a motion waits at its start until it has a duration', () => {
  expect(firstProgress(undefined)).toBe(0);
});

test('the render that starts a motion already shows its first frame', () => {
  expect(firstProgress(2)).toBeCloseTo(1 / 120, 6);
});

test('a motion that takes no time is at its end at once', () => {
  expect(firstProgress(0)).toBe(1);
});
