import { expect, test } from 'vitest';
import { clusterOf, node, pod } from '../../testing/objects.ts';
import { podInfoOf } from '../pod-info.ts';
import { imageLocality } from './image-locality.ts';

test('an image volume adds to the score, but not to the number of containers', () => {
  const status = { images: [{ names: ['model:latest'], sizeBytes: 512 * 2 ** 20 }] };
  const { snapshot } = clusterOf({ ...node('a'), status });
  const info = podInfoOf(pod('web', '1', { volumes: [{ name: 'model', image: { reference: 'model' } }] }));
  const scorer = imageLocality.prepare(info, snapshot, snapshot.nodes);
  expect(snapshot.nodes.map((one) => scorer?.score(one))).toEqual([50]);
});
