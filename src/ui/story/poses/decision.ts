/** The nodes as the scheduler sees them: whether the Pod fits, and what each one scores. */

import { keyOf } from '../../../kube/json/value.ts';
import { inferred, stateOf } from '../../../protocol/evidence.ts';
import { isUserPlugin } from '../../../protocol/addons/scheduler-plugins.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import type { SchedulingChanges } from '../../../protocol/what-if.ts';
import type { Translate } from '../../kit/i18n.ts';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import { type DecidedNode, passesFilters } from '../../narration/decision/checks.ts';
import { failedRunOf } from '../../narration/decision/user-plugins.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import {
  type Candidate,
  CANDIDATE_ROWS_MAX,
  type DecisionStage,
  type DecisionView,
} from '../../shapes/poses/close-up-pose.ts';
import type { Attempt, Deciding, Followed } from './motion.ts';
import type { NodeView, Note, Tone } from '../../shapes/poses/pose.ts';
import { labelKeysOf, podFactsOf, relevanceTo, shortLabelKey } from './constraints.ts';
import { largestOf, nodesAt, type SceneNode, type ScenePod, scenePodOf } from './node-usage.ts';
import { rejectionOf } from './rejection.ts';
import { decidingPluginOf, pluginTexts, rawScoreOf, scoreTableOf, standingOf } from './scores.ts';
import { isOverflowing } from '../../shapes/nodes/track.ts';
import { resourceTrack, showsCpu, tileTrack, trackBlockOf, type TrackContext, unsizedOn } from './tracks.ts';

export function stagesOf({ chosen, preemption, nodes }: Decision): readonly DecisionStage[] {
  if (chosen === '') return ['filter', preemption?.chosen ? 'preempt' : 'unschedulable'];
  return nodes.some(({ scores }) => scores.length > 0) ? ['filter', 'score', 'choose'] : ['filter', 'choose'];
}

export const switchId = (field: 'tainted' | 'cordoned', node: string): string => `${field}:${node}`;

interface Context extends TrackContext, Attempt {
  readonly stages: readonly DecisionStage[];
  readonly isCpu: boolean;
  readonly changes: SchedulingChanges | undefined;
}

function factsOf(
  node: SceneNode,
  decided: DecidedNode | undefined,
  { t, subject, decision }: Context,
): string {
  const { labels = {} } = node.object.metadata;
  const volumeFits = (one: DecidedNode | undefined) =>
    one?.filters.find(({ plugin }) => plugin === 'VolumeBinding')?.fits;
  return [
    rawScoreOf(decided, 'TaintToleration') > 0 && 'PreferNoSchedule',
    volumeFits(decided) &&
      decision.nodes.some((other) => volumeFits(other) === false) &&
      t('scene.hasVolume'),
    ...labelKeysOf(subject.object).map((key) =>
      labels[key] === undefined
        ? t('scene.noLabel', { key: shortLabelKey(key) })
        : `${shortLabelKey(key)}=${labels[key]}`,
    ),
    ...podFactsOf(subject, node.pods),
    rawScoreOf(decided, 'ImageLocality') > 0 && t('scene.imageCached'),
  ]
    .filter(Boolean)
    .join(', ');
}

type Verdict = Pick<Candidate, 'verdict' | 'detail' | 'barrier' | 'error'>;

const verdict = (text: string, tone: Tone, detail = ''): Verdict => ({
  verdict: { text, tone },
  detail,
  barrier: undefined,
});

function verdictOf(
  decided: DecidedNode | undefined,
  { t, subject, decision, stages, isNominated }: Context,
): Verdict {
  if (decided === undefined)
    return verdict(
      t('scene.notChecked'),
      'plain',
      isNominated ? t('scene.skipped', { node: decision.chosen }) : '',
    );
  const rejection = rejectionOf(t, decided, subject.object);
  if (rejection?.barrier)
    return {
      verdict: { text: rejection.title, tone: 'warning', icon: 'barrier' },
      detail: rejection.detail,
      barrier: rejection.barrier,
    };
  if (rejection) return verdict(rejection.title, 'bad', rejection.detail);
  const failure = failedRunOf(decision)?.failure;
  if (
    stages.includes('unschedulable') &&
    failure?.point === 'score' &&
    [decided.name, ''].includes(failure.node)
  )
    return {
      ...verdict(t('scene.fits'), 'good'),
      error: { text: t('scene.own.error', { point: 'score' }), tone: 'bad' },
    };
  return verdict(
    t('scene.fits'),
    'good',
    decided.filters.some(({ plugin }) => isUserPlugin(plugin)) ? t('scene.own.true') : '',
  );
}

