/** Judges the run without faults by the objects that the test's copy owns. */
import { controllerOf } from '../../kube/api/owner-references.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { OwnedCounts } from '../../protocol/addons/fault-test.ts';
import type { Text } from '../../protocol/text.ts';
import type { Objects } from '../grader/object-conditions.ts';

export interface WorkloadStep {
  /** Absent for the deletion of the copy itself. */
  readonly label?: Text;
  /** The owned object that the step deletes. */
  readonly deleted?: KubeObject;
}

export interface SettledStep extends WorkloadStep {
  readonly owned: Objects;
}

export function ownedBy(objects: Objects, ownerKey: string): Objects {
  const uid = objects.get(ownerKey)?.metadata.uid;
  return new Map([...objects].filter(([, object]) => uid !== undefined && controllerOf(object)?.uid === uid));
}

const countOf = ({ owned }: SettledStep, kind: string): number =>
  [...owned.values()].filter((object) => object.kind === kind).length;

/** A controller may be right not to repeat work that runs to completion. */
const isTask = (object: KubeObject): boolean =>
  object.kind === 'Job' || (object.kind === 'Pod' && (object as Pod).spec.restartPolicy !== 'Always');

/** Set if the last step deleted an object that the controller has not replaced. */
export function replacementProblem(
  steps: readonly SettledStep[],
  error: string | undefined,
): Text | undefined {
  const [before, after] = steps.slice(-2);
  if (before === undefined || after?.deleted === undefined || isTask(after.deleted)) return undefined;
  const { kind, metadata } = after.deleted;
  const params = {
    kind,
    name: metadata.name ?? '',
    expected: countOf(before, kind),
    found: countOf(after, kind),
  };
  if (params.found >= params.expected) return undefined;
  return error === undefined
    ? { code: 'not-replaced', params }
    : { code: 'replace-fails', params: { ...params, error } };
}

/** Counts Pods if the copy owns any, and otherwise the first kind that it owns. */
export function ownedCountsOf(all: readonly SettledStep[]): OwnedCounts | undefined {
  const kinds = all.flatMap(({ owned }) => [...owned.values()].map(({ kind }) => kind));
  const kind = kinds.includes('Pod') ? 'Pod' : kinds[0];
  if (kind === undefined) return undefined;
  const steps = all.flatMap((step) =>
    step.label ? { code: step.label.code, params: { ...step.label.params, count: countOf(step, kind) } } : [],
  );
  const counts = steps.map(({ params }) => params.count);
  return { kind, steps, hasLeftovers: (counts.at(-1) ?? 0) > (counts[0] ?? 0) };
}
