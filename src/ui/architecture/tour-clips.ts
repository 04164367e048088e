/** The picture that each component of the tour opens into. All are read from the trace. */
import type { KubeObject } from '../../kube/json/value.ts';
import { appOf } from '../../kube/relations/app.ts';
import type { Text } from '../../protocol/text.ts';
import { viewStateDetailOf } from '../cluster-model/components/view-state-detail.ts';
import { elbowBetween } from '../diagram/elbow.ts';
import type { Frame, Item, Wire } from '../diagram/frame.ts';
import { bottomOf, point, rightOf } from '../diagram/geometry.ts';
import type { Translate } from '../kit/i18n.ts';
import { type Direction, showForm } from '../narration/direction.ts';
import { cachedLayout, type Layout } from '../pictures/clip.ts';
import { drawingFrameOf } from '../pictures/cluster/layout/form-places.ts';
import { replayFrameOf } from '../pictures/replay/layout.ts';
import { rulesDrawing } from '../replay/node/rules.ts';
import { clusterAt } from '../replay/parts/places.ts';
import { CALL } from '../shapes/nodes/open-node.ts';
import type { Drawing } from '../shapes/sketch.ts';
import { nodeId } from '../shapes/things/node.ts';
import { podId } from '../shapes/things/pod.ts';
import { endpointsOf } from '../story/poses/fields.ts';
import { nameOf } from '../story/poses/names.ts';
import type { Motion } from '../story/poses/motion.ts';
import type { PodMotionKind } from '../story/motions/pod-motion.ts';
import { proxyMotions } from '../story/motions/proxy.ts';
import { raftMotions } from '../story/motions/raft.ts';
import { slotsOf } from '../story/motions/reconcile.ts';
import { writeMotion } from '../story/motions/write.ts';
import { type Run, stillFrameOf } from '../pictures/cluster/still-frame.ts';
import type { Pose } from '../shapes/poses/step-pose.ts';
import { PodStory } from '../story/pod-story.ts';
import { Snapshot } from '../cluster-model/objects/snapshot.ts';
import { type Write, writesOf, writesTo } from '../cluster-model/objects/writes.ts';
import { poseOf } from '../story/poses/pose-of.ts';
import { SECOND_IN_US } from '../trace/hop-search.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { federationLayoutOf } from './federation-layout.ts';
import type { FederationSource } from './federation-source.ts';
import { federationStoryline } from './storylines/federation.ts';
import { TOUR_POD } from './sample-app.ts';
import { logStoryline } from './storylines/logs.ts';
import { scrapeStoryline } from './storylines/metrics.ts';
import { requestStoryline } from './storylines/requests.ts';
import { withNames, withRemark, withTags } from './tour-marks.ts';
import { replicationDrawing } from './tour-raft.ts';
import type { TourComponent, TourStep } from './tour.ts';

/** What the tour's commands have created. */
export interface TourObjects {
  /** The key of the Pod that the tour follows. */
  readonly pod: string;
  /** When the sample app was scaled up after that. */
  readonly scaledUs: number;
}

/** By then, a command's Pods run and kube-proxy has written their rules. */
export const SETTLED_IN_US = 4 * SECOND_IN_US;
/** A new target has been scraped by then. */
const FIRST_SCRAPE_IN_SECONDS = 25;

/** Undefined until the tour's commands have had their effect, and once the trace has dropped them. */
export function tourObjectsAt(trace: TraceWindow, us: number): TourObjects | undefined {
  const pod = trace
    .objectsAt(us, `pods/default/${TOUR_POD}`)
    .flatMap(({ key }) => trace.objectHistory(key).slice(0, 1))
    .findLast(({ atUs }) => atUs > trace.startUs);
  const scaled = pod && trace.notes.find(({ code, atUs }) => code === 'root.action' && atUs > pod.atUs);
  return scaled && scaled.atUs + SETTLED_IN_US <= us ? { pod: pod.key, scaledUs: scaled.atUs } : undefined;
}

interface Source extends Run, TourObjects {
  readonly t: Translate;
  readonly federation: FederationSource | undefined;
}

const formLayoutOf = (run: Run, direction: Direction, t: Translate): Layout =>
  cachedLayout((canvas) => stillFrameOf(run, direction, canvas, t));

const layoutOf = (pose: Pose | undefined): Layout | undefined =>
  pose && cachedLayout((canvas) => replayFrameOf(pose, canvas));

const podStepOf = (
  { trace, pod, t }: Pick<Source, 'trace' | 'pod' | 't'>,
  ...kinds: readonly PodMotionKind[]
) => new PodStory(pod, t).storySteps(trace).findLast(({ motion }) => kinds.includes(motion.kind));

function podLayout(source: Source, ...kinds: readonly PodMotionKind[]): Layout | undefined {
  const step = podStepOf(source, ...kinds);
  return layoutOf(step && { ...step.pose(), firstTrail: 0 });
}

