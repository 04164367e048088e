/** Chooses the motions of one Pod, from its creation to its deletion, with nothing grouped. */

import type { Pod } from '../../kube/types/pod.ts';
import { fact, type Fact } from '../../protocol/cited-text.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { withFaults } from './motions/blocked.ts';
import {
  arrivalMotions,
  clientOf,
  creationMotions,
  podWrite,
  statusMotions,
  summaryMotion,
} from './motions/pod-messages.ts';
import { type MotionSpan, type PodMotion, podMotion, worded, type Wording } from './motions/pod-motion.ts';
import { probeMotions, waitsForProbes } from './motions/probe.ts';
import { callMotions, firstCallsOf, startupMotions } from './motions/runtime.ts';
import { attemptMotions, whatIfMotion } from './motions/schedule.ts';
import { plain } from './poses/fields.ts';
import { podStateOf } from './poses/nodes.ts';
import { isFailing } from '../cluster-model/objects/effect.ts';
import { type PodLife, podLivesOf } from './writes/pod-lives.ts';
import { versionAfter } from './motions/write-facts.ts';

/** The playhead stops only at whole microseconds, so a motion needs a few to be scrubbed. */
const SPAN_MIN_IN_US = 10;
/** The time given to the steps that show no event of their own. */
const CLOSING_IN_US = 100;
/** Longer than a volume takes to be provisioned and attached. */
const STALLED_AFTER_IN_US = 45_000_000;

const kubeletOf = ({ pod }: PodLife): PartId => `kubelet/${pod.spec.nodeName}`;

function toNode(life: PodLife): readonly PodMotion[] {
  const [first] = life.cycles;
  const bound = life.writes.find(({ effect }) => effect === 'bind');
  return [
    ...(first
      ? arrivalMotions('enqueue', life, first.scheduler, {
          atUs: first.decision.startedAtUs,
          id: first.marks[0]?.event ?? 0,
        })
      : []),
    ...attemptMotions(life),
    ...(bound ? [podWrite('bind', life, bound, worded('schedule.bind'))] : []),
  ];
}

function onNode(life: PodLife): readonly PodMotion[] {
  const arrival = arrivalMotions(
    'deliver',
    life,
    kubeletOf(life),
    life.hops.find(({ from }) => from === kubeletOf(life)),
  );
  const result = life.writes.find(
    ({ object }) => (object as Pod).status?.phase !== 'Pending' || isFailing(object),
  );
  return arrival.length === 0
    ? []
    : [...arrival, ...startupMotions(life, result), ...statusMotions(life, result, 'start')];
}

function deletion(life: PodLife): readonly PodMotion[] {
  const removal = life.writes.find(({ after }) => after === undefined);
  // Without a grace period, one request marks the record and removes it.
  const mark = life.writes.find(
    ({ effect, request }) => effect === 'mark' && request.id !== removal?.request.id,
  );
  const wordingOf = (client: Fact): Wording =>
    client.value === 'kubelet'
      ? worded('delete.confirm')
      : ['delete.remove', mark ? 'delete.remove.later' : 'delete.remove.why', { client }];
  const remove = removal ? [podWrite('remove', life, removal, wordingOf(clientOf(removal.request)))] : [];
  if (mark === undefined) return remove;

  const hops = life.hops.filter(({ atUs }) => atUs > mark.request.atUs);
  const stop = hops.find(({ verb }) => verb === 'StopContainer');
  const params = {
    client: clientOf(mark.request),
    seconds: fact(mark.object.metadata.deletionGracePeriodSeconds ?? 0, versionAfter(mark)),
  };
  return [
    podWrite('delete', life, mark, worded('delete.request', params), (t) =>
      plain('deletionTimestamp', t('scene.isSet')),
    ),
    ...arrivalMotions('terminate', { ...life, hops }, kubeletOf(life), stop),
    ...callMotions(life, stop, 'delete'),
    ...remove,
  ];
}

const spanAfter = ({ atUs, event }: MotionSpan, delayInUs = 0): MotionSpan => ({
  fromUs: atUs + delayInUs + 1,
  atUs: atUs + delayInUs + CLOSING_IN_US,
  event,
});

const stallAfter = (life: PodLife, last: PodMotion): PodMotion =>
  podMotion('stall', life, spanAfter(last, STALLED_AFTER_IN_US), worded('wait.stall'), (_, t) => ({
    followed: {
      notes: { [life.pod.spec.nodeName ? 'kubelet' : 'etcd']: { text: t('stage.waiting'), tone: 'warning' } },
    },
  }));

/** What follows the last event: a summary after a start, What if after a decision, or a stall after a long silence. */
function closing(life: PodLife, path: readonly PodMotion[]): readonly PodMotion[] {
  const last = path.at(-1) as PodMotion;
  const attempt = path.findLast((motion) => motion.attempt)?.attempt;
  const whatIfAfter = (span: MotionSpan) => (attempt ? [whatIfMotion(life, spanAfter(span), attempt)] : []);
  if (last.kind === 'unschedulable') return whatIfAfter(last);
  const state = last.kind === 'status' ? podStateOf(last.writes[0]?.object as Pod) : undefined;
  if (state === 'failing') return [];
  if (state && !(state === 'starting' && waitsForProbes(life.pod)))
    return [summaryMotion(life, spanAfter(last), path), ...whatIfAfter(spanAfter(last))];
  const isBusy = firstCallsOf(life).some(({ id }) => life.trace.answerOf(id) === undefined);
  return isBusy ? [] : [stallAfter(life, last)];
}

/** A restart or a deletion cuts short what came before. If it does not finish, it ends in a stall. */
function followedBy(
  life: PodLife,
  motions: readonly PodMotion[],
  episode: readonly PodMotion[],
): readonly PodMotion[] {
  const last = episode.at(-1);
  return [
    ...motions.filter(({ atUs }) => atUs <= (episode[0]?.fromUs ?? atUs)),
    ...episode,
    ...(last?.kind === 'stop' || last?.kind === 'delete' ? [stallAfter(life, last)] : []),
  ];
}

function lifeMotions(life: PodLife): readonly PodMotion[] {
  const { readiness, restart } = probeMotions(life);
  const start = onNode(life);
  // If the probes pass at once, the first status already says Ready.
  const probing = readiness.filter(
    ({ kind, event }) => !start.some((one) => one.kind === kind && one.event === event),
  );
  const path = [
    ...creationMotions(life),
    ...toNode(life),
    ...[...start, ...probing].sort((a, b) => a.fromUs - b.fromUs),
  ];
  const motions = followedBy(
    life,
    followedBy(life, [...path, ...closing(life, path)], restart),
    deletion(life),
  );
  const isKnown = ({ atUs }: PodMotion) => atUs <= life.untilUs;
  return withFaults(life, motions.filter(isKnown)).filter(isKnown);
}

/**
 * One list for each Pod that has had the key. Events overlap, and some take no time, but motions follow each other, so
 * earlier ones give way.
 */
export function podPathsOf(trace: TraceWindow, key: string): readonly (readonly PodMotion[])[] {
  let limitUs = Number.POSITIVE_INFINITY;
  const fitted = (motion: PodMotion): PodMotion => {
    const atUs = Math.min(motion.atUs, limitUs);
    const fromUs = Math.min(motion.fromUs, atUs - SPAN_MIN_IN_US);
    limitUs = fromUs - 1;
    return { ...motion, fromUs, atUs };
  };
  return podLivesOf(trace, key)
    .toReversed()
    .map((life) => lifeMotions(life).toReversed().map(fitted).toReversed())
    .toReversed();
}
