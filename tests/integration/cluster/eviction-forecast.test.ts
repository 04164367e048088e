import { expect, test } from 'vitest';
import { faultImpactOf } from '../../../src/engine/inspect/fault-impact/fault-impact.ts';
import { createTimeline, createWorld } from '../../../src/engine/world/world.ts';

const SECOND = 1_000_000;
const OFF_AT_US = 14 * SECOND;

/** Switches off node-1 of ten and then more nodes, and returns the forecast about them at a later time. */
function forecasterFor(nodesOff: number, gapInS = 0): (laterInS: number) => Record<string, unknown> {
  const timeline = createTimeline(createWorld('nodes-10', 42));
  for (let n = 1; n <= nodesOff; n += 1) {
    const atUs = OFF_AT_US + (n === 1 ? 0 : gapInS * SECOND);
    timeline.run(atUs);
    timeline.act(atUs, { kind: 'fault', fault: { kind: 'power-off', machine: `node-${n}` } });
  }
  return (laterInS) =>
    Object.fromEntries(
      timeline
        .at(OFF_AT_US + laterInS * SECOND, faultImpactOf)
        .filter(({ code }) => /not-ready|eviction/.test(code))
        .map(({ code, params }) => [code, params['n']]),
    );
}

test('with five of ten nodes off, the forecast promises eviction', () => {
  const forecast = forecasterFor(5);
  expect(forecast(1)).toEqual({ 'blast.not-ready': 5 });
  expect(forecast(150)).toEqual({ 'blast.not-ready-by-now': 5 });
});

test('with six of ten nodes off, the zone stops evicting', () => {
  const forecast = forecasterFor(6);
  expect(forecast(1)).toEqual({ 'blast.not-ready-only': 6, 'blast.eviction-stopped': 6 });
  expect(forecast(150)).toEqual({ 'blast.eviction-stopped': 6 });
});

test('a node that was tainted before the zone reached its limit is still evicted', () => {
  const forecast = forecasterFor(6, 80);
  expect(forecast(200)).toEqual({ 'blast.not-ready-by-now': 1, 'blast.eviction-stopped': 5 });
});
