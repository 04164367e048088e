import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'admission',
  place: 'kube-apiserver',
  summary: 'The latest webhook call and its result. `with:pod` and `with:sidecar` ask about a coming Pod.',
  appliesTo: ['mutatingwebhookconfigurations.*', 'validatingwebhookconfigurations.*'],
  options: [
    'hide:configuration',
    'hide:policy',
    'hide:output',
    'with:command=TEXT',
    'with:code',
    'with:pod=NAME',
    'with:sidecar=NAME',
    'reached:call',
    'reached:reply',
  ],
  formerNames: [
    [/^webhook:(call|reply)$/, 'admission:', 'reached:$1'],
    [/^webhook:/, 'admission:'],
  ],
});

export type Reading = ReadingOf<typeof declaration>;
