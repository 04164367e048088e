import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'conflict',
  place: 'kube-apiserver',
  summary: "Two terminals' applied copies beside the record, and the version check",
  appliesTo: ['*/*'],
  options: ['hide:verdict', 'hide:request', 'with:editors=A,B'],
  conclusions: ['hide:verdict'],
  isUnlisted: true,
});

export type Reading = ReadingOf<typeof declaration>;
