import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'rollout',
  place: 'kube-controller-manager',
  summary: 'Old and new Pods over time, between `maxSurge` and `maxUnavailable`',
  appliesTo: ['deployments.apps/*'],
  options: ['hide:limits', 'with:next=IMAGE', 'with:broken'],
  conclusions: ['hide:limits'],
});

export type Reading = ReadingOf<typeof declaration>;
