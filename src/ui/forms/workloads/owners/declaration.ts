import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'owners',
  place: 'kube-controller-manager',
  summary: 'Its two newest ReplicaSets and their Pods',
  appliesTo: ['deployments.apps/*'],
  options: ['hide:roles', 'hide:owners'],
});

export type Reading = ReadingOf<typeof declaration>;
