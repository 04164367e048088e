import { expect, test } from 'vitest';
import type { HopEvent } from '../../../protocol/trace.ts';
import { GLOW_IN_US } from '../../playback/live-clock.ts';
import { buildGraph, laneOfHop } from '../graph/model.ts';
import { fixtureRoster } from '../testing/fixture-roster.ts';
import { wireGlowsAt } from './wire-glow.ts';

const graph = buildGraph({ ...fixtureRoster(3, 3), form: 'story', etcdEndpoints: [] });
const request: HopEvent = {
  kind: 'hop',
  id: 1,
  cause: 0,
  background: false,
  atUs: 1_000,
  dueAtUs: 1_200,
  from: 'kubectl',
  to: 'kube-apiserver/cp-1',
  wire: 'http',
  verb: 'GET',
  label: '/api/v1/pods',
  role: 'request',
  exchange: 1,
  subject: '',
  sizeInBytes: 0,
};
const edge = laneOfHop(graph, request.from, request.to, request.wire)?.edge.id ?? '';

function strengthsOf(reducedMotion: boolean, speed = 1): readonly (number | undefined)[] {
  return [-1, 0, GLOW_IN_US / 2, GLOW_IN_US].map((ageInUs) => {
    const glows = wireGlowsAt([request], graph, request.atUs + ageInUs * speed, { speed, reducedMotion });
    return glows.get(edge)?.strength;
  });
}

test.each([1, 10])(
  'a wire glows from the message on and fades in the same real time at speed %i',
  (speed) => {
    expect(strengthsOf(false, speed)).toEqual([undefined, 1, 0.75, undefined]);
  },
);

test('with reduced motion, a wire lights up steadily', () => {
  expect(strengthsOf(true)).toEqual([undefined, 1, 1, undefined]);
});
