import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'access',
  place: 'kube-apiserver',
  summary: "Its token, binding and permissions, with the dashboard's latest request",
  appliesTo: ['serviceaccounts/*'],
  options: [
    'hide:rules',
    'hide:uid',
    'hide:request',
    'with:command=TEXT',
    'with:codes',
    'with:failures',
    'with:namespace=NAME',
  ],
});

export type Reading = ReadingOf<typeof declaration>;
