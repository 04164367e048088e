/** The last step of a command that writes: its whole path on one picture, with a verdict. */
import { memoizeRecent } from '../../../base/collections/memo.ts';
import type { RootCause } from '../../../diagnosis/chain.ts';
import { claimKeysOf } from '../../../kube/pods/volumes.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Caption, fact, type Fact } from '../../../protocol/cited-text.ts';
import { observed } from '../../../protocol/evidence.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import { isApiRequest, nearestCause, type Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { diagnosisAt } from '../../narration/diagnosis-at.ts';
import { textAt } from '../../narration/fields.ts';
import type { ReplayStep, StoryStep } from '../../narration/story-step.ts';
import { SMALL } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { keysOf } from '../../story/motions/sender.ts';
import type { Episode } from '../../story/episode.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { MOTION_IN_US } from '../../story/steps.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import { succeededHooksOf } from '../../story/writes/hooks.ts';
import { stopgapsOf } from '../../story/writes/passing.ts';
import type { Command } from '../command/command.ts';
import { clusterAt } from '../parts/places.ts';
import { caption } from '../parts/texts.ts';
import { drawPodRun } from '../stream/pod-run-picture.ts';
import { newPodRunOf, type PodRun, podRunCaptionOf } from '../stream/pod-run.ts';
import { drawAcross } from './across.ts';
import { withoutStrayHops } from './aimed.ts';
import { BriefOutcome } from './brevity.ts';
import { culpritOf } from '../parts/culprit.ts';
import { chainTextOf } from './chain-text.ts';
import { drawDownward } from './downward.ts';
import { actorOf, type Path, pathOf } from './path.ts';
import { type Conclusion, type Outcome, overflow, verdictBox } from './pieces.ts';
import { distinct, finalEvidenceOf, isDeletion, isPod, isSlice } from './result.ts';
import { isStepwise } from './revisions.ts';
import { slotsOf } from './slots.ts';
import { withSystemEvictions } from './system-evictions.ts';
import { sentences, type Verdict, verdictOf } from './verdict.ts';

const MOTION_MAX_IN_SECONDS = 3;
/** From this width on, the canvas tries no arrangement for phones by itself. */
const ROOMY_FROM = 980;

export interface StoryVerdict {
  readonly state: 'ok' | 'waiting' | 'failed';
  /** The objects that it is about, the decisive one first. A command's own error is about `commands/ID`. */
  readonly keys: readonly string[];
}

interface OutcomeStep extends DrawnStep {
  readonly verdict: () => StoryVerdict;
  readonly path: Path;
}

/** The verdict that a story's Outcome shows. Undefined if it has none, because its command writes nothing. */
export const verdictOfStory = (steps: readonly StoryStep[]): StoryVerdict | undefined =>
  (steps.at(-1) as Partial<OutcomeStep> | undefined)?.verdict?.();

/** The numbered trails of a story's Outcome, if it has one. */
export const pathOfStory = (steps: readonly StoryStep[]): Path | undefined =>
  (steps.at(-1) as Partial<OutcomeStep> | undefined)?.path;

/** The story ends early if another command changes one of its objects. */
function endOf({ trace, writes, untilUs }: Episode): number {
  const keys = new Set(writes.map(({ key }) => key));
  const last = (writes.at(-1) as Write).event;
  const next = trace.eventsBetween(last.atUs, untilUs).find((event) => {
    if (event.kind !== 'object' || event.id <= last.id || !keys.has(event.key)) return false;
    const request = nearestCause(trace, event, isApiRequest);
    return request?.kind === 'hop' && request.from === 'kubectl';
  });
  return Math.max(last.atUs, next ? next.atUs - 1 : untilUs);
}

/** Helm's record of a release is beside the point, unless it is all that changes, or the release is uninstalled. */
function withoutReleases(writes: readonly Write[]): Writes {
  const others = writes.filter(({ key }) => !isReleaseSecretKey(key));
  const own = others.filter(({ isOwn }) => isOwn);
  if (own.length === 0) return writes as Writes;
  const isUninstalled = writes.every(({ isOwn, before }) => !isOwn || before) && own.every(isDeletion);
  return writes.filter(
    (one) => others.includes(one) || (isUninstalled && isDeletion(one)),
  ) as unknown as Writes;
}

