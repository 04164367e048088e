import { expect, test } from 'vitest';
import { omitsKubectl } from './shell-commands.ts';

test.each([
  ['kustomize', true],
  ['kustomize overlays/prod', true],
  ['kustomize build/prod', true],
  ['kustomize build .', false],
  ['kustomize build', false],
  ['kustomize edit set namespace shop', false],
])('"%s" is a kubectl command: %s', (line, isKubectl) => {
  expect(omitsKubectl(line)).toBe(isKubectl);
});
