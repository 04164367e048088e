import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'gateway',
  place: 'ingress',
  summary: 'One route that attaches to its first listener or is rejected',
  appliesTo: ['gateways.*'],
  alsoDraws: 'An HTTPRoute',
  options: ['hide:class', 'hide:allowedRoutes', 'hide:requests', 'with:allowedRoutes', 'with:attachment'],
});

export type Reading = ReadingOf<typeof declaration>;
