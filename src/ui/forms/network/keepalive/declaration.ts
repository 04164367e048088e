import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'keepalive',
  place: 'kernel',
  summary: 'One pipe for each connection',
  appliesTo: ['services/*'],
  options: ['hide:pods', 'hide:requests', 'with:conntrack'],
  isUnlisted: true,
});

export type Reading = ReadingOf<typeof declaration>;
