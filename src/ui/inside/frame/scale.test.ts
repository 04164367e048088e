import { expect, it } from 'vitest';
import { xrayScale } from './scale.ts';

it('gives a 1080p projector the layout of a 720p one, half as large again', () => {
  expect(xrayScale('presenting', 1280, 502)).toBe(1);
  expect(xrayScale('presenting', 1920, 753)).toBe(1.5);
});

it('enlarges less when a question takes part of the width', () => {
  expect(xrayScale('presenting', 1200, 753)).toBe(1.3);
});

it('never shrinks a view', () => {
  expect(xrayScale('normal', 390, 300)).toBe(1);
});

it('stays close to the size of the surrounding page outside Present', () => {
  expect(xrayScale('normal', 3840, 2000)).toBe(1.25);
});
