import { expect, test } from 'vitest';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { withImpliedSubjects } from './implied-subjects.ts';

const { trace } = openStoryHarness(42, 'standard');

test.each<readonly [string, string]>([
  ['clients pods/default/web', 'entrance:stream'],
  ['service nodes/node-1', 'entrance:stream'],
  ['cloud-load-balancer', 'entrance:stream'],
  ['entrance:stream ingress', 'routing:ingress'],
  ['entrance:layer-7', 'entrance:layer-7 with:layers'],
  ['clients dropped-packets', 'connection:clients'],
  ['pods/default/web', ''],
  ['clients control-plane', ''],
  ['clients packet:route', ''],
  ['clients motion', ''],
  ['clients time:pods/default/web', ''],
  ['clients components:cluster', ''],
])('%s implies "%s"', (named, implied) => {
  expect(withImpliedSubjects(trace, trace.frontierUs, named.split(' ')).join(' ')).toBe(
    `${implied} ${named}`.trim(),
  );
});
