/** A node's heartbeats, and the two waits that follow when they stop. */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { isReady, readyCondition } from '../../../kube/api/ready-condition.ts';
import { NODE_MONITOR_GRACE_IN_US } from '../../../kube/pods/controller-delays.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import { tolerates } from '../../../kube/pods/tolerations.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Node, Taint } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { elide } from '../../diagram/measure-text.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import { requestLane } from './request-history.ts';
import {
  type History,
  type Lane,
  type Reading,
  SECOND_IN_US,
  type Span,
  type Tick,
  type Version,
  versionsOf,
  waitSpan,
} from './strip.ts';

const HEARTBEAT_IN_US = 10 * SECOND_IN_US;
const BEATS_BEFORE = 3;
/** After an outage has been over for this long, the strip shows the recent heartbeats again. */
const KEPT_IN_US = 300 * SECOND_IN_US;

export const leaseKeyOf = (node: string): string => `leases.coordination.k8s.io/kube-node-lease/${node}`;

const lostTaintOf = ({ spec }: Node): Taint | undefined =>
  spec.taints?.find(({ key, effect }) => effect === 'NoExecute' && /\/(?:unreachable|not-ready)$/.test(key));

interface Outage {
  readonly fromUs: number;
  /** Infinite while it lasts. */
  readonly toUs: number;
  readonly node: readonly Version<Node>[];
}

/** The first Pod that its controller created elsewhere after the eviction. */
function replacementSpans(reading: Reading, pod: Pod, evictedUs: number): readonly Span[] {
  const { trace, us, t } = reading;
  const owner = controllerOf(pod)?.uid;
  const readyUs = trace
    .objectsAt(us, `pods/${pod.metadata.namespace}/`)
    .filter(({ object }) => owner !== undefined && controllerOf(object as Pod)?.uid === owner)
    .map(({ key }) => versionsOf<Pod>(reading, key))
    .filter(([first]) => first !== undefined && first.atUs >= evictedUs)
    .flatMap((versions) => versions.find(({ object }) => isReady(object))?.atUs ?? []);
  return readyUs.length === 0
    ? []
    : [
        {
          kind: 'run',
          fromUs: Math.min(...readyUs),
          toUs: us,
          texts: [t('stage.time.replacement'), t('stage.time.new')],
        },
      ];
}

function tolerationSpans(
  { t }: Reading,
  pod: Pod,
  { node, toUs }: Outage,
  evictedUs = toUs,
): readonly Span[] {
  const tainted = node.find(({ object }) => lostTaintOf(object));
  const taint = tainted && lostTaintOf(tainted.object);
  const seconds = taint && pod.spec.tolerations?.find((one) => tolerates(one, taint))?.tolerationSeconds;
  return tainted && seconds !== undefined
    ? [waitSpan(t, 'toleration', tainted.atUs, seconds * SECOND_IN_US, Math.min(toUs, evictedUs))]
    : [];
}

const powerOffOf = (
  { trace, us }: Reading,
  node: string | undefined,
  { fromUs, toUs }: Outage,
): number | undefined =>
  trace.faultHistory.find(
    ({ atUs, faults }) =>
      atUs >= fromUs &&
      atUs <= Math.min(us, toUs) &&
      faults.some(({ fault }) => fault.kind === 'power-off' && fault.machine === node),
  )?.atUs;

/** Unless the machine is off, the Pod may still run, so the lane shows what the API reports. */
function podLane(reading: Reading, key: string, pod: Pod, outage: Outage, startUs: number): Lane {
  const { us, t } = reading;
  const versions = versionsOf<Pod>(reading, key).filter(
    ({ object }) => object.metadata.uid === pod.metadata.uid,
  );
  const later = versions.filter(({ atUs }) => atUs > outage.fromUs);
  const readyUs = versions.find(({ object }) => isReady(object))?.atUs ?? us;
  const evictedUs = later.find(({ object }) => object.metadata.deletionTimestamp)?.atUs;
  const unreadyUs =
    later.find(({ atUs, object }) => atUs > readyUs && !isReady(object))?.atUs ?? evictedUs ?? us;
  const offUs = powerOffOf(reading, pod.spec.nodeName, outage);
  const { name } = appOf(pod);
  const run: Span = {
    kind: 'run',
    fromUs: Math.max(startUs, readyUs),
    toUs: offUs ?? unreadyUs,
    texts: offUs === undefined ? [t('stage.time.reportedReady', { name }), name] : [name],
  };
  const replacement = evictedUs === undefined ? [] : replacementSpans(reading, pod, evictedUs);
  const failure = (atUs: number | undefined, text: string): readonly Tick[] =>
    atUs === undefined ? [] : [{ kind: 'failure', atUs, text }];
  return {
    name: 'Pod',
    spans: [
      ...(versions.some(({ object }) => isReady(object)) ? [run] : []),
      ...tolerationSpans(reading, pod, outage, evictedUs),
      ...replacement,
    ],
    ticks: [
      ...failure(offUs, t('canvas.fault.power-off')),
      // A cross at the start of the replacement would look like its failure.
      ...(replacement.length > 0 ? [] : failure(evictedUs, t('stage.time.evicted'))),
    ],
  };
}

