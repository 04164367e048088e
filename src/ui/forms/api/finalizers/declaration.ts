import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'finalizers',
  place: 'kube-apiserver',
  summary: "An object's finalizers, their controller and the wait",
  appliesTo: ['*/*'],
  options: ['hide:locks', 'hide:request', 'hide:output', 'with:command=TEXT'],
  keyFor: ({ key, object }) =>
    Boolean(object?.metadata.deletionTimestamp && object.metadata.finalizers?.length) && key,
});

export type Reading = ReadingOf<typeof declaration>;
