import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'app',
  place: 'etcd',
  summary:
    "A file's objects and their Pods on the map. The step's field [`app`](lesson-format.md#your-app) opens it.",
  appliesTo: ['FILE'],
  options: [],
  isUnlisted: true,
  isMap: true,
});

export type Reading = ReadingOf<typeof declaration>;
