import { declareForm, type ReadingOf } from '../../declare.ts';
import { PLACEMENT_OPTIONS } from '../options.ts';

export const declaration = declareForm({
  name: 'placement',
  place: 'kube-scheduler',
  summary:
    "Up to three nodes as CPU tracks, with taints, labels, zones and the scheduler's verdicts. `with:mark` draws a line at that percentage of each track. `with:state` shows how full the nodes are, whatever the subject requests, and which are down.",
  appliesTo: ['pods/*', '*.apps/*', '*.batch/*', 'nodes', 'nodes/*'],
  alsoDraws: 'Pods, nodes, `kube-scheduler`',
  options: [
    'hide:record',
    'with:event',
    'with:classes',
    'with:apiserver',
    'with:kubectl',
    'with:filter',
    'with:score',
    'with:mark=N',
    ...PLACEMENT_OPTIONS,
  ],
  conclusions: ['hide:verdicts'],
  keyFor: ({ key, pod }) => pod && key,
  formerSubjects: [[/^with:(\d\d?)%$/, 'with:mark=$1']],
});

export type Reading = ReadingOf<typeof declaration>;