function nodeLane({ t }: Reading, name: string, { fromUs, toUs, node }: Outage): Lane {
  const lost = node.find(({ object }) => readyCondition(object)?.status !== 'True');
  const back = lost && node.find(({ atUs, object }) => atUs > lost.atUs && isReady(object));
  return {
    name: elide(name, 10),
    spans: [waitSpan(t, 'grace', fromUs, NODE_MONITOR_GRACE_IN_US, toUs)],
    ticks: [
      ...(lost ? [{ kind: 'failure', atUs: lost.atUs, text: 'NotReady' } as const] : []),
      ...(back ? [{ kind: 'success', atUs: back.atUs, text: 'Ready' } as const] : []),
    ],
  };
}

/** A fourth lane makes them all thinner, so that the cluster still fits above. */
const withRequests = (lanes: readonly Lane[], requests: Lane | undefined): readonly Lane[] =>
  requests ? [...lanes, requests].map((lane) => ({ ...lane, share: 0.78 })) : lanes;

export function nodeHistory(reading: Reading, key: string): History | undefined {
  const { trace, us, t } = reading;
  const name = key.slice('nodes/'.length);
  const beats = versionsOf(reading, leaseKeyOf(name)).map(({ atUs }) => atUs);
  // A gap at the start of the history may only be a part of the trace that was not kept.
  const gap = beats.findLastIndex((atUs, i) => {
    const nextUs = beats[i + 1] ?? us;
    return nextUs - atUs > 1.5 * HEARTBEAT_IN_US && us - nextUs < KEPT_IN_US && (i > 0 || beats.length === 1);
  });
  const last = gap < 0 ? beats.length - 1 : gap;
  const [zeroUs, shown] = [beats[last], beats.slice(Math.max(0, last - BEATS_BEFORE))];
  if (zeroUs === undefined) return undefined;
  const startUs = (shown[0] as number) - HEARTBEAT_IN_US / 4;
  const toUs = beats[last + 1] ?? Number.POSITIVE_INFINITY;
  const missed =
    gap < 0 ? 0 : Math.min(NODE_MONITOR_GRACE_IN_US, Math.min(us, toUs) - zeroUs) / HEARTBEAT_IN_US;
  const heartbeats: Lane = {
    name: t('stage.time.heartbeats'),
    spans: [],
    ticks: [
      ...shown.map((atUs): Tick => ({ kind: 'beat', atUs })),
      ...Array.from(
        { length: missed },
        (_, i): Tick => ({ kind: 'missed', atUs: zeroUs + (i + 1) * HEARTBEAT_IN_US }),
      ),
    ],
  };
  const outage = {
    fromUs: zeroUs,
    toUs,
    node: versionsOf<Node>(reading, key).filter(({ atUs }) => atUs > zeroUs),
  };
  const candidates = trace
    .objectsAt(gap < 0 ? us : zeroUs + HEARTBEAT_IN_US, 'pods/')
    .filter(({ object }) => {
      const pod = object as Pod;
      return (
        pod.spec.nodeName === name &&
        isPodActive(pod) &&
        !isSystemObject(pod) &&
        controllerOf(pod)?.kind !== 'DaemonSet'
      );
    });
  const own = candidates.find(({ object }) => isReady(object as Pod)) ?? candidates[0];
  const pod = own?.object as Pod | undefined;
  const isUp = isReady(trace.objectAt(key, us)?.object as Node | undefined);
  const ready: Lane = {
    name: elide(name, 10),
    spans: [],
    ticks: [{ kind: isUp ? 'success' : 'failure', atUs: us, text: isUp ? 'Ready' : 'NotReady' }],
  };
  return {
    startUs,
    zeroUs,
    colour: pod ? appColoursOf(trace)(appOf(pod)) : 'var(--t3)',
    lanes: withRequests(
      [
        heartbeats,
        gap < 0 ? ready : nodeLane(reading, name, outage),
        ...(own && pod ? [podLane(reading, own.key, pod, outage, startUs)] : []),
      ],
      requestLane(reading, startUs, zeroUs),
    ),
  };
}
