/** What several forms read from a workload's objects. */
import type { Condition, KubeObject } from '../../../kube/json/value.ts';
import type { Job } from '../../../kube/types/batch.ts';
import type { PodTemplateSpec } from '../../../kube/types/pod.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { FormReading } from '../form.ts';
import type { FormRecord } from '../parts/records.ts';

/** An object as it was at the start of the step. */
export const earlierOf = <One = KubeObject>({ trace, sinceUs }: FormReading, key: string): One | undefined =>
  (trace.objectAt(key, sinceUs)?.object ?? undefined) as One | undefined;

export const recordOf = (key: string, object: KubeObject, colour: string): FormRecord => ({
  key,
  evidence: stored(key, object),
  kind: object.kind,
  name: object.metadata.name ?? '',
  colour,
});

export const resultOf = ({ status }: Job): Condition | undefined =>
  status?.conditions?.find(({ type }) => /^(?:Failed|Complete)$/.test(type));

/** Without the shell that runs it. */
export function commandOf({ spec }: PodTemplateSpec): string {
  const { command = [], args = [], image = '' } = spec?.containers[0] ?? {};
  return [...command, ...args].join(' ').replace(/^\S*sh -c /, '') || image;
}
