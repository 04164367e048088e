import { expect, test } from 'vitest';
import { type ImageReference, parseImageReference } from '../../../kube/notation/image-reference.ts';
import { catalogued } from './images.ts';
import { programOfArguments } from './programs.ts';

const started = (image: string | null) =>
  programOfArguments(
    ['/bin/operator'],
    image === null ? undefined : catalogued(parseImageReference(image) as ImageReference),
    new Map(),
  );

test('an operator is the one of Prometheus only in its own image', () => {
  expect(started('quay.io/prometheus-operator/prometheus-operator')).toMatchObject({
    whole: { kind: 'prometheus-operator' },
  });
  expect(started(null)).not.toHaveProperty('whole');
});
