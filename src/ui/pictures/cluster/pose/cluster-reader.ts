/** Reads the pose of the whole cluster from the trace. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { volumesAt } from '../../../cluster-model/pods/volumes.ts';
import { cardOfPart, lastHop, SECOND_IN_US } from '../../../trace/hop-search.ts';
import { allOf, type Evidence, inferred, observed } from '../../../../protocol/evidence.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { asLessonStep } from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { subjectEnds, type SubjectWire, subjectWires } from '../../../widgets/subjects/subject-keys.ts';
import type { Flight } from '../../../cluster-model/messages/flights.ts';
import { podGrouper, type PodsByNode } from '../../../cluster-model/pods/pod-groups.ts';
import { sceneTrafficAt } from '../../../cluster-model/traffic/services.ts';
import type { StepCards } from '../../../cluster-model/steps/story-frame.ts';
import { cardsOfKey, FOLDED, lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import {
  APISERVER,
  ETCD,
  isNodeCard,
  KUBECTL,
  type Topology,
} from '../../../cluster-model/components/topology.ts';
import type { ClusterPose } from '../../../shapes/poses/cluster-pose.ts';
import { Snapshot } from '../../../cluster-model/objects/snapshot.ts';
import { timeStripOf } from '../../../cluster-model/history/read-strip.ts';
import type { TimeStrip } from '../../../cluster-model/history/strip.ts';
import { withCapacity } from './capacity.ts';
import { apiserverOf, clientsOf, controllersOf, schedulerOf } from './components.ts';
import { etcdOf } from './etcd.ts';
import { latestCommandReader, NO_COMMAND } from './latest-command.ts';
import { machinesOf, summaryOf, volumeMovesOf } from './machines.ts';
import type { Moment, Viewing } from './moment.ts';
import { formReader } from './open-form.ts';
import { premisesOf } from './premises.ts';
import { trafficOf } from './traffic.ts';
import '../../../cluster-model/scene-texts.ts';
import '../../../cluster-model/texts.ts';
import '../../../story/texts.ts';

/** `flights` have yet to arrive, so their objects are shown as they were before. */
export type ClusterReader = (
  us: number,
  viewing: Viewing,
  focus?: StepCards,
  flights?: readonly Flight[],
) => ClusterPose;

/** These change all the time, and are drawn only as subjects. */
const ROUTINE = /^(?:events|leases)[./]/;

/** A lesson's arrow stands for the step's message between its ends, or else for what relates two objects. */
function arrowEvidenceOf({ trace, us, cluster, focus }: Moment, ends: SubjectWire): Evidence {
  const seconds = (us - (focus?.step.atUs ?? us)) / SECOND_IN_US;
  const message = lastHop(trace, us, seconds, ({ from, to }) =>
    [from, to].every((part, i) => cardOfPart(part) === ends[i]),
  );
  if (message) return observed(message);
  return ends.every((key) => cluster.get(key))
    ? allOf(cluster.evidenceOf(ends[0]), cluster.evidenceOf(ends[1]))
    : inferred('illustration');
}

/** A pair of subjects gets an arrow unless a wire already joins them. */
function arrowsOf(moment: Moment): ClusterPose['arrows'] {
  const { focus, us, trace, cluster } = moment;
  const cardOf = (key: string) => cardsOfKey(moment, key, us)[0];
  const isWired = (ends: readonly string[]) =>
    ends.some((key) => key.startsWith('kubelet/') || cardOf(key) === APISERVER) ||
    ends.every((key) => moment.topology.cardOf(key) === ETCD);
  return [
    ...subjectWires(focus?.step.subjects ?? [])
      .filter((ends) => !isWired(ends))
      .map((ends) => ({ from: ends[0], to: ends[1], evidence: arrowEvidenceOf(moment, ends) })),
    ...volumeMovesOf(moment).map(({ name }) => ({
      from: `left:${name}`,
      to: `volume:${name}`,
      evidence: cluster.evidenceOf(volumesAt(trace, us).find((one) => one.name === name)?.keys[0] ?? ''),
    })),
  ];
}

/** The time strip of a step, or of the open menu's object if it has had to wait. */
function stripOf(moment: Moment): TimeStrip | undefined {
  const { focus, viewing } = moment;
  if (focus?.step.timeStrip) return timeStripOf(moment, focus.step.timeStrip, focus.step.standUs);
  const strip =
    viewing.menu === '' || focus?.step.kind === 'lesson' ? undefined : timeStripOf(moment, viewing.menu);
  return strip?.lanes.some(({ spans }) => spans.some(({ kind }) => kind === 'wait')) ? strip : undefined;
}

