/** The picture that each component of the tour opens into. All are read from the trace. */
import { timeText } from '../../kube/notation/time.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { EPOCH_SECONDS } from '../../protocol/epoch.ts';
import type { LogEvent } from '../../protocol/trace.ts';
import { BROWSER } from '../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../cluster-model/components/view-state-detail.ts';
import { Snapshot } from '../cluster-model/objects/snapshot.ts';
import { type Write, writesOf, writesTo } from '../cluster-model/objects/writes.ts';
import { linesOfPod, logJourneyOf } from '../forms/parts/log-journey.ts';
import type { Translate } from '../kit/i18n.ts';
import { compareNames } from '../narration/decision/checks.ts';
import { schedulingCyclesOf } from '../narration/decision/cycles.ts';
import { type Direction, showForm } from '../narration/direction.ts';
import { cachedLayout, type Layout } from '../pictures/clip.ts';
import { drawingFrameOf } from '../pictures/cluster/layout/form-places.ts';
import { type Run, stillPoseOf } from '../pictures/cluster/still-frame.ts';
import { clusterAt } from '../replay/parts/places.ts';
import type { Drawing } from '../shapes/sketch.ts';
import { proxyMotions } from '../story/motions/proxy.ts';
import { raftMotions } from '../story/motions/raft.ts';
import { PodStory } from '../story/pod-story.ts';
import { specOf } from '../story/poses/fields.ts';
import { proxiedClickAt } from '../trace/api-requests/dashboard-click.ts';
import { cardOfPart, lastSegmentOf, nextHop, SECOND_IN_US } from '../trace/hop-search.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { lookupAt } from '../trace/traffic/dns-lookup.ts';
import { federationPoseOf } from './federation-layout.ts';
import type { FederationSource } from './federation-source.ts';
import type { World } from './model/inventory.ts';
import { frontPodAt } from './model/recent-calls.ts';
import { mapLayoutOf, mapPoseOf } from './pose/pose.ts';
import { TOUR_POD } from './sample-app.ts';
import { federationStoryline } from './storylines/federation.ts';
import { scrapeStoryline } from './storylines/metrics.ts';
import { requestStoryline } from './storylines/requests.ts';
import { gatesDrawing } from './tour-pictures/apiserver.ts';
import { reconcileDrawing } from './tour-pictures/controller.ts';
import { clickDrawing } from './tour-pictures/dashboard.ts';
import { scrapeDrawing } from './tour-pictures/prometheus.ts';
import { lookupDrawing } from './tour-pictures/coredns.ts';
import { replicationDrawing } from './tour-pictures/etcd.ts';
import { routingDrawing } from './tour-pictures/ingress.ts';
import { divisionDrawing } from './tour-pictures/karmada.ts';
import { rulesDrawing } from './tour-pictures/kube-proxy.ts';
import { watchDrawing } from './tour-pictures/kubelet.ts';
import { withLocator } from './tour-pictures/locator.ts';
import { type PodLine, readDrawing, storeDrawing } from './tour-pictures/logs.ts';
import { tourPodOf } from './tour-pictures/parts.ts';
import { startDrawing } from './tour-pictures/runtime.ts';
import { schedulingDrawing } from './tour-pictures/scheduler.ts';
import type { TourComponent, TourStep } from './tour.ts';

