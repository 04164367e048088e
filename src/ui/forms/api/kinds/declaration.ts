import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'kinds',
  place: 'kube-apiserver',
  summary: 'The served kinds, the CRD and one custom resource',
  appliesTo: ['RESOURCE'],
  alsoDraws: 'A custom resource',
  options: [
    'hide:request',
    'hide:output',
    'with:command=TEXT',
    'with:operator',
    'with:deleted',
    'with:missing=KIND',
    'with:pods',
    'with:services',
    'with:deployments.apps',
  ],
  keyFor: ({ key }) => key.startsWith('customresourcedefinitions.') && key.split('/')[1],
  formerNames: [[/^operator$/, 'kinds:', 'with:operator']],
});

export type Reading = ReadingOf<typeof declaration>;
