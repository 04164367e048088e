import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'dashboard',
  place: 'dashboard',
  summary: "The latest click, through Headlamp to kube-apiserver's checks",
  appliesTo: ['browser'],
  alsoDraws: 'Pods, `kubectl`',
  options: ['hide:click', 'hide:verdict', 'hide:checks', 'with:delete', 'with:kubectl'],
  conclusions: ['hide:verdict'],
  keyFor: ({ key, addOn }) => (key === 'browser' || addOn === 'dashboard') && 'browser',
});

export type Reading = ReadingOf<typeof declaration>;
