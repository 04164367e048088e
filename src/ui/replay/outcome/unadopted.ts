/** A Pod with a Deployment's labels does not join that Deployment. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { selectorAt } from '../../../kube/relations/selectors.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';

/** The Deployment whose selector matches a Pod that has no owner, and that lacks the label of its ReplicaSets. */
export function passingDeploymentOf({ metadata }: KubeObject, { index }: Snapshot): KeyedObject | undefined {
  const { labels, namespace, ownerReferences = [] } = metadata;
  if (ownerReferences.length > 0 || labels?.['pod-template-hash'] !== undefined) return undefined;
  return index
    .list<KubeObject>('deployments.apps', namespace)
    .find((deployment) => matchesLabelSelector(selectorAt(deployment, 'spec.selector'), labels));
}
