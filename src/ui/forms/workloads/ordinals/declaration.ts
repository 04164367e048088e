import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'ordinals',
  place: 'kube-controller-manager',
  summary: 'Three ordinals, each with its Pod, claim and volume',
  appliesTo: ['statefulsets.apps/*'],
  alsoDraws: 'Pods',
  options: ['hide:replacement', 'with:next'],
  conclusions: ['hide:replacement'],
});

export type Reading = ReadingOf<typeof declaration>;
