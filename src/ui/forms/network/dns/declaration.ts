import { lookupAt } from '../../../trace/traffic/dns-lookup.ts';
import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'dns',
  place: 'coredns',
  summary: "The Pod's latest lookup, name by name. `with:name` is the next one.",
  appliesTo: ['pods/*'],
  alsoDraws: 'Other client Pods, a Service',
  options: ['hide:lookup', 'with:name=NAME'],
  conclusions: ['hide:lookup'],
  keyFor: ({ trace, us, key, pod }) => Boolean(pod && lookupAt(trace, us, key)?.name) && key,
});

export type Reading = ReadingOf<typeof declaration>;