/** Hooks are not drawn, but an earlier step has shown Helm deleting them. */
function withHooks(verdict: Verdict, { writes }: Episode, t: Translate): Verdict {
  const n = distinct(succeededHooksOf(writes).filter((one) => one.isOwn && isDeletion(one))).length;
  if (n === 0 || verdict.kind !== 'succeeded') return verdict;
  return { ...verdict, message: sentences([verdict.message, t('replay.outcome.is.hooks', { n })], t).trim() };
}

/** What has come and gone on the way is not part of the result. */
function withoutTransients(writes: readonly Write[]): readonly Write[] {
  const transient = new Set([...stopgapsOf(writes), ...succeededHooksOf(writes)]);
  return writes.filter((write) => !transient.has(write));
}

/** The story leaves out a new EndpointSlice while it is empty, so its first write stands for its creation. */
function withCreations({ trace, action }: Episode, writes: readonly Write[]): readonly Write[] {
  const firsts = distinct(writes.filter(isSlice)).filter(
    ({ key }) => !trace.objectAt(key, action.atUs)?.object,
  );
  return writes.map((write) =>
    write.after && firsts.includes(write) ? { ...write, before: undefined } : write,
  );
}

/** Another fault of a Service would not explain its missing external IP. */
const isBesideThePoint = (cause: RootCause, { verdict }: Conclusion): boolean =>
  verdict.trouble?.name === 'external' && cause.field !== 'spec.type';

/** Undefined until the rules of the diagnosis have been loaded. */
function diagnosed(outcome: Conclusion): Conclusion | undefined {
  const { cluster, verdict, t } = outcome;
  if (verdict.concerns.length === 0 || verdict.cause?.standIn) return outcome;
  const chains = diagnosisAt(cluster.trace, cluster.us)?.chains;
  if (chains === undefined) return undefined;
  const chainOf = (key: string) => chains.find(({ affected }) => affected.includes(key));
  // The diagnosis of another object would not explain the headline.
  const key = (verdict.trouble ? [verdict.trouble.key] : verdict.concerns).find(chainOf);
  const cause = key === undefined ? undefined : chainOf(key)?.rootCause;
  if (key === undefined || cause === undefined || isBesideThePoint(cause, outcome)) return outcome;
  const isQuoted = cause.isUnknown && verdict.kind !== 'succeeded' && verdict.message !== '';
  const message = isQuoted ? verdict.message : t.say(cause.text).replaceAll('`', '');
  const kind = verdict.kind === 'failed' ? 'failed' : 'waiting';
  return {
    ...outcome,
    verdict: { ...verdict, message, kind, diagnosed: key, culprit: culpritOf(cause, outcome) },
  };
}

/** A line may run both kubectl and Helm. */
function clientOf({ writes, t }: Conclusion): Fact<string> {
  const own = writes.filter(({ isOwn }) => isOwn);
  const [name = '', other] = new Set(own.map((write) => actorOf(write, t)[1]));
  const evidence = observed((own[0] ?? writes[0]).request, ...own.map(({ request }) => request));
  return fact(other === undefined ? name : t('replay.outcome.command'), evidence);
}

function awaitsConsumer({ verdict: { trouble }, cluster }: Conclusion): boolean {
  const claim = cluster.get(trouble?.key ?? '');
  if (trouble === undefined || claim?.kind !== 'PersistentVolumeClaim') return false;
  const storageClass = cluster.get(
    `storageclasses.storage.k8s.io/${textAt(claim, 'spec', 'storageClassName')}`,
  );
  const isUsed = cluster.index
    .list<Pod>('pods', claim.metadata.namespace)
    .some(({ object }) => claimKeysOf(object).some((key) => `persistentvolumeclaims/${key}` === trouble.key));
  // A claim that names its volume is bound without a Pod.
  const isDelayed =
    storageClass?.['volumeBindingMode'] === 'WaitForFirstConsumer' && !textAt(claim, 'spec', 'volumeName');
  return isDelayed && !isUsed;
}

