import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'ports',
  place: 'kernel',
  summary: "The rule of its first port, the Pods' ports, and the latest attempts",
  appliesTo: ['services/*'],
  alsoDraws: 'A client Pod, the EndpointSlice',
  options: [
    'hide:targetPort',
    'hide:addresses',
    'hide:rules',
    'hide:endpoints',
    'with:containerPort',
    'with:default',
    'with:ping',
  ],
});

export type Reading = ReadingOf<typeof declaration>;
