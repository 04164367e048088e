/** One Pod tried on every node: what the picture contains, with translated text and no sizes. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { isPodTerminal, isRejected } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import { type Cited, type Evidence, inferred, stored } from '../../../protocol/evidence.ts';
import type { Explanation, NodeFit, Obstacle, SpreadCounts } from '../../../scheduling/explanation.ts';
import type { TextCode } from '../../kit/catalog.ts';
import type { Translate } from '../../kit/i18n.ts';
import { formatMemory, milliCpuToCores } from '../../narration/decision/captions.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import type { Track, TrackBlock } from '../../shapes/poses/close-up-pose.ts';
import type { Barrier, Mark } from '../../shapes/poses/pose.ts';
import { blankBlock, usedOf } from '../../shapes/nodes/track.ts';
import { relevanceTo, shortLabelKey } from '../../story/poses/constraints.ts';
import { statusTextOf } from '../../story/poses/fields.ts';
import { marksOf } from '../../story/poses/marks.ts';
import {
  largestOf,
  scenePodOf,
  type SceneNode,
  type ScenePod,
  boundAtUs,
} from '../../story/poses/node-usage.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import { resourceTrack, tileTrack, type TrackContext } from '../../story/poses/tracks.ts';
import { type BindingView, bindingViewOf } from './binding-path.ts';
import { blockingClaimOf, type ClaimView, claimViewOf } from './claim.ts';
import { freeText, isLackOf, type Measure, measureOf, type Resource, RESOURCES } from './measure.ts';
import { groupVerdictOf, podNamesOf, verdictOf, type Verdict, namesOf } from './obstacles.ts';
import { groupedByObstacles } from '../../../scheduling/groups.ts';
import { type GroupChart, groupChartOf } from './group-chart.ts';

/** More nodes are grouped by their obstacles. */
export const ROWS_MAX = 6;
const DOMAINS_MAX = 6;

export interface FitRow {
  readonly name: string;
  /** With the tried Pods, as far as they fit. */
  readonly track: Track;
  /** The share that sticks out. */
  readonly overflow: number;
  /** The other resource. */
  readonly gauge: Track | undefined;
  readonly free: string;
  readonly marks: readonly Mark[];
  /** The toleration that lets the Pod pass the node's taint. */
  readonly ticket: Mark | undefined;
  readonly isFaded: boolean;
  /** The key of a Pod here that the tried one must stay away from. */
  readonly repeller: string | undefined;
  readonly verdicts: readonly Verdict[];
  readonly outline: 'chosen' | 'pointed' | 'none';
  /** Set in an overview. */
  readonly chart?: GroupChart;
  /** The nodes with the same obstacles, and what each has free, as shares. The row shows the nearest miss. */
  readonly group:
    | {
        readonly title: string;
        readonly request: number;
        readonly nodes: readonly (readonly [name: string, free: number])[];
      }
    | undefined;
}

export interface DomainView {
  readonly name: string;
  readonly count: number;
  /** The Pods that it counts. */
  readonly pods: readonly Cited[];
  readonly countText: string;
  readonly nodes: string;
  readonly isCounted: boolean;
  readonly barrier: Barrier | undefined;
  readonly isOverLimit: boolean;
  readonly isChosen: boolean;
  readonly verdicts: readonly Verdict[];
}

export interface DomainsView {
  readonly domains: readonly DomainView[];
  readonly fewest: number;
  readonly limit: number;
  readonly words: Readonly<Record<'fewest' | 'limit' | 'skew', string>>;
}

export interface FitPose {
  /** Its evidence is the inference that places it on a node. */
  readonly pod: Cited & { readonly name: string; readonly colour: string };
  readonly rows: readonly FitRow[];
  /** Takes the place of the rows. */
  readonly spread: DomainsView | undefined;
  readonly claim: ClaimView | undefined;
  readonly binding: BindingView | undefined;
  readonly words: Readonly<Record<'gauge' | 'bars' | 'request', string>>;
}

