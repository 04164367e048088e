import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'jobs',
  place: 'kube-controller-manager',
  summary: 'Attempts or scheduled runs on a time axis',
  appliesTo: ['jobs.batch/*', 'cronjobs.batch/*'],
  alsoDraws: 'A second Job',
  options: ['hide:retries', 'hide:pods', 'hide:history', 'hide:policy', 'with:logs'],
});

export type Reading = ReadingOf<typeof declaration>;
