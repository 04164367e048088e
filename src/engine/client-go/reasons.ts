/** Builds the Reasons that components record with their decisions. */
import { type KubeObject, keyOf, type LabelSelector } from '../../kube/json/value.ts';
import { kindOf, qualifiedResource } from '../../kube/kinds/kinds.ts';
import { formatLabelSelector } from '../../kube/notation/labels.ts';
import { isPodReady } from '../../kube/pods/pod-status.ts';
import type { Pod, PodTemplateSpec } from '../../kube/types/pod.ts';
import type {
  AmountReason,
  AmountRule,
  Entries,
  Entry,
  ListReason,
  ListRule,
} from '../../protocol/reason.ts';

/** No picture shows more, and a Reason must not grow with the cluster. */
const ENTRIES_MAX = 3;

type Subject = KubeObject | string;
type Details = Pick<AmountReason, 'untilUs' | 'params'>;

function keyOfSubject(subject: Subject): string {
  if (typeof subject === 'string') return subject;
  const resource = kindOf(subject.apiVersion ?? '', subject.kind ?? '');
  return `${resource ? qualifiedResource(resource) : ''}/${keyOf(subject)}`;
}

export const entriesOf = <T>(all: readonly T[], entryOf: (one: T) => Entry): Entries => ({
  first: all.slice(0, ENTRIES_MAX).map(entryOf),
  count: all.length,
});

const asEntries = (side: Entries | readonly Entry[]): Entries =>
  'count' in side ? side : entriesOf(side, (entry) => entry);

export const amountReason = (
  rule: AmountRule,
  subject: Subject,
  wanted: number,
  saw: number,
  details?: Details,
): AmountReason => ({ rule, subject: keyOfSubject(subject), wanted, saw, ...details });

export const listReason = (
  rule: ListRule,
  subject: Subject,
  wanted: Entries | readonly Entry[],
  saw: Entries | readonly Entry[],
  details?: Details,
): ListReason => ({
  rule,
  subject: keyOfSubject(subject),
  wanted: asEntries(wanted),
  saw: asEntries(saw),
  ...details,
});

/** A controller keeps an object or a field in place, and it is not there. */
export const missingReason = (subject: Subject, name: string, value?: string): ListReason =>
  listReason('missing', subject, [{ name, value }], []);

export const objectEntry = ({ kind, metadata }: KubeObject, mark?: Entry['mark']): Entry => ({
  name: metadata.name ?? '',
  value: kind,
  mark,
});

export const labelEntries = (labels: Readonly<Record<string, string>> = {}): readonly Entry[] =>
  Object.entries(labels).map(([key, value]) => ({ name: `${key}=${value}` }));

export const selectorEntries = (selector: LabelSelector | undefined): readonly Entry[] =>
  selector?.matchExpressions?.length
    ? [{ name: formatLabelSelector(selector) }]
    : labelEntries(selector?.matchLabels);

export function readinessEntry(pod: Pod): Entry {
  const { name = '', deletionTimestamp } = pod.metadata;
  if (deletionTimestamp) return { name, value: 'Terminating', mark: 'waiting' };
  return isPodReady(pod)
    ? { name, value: 'Ready', mark: 'match' }
    : { name, value: 'NotReady', mark: 'waiting' };
}

export const imageOf = (template: PodTemplateSpec | undefined): string =>
  template?.spec?.containers[0]?.image ?? '';
