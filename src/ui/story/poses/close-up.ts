/** Completes what a motion says about the Pod that it follows. */

import { podLimits, podRequests, resourceListOf } from '../../../kube/pods/pod-requests.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { Translate } from '../../kit/i18n.ts';
import { nodeNameOfPart, partRoleOf } from '../../narration/captions/caption-names.ts';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import type { CloseUp, TrackBlock, TrackedNode } from '../../shapes/poses/close-up-pose.ts';
import type { Followed } from './motion.ts';
import type { Field, NodeView, Note, RecordView } from '../../shapes/poses/pose.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { relevanceTo } from './constraints.ts';
import { decisionViewOf } from './decision.ts';
import { amountsText, imageField, plain } from './fields.ts';
import { closeUpNameOf } from './names.ts';
import { largestOf, nodesAt, scenePodOf } from './node-usage.ts';
import { resourceTrack, showsCpu, tileTrack, trackBlockOf, type TrackContext, unsizedOn } from './tracks.ts';

const NAME_LETTERS_MAX = 12;

/** Less than one CPU is written as in a manifest. */
function cpuText(milliCpu: number, t: Translate): string {
  if (milliCpu >= 1000) return t('scene.cpus', { cpu: milliCpuToCores(milliCpu) });
  return milliCpu > 0 ? `${milliCpu}m CPU` : '';
}

function runtimesOf({ trace, us }: Snapshot): ReadonlyMap<string, string> {
  // Building a view state is slow, so the other components are ruled out by name.
  const parts = trace
    .parts()
    .filter(
      (part) =>
        !/^(?:kube|etcd|kernel|process)/.test(part) &&
        trace.viewStateAt(part, us)?.detail?.kind === 'runtime',
    );
  return new Map(parts.map((part) => [nodeNameOfPart(part), partRoleOf(part)]));
}

function trackedNodes(
  cluster: Snapshot,
  followed: Followed,
  views: readonly NodeView[],
  t: Translate,
): readonly TrackedNode[] {
  const { trace, us } = cluster;
  const { pod, draft, isQueued, isUndelivered, showsWatches, notes, guess } = followed;
  const subject = scenePodOf(pod);
  const nodes = nodesAt(trace, us, []);
  const context: TrackContext = {
    t,
    subject,
    colours: appColoursOf(trace),
    largest: largestOf(nodes),
    isLit: draft?.to === 'sender' ? () => true : relevanceTo(subject),
  };
  const isCpu = showsCpu(trace, pod, us);
  const runtimes = runtimesOf(cluster);
  const current = cluster.index.get(subject.key) as Pod | undefined;
  const remarkOn = ({ name, isSubject }: NodeView): Note | undefined =>
    showsWatches
      ? { text: t('scene.watches', { node: name }), tone: 'plain' }
      : isSubject
        ? notes?.kubelet
        : undefined;

  return views.flatMap((view) => {
    const node = nodes.find(({ name }) => name === view.name);
    if (node === undefined) return [];
    const track = isCpu ? resourceTrack(node, 'milliCpu', context) : tileTrack(node, context);
    const own =
      current?.spec.nodeName === node.name && !isUndelivered
        ? [trackBlockOf(scenePodOf(current), track.request, context)]
        : [];
    const cpus = t('scene.cpus', { cpu: milliCpuToCores(node.allocatable.milliCpu) });
    const isOff = partFaultOn(trace, us, `kubelet/${node.name}`) === 'power-off';
    return {
      ...view,
      track: {
        ...track,
        blocks: [...track.blocks, ...own].map(
          (block): TrackBlock => (isOff ? { ...block, state: 'off' } : block),
        ),
      },
      capacity: isCpu ? cpus : '',
      unsized: isCpu ? unsizedOn(node, view) : [],
      runtime: runtimes.get(node.name) ?? '',
      remark: remarkOn(view),
      received: showsWatches ? own[0] : undefined,
      guess: guess === node.name && (draft?.to === 'sender' || isQueued) ? t('scene.guess.mine') : undefined,
    };
  });
}

export function closeUpOf(
  cluster: Snapshot,
  followed: Followed,
  nodes: readonly NodeView[],
  t: Translate,
): CloseUp {
  const { pod, draft, deciding, runtime, command = '', isQueued = false, notes = {} } = followed;
  const { key, app, requests } = scenePodOf(pod);
  const isInCluster = cluster.get(key)?.metadata.uid === pod.metadata.uid;
  return {
    pod: {
      key,
      evidence: draft?.evidence ?? (isInCluster ? cluster.evidenceOf(key) : stored(key, pod)),
      kind: 'Pod',
      name: closeUpNameOf(pod, NAME_LETTERS_MAX),
      fullName: closeUpNameOf(pod, Number.POSITIVE_INFINITY),
      app: app.name,
      colour: cluster.colourOf(pod),
    },
    nodes: deciding ? [] : trackedNodes(cluster, followed, nodes, t),
    command,
    draft,
    notes,
    runtime,
    isQueued: isQueued || deciding !== undefined,
    decision: deciding && decisionViewOf(cluster.trace, followed, deciding, nodes, t),
    words: {
      plane: t('scene.controlPlane'),
      queue: t('scene.queue'),
      request: t('scene.itsRequest'),
      cpu: cpuText(requests.milliCpu, t),
    },
  };
}

/** Empty if it asks for no more than CPU. */
function amountFields(pod: Pod): readonly Field[] {
  const requests = amountsText(resourceListOf(podRequests(pod)));
  const limits = amountsText(resourceListOf(podLimits(pod)));
  if (limits) return [plain('requests', requests), plain('limits', limits)];
  return requests.includes('memory') ? [plain('requests', requests)] : [];
}

/** The record keeps the fields that change on the Pod's way. What it asks for shows when it is stored, and when that fails. */
export function followedRecord(record: RecordView, { draft, pod, typedFields = [] }: Followed): RecordView {
  const { milliCpu } = scenePodOf(pod).requests;
  const asked =
    milliCpu > 0 && !record.isFailing
      ? plain('requests.cpu', milliCpu < 1000 ? `${milliCpu}m` : milliCpuToCores(milliCpu))
      : imageField(pod);
  const isStuck = record.isFailing || record.fields[0]?.name === 'PodScheduled';
  const fields = record.fields
    .filter(({ name, look }) => look === 'stamp' || (name !== 'image' && name !== 'requests.cpu'))
    .map(
      (field): Field =>
        field.look === 'blank' && draft
          ? { ...field, tone: 'warning' }
          : field.value === 'Running'
            ? { ...field, tone: 'good' }
            : field,
    );
  const amounts = amountFields(pod);
  const own = [...amounts, ...typedFields].slice(0, 3);
  if (draft && own.length > 0) {
    const usual = amounts.length > 0 ? fields : [asked, ...fields];
    const all = [...usual.slice(0, 3 - own.length), ...own];
    return { ...record, name: record.fullName, fields: all.map((field) => ({ ...field, isPinned: true })) };
  }
  return {
    ...record,
    name: record.fullName,
    fields: draft || isStuck ? [...fields.slice(0, 2), asked] : fields,
  };
}
