import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Deployment, ReplicaSet } from '../../../kube/types/workload.ts';
import { controlledBy, kubectl, titleOf } from '../../objects.ts';
import { objectRule, type Rule, textsOf } from '../../rule.ts';
import type english from './en.json';

const text = textsOf<typeof english>();

const deployment = objectRule<Deployment>('deployments.apps', ({ key, object }, snapshot) => {
  const pods = controlledBy<ReplicaSet>(object, 'ReplicaSet', snapshot).flatMap((set) =>
    controlledBy<Pod>(set.object, 'Pod', snapshot),
  );
  const ready = pods.filter((pod) => isPodReady(pod.object)).length;
  const claim = text('workload.not-ready', {
    object: titleOf(object),
    ready,
    desired: object.spec.replicas ?? 1,
  });
  return {
    links: [
      { rule: 'workload.not-ready', subject: key, claim, evidence: [], command: kubectl('get', object) },
    ],
    next: pods.map((pod) => pod.key),
  };
});

export const replicaRules: readonly Rule[] = [deployment];
