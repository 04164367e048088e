import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'config',
  place: 'kubelet',
  summary: "A ConfigMap's value, and its file and variable over time",
  appliesTo: ['pods/*'],
  alsoDraws: 'Another Pod, a Secret',
  options: ['hide:file', 'hide:variable'],
  conclusions: ['hide:file', 'hide:variable'],
});

export type Reading = ReadingOf<typeof declaration>;
