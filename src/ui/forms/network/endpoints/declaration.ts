import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'endpoints',
  place: 'kernel',
  summary: "Its selector, the Pods' labels, the EndpointSlice, the rule and the requests",
  appliesTo: ['services/*'],
  options: ['hide:slice', 'hide:rules', 'hide:matches', 'hide:requests'],
});

export type Reading = ReadingOf<typeof declaration>;
