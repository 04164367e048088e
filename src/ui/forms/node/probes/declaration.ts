import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'probes',
  place: 'kubelet',
  summary:
    "Each probe's recent results; for a Service, also its endpoints and requests. `with:pod` and `with:path` show a coming liveness probe instead.",
  appliesTo: ['pods/*', 'services/*'],
  alsoDraws: 'Further Pods',
  options: ['hide:restarts', 'hide:healthy', 'with:pod=NAME', 'with:path=PATH'],
  conclusions: ['hide:restarts'],
  keyFor: ({ key, pod }) =>
    (key.startsWith('services/') ||
      pod?.spec.containers.some((one) => one.readinessProbe ?? one.livenessProbe)) &&
    key,
});

export type Reading = ReadingOf<typeof declaration>;
