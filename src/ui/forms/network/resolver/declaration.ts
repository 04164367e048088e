import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'resolver',
  place: 'coredns',
  summary: "A name's dots against `ndots`, and each name that was tried. `with:name` is the next lookup.",
  appliesTo: ['pods/*'],
  options: ['hide:lookup', 'with:name=NAME'],
  conclusions: ['hide:lookup'],
  isUnlisted: true,
});

export type Reading = ReadingOf<typeof declaration>;
