/** Pods that tolerate a NoExecute taint long enough to be scheduled, and are then evicted, again and again. */
import { tolerates } from '../../../kube/pods/tolerations.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Event } from '../../../kube/types/event.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { isConditionTaint, taintText } from '../../../scheduling/nodes.ts';
import { causeAt, linkTo } from '../../findings.ts';
import { controlledBy, namespaceFlag, quote } from '../../objects.ts';
import { specField, templateFix } from '../../pod-rule.ts';
import { podSourceOf } from '../../pod-source.ts';
import { isSuperseded } from '../../revisions.ts';
import { type Finding, objectRule, type Rule } from '../../rule.ts';
import { perSnapshot, type Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';

const evictionsIn = perSnapshot(({ objects }) =>
  objects
    .list<Partial<Event>>('events')
    .map(({ object }) => object)
    .filter(({ reason, message }) => reason === 'TaintManagerEviction' && message?.startsWith('Marking')),
);

/** The eviction of a Pod of the same controller, from before this one was created. */
function earlierEviction({ metadata }: Pod, snapshot: Snapshot): Partial<Event> | undefined {
  const prefix = ` ${metadata.namespace}/${metadata.generateName}`;
  return evictionsIn(snapshot).findLast(
    ({ message, firstTimestamp }) =>
      message?.includes(prefix) && (firstTimestamp ?? '') <= (metadata.creationTimestamp ?? ''),
  );
}

function explainLoop(pod: KeyedObject<Pod>, snapshot: Snapshot): readonly Finding[] {
  const { nodeName: node = '', tolerations = [] } = pod.object.spec;
  const taints = snapshot.objects.get<Node>(`nodes/${node}`)?.spec.taints ?? [];
  return taints
    .filter((taint) => taint.effect === 'NoExecute' && !isConditionTaint(taint))
    .flatMap((taint) => {
      const i = tolerations.findIndex((one) => tolerates(one, taint));
      const seconds = tolerations[i]?.tolerationSeconds;
      const eviction = seconds === undefined ? undefined : earlierEviction(pod.object, snapshot);
      if (seconds === undefined || eviction === undefined) return [];
      const source = podSourceOf(pod, snapshot);
      const params = {
        ...specField(source, `tolerations[${i}].tolerationSeconds`, seconds),
        node,
        taint: taintText(taint),
      };
      const command = `kubectl get events${namespaceFlag(pod.object.metadata.namespace)} --field-selector reason=TaintManagerEviction`;
      const removal = { op: 'remove', path: `/tolerations/${i}/tolerationSeconds` } as const;
      return {
        links: [linkTo(source, text('workload.evicted', params), quote(eviction), command)],
        rootCause: causeAt(source.key, text('cause.eviction-loop', params)),
        ...templateFix(
          { source, object: pod.object },
          text('fix.node-selector', { field: 'tolerationSeconds' }),
          removal,
        ),
      };
    });
}

/** These start at the controller, because each of its Pods looks healthy. */
export const evictionLoopRules: readonly Rule[] = [
  'replicasets.apps',
  'replicationcontrollers',
  'statefulsets.apps',
  'daemonsets.apps',
].map((resource) =>
  objectRule(resource, ({ object }, snapshot) => {
    if (evictionsIn(snapshot).length === 0 || isSuperseded(object, snapshot)) return undefined;
    return controlledBy<Pod>(object, 'Pod', snapshot).flatMap((pod) => explainLoop(pod, snapshot))[0];
  }),
);
