import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'components',
  place: 'control-plane',
  summary:
    'Every component around kube-apiserver, running or stopped, and the clients while they send. `with:pending` supposes a Pod without a node.',
  appliesTo: ['cluster'],
  alsoDraws: 'A workload, Pods',
  options: ['hide:roles', 'with:command=TEXT', 'with:pending'],
  isUnlisted: true,
});

export type Reading = ReadingOf<typeof declaration>;