export interface FitOptions {
  readonly t: Translate;
  readonly trace: TraceWindow;
  /** The instant of `bound` and `claim`. */
  readonly us?: number;
  readonly colour: string;
  /** Where each replica would go. */
  readonly destinations?: readonly (string | null)[] | undefined;
  /** The scheduler's choice stays hidden until the user has made theirs. */
  readonly hidesChoice?: boolean;
  readonly pointed?: string | undefined;
  readonly isOwnChoice?: boolean;
  /** Nodes cannot be picked, so many of them can be drawn as panels. */
  readonly isOverview?: boolean;
  /** Takes the place of "Fits" if something could not be checked. */
  readonly doubt?: string | undefined;
  /** The picture is about where a remedy would place the Pod. */
  readonly isRemedy?: boolean;
  /** The Pod once it has a node. */
  readonly bound?: Pod | undefined;
  /** Draws the domains of the spread constraint with this topology key. */
  readonly spreadBy?: string | undefined;
  /** Draws this claim above the nodes. */
  readonly claim?: string | undefined;
  /** A remedy's picture keeps the measure of the problem. */
  readonly measure?: Measure | undefined;
}

interface Context extends FitOptions, TrackContext {
  readonly explanation: Explanation;
  readonly trial: Evidence;
  readonly measure: Measure;
  /** That of the free amounts, even beside tiles. */
  readonly resource: Resource;
  readonly isClaimInTheWay: boolean;
  /** The scheduler scores only if several nodes fit. */
  readonly hasChoice: boolean;
  /** The replicas on each node, if there are several. */
  readonly replicas: ReadonlyMap<string | null, readonly unknown[]> | undefined;
}

const has = ({ obstacles }: NodeFit, kind: Obstacle['kind']): boolean =>
  obstacles.some((one) => one.kind === kind);
const barrierFor = (fit: NodeFit): Barrier | undefined =>
  has(fit, 'cordon') ? 'rope' : has(fit, 'taint') ? 'fence' : undefined;
const victimsOn = (
  { name }: NodeFit,
  { explanation: { preemption }, hidesChoice, bound }: Context,
): readonly string[] => (preemption?.node === name && !hidesChoice && !bound ? preemption.victims : []);

const isChosen = ({ name }: NodeFit, { explanation, replicas, hidesChoice, doubt }: Context): boolean =>
  !hidesChoice && !doubt && (replicas ? replicas.has(name) : explanation.best.includes(name));

function fitWordOf(fit: NodeFit, context: Context): TextCode {
  const { bound, isOwnChoice } = context;
  if (!isOwnChoice) return 'scene.fits';
  return bound?.spec.nodeName === fit.name
    ? 'hands.choice.yours'
    : isChosen(fit, context)
      ? 'hands.choice.best'
      : 'scene.fits';
}

function verdictsOf(fit: NodeFit, context: Context): readonly Verdict[] {
  const { t, explanation, replicas, hidesChoice } = context;
  const victims = victimsOn(fit, context);
  if (victims.length > 0)
    return [
      {
        text: t('hands.preempts', { pods: podNamesOf(victims, explanation) }),
        tone: 'warning',
        detail: t('hands.preempts.detail', { n: explanation.priority }),
      },
    ];
  if (fit.obstacles.length > 0) return fit.obstacles.map((obstacle) => verdictOf(obstacle, explanation, t));
  if (context.isClaimInTheWay) return [{ text: t('hands.claim.onlyObstacle'), tone: 'plain', detail: '' }];
  if (context.doubt) return [{ text: context.doubt, tone: 'plain', detail: '' }];
  const score =
    fit.score === null || hidesChoice || context.isRemedy || !context.hasChoice
      ? ''
      : t(isChosen(fit, context) ? 'hands.score.best' : 'hands.score', { n: fit.score });
  return [
    {
      text: t(fitWordOf(fit, context)),
      tone: 'good',
      detail: replicas ? t('hands.gets', { n: replicas.get(fit.name)?.length ?? 0 }) : score,
    },
  ];
}

/** The Pods in the way come last, next to the tried one. */
function sceneNodeOf(
  { name, node, allocatable, pods }: NodeFit,
  inTheWay: readonly string[],
  trace: TraceWindow,
): SceneNode {
  const rankOf = (pod: ScenePod) =>
    inTheWay.includes(pod.key) ? Number.MAX_SAFE_INTEGER : boundAtUs(trace, pod);
  return {
    name,
    allocatable,
    object: node,
    pods: pods.map(({ pod }) => scenePodOf(pod)).sort((a, b) => rankOf(a) - rankOf(b)),
  };
}

function noteOf({ key, note }: TrackBlock, fit: NodeFit, { t, explanation }: Context): string {
  const port = fit.obstacles.find((one) => one.kind === 'host-port' && one.pods.includes(key));
  if (port?.kind === 'host-port') return `:${port.port}`;
  const n = fit.pods.find((pod) => pod.key === key)?.priority ?? 0;
  return note === '' && (n !== 0 || explanation.priority !== 0) && has(fit, 'resource')
    ? t('hands.priority', { n })
    : note;
}

