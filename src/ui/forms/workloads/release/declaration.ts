import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'release',
  place: 'kubectl',
  summary: "A Helm release's values, template and manifest, beside its revisions",
  appliesTo: ['RELEASE'],
  alsoDraws: "A revision's Secret",
  options: [
    'hide:changes',
    'hide:rendering',
    'reached:values',
    'reached:manifest',
    'reached:objects',
    'reached:history',
  ],
  keyFor: ({ object }) => object?.metadata.labels?.['owner'] === 'helm' && object.metadata.labels['name'],
  isUnlisted: true,
  formerNames: [
    [/^helm:values$/, 'release:', 'hide:rendering'],
    [/^helm:/, 'release:'],
  ],
});

export type Reading = ReadingOf<typeof declaration>;