/** The scheduler's caption gives the reason for the decision that is drawn. */
export function tourCaptionOf(
  { id, isOpen, what, why }: TourStep,
  trace: TraceWindow,
  us: number,
  t: Translate,
): Readonly<Record<'what' | 'why', Text>> {
  const objects = id === 'scheduler' && isOpen ? tourObjectsAt(trace, us) : undefined;
  const decided = objects && podStepOf({ trace, pod: objects.pod, t }, 'choose');
  return decided?.motion.words ?? { what: { code: what }, why: { code: why } };
}

const marked = (layout: Layout | undefined, mark: (frame: Frame) => Frame): Layout | undefined =>
  layout && cachedLayout((canvas) => mark(layout(canvas)));

/** The map translates this verb, so the pictures do too. */
const withMapVerb = (layout: Layout | undefined, t: Translate): Layout | undefined =>
  marked(layout, (frame) => withNames(frame, new Map([['watch', t('map.watch')]])));

/** The tour has no steps for the pull and for the status report, so this picture accounts for both. */
const startLayout = (source: Source): Layout | undefined =>
  marked(podLayout(source, 'start'), (frame) => {
    const [registry, image] = ['registry', 'image'].map(
      (id) => frame.items.find((one) => one.id === id)?.rect,
    );
    const status = frame.items.find(({ paint }) => paint?.kind === 'text' && paint.text === 'Pending')?.rect;
    const pull: readonly Wire[] =
      registry && image
        ? [
            {
              id: 'pull',
              points: elbowBetween(registry, image),
              colour: CALL,
              width: 4,
              hasArrow: true,
              span: [0.3, 0.44],
            },
          ]
        : [];
    const pulled = { ...frame, wires: [...frame.wires, ...pull] };
    return status
      ? withRemark(
          pulled,
          source.t('architecture.notReported'),
          point(rightOf(status), bottomOf(status) + 4),
          [1, 0],
        )
      : pulled;
  });

/** Followers may reach their disks before the leader does. A write in which they do not is easier to read. */
function replicationLayout(source: Source): Layout | undefined {
  const { trace, pod, t } = source;
  const commits = [...writesTo(trace, pod), ...scalingWritesOf(source)].flatMap((write) => {
    const commit = raftMotions(trace, write).at(-1);
    return commit?.show(new Snapshot(trace, commit.atUs, [], new Set()), t).logs ?? [];
  });
  const logs =
    commits.find(({ members }) => members.some(({ role, isOnDisk }) => role !== '' && isOnDisk)) ??
    commits[0];
  return logs && cachedLayout((canvas) => drawingFrameOf(replicationDrawing(logs, t), canvas));
}

/** The motion of one write, with the writes up to it. */
function motionLayout(
  { trace, t }: Source,
  writes: readonly Write[],
  write: Write | undefined,
  motionOf: (write: Write) => Motion | undefined,
): Layout | undefined {
  const motion = write && motionOf(write);
  if (write === undefined || motion === undefined) return undefined;
  const cluster = new Snapshot(
    trace,
    motion.atUs,
    writes,
    new Set(writes.slice(0, writes.indexOf(write) + 1)),
  );
  const shot = motion.show(cluster, t);
  const owner = write.key.startsWith('pods/') ? cluster.ownerOf(write.object)?.object : undefined;
  // The controller has yet to hear of its own write.
  const seen = new Snapshot(trace, motion.atUs, writes, new Set(writes.slice(0, writes.indexOf(write))));
  const controllers = owner && {
    title: t('stage.controller', { kind: owner.kind ?? '' }),
    inside: slotsOf(owner, seen, t),
  };
  return layoutOf(poseOf(cluster, { ...shot, ...(controllers && { controllers }) }, t));
}

function scalingWritesOf({ trace, scaledUs }: Source): readonly Write[] {
  const action = trace.notes.find(({ code, atUs }) => code === 'root.action' && atUs === scaledUs);
  return action ? writesOf(trace, action, scaledUs + SETTLED_IN_US) : [];
}

const isPodWrite = ({ key }: Write): boolean => key.startsWith('pods/');

