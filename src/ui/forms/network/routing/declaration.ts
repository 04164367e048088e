import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'routing',
  place: 'ingress',
  summary:
    'The matched rule, and how its backends share the requests. `with:host` is a coming request and `with:weight` a coming canary; the last four options mark a field.',
  appliesTo: ['ingress'],
  alsoDraws: 'Ingresses, Pods',
  options: [
    'hide:controller',
    'hide:requests',
    'with:layers',
    'with:rules',
    'with:host=HOST',
    'with:weight=N',
    'with:ADDRESS',
    'with:Service',
    'with:host',
    'with:canary-weight',
  ],
  keyFor: ({ key, addOn }) => (addOn === 'ingress' || /^(?:ingresses|httproutes)\./.test(key)) && 'ingress',
  formerNames: [
    [/^entrance:split$/, 'routing:ingress'],
    [/^entrance:layer-7$/, 'routing:ingress', 'with:layers'],
  ],
});

export type Reading = ReadingOf<typeof declaration>;
