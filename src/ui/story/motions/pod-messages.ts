/** A Pod's writes and watch events, one in each motion. */

import { keyOf } from '../../../kube/json/value.ts';
import { isPodActive, isPodReady } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { countOf, fact, type Fact } from '../../../protocol/cited-text.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import { lastHop } from '../../trace/hop-search.ts';
import { observed } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { countOf as amountOf } from '../../../protocol/reason.ts';
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { Translate } from '../../kit/i18n.ts';
import { partRoleOf, podNameOfProcess } from '../../narration/captions/caption-names.ts';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import type { Stop } from '../../shapes/poses/close-up-pose.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { blockerAt } from '../writes/blockers.ts';
import { isFailing } from '../../cluster-model/objects/effect.ts';
import type { PodLife } from '../writes/pod-lives.ts';
import { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isWatchEvent, nearestCause, type Write } from '../../cluster-model/objects/writes.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import { plain, statusTextOf } from '../poses/fields.ts';
import { scenePodOf } from '../poses/node-usage.ts';
import { showsCpu } from '../poses/tracks.ts';
import { versionAfter } from './write-facts.ts';
import { notesOf } from './agent-work.ts';
import { gateMotions } from './gates.ts';
import {
  instantOf,
  type MotionSpan,
  pendingFields,
  type PodMotion,
  podMotion,
  type PodMotionKind,
  type PodStaging,
  worded,
  type Wording,
} from './pod-motion.ts';
import { comparison, countedOwnerOf } from './reconcile.ts';
import { placeOf, senderOf, writeTrail } from './sender.ts';
import { commandOf } from './terminal.ts';
import { stampedFields } from './write.ts';

export const clientNameOf = (client: PartId): string => podNameOfProcess(client) ?? partRoleOf(client);

export const clientOf = (request: HopEvent): Fact<string> =>
  fact(clientNameOf(request.from), observed(request));

function writeStaging(
  write: Write,
  cluster: Snapshot,
  t: Translate,
  more: readonly Field[] = [],
): PodStaging {
  const usual = stampedFields(write, cluster, t).filter(({ name }) => !more.some((one) => one.name === name));
  return {
    ...senderOf(write, t).opens,
    fields: new Map([[write.key, [...more, ...usual]]]),
    trails: [writeTrail([write], cluster)],
    followed: {
      command: commandOf(cluster.trace, write),
      isUndelivered: write.effect === 'bind',
      ...(write.effect === 'ready' && { notes: notesOf(write, t) }),
    },
  };
}

/** `more` are fields that the record does not usually show. */
export function podWrite(
  kind: PodMotionKind,
  life: PodLife,
  write: Write,
  wording: Wording,
  more?: (t: Translate) => Field,
): PodMotion {
  const span = { fromUs: write.request.atUs, atUs: write.event.atUs, event: write.request.id };
  return {
    ...podMotion(kind, life, span, wording, (cluster, t) =>
      writeStaging(write, cluster, t, more && [{ ...more(t), look: 'stamp' }]),
    ),
    writes: [write],
  };
}

function submitWording({ trace, pod, writes: [write] }: PodLife): Wording {
  const { request } = write;
  const cpu = fact(milliCpuToCores(scenePodOf(pod).requests.milliCpu), versionAfter(write));
  const [owner] = pod.metadata.ownerReferences ?? [];
  const what = cpu.value > 0 ? 'submit.cpu' : 'submit.plain';
  if (placeOf(request.from) === 'controllers' && owner)
    return [what, 'submit.owner', { cpu, kind: fact(owner.kind, versionAfter(write)) }];
  return [what, showsCpu(trace, pod, request.atUs) ? 'submit.blocks' : 'submit.tiles', { cpu }];
}

