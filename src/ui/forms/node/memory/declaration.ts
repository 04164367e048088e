import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'memory',
  place: 'kubelet',
  summary:
    "Each container's usage against its request and limit. `with:next` draws a Pod that is yet to be created, `with:worst-case` how far an app could grow, `with:needs` what a container needs beyond its limit, and `with:excess` its usage above its request. `with:folded-crashes` folds OOMKilled containers to their status.",
  appliesTo: ['nodes/*'],
  options: [
    'with:growth',
    'with:needs',
    'with:excess',
    'with:folded-crashes',
    'with:worst-case=APP',
    'with:next=NAME,NEED,REQUEST,LIMIT',
  ],
  keyFor: ({ node }) => node && `nodes/${node}`,
});

export type Reading = ReadingOf<typeof declaration>;
