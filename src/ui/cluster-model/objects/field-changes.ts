/** The difference between two versions of an object. */
import { leavesOf } from '../../../kube/json/leaves.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Node } from '../../../kube/types/node.ts';

export interface FieldChange {
  readonly path: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

const BOOKKEEPING =
  /last-applied-configuration|deprecated\.daemonset|^spec\.taints\[|^spec\.template\.metadata\.creationTimestamp/;

/** Only the prefixes of Kubernetes itself go without saying. */
export const shortTaintKey = (key: string): string => key.replace(/^(?:[\w-]+\.)*kubernetes\.io\//, '');

export const taintsOf = (object: KubeObject): readonly string[] =>
  object.kind === 'Node'
    ? ((object as Node).spec?.taints ?? []).map(
        ({ key, value, effect }) => `${shortTaintKey(key)}${value ? `=${value}` : ''}:${effect}`,
      )
    : [];

function valuesOf(object: KubeObject | undefined): ReadonlyMap<string, string> {
  if (object === undefined) return new Map();
  const { metadata, status: _status, apiVersion: _version, kind: _kind, ...body } = object;
  const { labels, annotations, finalizers, ownerReferences } = metadata;
  const leaves = leavesOf({
    ...body,
    metadata: { labels, annotations, finalizers, ownerReferences: ownerReferences?.map(({ name }) => name) },
  });
  const kept = [...leaves]
    .filter(([path]) => !BOOKKEEPING.test(path))
    .map(([path, value]) => [path, String(value)] as const);
  // Taints are a set, so their positions mean nothing.
  return new Map([...kept, ...taintsOf(object).map((taint) => [`spec.taints[${taint}]`, taint] as const)]);
}

/** Without the status and the fields that kube-apiserver maintains. */
export function fieldChanges(
  from: KubeObject | undefined,
  to: KubeObject | undefined,
): readonly FieldChange[] {
  const [before, after] = [valuesOf(from), valuesOf(to)];
  return [...new Set([...after.keys(), ...before.keys()])]
    .filter((path) => before.get(path) !== after.get(path))
    .map((path) => ({ path, before: before.get(path), after: after.get(path) }));
}