/** Why a controller creates the Pod. The counts are those of the instant in which it sends the request. */
function reconcileMotions(life: PodLife): readonly PodMotion[] {
  const [write] = life.writes;
  if (placeOf(write.request.from) !== 'controllers') return [];
  const cluster = new Snapshot(life.trace, write.request.atUs, [], new Set());
  const owner = countedOwnerOf([write], cluster);
  const { reason } = write.request;
  if (owner === undefined || reason === undefined) return [];
  // One decision creates several Pods, and the slots already hold the earlier ones.
  const active = cluster.podsOf(owner.object).filter(isPodActive);
  const desired = amountOf(reason.wanted);
  if (active.length >= desired) return [];
  const wording = worded('submit.reconcile', {
    kind: fact(owner.object.kind, cluster.evidenceOf(owner.key)),
    found: countOf(active.map((pod) => citePod(pod).evidence)),
    desired: fact(desired, observed(write.request)),
  });
  return [
    {
      ...podMotion('reconcile', life, instantOf(write.request), wording, () => ({})),
      show: (_, t) => comparison([write], owner).show(cluster, t),
    },
  ];
}

/** The record goes from its sender through the gates to etcd. */
export function creationMotions(life: PodLife): readonly PodMotion[] {
  const {
    trace,
    writes: [write],
  } = life;
  const { request, event } = write;
  const stored = worded((write.object as Pod).spec.nodeName ? 'submit.storeBound' : 'submit.store');
  const place = placeOf(request.from);
  // A kubelet creates a mirror Pod for what it already runs.
  if (place === 'nodes') return [podWrite('store', life, write, stored)];

  const admittedUs =
    nearestCause(trace, event, (one) => one.kind === 'hop' && one.verb === 'Txn')?.atUs ?? request.dueAtUs;
  const leg = (
    kind: PodMotionKind,
    from: Stop,
    to: Stop,
    [fromUs, atUs]: readonly [number, number],
    wording: Wording,
  ) =>
    podMotion(kind, life, { fromUs, atUs, event: request.id }, wording, (cluster, t) => {
      const staging = writeStaging(write, cluster, t);
      const passage =
        to === 'entrance' || to === 'exit'
          ? gateMotions(trace, request)[0]?.show(cluster, t).passage
          : undefined;
      const gates =
        passage?.gates.map((gate) => ({ ...gate, result: t(`scene.gate.${gate.id}.passed`) })) ?? [];
      return {
        ...staging,
        ...(to === 'sender' && { trails: [] }),
        ...(passage && { passage: { ...passage, gates } }),
        followed: {
          ...staging.followed,
          isUndelivered: true,
          draft: { evidence: observed(request), place, from, to },
        },
      };
    });
  return [
    leg('submit', 'sender', 'sender', [request.atUs, request.atUs], submitWording(life)),
    ...reconcileMotions(life),
    leg(
      'request',
      'sender',
      'entrance',
      [request.atUs, request.dueAtUs],
      worded('submit.request', { client: clientOf(request) }),
    ),
    leg('admission', 'entrance', 'exit', [request.dueAtUs, admittedUs], worded('submit.admission')),
    { ...leg('store', 'exit', 'etcd', [admittedUs, event.atUs], stored), writes: [write] },
  ];
}

const ARRIVALS = {
  enqueue: { onTime: worded('schedule.enqueue'), late: worded('schedule.late') },
  deliver: { onTime: worded('run.deliver'), late: worded('run.late') },
  terminate: { onTime: worded('delete.terminate'), late: ['delete.terminate.late', 'delete.terminate.why'] },
} as const;

const LISTED_WITHIN_IN_SECONDS = 60;

/** The latest response to a part's list of Pods. */
const listOfPods = (trace: TraceWindow, part: PartId, us: number): HopEvent | undefined =>
  lastHop(trace, us, LISTED_WITHIN_IN_SECONDS, ({ to, role, exchange }) => {
    const request = to === part && role === 'answer' ? trace.hopById(exchange) : undefined;
    return request?.verb === 'GET' && resourceOf(request.label) === 'pods';
  });

/**
 * The scheduler or a kubelet learns of a change. `reaction` is the first thing that it does about it. If a fault kept
 * the watch event from it, the change arrives just before that.
 */