/** The rules on each node after the scale-up, with the new Pod marked. */
function rulesLayout(source: Source): Layout | undefined {
  const { trace, scaledUs, t } = source;
  const writes = scalingWritesOf(source);
  const [pod, write] = [
    writes.find(isPodWrite),
    writes.findLast(({ key }) => key.startsWith('endpointslices')),
  ];
  const { nodeWork: work, atUs = 0 } =
    (write && proxyMotions(trace, write, scaledUs + SETTLED_IN_US)[0]) ?? {};
  const added =
    work?.kind === 'rules' &&
    endpointsOf(work.slice).find(({ targetRef }) => targetRef?.name === pod?.object.metadata.name);
  if (pod === undefined || !added) return undefined;
  // A phone has room for one node and one Pod, which must be the new one.
  const slice = {
    ...work.slice,
    endpoints: [added, ...endpointsOf(work.slice).filter((one) => one !== added)],
  };
  const draw: Drawing = (sketch) => {
    const nodes = sketch.isNarrow ? [added.nodeName ?? ''] : work.nodes;
    rulesDrawing({ ...work, slice, nodes }, clusterAt(trace, atUs), t)(sketch);
  };
  const tagOf = ({ id }: Item) =>
    id === podId(pod.key)
      ? t('architecture.new')
      : /^kernel:\S+$/.test(id)
        ? t('architecture.addedPod')
        : undefined;
  return cachedLayout((canvas) => {
    const frame = withTags(drawingFrameOf(draw, canvas), tagOf);
    const drawn = frame.items.filter(({ id }) => work.nodes.some((node) => id === nodeId(node)));
    const [last, n] = [drawn.at(-1)?.rect, work.nodes.length - drawn.length];
    return last && n > 0
      ? withRemark(frame, t('architecture.sameRule', { n }), point(rightOf(last) - 14, last.y + 5), [1, 0])
      : frame;
  });
}

/** The map calls a Pod by its app, so the picture does too. */
function lookupLayout(source: Source): Layout | undefined {
  const { trace, us, t } = source;
  const lookup = requestStoryline(trace, us - SETTLED_IN_US, us).find(({ id }) => id === 'lookup');
  if (lookup === undefined) return undefined;
  const run = { ...source, sinceUs: lookup.atUs - 1, us: lookup.atUs + SECOND_IN_US / 2 };
  const pods = trace.objectsAt(run.us, 'pods/default/').map(({ object }) => object as KubeObject);
  const names = new Map(pods.map((pod) => [nameOf(pod), appOf(pod).name]));
  return cachedLayout((canvas) =>
    withNames(stillFrameOf(run, showForm('dns', lookup.stops[0] ?? ''), canvas, t), names),
  );
}

/** A new target counts as not up until its first scrape, so the picture is from a moment when none is new. */
function scrapeLayout(source: Source): Layout | undefined {
  const { trace, t } = source;
  const scrapeAt = (us: number) => scrapeStoryline(trace, us - SECOND_IN_US, us)[0];
  const [part = ''] = trace.dynamicComponents.inPod(scrapeAt(source.us)?.stops[1] ?? '', source.us);
  const isComplete = (us: number) => {
    const detail = viewStateDetailOf(trace.viewStateAt(part, us), 'prometheus');
    return detail !== undefined && detail.upCount === detail.targetCount && scrapeAt(us) !== undefined;
  };
  const moments = Array.from({ length: FIRST_SCRAPE_IN_SECONDS }, (_, i) => source.us - i * SECOND_IN_US);
  const us = (trace.faultsAt(source.us).length === 0 && moments.find(isComplete)) || source.us;
  const [target] = scrapeAt(us)?.form?.form?.keys ?? [];
  return target === undefined ? undefined : formLayoutOf({ ...source, us }, showForm('alert', target), t);
}

function storylineLayout(source: Source, read: typeof logStoryline, id: string): Layout | undefined {
  const { trace, us, t } = source;
  const form = read(trace, us - SETTLED_IN_US, us).find((step) => step.id === id)?.form;
  return form && formLayoutOf(source, form, t);
}

const PICTURES: Readonly<Record<TourComponent, (source: Source) => Layout | undefined>> = {
  apiserver: (source) => podLayout(source, 'request', 'admission'),
  kubectl: (source) =>
    formLayoutOf({ ...source, us: source.scaledUs - 1 }, showForm('connection', 'kubectl'), source.t),
  etcd: replicationLayout,
  'controller-manager'(source) {
    const writes = scalingWritesOf(source);
    return motionLayout(source, writes, writes.find(isPodWrite), (write) => writeMotion([write]));
  },
  scheduler: (source) => podLayout(source, 'choose'),
  kubelet: (source) => withMapVerb(podLayout(source, 'deliver'), source.t),
  runtime: startLayout,
  'kube-proxy': (source) => withMapVerb(rulesLayout(source), source.t),
  dashboard: (source) => formLayoutOf(source, showForm('dashboard', 'browser'), source.t),
  coredns: lookupLayout,
  ingress: (source) => formLayoutOf(source, showForm('routing', 'ingress'), source.t),
  'metrics-server': (source) => formLayoutOf(source, showForm('usage', 'nodes'), source.t),
  prometheus: scrapeLayout,
  filebeat: (source) => storylineLayout(source, logStoryline, 'read'),
  elasticsearch: (source) => storylineLayout(source, logStoryline, 'search'),
  karmada({ federation: source, t }) {
    if (source === undefined) return undefined;
    const steps = federationStoryline(source.federation.names.slice(1))(source.trace, source.us, source.us);
    return federationLayoutOf(source, steps, steps.length, '', t);
  },
};

export const tourLayoutOf = (id: TourComponent | 'all', source: Source): Layout | undefined =>
  id === 'all' ? undefined : PICTURES[id](source);
