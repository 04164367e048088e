/** A Pod template as text, so that a Deployment's can be compared with its ReplicaSets'. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { leavesOf } from '../../../kube/json/leaves.ts';
import type { KubeObject } from '../../../kube/json/value.ts';

export const templateOf = memoizeByIdentity((owner: KubeObject): string =>
  [...leavesOf((owner['spec'] as { readonly template?: unknown } | undefined)?.template)]
    .map(String)
    .filter((leaf) => !leaf.includes('pod-template-hash'))
    .sort()
    .join(),
);