/** What the tour's commands have created. */
export interface TourObjects {
  /** The key of the Pod that kubectl creates. */
  readonly pod: string;
  /** When the sample app was scaled up after that. The tour follows its new Pod from the controller on. */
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

interface Source extends World, TourObjects {
  readonly us: number;
  readonly t: Translate;
  readonly federation: FederationSource | undefined;
}

const NODES_MAX = 3;
/** The latest lines may still be on their way to Elasticsearch. */
const RECENT_LINES_MAX = 12;

const drawn = (draw: Drawing | undefined | null): Layout | undefined =>
  draw ? cachedLayout((canvas) => drawingFrameOf(draw, canvas)) : undefined;

const formLayout = (run: Run, direction: Direction, t: Translate): Layout | undefined =>
  drawn(stillPoseOf(run, direction, t).form?.draw);

function scalingWritesOf({ trace, scaledUs }: Source): readonly Write[] {
  const action = trace.notes.find(({ code, atUs }) => code === 'root.action' && atUs === scaledUs);
  return action ? writesOf(trace, action, scaledUs + SETTLED_IN_US) : [];
}

const isPodWrite = ({ key }: Write): boolean => key.startsWith('pods/');

/** The Pod that the scale-up has created, once it runs. */
function replicaOf(source: Source) {
  const cluster = clusterAt(source.trace, source.scaledUs + SETTLED_IN_US);
  const object = cluster.index.get<Pod>(scalingWritesOf(source).find(isPodWrite)?.key ?? '');
  return object && { cluster, object, pod: tourPodOf(object, cluster) };
}

function gatesLayout({ trace, pod, scaledUs, t }: Source): Layout | undefined {
  const step = new PodStory(pod, t).storySteps(trace).find(({ motion }) => motion.kind === 'admission');
  const [{ gates } = {}, cluster] = [step?.pose().passage, clusterAt(trace, scaledUs)];
  const object = cluster.index.get<Pod>(pod);
  return drawn(gates && object && gatesDrawing(gates, tourPodOf(object, cluster), t));
}

/** The clearest write is committed by a bare majority that includes the leader. */
function replicationLayout(source: Source): Layout | undefined {
  const { trace, pod, t } = source;
  const commits = [...writesTo(trace, pod), ...scalingWritesOf(source)].flatMap((write) => {
    const commit = raftMotions(trace, write).at(-1);
    return commit?.show(new Snapshot(trace, commit.atUs, [], new Set()), t).logs ?? [];
  });
  const bare = commits.filter(({ members }) => members.some(({ isOnDisk }) => !isOnDisk));
  const logs =
    bare.find(({ members }) => members.some(({ role, isOnDisk }) => role !== '' && isOnDisk)) ??
    bare[0] ??
    commits[0];
  return drawn(logs && replicationDrawing(logs, t));
}

/** What the ReplicaSet controller knew just before it created the Pod. */
function controllerLayout(source: Source): Layout | undefined {
  const [replica, write] = [replicaOf(source), scalingWritesOf(source).find(isPodWrite)];
  if (replica === undefined || write === undefined) return undefined;
  const [before, created] = [clusterAt(source.trace, write.event.atUs - 1), replica.pod];
  const owner = before.ownerOf(write.object);
  const existing = before.index
    .list<Pod>('pods')
    .filter(({ key, object }) => key !== created.key && before.ownerOf(object)?.key === owner?.key)
    .map(({ object }) => tourPodOf(object, before));
  const desired = specOf(owner?.object).replicas;
  return desired ? drawn(reconcileDrawing({ desired, existing, created }, source.t)) : undefined;
}

function schedulerLayout(source: Source): Layout | undefined {
  const { pod } = replicaOf(source) ?? {};
  const cycle = pod && schedulingCyclesOf(source.trace, pod.key).findLast(({ decision }) => decision.chosen);
  return drawn(pod && cycle && schedulingDrawing(cycle.decision, pod, source.t));
}

function kubeletLayout(source: Source): Layout | undefined {
  const replica = replicaOf(source);
  if (replica === undefined) return undefined;
  const { cluster, pod } = replica;
  const known = cluster.index
    .list<Pod>('pods')
    .map(({ object }) => tourPodOf(object, cluster))
    .filter(({ key, node }) => node === pod.node && key !== pod.key)
    .toSorted((a, b) => Number(b.colour === pod.colour) - Number(a.colour === pod.colour));
  const nodes = cluster.index.list('nodes').map(({ key }) => lastSegmentOf(key));
  return drawn(watchDrawing(pod, known, nodes, source.t));
}

/** The name of the runtime that has started a Pod's container. */
function runtimeOf(source: Source, pod: string): string | undefined {
  const { trace, scaledUs, us } = source;
  const call = nextHop(
    trace,
    { atUs: scaledUs },
    us,
    ({ verb, subject }) => verb === 'StartContainer' && subject === pod,
  );
  return call?.to.split('/')[0];
}

function runtimeLayout(source: Source): Layout | undefined {
  const replica = replicaOf(source);
  const runtime = replica && runtimeOf(source, replica.pod.key);
  return runtime ? drawn(startDrawing(replica.pod, replica.object, runtime, source.t)) : undefined;
}

function rulesLayout(source: Source): Layout | undefined {
  const [{ trace, scaledUs, t }, replica] = [source, replicaOf(source)];
  const write = scalingWritesOf(source).findLast(({ key }) => key.startsWith('endpointslices'));
  const work = write && proxyMotions(trace, write, scaledUs + SETTLED_IN_US)[0]?.nodeWork;
  if (replica === undefined || work?.kind !== 'rules') return undefined;
  const { service, slice, nodes } = work;
  const [name = '', serviceAddress = ''] = [service.metadata.name, service.spec.clusterIP];
  const change = {
    service: name,
    serviceAddress,
    slice,
    added: replica.pod,
    nodes: nodes.toSorted(compareNames),
  };
  return drawn(rulesDrawing(change, t));
}

function lookupLayout({ trace, us, t }: Source): Layout | undefined {
  const step = requestStoryline(trace, us - SETTLED_IN_US, us).find(({ id }) => id === 'lookup');
  const atUs = (step?.atUs ?? us) + SECOND_IN_US / 2;
  const lookup = lookupAt(trace, atUs, step?.stops[0] ?? '');
  return drawn(lookup && lookupDrawing(lookup, clusterAt(trace, atUs), t));
}

function routingLayout({ trace, us, t }: Source): Layout | undefined {
  const part = trace.dynamicComponents.presentAt(us).find(({ kind }) => kind === 'ingress');
  const { rules = [], latest } = viewStateDetailOf(trace.viewStateAt(part?.id ?? '', us), 'ingress') ?? {};
  return drawn(latest && routingDrawing(rules, latest, clusterAt(trace, us), t));
}

function scrapeLayout({ trace, us, t }: Source): Layout | undefined {
  const steps = scrapeStoryline(trace, us - SECOND_IN_US, us);
  const series = steps.map(({ corner }) => corner).find((corner) => corner?.kind === 'series');
  const cluster = clusterAt(trace, us);
  const pod = cluster.index.get<Pod>(steps.flatMap(({ pinned = [] }) => pinned)[0] ?? '');
  return drawn(series && pod && scrapeDrawing(series, tourPodOf(pod, cluster), t));
}

function dashboardLayout({ trace, us, t }: Source): Layout | undefined {
  const [cluster, request] = [clusterAt(trace, us), proxiedClickAt(trace, us)];
  const page = viewStateDetailOf(trace.viewStateAt(BROWSER, us), 'browser')?.page;
  const part = trace.dynamicComponents.presentAt(us).find(({ kind }) => kind === 'dashboard');
  const pod = cluster.index.get<Pod>(cardOfPart(part?.id ?? ''));
  if (!request || page === undefined || pod === undefined) return undefined;
  const rows = (page.view?.rows ?? []).map(({ on }) => {
    const listed = cluster.index.get<Pod>(on) ?? cluster.index.get<Pod>(`pods/${on}`);
    return listed ? tourPodOf(listed, cluster).name : lastSegmentOf(on);
  });
  const user = page.user.split(':').at(-1) ?? '';
  return drawn(clickDrawing({ request, user, rows, dashboard: tourPodOf(pod, cluster) }, t));
}

const timedOf = ({ text, atUs }: LogEvent) => ({ text, time: timeText(atUs, EPOCH_SECONDS).slice(11, 19) });

/** One stored line from each node, by different apps where there is a choice. */
function storedLinesOf(
  source: Source,
): readonly (PodLine & { readonly earlier: readonly Omit<PodLine, 'pod'>[] })[] {
  const [{ trace, us }, cluster] = [source, clusterAt(source.trace, source.us)];
  const found = cluster.index.list<Pod>('pods').flatMap(({ key, object }) => {
    const lines = key.startsWith('pods/default/') ? linesOfPod(trace, key, us) : [];
    // The lines of scrapes would recall Prometheus.
    const own = lines.filter(({ text }) => !text.includes('/metrics'));
    const recent = own.slice(-RECENT_LINES_MAX);
    const at = recent.findLastIndex((one) => logJourneyOf(trace, one, us).searchableUs !== undefined);
    const [line, earlier] = [recent[at], recent.slice(Math.max(0, at - 2), at).map(timedOf)];
    return line ? { pod: tourPodOf(object, cluster), ...timedOf(line), earlier } : [];
  });
  const nodes = [...new Set(found.map(({ pod }) => pod.node))].toSorted(compareNames).slice(0, NODES_MAX);
  const front = frontPodAt(trace, us);
  const colour = found.find(({ pod }) => pod.key === front)?.pod.colour;
  return nodes.flatMap((node, i) => {
    const own = found.filter(({ pod }) => pod.node === node);
    return own.find(({ pod }) => (pod.colour === colour) === i < nodes.length - 1) ?? own.slice(0, 1);
  });
}

function filebeatLayout(source: Source): Layout | undefined {
  const [line] = storedLinesOf(source);
  const runtime = runtimeOf(source, replicaOf(source)?.pod.key ?? '');
  return line && runtime ? drawn(readDrawing(line, line.earlier, runtime, source.t)) : undefined;
}

function elasticsearchLayout(source: Source): Layout | undefined {
  const lines = storedLinesOf(source);
  return drawn(lines[0] && storeDrawing(lines, lines[0].pod.app, source.t));
}

function federationLayout({ federation: source, t }: Source): Layout | undefined {
  if (source === undefined) return undefined;
  const steps = federationStoryline(source.federation.names.slice(1))(source.trace, source.us, source.us);
  return drawn(divisionDrawing(federationPoseOf(source, steps, steps.length, '', t), t));
}

const PICTURES: Readonly<Record<TourComponent, (source: Source) => Layout | undefined>> = {
  apiserver: gatesLayout,
  kubectl: (source) =>
    formLayout({ ...source, us: source.scaledUs - 1 }, showForm('connection', 'kubectl'), source.t),
  etcd: replicationLayout,
  'controller-manager': controllerLayout,
  scheduler: schedulerLayout,
  kubelet: kubeletLayout,
  runtime: runtimeLayout,
  'kube-proxy': rulesLayout,
  dashboard: dashboardLayout,
  coredns: lookupLayout,
  ingress: routingLayout,
  'metrics-server': (source) => formLayout(source, showForm('usage', 'nodes'), source.t),
  prometheus: scrapeLayout,
  filebeat: filebeatLayout,
  elasticsearch: elasticsearchLayout,
  karmada: federationLayout,
};

export function tourLayoutOf({ id, built, added }: TourStep, source: Source): Layout | undefined {
  const picture = id === 'all' ? undefined : PICTURES[id](source);
  if (picture === undefined) return undefined;
  const { us, t } = source;
  const map = mapPoseOf(source, us, { kind: 'tour', built, added }, t);
  const name = map.stations[added[0] ?? 'apiserver']?.title ?? '';
  return withLocator(picture, mapLayoutOf({ ...map, light: undefined }, t), t('locator.heading'), name);
}
