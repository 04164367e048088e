import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { DaemonSet } from '../../../kube/types/workload.ts';
import { obstaclesOf } from '../../../scheduling/obstacles.ts';
import { tolerate } from '../../../scheduling/remedies/pod-changes.ts';
import { templateFix } from '../../pod-rule.ts';
import { podSourceOf } from '../../pod-source.ts';
import type { Finding } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { blockageOf } from './blockage.ts';
import { explainTaints, taintsOf } from './closed-nodes.ts';
import { currentCluster } from './cluster.ts';
import { explainNodeSelector } from './node-selector.ts';

/** Why a DaemonSet creates no Pod. Its controller looks only at selectors and taints. */
export function explainNoDaemonPods(
  subject: KeyedObject<DaemonSet>,
  snapshot: Snapshot,
): Finding | undefined {
  const {
    metadata,
    spec: {
      template: { spec },
    },
  } = subject.object;
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { ...spec, volumes: [] } };
  const blockage = blockageOf(obstaclesOf(currentCluster(snapshot), pod));
  const source = podSourceOf(subject, snapshot);
  if (blockage?.kind === 'selector') return explainNodeSelector(source, spec, blockage.nodes);
  if (blockage?.kind !== 'taint') return undefined;
  const { title, edit } = tolerate(taintsOf(blockage.first));
  const operation = { op: 'add', path: '/tolerations', value: edit?.(spec).tolerations } as const;
  return { ...explainTaints(source, blockage), ...templateFix({ source }, title, operation) };
}
