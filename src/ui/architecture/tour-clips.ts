/** The picture that each component of the tour opens into. All are read from the trace. */
import type { Translate } from '../kit/i18n.ts';
import { type Direction, showForm } from '../narration/direction.ts';
import { cachedLayout, type Layout } from '../pictures/clip.ts';
import { replayFrameOf } from '../pictures/replay/layout.ts';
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
import { logStoryline, scrapeStoryline } from './storylines/observability.ts';
import { requestStoryline } from './storylines/requests.ts';
import type { TourComponent } from './tour.ts';

/** What the tour's two commands have created. */
export interface TourObjects {
  /** The key of the Pod that the first command has created. */
  readonly pod: string;
  /** When the sample app was scaled up after that. */
  readonly scaledUs: number;
}

/** By then, a command's Pods run and kube-proxy has written their rules. */
export const SETTLED_IN_US = 4 * SECOND_IN_US;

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

function podLayout({ trace, pod, t }: Source, ...kinds: readonly PodMotionKind[]): Layout | undefined {
  const step = new PodStory(pod, t).storySteps(trace).findLast(({ motion }) => kinds.includes(motion.kind));
  return layoutOf(step && { ...step.pose(), firstTrail: 0 });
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

function scalingLayout(
  source: Source,
  prefix: string,
  motionOf: (write: Write) => Motion | undefined,
): Layout | undefined {
  const { trace, scaledUs } = source;
  const action = trace.notes.find(({ code, atUs }) => code === 'root.action' && atUs === scaledUs);
  const writes = action ? writesOf(trace, action, scaledUs + SETTLED_IN_US) : [];
  const own = writes.filter(({ key }) => key.startsWith(prefix));
  return motionLayout(source, writes, prefix === 'pods/' ? own[0] : own.at(-1), motionOf);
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
  etcd(source) {
    const writes = writesTo(source.trace, source.pod);
    return motionLayout(source, writes, writes[0], (write) => raftMotions(source.trace, write).at(-1));
  },
  'controller-manager': (source) => scalingLayout(source, 'pods/', (write) => writeMotion([write])),
  scheduler: (source) => podLayout(source, 'choose'),
  kubelet: (source) => podLayout(source, 'deliver'),
  runtime: (source) => podLayout(source, 'start'),
  'kube-proxy': (source) =>
    scalingLayout(
      source,
      'endpointslices',
      (write) => proxyMotions(source.trace, write, source.scaledUs + SETTLED_IN_US)[0],
    ),
  dashboard: (source) => formLayoutOf(source, showForm('dashboard', 'browser'), source.t),
  coredns(source) {
    const lookup = requestStoryline(source.trace, source.us - SETTLED_IN_US, source.us).find(
      ({ id }) => id === 'lookup',
    );
    return (
      lookup &&
      formLayoutOf(
        { ...source, sinceUs: lookup.atUs - 1, us: lookup.atUs + SECOND_IN_US / 2 },
        showForm('dns', lookup.stops[0] ?? ''),
        source.t,
      )
    );
  },
  ingress: (source) => formLayoutOf(source, showForm('routing', 'ingress'), source.t),
  'metrics-server': (source) => formLayoutOf(source, showForm('usage', 'nodes'), source.t),
  prometheus(source) {
    const [target] =
      scrapeStoryline(source.trace, source.us - SECOND_IN_US, source.us)[0]?.form?.form?.keys ?? [];
    return target === undefined ? undefined : formLayoutOf(source, showForm('alert', target), source.t);
  },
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
