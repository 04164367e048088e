import { expect, test } from 'vitest';
import { SLIDER_MAX, sliderPositionOf, speedAtSliderPosition, speedStep } from './speed.ts';

test('the scale goes from a thousandth to a hundredfold, with the usual speed in the middle', () => {
  expect(speedAtSliderPosition(-SLIDER_MAX)).toBe(0.001);
  expect(speedAtSliderPosition(0)).toBe(1);
  expect(speedAtSliderPosition(SLIDER_MAX)).toBe(100);
  expect(speedAtSliderPosition(SLIDER_MAX / 2)).toBe(10);
});

test('every place of the scale is found again from its speed, and each is faster than the one before', () => {
  let before = 0;
  for (let place = -SLIDER_MAX; place <= SLIDER_MAX; place += 1) {
    const speed = speedAtSliderPosition(place);
    expect(sliderPositionOf(speed)).toBe(place);
    expect(speed).toBeGreaterThan(before);
    before = speed;
  }
});

test('steps by key stay within the scale', () => {
  expect(speedStep(100, 1)).toBe(100);
  expect(speedStep(0.001, -1)).toBe(0.001);
  expect(speedStep(speedStep(1, 1), -1)).toBe(1);
});
