import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'manifest',
  place: 'etcd',
  summary:
    "A file's YAML beside its record and its Pods. The step's field [`manifest`](lesson-format.md#yaml-beside-the-record) opens it.",
  appliesTo: ['FILE'],
  options: [],
  isUnlisted: true,
});

export type Reading = ReadingOf<typeof declaration>;
