import { declareForm, type ReadingOf } from '../../declare.ts';
import { PLACEMENT_OPTIONS } from '../options.ts';

export const declaration = declareForm({
  name: 'budget',
  place: 'kube-apiserver',
  summary: 'Ready Pods against the required count, beside the latest drain',
  appliesTo: ['poddisruptionbudgets.*'],
  alsoDraws: 'A node',
  options: ['hide:allowed', ...PLACEMENT_OPTIONS],
  conclusions: ['hide:allowed'],
});

export type Reading = ReadingOf<typeof declaration>;
