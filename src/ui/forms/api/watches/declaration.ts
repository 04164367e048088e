import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'watches',
  place: 'kube-apiserver',
  summary: "An object's changes, through the watch cache to each informer",
  appliesTo: ['*/*'],
  alsoDraws: 'A watcher',
  options: ['hide:watches', 'hide:filters', 'hide:copies'],
  conclusions: ['hide:watches'],
  isUnlisted: true,
});

export type Reading = ReadingOf<typeof declaration>;
