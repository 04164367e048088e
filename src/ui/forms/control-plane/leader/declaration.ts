import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'leader',
  place: 'control-plane',
  summary: 'The replicas, and their Lease with the time that it has left',
  appliesTo: ['kube-scheduler', 'kube-controller-manager'],
  alsoDraws: 'Pods',
  options: ['hide:time', 'hide:lease'],
  keyFor: ({ key }) => /^kube-(?:scheduler|controller-manager)/.exec(key)?.[0],
});

export type Reading = ReadingOf<typeof declaration>;
