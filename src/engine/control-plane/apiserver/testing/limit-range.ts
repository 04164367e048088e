/** Adapter of LimitRanges: what a Pod gets by default, and why it or a claim is refused. */
import { applyDefaults } from '../../../../kube/schema/defaults/defaults.ts';
import { differing } from '../../../../kube/testing/vectors.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import {
  aggregateText,
  claimOutsideRange,
  podOutsideRange,
  withRangeDefaults,
} from '../stages/admission/limit-range.ts';

interface Input {
  readonly limitRange: KubeObject;
  readonly pod?: Pod;
  readonly claim?: KubeObject;
}

export function limitrange(input: Input, out: object): unknown {
  const range = applyDefaults(input.limitRange);
  if (input.claim !== undefined) {
    const complaints = claimOutsideRange(applyDefaults(input.claim), range);
    return differing({ error: complaints.length > 0 ? aggregateText(complaints) : null }, out);
  }
  const pod = withRangeDefaults(applyDefaults(input.pod as Pod), range);
  const errors = [...podOutsideRange(pod, range)].sort();
  const containers = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];
  return differing(
    {
      resources: Object.fromEntries(containers.map((c) => [c.name, c.resources])),
      valid: errors.length === 0,
      ...(errors.length > 0 ? { errors } : {}),
      annotations: pod.metadata.annotations,
    },
    out,
  );
}
