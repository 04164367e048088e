import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'pod',
  place: 'pod',
  summary: 'Its containers in starting order, what they share, and when each has run',
  appliesTo: ['pods/*'],
  alsoDraws: "A restarted Pod's replacement",
  options: [
    'hide:states',
    'hide:policy',
    'hide:restarts',
    'hide:restarter',
    'with:localhost',
    'with:restarts',
    'with:duration',
  ],
  conclusions: ['hide:restarter'],
  keyFor: ({ key, pod }) => pod?.spec.nodeName !== undefined && key,
});

export type Reading = ReadingOf<typeof declaration>;