/** Where no overflow and no waves show the refusal, the block itself does. */
function triedLookOf(
  { name, obstacles }: NodeFit,
  { bound, resource }: Context,
): Pick<TrackBlock, 'state' | 'note'> {
  if (bound?.spec.nodeName === name)
    return { state: podStateOf(bound), note: isRejected(bound) ? '' : statusTextOf(bound) };
  const isShown = obstacles.some((one) => one.kind === 'anti-affinity' || isLackOf(resource, one));
  return {
    state: obstacles.length === 0 || isShown ? 'starting' : 'failing',
    note: obstacles.flatMap((one) => (one.kind === 'host-port' ? `:${one.port}` : [])).join(' '),
  };
}

/** The Pod enters from the right, as far as it can. */
function triedTrack(fit: NodeFit, node: SceneNode, context: Context): Pick<FitRow, 'track' | 'overflow'> {
  const { subject, colour, replicas, bound, measure, largest } = context;
  const base =
    measure === 'tiles'
      ? tileTrack(node, context)
      : { ...resourceTrack(node, measure, context), unit: RESOURCES[measure].unit / largest[measure] };
  const isBoundHere = bound?.spec.nodeName === fit.name;
  const barrier = isBoundHere ? undefined : barrierFor(fit);
  const count = barrier
    ? 0
    : replicas && fit.obstacles.length === 0
      ? (replicas.get(fit.name)?.length ?? 0)
      : 1;
  const free = Math.max(0, base.length - usedOf(base));
  const tried = Array.from(
    { length: count },
    (_, i): TrackBlock => ({
      ...blankBlock(
        `tried:${fit.name}:${i}`,
        Math.min(base.request, free / count),
        colour,
        isBoundHere ? stored(subject.key, bound) : context.trial,
      ),
      name: subject.app.name,
      emphasis: 'normal',
      ...triedLookOf(fit, context),
    }),
  );
  const victims = victimsOn(fit, context);
  const blocks = base.blocks.map(
    (block): TrackBlock => ({
      ...block,
      note: noteOf(block, fit, context),
      ...(victims.includes(block.key) && { state: 'terminating' }),
    }),
  );
  return {
    track: { ...base, barrier, blocks: [...blocks, ...tried] },
    overflow: count > 0 && base.request - free > 1e-6 ? base.request - free : 0,
  };
}

function ticketOf(fit: NodeFit): Mark | undefined {
  const taint = fit.node.spec.taints?.find(({ effect }) => effect !== 'PreferNoSchedule');
  return taint && !barrierFor(fit)
    ? { kind: 'taint', text: shortLabelKey(taint.key), state: 'set' }
    : undefined;
}

function rowOf(fit: NodeFit, context: Context): Omit<FitRow, 'group'> {
  const { t, subject, pointed, bound, resource } = context;
  const { other } = RESOURCES[resource];
  const held = bound?.spec.nodeName === fit.name && !isPodTerminal(bound) ? subject.requests[resource] : 0;
  const repellers = fit.obstacles.flatMap((one) => (one.kind === 'anti-affinity' ? one.pods : []));
  const [node, verdicts] = [
    sceneNodeOf(fit, [...repellers, ...victimsOn(fit, context)], context.trace),
    verdictsOf(fit, context),
  ];
  const tried = triedTrack(fit, node, context);
  return {
    ...tried,
    verdicts,
    name: fit.name,
    gauge: subject.requests[other] > 0 ? resourceTrack(node, other, context) : undefined,
    free: freeText(resource, Math.max(0, fit.free[resource] - held), t),
    marks: [
      ...verdicts.flatMap(({ mark }) => (mark?.kind === 'label' ? [mark] : [])),
      ...fit.obstacles.flatMap((one): readonly Mark[] =>
        one.kind === 'volume' ? [{ kind: 'volume', text: one.claim, state: 'missing' }] : [],
      ),
      ...marksOf(fit.node, t),
    ],
    ticket: ticketOf(fit),
    isFaded: context.isRemedy === true && !isChosen(fit, context),
    repeller: tried.track.blocks.findLast(({ key }) => repellers.includes(key))?.key,
    outline:
      fit.name === (bound?.spec.nodeName ?? pointed) ? 'pointed' : isChosen(fit, context) ? 'chosen' : 'none',
  };
}

