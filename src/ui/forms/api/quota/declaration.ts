import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'quota',
  place: 'kube-apiserver',
  summary: "A quota's slots at admission, and the controller that requests Pods",
  appliesTo: ['resourcequotas/*'],
  options: ['hide:missing', 'hide:events', 'hide:request', 'hide:output', 'with:command=TEXT'],
});

export type Reading = ReadingOf<typeof declaration>;
