import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'processes',
  place: 'runtime',
  summary:
    "Its image, sandbox and processes, or with a security context, its user and directories. A setting's name marks it.",
  appliesTo: ['pods/*'],
  options: [
    'hide:kernel',
    'hide:states',
    'hide:capabilities',
    'with:pause',
    'with:isolation',
    'with:security',
    'with:image',
    'with:volume',
    'with:runAsUser',
    'with:runAsNonRoot',
    'with:readOnlyRootFilesystem',
    'with:fsGroup',
    'with:privileged',
    'with:allowPrivilegeEscalation',
    'with:capabilities.drop',
  ],
  conclusions: ['hide:kernel'],
});

export type Reading = ReadingOf<typeof declaration>;