function withoutTrial(tried: Omit<FitRow, 'group'>): Omit<FitRow, 'group'> {
  const { track, gauge, marks } = tried;
  return {
    ...tried,
    overflow: 0,
    repeller: undefined,
    marks: marks.filter(({ state }) => state === 'set'),
    gauge: gauge && { ...gauge, request: 0 },
    track: { ...track, request: 0, blocks: track.blocks.filter(({ key }) => !key.startsWith('tried:')) },
  };
}

function singleRowOf(fit: NodeFit, context: Context): Omit<FitRow, 'group'> {
  const { hidesChoice, pointed, bound } = context;
  // The user finds out by carrying the Pod over a node, and the verdicts are listed elsewhere.
  if (hidesChoice)
    return {
      ...(fit.name === pointed ? rowOf(fit, context) : withoutTrial(rowOf(fit, context))),
      verdicts: [],
    };
  if (context.isClaimInTheWay && fit.obstacles.length === 0) return withoutTrial(rowOf(fit, context));
  if (bound && bound.spec.nodeName !== fit.name)
    return { ...withoutTrial(rowOf(fit, context)), isFaded: fit.obstacles.length > 0 };
  // Only what the kubelet checks can be the reason for a rejection.
  return rowOf(
    bound && isRejected(bound)
      ? { ...fit, obstacles: fit.obstacles.filter(({ isRechecked }) => isRechecked) }
      : fit,
    context,
  );
}

const byPromise =
  ({ resource }: Context) =>
  (a: NodeFit, b: NodeFit): number =>
    a.obstacles.length - b.obstacles.length || b.free[resource] - a.free[resource];

function rowsOf(context: Context): readonly FitRow[] {
  const {
    t,
    explanation: { nodes, requests },
    largest,
    resource,
    pointed,
    bound,
  } = context;
  if (nodes.length <= ROWS_MAX)
    return nodes.map((fit) => ({
      ...singleRowOf(fit, context),
      group: undefined,
    }));
  const preempted = nodes.find((fit) => victimsOn(fit, context).length > 0);
  const groups = groupedByObstacles(nodes.filter((fit) => fit !== preempted).sort(byPromise(context)));
  return [...(preempted ? [[preempted] as const] : []), ...groups].map((same) => {
    const shown =
      same.find(({ name }) => name === (bound?.spec.nodeName ?? pointed)) ??
      same.find((fit) => isChosen(fit, context)) ??
      same[0];
    const group = {
      title: t('hands.nodes', { n: same.length }),
      request: requests[resource] / largest[resource],
      nodes: same.map(({ name, free }) => [name, Math.max(0, free[resource]) / largest[resource]] as const),
    };
    const own = rowOf(shown, context);
    if (context.isOverview) {
      const chart = groupChartOf(
        [shown, ...same.filter((fit) => fit !== shown)],
        context.explanation,
        resource,
        t,
      );
      const verdicts =
        shown === preempted
          ? own.verdicts
          : own.verdicts.map((one, i) => groupVerdictOf(one, shown.obstacles[i]));
      return { ...own, group, chart, verdicts };
    }
    if (same.length === 1) return { ...own, group: undefined };
    // The amounts are those of one node, and its card shows the marks.
    const verdicts = own.verdicts.map((one, i) =>
      ['resource', 'taint', 'cordon', 'selector'].includes(shown.obstacles[i]?.kind ?? '')
        ? { ...one, detail: '' }
        : one,
    );
    return { ...own, verdicts, group };
  });
}

/** The topology key of a spread constraint that is in the way, if its domains are few enough to draw. */
export const blockingSpreadOf = ({ spread, nodes }: Explanation): string | undefined =>
  spread.find(
    ({ topologyKey, domains }) =>
      domains.length <= DOMAINS_MAX &&
      nodes.some(({ obstacles }) =>
        obstacles.some(
          (one) => one.kind === 'spread' && one.domain !== null && one.topologyKey === topologyKey,
        ),
      ),
  )?.topologyKey;

/** The Pods on these nodes that the Pod's spread constraint selects. */
function spreadPodsOf({ pod, nodes }: Explanation, key: string, names: readonly string[]): readonly Cited[] {
  const { namespace, labels = {} } = pod.metadata;
  const { labelSelector, matchLabelKeys = [] } =
    pod.spec.topologySpreadConstraints?.find(({ topologyKey }) => topologyKey === key) ?? {};
  const isSelected = ({ metadata }: Pod) =>
    metadata.namespace === namespace &&
    !metadata.deletionTimestamp &&
    matchesLabelSelector(labelSelector, metadata.labels) &&
    matchLabelKeys.every((one) => labels[one] === undefined || metadata.labels?.[one] === labels[one]);
  return nodes
    .flatMap(({ name, pods }) => (names.includes(name) ? pods.map((one) => one.pod) : []))
    .filter(isSelected)
    .map(citePod);
}

