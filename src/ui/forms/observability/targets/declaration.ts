import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'targets',
  place: 'prometheus',
  summary: 'Its selectors, the generated job, and the targets with their `up` samples',
  appliesTo: ['servicemonitors.*'],
  options: [
    'hide:targets',
    'with:label',
    'with:alert',
    'with:order',
    'reached:objects',
    'reached:service',
    'reached:secret',
  ],
  conclusions: ['hide:targets'],
});

export type Reading = ReadingOf<typeof declaration>;
