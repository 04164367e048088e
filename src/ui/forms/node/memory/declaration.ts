import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'memory',
  place: 'kubelet',
  summary:
    "Each container's usage against its request and limit. `with:next` draws a Pod that is yet to be created, and `with:worst-case` how far an app could grow.",
  appliesTo: ['nodes/*'],
  options: ['with:growth', 'with:worst-case=APP', 'with:next=NAME,NEED,REQUEST,LIMIT'],
  keyFor: ({ node }) => node && `nodes/${node}`,
});

export type Reading = ReadingOf<typeof declaration>;
