/** What several forms read from a workload's objects. */
import type { Condition, KubeObject } from '../../../kube/json/value.ts';
import type { Job } from '../../../kube/types/batch.ts';
import type { PodTemplateSpec } from '../../../kube/types/pod.ts';
import type { FormReading } from '../form.ts';
import type { FormRecord } from '../parts/records.ts';

export const createdAtUs = ({ trace, us }: FormReading, key: string): number =>
  trace.objectHistory(key).findLast(({ atUs, object }, i, all) => atUs <= us && object && !all[i - 1]?.object)
    ?.atUs ?? 0;

/** An object as it was at the start of the step. */
export const earlierOf = <One = KubeObject>({ trace, sinceUs }: FormReading, key: string): One | undefined =>
  (trace.objectAt(key, sinceUs)?.object ?? undefined) as One | undefined;

export const recordOf = (key: string, { kind, metadata }: KubeObject, colour: string): FormRecord => ({
  key,
  kind,
  name: metadata.name ?? '',
  colour,
});

export const resultOf = ({ status }: Job): Condition | undefined =>
  status?.conditions?.find(({ type }) => /^(?:Failed|Complete)$/.test(type));

/** Without the shell that runs it. */
export function commandOf({ spec }: PodTemplateSpec): string {
  const { command = [], args = [], image = '' } = spec?.containers[0] ?? {};
  return [...command, ...args].join(' ').replace(/^\S*sh -c /, '') || image;
}
