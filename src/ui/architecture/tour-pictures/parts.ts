/** What the tour's pictures share. */
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type BoxOptions, type Child, column, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { apiserverPanel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { podKeyOf } from '../../forms/parts/pods.ts';
import { fieldRow, paper } from '../../forms/parts/records.ts';
import { bold, code, inkOf, type Scale, surface, word } from '../../shapes/basics.ts';
import { closedPod, podInk } from '../../shapes/things/pod.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { nameOf } from '../../story/poses/names.ts';

export const SOFT = 'var(--t2)';
export const API_COLOUR = 'var(--w-http)';

export interface TourPod {
  readonly key: string;
  readonly app: string;
  /** Its app, and the suffix that tells it from the other replicas. */
  readonly name: string;
  readonly colour: string;
  readonly node: string;
  readonly address: string;
}

export const tourPodOf = (pod: Pod, cluster: Snapshot): TourPod => ({
  key: podKeyOf(pod),
  app: appOf(pod).name,
  name: elide([...new Set([appOf(pod).name, nameOf(pod)])].join('-'), 16),
  colour: cluster.colourOf(pod),
  node: pod.spec.nodeName ?? '',
  address: pod.status?.podIP ?? '',
});

export function runningBox({ key, name, colour }: TourPod, scale: Scale, options: BoxOptions = {}): Box {
  const look = { colour, state: 'ready' } as const;
  return closedPod(
    key,
    look,
    { padding: [scale.gap, scale.padding], ...options },
    code(name, scale.subject, podInk(look)),
    bold('Pod', scale.label, podInk(look)),
  );
}

/** The Pod's API object, with the one field that the step is about. */
export function podRecord({ key, name, colour }: TourPod, node: string, scale: Scale): Box {
  const field = { name: 'nodeName', value: node || '""', look: node ? 'stamp' : 'blank' } as const;
  return paper({ key, kind: 'Pod', name, colour }, scale, fieldRow(field, colour, scale));
}

/** A watcher's copy of a Pod's API object. */
export const copyBox = ({ key, name, colour }: TourPod, scale: Scale, ...rest: readonly Child[]): Box =>
  row(
    {
      id: `copy:${key}`,
      gap: scale.gap,
      padding: [scale.gap, scale.padding],
      paint: recordPaint({ colour, isCopy: true }),
    },
    word('Pod', scale.label, SOFT),
    code(name, scale.subject, inkOf(colour)),
    ...rest,
  );

/** kube-apiserver with the records that it serves. It keeps none itself. */
export const servedBox = (scale: Scale, t: Translate, ...records: readonly Child[]): Box =>
  apiserverPanel(
    scale,
    {},
    word(t('architecture.inEtcd'), scale.label, SOFT),
    column({ gap: scale.gap, grow: 1, justify: 'centre' }, ...records),
  );

export const newTag = (text: string, { label }: Scale): Box =>
  row({ padding: [0, 7], paint: surface('var(--now)', { radius: 9 }) }, bold(text, label, 'var(--nowink)'));

/** It keeps its own size in a row or a column that stretches the others. */
export const middle = (...children: readonly Child[]): Box => column({ justify: 'centre' }, ...children);
