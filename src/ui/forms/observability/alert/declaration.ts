import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'alert',
  place: 'prometheus',
  summary:
    "One target's scrapes, and the alert that they lead to. `with:push` and `with:send` ask about that arrow.",
  appliesTo: ['kubelet/*', 'pods/*'],
  options: [
    'hide:scrape',
    'hide:alert',
    'with:push',
    'with:send',
    'reached:request',
    'reached:response',
    'reached:sample',
    'reached:rule',
  ],
  conclusions: ['hide:alert'],
  keyFor: ({ node }) => node && `kubelet/${node}`,
});

export type Reading = ReadingOf<typeof declaration>;
