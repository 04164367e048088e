/** What the model has left out of a success. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Container, Pod } from '../../../kube/types/pod.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { standInsOf } from '../../cluster-model/pods/stand-ins.ts';
import { allEventsOf } from './cause.ts';
import { isPod, latestOf, type Result } from './result.ts';

interface Gaps {
  readonly hasStandIn: boolean;
  /** A container of a new Pod, with a command that was not run. */
  readonly skipped: Container | undefined;
}

/** A kubelet records one NotSimulated Event for a stand-in, and another for a command that it assumes to succeed. */
function skippedIn(pod: Pod, cluster: Snapshot): readonly Container[] {
  const standIns = standInsOf(cluster.trace, cluster.us, pod);
  const notices = allEventsOf(pod, cluster).filter(({ reason }) => reason === 'NotSimulated');
  return [...(pod.spec.initContainers ?? []), ...pod.spec.containers].filter((container) => {
    const own = notices.filter(({ involvedObject }) =>
      involvedObject?.fieldPath?.endsWith(`{${container.name}}`),
    );
    return standIns.includes(container) ? own.length > 1 || container.command !== undefined : own.length > 0;
  });
}

export function gapsOf(subjects: readonly KeyedObject[], { cluster, writes }: Result): Gaps {
  const created = writes
    .filter((write) => isPod(write) && write.effect === 'create')
    .flatMap((write) => latestOf(write, cluster) ?? []);
  return {
    hasStandIn: subjects
      .filter(isPod)
      .some(({ object }) => standInsOf(cluster.trace, cluster.us, object as Pod).length > 0),
    skipped: created.flatMap((pod) => skippedIn(pod as Pod, cluster))[0],
  };
}