/** A rollback changes only existing ReplicaSets, which has no flight of its own. */
function withheldBy(trace: TraceWindow, { key, objectKind, atUs }: Flight): readonly string[] {
  if (objectKind !== 'Deployment') return [key];
  const [, namespace, name] = key.split('/');
  const sets = trace
    .objectsAt(atUs, `replicasets.apps/${namespace}/`)
    .filter(({ object }) => controllerOf(object as KubeObject)?.name === name);
  return [key, ...sets.map((set) => set.key)];
}

/** A command becomes the subject only when its write has reached etcd. */
const storedUpTo = (writes: readonly Flight[], us: number): number =>
  Math.min(us, ...writes.filter(({ from }) => from === KUBECTL).map(({ atUs }) => atUs - 1));

/** Keeps the objects for as long as none of those that are drawn changes. */
function objectReader(trace: TraceWindow) {
  const group = podGrouper();
  let known: { readonly id: string; readonly cluster: Snapshot; readonly pods: PodsByNode } | undefined;
  let lastEpoch = 0;
  return (us: number, kept: readonly string[], writes: readonly Flight[]) => {
    const [id, epoch] = [
      [trace.cuts, ...kept, ...writes.map((flight) => flight.id)].join(),
      trace.objectEpoch(us),
    ];
    if (
      known?.id !== id ||
      trace.hasWriteBetween(lastEpoch, epoch, (key) => !ROUTINE.test(key) || kept.includes(key))
    ) {
      const versions = new Map(
        writes
          .toReversed()
          .flatMap((write) =>
            withheldBy(trace, write).map((key) => [key, trace.objectAt(key, write.atUs - 1)] as const),
          ),
      );
      const present = [
        ...trace
          .objectsAt(us)
          .filter(({ key }) => !versions.has(key) && (!ROUTINE.test(key) || kept.includes(key))),
        ...[...versions.values()].filter((one) => one !== undefined),
      ];
      if (versions.size > 0) present.sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key));
      const gone = kept
        .filter((key) => !versions.has(key) && trace.objectAt(key, us) === undefined)
        .flatMap((key) => {
          const object = lastVersionOf(trace, key, us);
          return object ? [{ key, object }] : [];
        });
      known = {
        id,
        cluster: new Snapshot(trace, us, [], new Set(), { present, gone }),
        pods: group(present.filter(({ key }) => key.startsWith('pods/'))),
      };
    }
    lastEpoch = epoch;
    return known;
  };
}

/** Components open to show their messages, and a directed step has none. */
const viewingFor = (viewing: Viewing, focus: StepCards | undefined): Viewing =>
  focus?.step.subjects && focus.step.kind !== 'lesson' ? { ...viewing, isOpen: false } : viewing;

export function clusterReader(trace: TraceWindow, topology: Topology, t: Translate): ClusterReader {
  const [objectsAt, latestAt, formAt] = [objectReader(trace), latestCommandReader(trace), formReader()];
  return (us, given, focus, flights = []) => {
    const viewing = viewingFor(given, focus);
    const unfolded = focus?.unfolded ?? FOLDED;
    const isDirected = focus?.step.subjects !== undefined;
    const writes = flights.filter(({ to }) => to === ETCD);
    // A replay is about its own command, even if that writes nothing.
    const { latest, featured } =
      isDirected || focus?.step.kind === 'replay' ? NO_COMMAND : latestAt(storedUpTo(writes, us));
    const { cluster, pods } = objectsAt(us, [...unfolded.records, ...latest], writes);
    const awaited = new Set(
      flights.flatMap(({ to, key, cargo }) =>
        isNodeCard(to) && cargo.kind === 'record' && cluster.index.get<Pod>(key)?.status?.phase === 'Pending'
          ? [key]
          : [],
      ),
    );
    const subjects = new Set(subjectEnds(focus?.step.subjects ?? []));
    const moment: Moment = {
      trace,
      us,
      t,
      topology,
      viewing,
      focus,
      unfolded,
      subjects,
      latest,
      featured,
      cluster,
      pods,
      awaited,
    };
    const traffic = sceneTrafficAt(trace, us);
    const nodes = machinesOf(
      moment,
      traffic.services.find(({ isCalled }) => isCalled)?.endpoints.map(({ pod }) => pod) ?? [],
    );
    return {
      isDirected,
      hasBadges: asLessonStep(focus?.step)?.asksForCard === true,
      premises: premisesOf(focus?.step.suppositions ?? [], t),
      hasSlots: viewing.controls === 'slots',
      planeTitle: t('scene.controlPlane'),
      clients: clientsOf(moment),
      etcd: etcdOf(moment),
      apiserver: apiserverOf(moment),
      controllers: controllersOf(moment),
      scheduler: schedulerOf(moment),
      nodes: withCapacity(moment, nodes),
      summary: summaryOf(moment),
      traffic: trafficOf(moment, traffic),
      arrows: arrowsOf(moment),
      ...formAt(moment),
      strip: stripOf(moment),
    };
  };
}
