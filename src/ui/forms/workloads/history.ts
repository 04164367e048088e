/** What several forms read from a workload's objects. */
import type { Condition } from '../../../kube/json/value.ts';
import type { Job } from '../../../kube/types/batch.ts';
import type { PodTemplateSpec } from '../../../kube/types/pod.ts';
import type { FormReading } from '../form.ts';

export const createdAtUs = ({ trace, us }: FormReading, key: string): number =>
  trace.objectHistory(key).findLast(({ atUs, object }, i, all) => atUs <= us && object && !all[i - 1]?.object)
    ?.atUs ?? 0;

export const resultOf = ({ status }: Job): Condition | undefined =>
  status?.conditions?.find(({ type }) => /^(?:Failed|Complete)$/.test(type));

/** Without the shell that runs it. */
export function commandOf({ spec }: PodTemplateSpec): string {
  const { command = [], args = [], image = '' } = spec?.containers[0] ?? {};
  return [...command, ...args].join(' ').replace(/^\S*sh -c /, '') || image;
}