/** The user's segment shows what the code returned, times its weight. */
function pointsOf(decided: DecidedNode | undefined, { decision, stages }: Context): Candidate['points'] {
  const { plugins, rows } = scoreTableOf(decision);
  const points = stages.includes('score')
    ? rows.find(({ node }) => node === decided?.name)?.points
    : undefined;
  return (points ?? []).map((value, i) => {
    const own = decided?.scores.find(({ plugin }) => plugin === plugins[i] && isUserPlugin(plugin));
    return { value, text: own ? `${own.raw} × ${own.weight}` : String(value) };
  });
}

/** Where a node is rejected, that already shows what the filters look at. */
const checksOf = (decided: DecidedNode | undefined, { t, decision }: Context): readonly string[] =>
  (decided && decision.nodes.every(passesFilters) ? decided.filters : [])
    .map(({ plugin }) => `scene.passed.${plugin}`)
    .filter((code) => t.has(code))
    .map((code) => t.say({ code }));

/** A tile has no size, but it must not seem to fit. Two lengths run past the end of any track. */
function triedTiles(node: SceneNode, overflows: boolean, context: Context): Candidate['track'] {
  const tiles = tileTrack(node, context);
  const decided = context.decision.nodes.find(({ name }) => name === node.name);
  const isTooLarge = overflows && decided?.filters.at(-1)?.lacks !== undefined;
  return isTooLarge ? { ...tiles, request: 2 * tiles.length } : tiles;
}

function candidateOf(whole: SceneNode, view: NodeView | undefined, context: Context): Candidate {
  const { t, decision, stages, subject, isCpu, changes } = context;
  const { name } = whole;
  const decided = decision.nodes.find((one) => one.name === name);
  const preempted = stages.includes('preempt') ? decision.preemption?.chosen?.pods : undefined;
  const victims = whole.pods.filter(({ object }) => preempted?.includes(keyOf(object)));
  const node = { ...whole, pods: whole.pods.filter((pod) => !victims.includes(pod)) };
  const priorityOf = ({ object }: ScenePod) => object.spec.priority ?? 0;
  const gauges = (['milliCpu', 'memoryInBytes'] as const).filter(
    (resource) => subject.requests[resource] > 0 && !(isCpu && resource === 'milliCpu'),
  );
  const overflows = gauges.some((resource) => isOverflowing(resourceTrack(node, resource, context)));
  return {
    name,
    track: isCpu ? resourceTrack(node, 'milliCpu', context) : triedTiles(node, overflows, context),
    free:
      isCpu && decided && victims.length === 0
        ? t('scene.cpusFree', { cpu: milliCpuToCores(Math.max(0, decided.freeMilliCpu)) })
        : '',
    unsized: isCpu ? unsizedOn(node, view) : [],
    facts: factsOf(node, decided, context),
    gauges: gauges.map((resource) => ({
      name: t(resource === 'milliCpu' ? 'scene.cpu' : 'scene.memory'),
      track: resourceTrack(node, resource, context),
    })),
    ...(victims.length === 0
      ? verdictOf(decided, context)
      : verdict(
          t('scene.preempted', { count: victims.length }),
          'warning',
          t('scene.priorities', {
            priority: Math.max(...victims.map(priorityOf)),
            own: priorityOf(subject),
            pod: subject.app.name,
          }),
        )),
    checks: checksOf(decided, context),
    standing: stages.includes('choose') ? standingOf(t, decision, name) : undefined,
    points: pointsOf(decided, context),
    victims: victims.map((pod) => {
      const block = trackBlockOf(pod, 0, context);
      return { ...block, state: 'terminating', evidence: inferred('next-step', [block.evidence]) };
    }),
    isChosen: victims.length > 0 || (stages.includes('choose') && name === decision.chosen),
    switches: changes
      ? (['tainted', 'cordoned'] as const).map((field) => ({
          id: switchId(field, name),
          text: t(`scene.whatIf.${field}`),
          isOn: changes[field].includes(name),
        }))
      : [],
  };
}

