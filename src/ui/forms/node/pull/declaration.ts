import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'pull',
  place: 'runtime',
  summary: "Each node's image pulls, the registry and the back-off",
  appliesTo: ['pods/*', '*.apps/*'],
  alsoDraws: 'Pods',
  options: [
    'hide:caller',
    'hide:time',
    'hide:states',
    'hide:ready',
    'with:event',
    'with:ready',
    'with:updated',
    'with:tag=TAG',
  ],
  conclusions: ['hide:time'],
  keyFor: ({ key, pod }) =>
    pod?.status?.containerStatuses?.some(({ state }) => state?.waiting?.reason?.includes('ImagePull')) && key,
  formerSubjects: [[/^with:tag:(.+)/, 'with:tag=$1']],
});

export type Reading = ReadingOf<typeof declaration>;
