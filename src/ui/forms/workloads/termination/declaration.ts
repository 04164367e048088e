import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'termination',
  place: 'kubelet',
  summary: "A Pod's shutdown racing the removal of its endpoint, under traffic",
  appliesTo: ['pods/*', 'clients'],
  options: ['hide:pods', 'with:preStop'],
  isUnlisted: true,
});

export type Reading = ReadingOf<typeof declaration>;
