/** What one ordinal of a StatefulSet has, and what has happened to its node. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../../kube/types/storage.ts';
import type { StatefulSet } from '../../../../kube/types/workload.ts';
import type { Cited } from '../../../../protocol/evidence.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { nodeView } from '../../../cluster-model/pods/pod-view.ts';
import { pinnedNodeOf } from '../../../cluster-model/pods/volumes.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import { timeStripOf } from '../../../cluster-model/history/read-strip.ts';
import { SECOND_IN_US, type Span, type TimeStrip } from '../../../cluster-model/history/strip.ts';
import { earlierOf } from '../history.ts';
import type { Reading } from './declaration.ts';

/** Its evidence is that of its Pod. */
export interface Slot extends Cited {
  readonly ordinal: number;
  readonly name: string;
  readonly key: string;
  readonly pod: Pod | undefined;
  /** The Pod that had this name at the start of the step. */
  readonly former: Pod | undefined;
  /** Undefined without a claim template. */
  readonly claimKey: string | undefined;
  readonly volume: PersistentVolume | undefined;
  readonly node: string | undefined;
  /** What is wrong with the node. */
  readonly fault: Note | undefined;
}

/** The node's two waits, and then the time for which the evicted Pod has been stuck. */
export function outageOf(reading: Reading, { node, pod }: Slot): TimeStrip | undefined {
  const { us, sinceUs, t } = reading;
  const strip = timeStripOf(reading, `nodes/${node}`);
  if (strip === undefined) return undefined;
  const lanes = strip.lanes.slice(1).map((lane, i) => {
    const evictedUs = i === 1 && pod?.metadata.deletionTimestamp ? (lane.ticks.at(-1)?.atUs ?? us) : us;
    const stuck: Span = { kind: 'gap', fromUs: evictedUs, toUs: us, texts: [t('form.ordinals.stuck')] };
    return us - evictedUs > SECOND_IN_US ? { ...lane, spans: [...lane.spans, stuck] } : lane;
  });
  return { ...strip, lanes, sinceUs };
}

function faultOf({ trace, us, cluster, t }: Reading, name: string): Note | undefined {
  if (partFaultOn(trace, us, `kubelet/${name}`) === 'power-off')
    return { text: t('canvas.fault.power-off'), tone: 'bad', icon: 'fault' };
  const node = cluster.get(`nodes/${name}`);
  return node && nodeView(node).word.startsWith('NotReady') ? { text: 'NotReady', tone: 'bad' } : undefined;
}

function slotOf(reading: Reading, { metadata, spec }: StatefulSet, ordinal: number): Slot {
  const { cluster } = reading;
  const name = `${metadata.name}-${ordinal}`;
  const key = `pods/${metadata.namespace}/${name}`;
  const [pod, before] = [cluster.index.get<Pod>(key), earlierOf<Pod>(reading, key)];
  const template = spec.volumeClaimTemplates?.[0]?.metadata.name;
  const claimKey = template && `persistentvolumeclaims/${metadata.namespace}/${template}-${name}`;
  const claim = cluster.index.get<PersistentVolumeClaim>(claimKey ?? '');
  const volume = cluster.index.get<PersistentVolume>(`persistentvolumes/${claim?.spec.volumeName}`);
  const node = pod?.spec.nodeName ?? (volume && pinnedNodeOf(volume));
  const former = before?.metadata.uid === pod?.metadata.uid ? undefined : before;
  return {
    evidence: cluster.evidenceOf(key),
    ordinal,
    name,
    key,
    pod,
    former,
    claimKey,
    volume,
    node,
    fault: faultOf(reading, node ?? ''),
  };
}

/** After a scale-down, an ordinal stays for as long as it has a Pod or a claim. */
export function slotsOf(reading: Reading, set: StatefulSet): readonly Slot[] {
  const { replicas = 1, ordinals: { start = 0 } = {} } = set.spec;
  const slots: Slot[] = [];
  for (;;) {
    const slot = slotOf(reading, set, start + slots.length);
    if (slots.length >= replicas && !slot.pod && !reading.cluster.get(slot.claimKey ?? '')) return slots;
    slots.push(slot);
  }
}
