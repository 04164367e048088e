import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'stream',
  place: 'kubelet',
  summary: "The latest `logs` or `exec` call, through the kubelet's port",
  appliesTo: ['pods/*'],
  options: ['hide:call', 'hide:states', 'reached:request', 'reached:response'],
  isUnlisted: true,
});

export type Reading = ReadingOf<typeof declaration>;
