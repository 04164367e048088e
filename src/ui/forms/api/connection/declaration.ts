import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'connection',
  place: 'kubectl',
  summary:
    'For `kubectl`, its latest request and the response, with the parts of the path named. For `clients`, the requests from outside, with what the app logs and what the clients see.',
  appliesTo: ['kubectl', 'clients'],
  alsoDraws: 'An object, Pods, `control-plane`',
  options: [
    'hide:path',
    'hide:request',
    'with:command=TEXT',
    'with:kubeconfig',
    'with:writers',
    'with:missing=KIND,KIND',
    'with:first',
    'with:new',
  ],
  keyFor: ({ key }) => /^(?:kubectl|kube-apiserver|load-balancer)/.test(key) && 'kubectl',
  formerNames: [[/^kubectl:request$/, 'connection:kubectl']],
});

export type Reading = ReadingOf<typeof declaration>;