function feedbackOf(t: Translate, subject: ScenePod, decision: Decision, guess: string): string {
  const { nodes, chosen, tied } = decision;
  if (guess === chosen) return t('scene.guess.right', { guess });
  const guessed = nodes.find(({ name }) => name === guess);
  if (guessed === undefined) return t('scene.guess.unchecked', { guess });
  const rejection = rejectionOf(t, guessed, subject.object);
  if (rejection !== undefined) return t('scene.guess.out', { guess, reason: rejection.title });
  if (tied.includes(guess)) return t('scene.guess.tie', { guess, node: chosen });
  const points = (nodes.find(({ name }) => name === chosen)?.total ?? 0) - guessed.total;
  const [reason] = pluginTexts(t, decidingPluginOf(decision, guess) ?? '', decision);
  return t('scene.guess.less', { guess, node: chosen, points, reason });
}

function resultOf({ t, decision, stages }: Context): Note | undefined {
  if (stages.includes('choose')) return { text: decision.chosen, tone: 'good' };
  return stages.includes('unschedulable')
    ? { text: t(failedRunOf(decision) ? 'scene.own.failed' : 'scene.noFit'), tone: 'bad' }
    : undefined;
}

function footnoteOf({ t, decision, stages, changes }: Context): string {
  const { foldedPoints: points } = scoreTableOf(decision);
  if (
    stages.includes('choose') &&
    decision.tied.length > 1 &&
    (decision.nodesInAll > CANDIDATE_ROWS_MAX || changes)
  )
    return t('scene.tie');
  return stages.includes('score') && points > 0 ? t('scene.folded', { points }) : '';
}

function contextOf(
  trace: TraceWindow,
  { pod, whatIf }: Followed,
  deciding: Deciding,
  nodes: readonly SceneNode[],
  t: Translate,
): Context {
  const last = deciding.plays.at(-1);
  const decision = (last ? undefined : whatIf?.decision) ?? deciding.decision;
  const changes = last
    ? undefined
    : (whatIf?.changes ?? { milliCpu: decision.asks.milliCpu, tainted: [], cordoned: [] });
  const subject = { ...scenePodOf(pod), requests: decision.asks };
  const all = stagesOf(decision);
  return {
    ...deciding,
    t,
    decision,
    changes,
    subject,
    stages: last ? all.slice(0, all.indexOf(last) + 1) : all,
    colours: appColoursOf(trace),
    largest: largestOf(nodes),
    isLit: relevanceTo(subject),
    isCpu: !last || nodes.length > CANDIDATE_ROWS_MAX || showsCpu(trace, pod, decision.startedAtUs),
  };
}

export function decisionViewOf(
  trace: TraceWindow,
  followed: Followed,
  deciding: Deciding,
  views: readonly NodeView[],
  t: Translate,
): DecisionView {
  const { startedAtUs } = deciding.decision;
  const detail = trace.viewStateAt(deciding.scheduler, startedAtUs)?.detail;
  const nodes = nodesAt(trace, startedAtUs, detail?.kind === 'kube-scheduler' ? detail.binding : []);
  const context = contextOf(trace, followed, deciding, nodes, t);
  const { decision, stages, changes, subject, largest } = context;
  const result = resultOf(context);
  const state = stateOf(deciding.scheduler, startedAtUs);
  return {
    evidence: changes ? inferred('supposed', [state]) : state,
    title: t('scene.view'),
    stages,
    plays: deciding.plays,
    result,
    candidates: nodes.map((node) =>
      candidateOf(
        node,
        views.find(({ name }) => name === node.name),
        context,
      ),
    ),
    plugins: (stages.includes('score') ? scoreTableOf(decision).plugins : []).map((plugin) => {
      const [meaning, name] = pluginTexts(t, plugin, decision);
      return { meaning, name, isOwn: isUserPlugin(plugin) };
    }),
    footnote: footnoteOf(context),
    feedback: result && !changes && followed.guess ? feedbackOf(t, subject, decision, followed.guess) : '',
    slider: changes && {
      maxInMilliCpu: largest.milliCpu,
      share: Math.min(1, changes.milliCpu / largest.milliCpu),
      text: t('scene.whatIf.request', { cpu: milliCpuToCores(changes.milliCpu) }),
    },
    words: {
      unsized: t('scene.withoutRequest'),
      nodes: t('scene.funnel.nodes'),
      feasible: t('scene.funnel.feasible', { count: decision.nodes.filter(passesFilters).length }),
    },
  };
}
