import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'static',
  place: 'kubelet',
  summary:
    'Manifest files, their containers and mirror Pods. `with:flag` marks a flag such as `--secure-port`.',
  appliesTo: ['NODE'],
  alsoDraws: 'A mirror Pod',
  options: ['hide:files', 'hide:starter', 'with:command', 'with:flag=FLAG'],
  keyFor: ({ node }) => node,
  formerNames: [[/^static-pods:(.*)/, 'static:$1']],
  formerSubjects: [[/^with:(--.+)/, 'with:flag=$1']],
});

export type Reading = ReadingOf<typeof declaration>;
