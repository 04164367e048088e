import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'memory',
  place: 'kubelet',
  summary:
    "Each container's usage against its request and limit. `with:next` draws a Pod that is yet to be created.",
  appliesTo: ['nodes/*'],
  options: ['with:growth', 'with:next=NAME,NEED,REQUEST,LIMIT'],
  keyFor: ({ node }) => node && `nodes/${node}`,
});

export type Reading = ReadingOf<typeof declaration>;