export function arrivalMotions(
  kind: keyof typeof ARRIVALS,
  life: PodLife,
  part: PartId,
  reaction: Pick<TraceEvent, 'atUs' | 'id'> | undefined,
): readonly PodMotion[] {
  const { trace, pod, hops } = life;
  const [isQueued, node] = [kind === 'enqueue', pod.spec.nodeName ?? ''];
  const watch = hops.find((hop) => isWatchEvent(hop) && hop.to === part);
  const isOnTime =
    watch !== undefined &&
    watch.atUs <= (reaction?.atUs ?? watch.atUs) &&
    !blockerAt(trace, watch.dueAtUs, [isQueued ? 'scheduler' : 'kubelet'], node);
  const span = isOnTime
    ? { fromUs: watch.atUs, atUs: watch.dueAtUs, event: watch.id }
    : reaction && instantOf(reaction);
  if (span === undefined) return [];
  // A component that has restarted finds the Pod in a list.
  const message = watch && watch.atUs <= span.atUs ? watch : listOfPods(trace, part, span.atUs);
  return [
    podMotion(kind, life, span, ARRIVALS[kind][isOnTime ? 'onTime' : 'late'], (cluster) => ({
      trails: message
        ? [
            {
              kind: 'watch',
              place: placeOf(part),
              nodes: isQueued ? [] : [node],
              keys: [`pods/${keyOf(pod)}`],
              colour: cluster.colourOf(pod),
              verb: message === watch ? 'watch' : 'list',
              hops: [message.id],
            },
          ]
        : [],
      ...(kind === 'deliver' && { fields: pendingFields(pod, 'nodeName') }),
      followed: { isQueued, showsWatches: kind === 'deliver' },
    })),
  ];
}

function statusWording(write: Write, occasion: 'start' | 'ready' | 'restart'): Wording {
  const pod = write.object as Pod;
  if (isFailing(pod))
    return [
      occasion === 'restart' ? 'restart.problem' : 'run.problem',
      'run.problem.why',
      { status: fact(statusTextOf(pod), versionAfter(write)) },
    ];
  if (occasion !== 'start') return worded(occasion === 'ready' ? 'run.ready' : 'restart.status');
  return [
    'run.status',
    isPodReady(pod) ? 'run.status.why' : 'run.status.notReady',
    { status: fact(pod.status?.phase ?? '', versionAfter(write)) },
  ];
}

/** Empty unless the Pod's kubelet made the write. */
export function statusMotions(
  life: PodLife,
  write: Write | undefined,
  occasion: 'start' | 'ready' | 'restart',
): readonly PodMotion[] {
  if (write?.request.from !== `kubelet/${life.pod.spec.nodeName}`) return [];
  const pod = write.object as Pod;
  const { containerStatuses = [], phase = '' } = pod.status ?? {};
  const field =
    occasion === 'restart'
      ? plain(
          'restartCount',
          containerStatuses.reduce((sum, { restartCount = 0 }) => sum + restartCount, 0),
        )
      : isPodReady(pod) || isFailing(pod)
        ? undefined
        : plain('phase', phase);
  return [podWrite('status', life, write, statusWording(write, occasion), field && (() => field))];
}

/** The Pod's whole path in one picture. */
export function summaryMotion(life: PodLife, span: MotionSpan, path: readonly PodMotion[]): PodMotion {
  const [write] = life.writes;
  const shown = (['store', 'enqueue', 'bind', 'deliver', 'status'] as const).flatMap(
    (kind) => path.findLast((one) => one.kind === kind) ?? [],
  );
  return podMotion('summary', life, span, worded('run.summary'), (cluster, t) => ({
    ...senderOf(write, t).opens,
    trails: shown.flatMap((motion) => motion.show(cluster, t).trails ?? []),
    followed: {
      command: commandOf(life.trace, write),
      notes: {
        ...(path.some(({ attempt }) => attempt) && {
          scheduler: { text: t('scene.trail.decide'), tone: 'good' },
        }),
        kubelet: { text: t('scene.trail.start'), tone: 'good' },
      },
    },
  }));
}
