import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'controller',
  place: 'pod',
  summary: "A loaded controller's watch, cache, queue, `reconcile` and write",
  appliesTo: ['NAME'],
  options: ['with:line=N', 'reached:queue', 'reached:worker'],
  keyFor: ({ key, pod }) => pod?.metadata.namespace === 'orrery-extensions' && key,
});

export type Reading = ReadingOf<typeof declaration>;