function domainsOf({ topologyKey, domains, fewest, maxSkew }: SpreadCounts, context: Context): DomainsView {
  const { t, explanation } = context;
  const limit = fewest + maxSkew;
  const views = domains.flatMap(({ name, count, nodes, isCounted }): readonly DomainView[] => {
    const [nearest] = explanation.nodes.filter((fit) => nodes.includes(fit.name)).sort(byPromise(context));
    if (nearest === undefined) return [];
    const pods = spreadPodsOf(explanation, topologyKey, nodes);
    return [
      {
        name,
        count,
        // A node inclusion policy may leave out some nodes of a domain. Only the filter knows which.
        pods:
          pods.length === count ? pods : Array.from({ length: count }, () => ({ evidence: context.trial })),
        isCounted,
        countText: isCounted ? t('hands.pods', { n: count }) : t('hands.notCounted'),
        nodes: nodes.join() === name ? '' : namesOf(nodes),
        barrier: barrierFor(nearest),
        isChosen: nodes.some((node) => explanation.best.includes(node)),
        isOverLimit: has(nearest, 'spread'),
        verdicts: verdictsOf(nearest, context),
      },
    ];
  });
  return {
    domains: views,
    fewest,
    limit,
    words: {
      fewest: t('hands.fewest', { n: fewest }),
      limit: t('hands.limit', { n: limit }),
      skew: `maxSkew ${maxSkew}`,
    },
  };
}

/** The claim has a picture of its own. */
function withoutClaim(explanation: Explanation): Explanation {
  const { reason } = blockingClaimOf(explanation) ?? {};
  const nodes = explanation.nodes.map((fit) => ({
    ...fit,
    obstacles: fit.obstacles.filter((one) => one.reason !== reason),
  }));
  return { ...explanation, nodes };
}

/** A draft is not stored, and a remedy changes the Pod or the cluster. */
export function trialOf(pod: Pod, isRemedy: boolean): Evidence {
  const source = pod.metadata.resourceVersion ? citePod(pod).evidence : undefined;
  return inferred(source && !isRemedy ? 'scheduling' : 'supposed', [source]);
}

export function fitPoseOf(explanation: Explanation, options: FitOptions): FitPose {
  const { pod, requests, nodes, spread } = explanation;
  const { t, colour, destinations = [], spreadBy, bound, isOwnChoice } = options;
  const { trace, us = trace.frontierUs } = options;
  const subject = { ...scenePodOf(pod), requests };
  const measure = options.measure ?? measureOf(explanation, bound?.spec.nodeName);
  const resource = measure === 'tiles' ? 'milliCpu' : measure;
  const trial = trialOf(pod, options.isRemedy === true);
  const claim =
    options.claim === undefined ? undefined : claimViewOf(options.claim, explanation, { t, trace, us });
  const isClaimInTheWay = claim !== undefined && claim.state !== 'new';
  const context: Context = {
    ...options,
    subject,
    trial,
    measure,
    resource,
    isClaimInTheWay,
    explanation: isClaimInTheWay ? withoutClaim(explanation) : explanation,
    colours: appColoursOf(options.trace),
    largest: largestOf(nodes),
    isLit: relevanceTo(subject),
    hasChoice: nodes.filter(({ score }) => score !== null).length > 1,
    replicas: destinations.length > 1 ? groupBy(destinations, (node) => node) : undefined,
  };
  const counts = spread.find(({ topologyKey }) => topologyKey === spreadBy);
  const hasPath = isOwnChoice && nodes.some(({ name }) => name === bound?.spec.nodeName);
  const amount =
    resource === 'milliCpu' ? milliCpuToCores(requests.milliCpu) : formatMemory(requests.memoryInBytes);
  return {
    pod: { name: subject.app.name, colour, evidence: trial },
    rows: rowsOf(context),
    spread: counts && domainsOf(counts, context),
    claim,
    binding: bound && hasPath ? bindingViewOf(bound, subject.app.name, colour, { t, trace, us }) : undefined,
    words: {
      gauge: t(RESOURCES[RESOURCES[resource].other].label),
      bars: t(`hands.bars.${RESOURCES[resource].name}`),
      request: t('hands.needs', { amount }),
    },
  };
}