function captionOf(outcome: Conclusion): Caption {
  const { verdict, path, writes, t } = outcome;
  const [what, why, variables] = verdict.caption;
  const chain = why === 'outcome.path' || why === 'outcome.alone' ? chainTextOf(path, outcome) : undefined;
  const client = clientOf(outcome);
  if (what === 'outcome.pending' && awaitsConsumer(outcome))
    return caption('outcome.unconsumed', 'outcome.unconsumed', variables);
  if (what === 'outcome.rollback') return caption(what, what, { ...variables, client });
  if (path.isRolling) {
    const pods = distinct(writes.filter(isPod)).map((pod) => finalEvidenceOf(pod, outcome));
    const result = fact(t('replay.outcome.result.rolling'), { kind: 'all', of: pods });
    return caption(what, 'outcome.rolling', { ...variables, client, result });
  }
  const told = chain ? 'outcome.chain' : why;
  const own = why === 'outcome.path' && isStepwise(outcome) ? 'outcome.stepwise' : told;
  return caption(what, own, { ...variables, client, ...(chain && { chain }) });
}

const briefOf = (conclusion: Conclusion): BriefOutcome =>
  new BriefOutcome(
    withoutStrayHops({ ...conclusion, slots: slotsOf(conclusion.path, conclusion.verdict, conclusion) }),
  );

function drawWide(sketch: Sketch, outcome: Outcome): void {
  if (drawAcross(sketch, outcome)) return;
  const isLastTry = sketch.area.width >= ROOMY_FROM && sketch.scale.subject <= SMALL.subject;
  if (isLastTry) drawDownward(sketch, outcome);
  else overflow(sketch);
}

/** Below a program's picture, a diagnosis takes the place of the headline. */
function drawOutcome(sketch: Sketch, outcome: Outcome, run: PodRun | undefined): void {
  if (sketch.isNarrow) return drawDownward(sketch, outcome);
  if (run === undefined) return drawWide(sketch, outcome);
  const { verdict } = outcome;
  const bar = verdict.diagnosed ? { ...outcome, verdict: { ...verdict, headline: '' } } : outcome;
  return drawPodRun(sketch, run, verdictBox(bar, sketch.area.width, sketch));
}

function summaryOf({
  verdict: { kind, concerns, diagnosed: key, trouble },
  writes,
}: Conclusion): StoryVerdict {
  if (kind === 'succeeded') return { state: 'ok', keys: keysOf(writes.filter(({ isOwn }) => isOwn)) };
  return { state: kind === 'failed' ? kind : 'waiting', keys: key && !trouble ? [key] : concerns };
}

/** `previous` is the step before it. The episode has at least one write. */
export function outcomeStep(
  episode: Episode,
  command: Command | undefined,
  previous: ReplayStep,
  t: Translate,
): OutcomeStep {
  const endUs = endOf(episode);
  const cluster = clusterAt(episode.trace, endUs);
  const writes = withoutReleases(withCreations(episode, withoutTransients(episode.writes)));
  const result = { cluster, writes, command, t };
  const verdict = withSystemEvictions(withHooks(verdictOf(result), episode, t), episode, result);
  const outcome = { ...result, verdict, path: pathOf(result, verdict) };
  const run = command && newPodRunOf(command, writes, endUs, t);
  const standUs = Math.max(endUs, previous.standUs + MOTION_IN_US + 2);
  const subject = (verdict.trouble ?? result.writes[0]).key;
  let known: Conclusion | undefined;
  const shown = () => {
    known ??= diagnosed(outcome);
    return known ?? outcome;
  };
  const brief = memoizeRecent(1, briefOf);
  // A diagnosis is slow, and can only turn a success into a wait. Otherwise the last step's picture asks for it.
  const isDone = verdict.kind === 'succeeded' && shown().verdict.kind === 'succeeded';
  return {
    kind: 'replay',
    ...(run ? podRunCaptionOf(run) : captionOf(outcome)),
    atUs: standUs - MOTION_IN_US,
    standUs,
    event: 0,
    lights: [subject],
    subjects: [],
    subject,
    chapter: 'end',
    title: { code: 'replay.outcome.chapter' },
    root: episode.action.id,
    motionInSeconds: Math.min(MOTION_MAX_IN_SECONDS, 2 + outcome.path.count * 0.3),
    ending: verdict.refusal && verdict.kind === 'failed' ? 'refused' : isDone ? 'done' : 'waits',
    concerns: [...new Set([...verdict.concerns, ...(previous.concerns ?? [])])],
    verdict: () => summaryOf(shown()),
    path: outcome.path,
    draw: (sketch) => drawOutcome(sketch, brief(shown()).result(), run),
    layOutAhead: () => brief(shown()).tryNext(),
  };
}
