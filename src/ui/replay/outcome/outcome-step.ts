/** The last step of a command that writes: its whole path on one picture, with a verdict. */
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import { isApiRequest, nearestCause, type Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { diagnosisAt } from '../../narration/diagnosis-at.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import type { Episode } from '../../story/select-motions.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { MOTION_IN_US } from '../../story/steps.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import type { Command } from '../command/command.ts';
import { clusterAt } from '../parts/places.ts';
import { caption } from '../parts/texts.ts';
import { drawAcross } from './across.ts';
import { drawDownward } from './downward.ts';
import { pathOf } from './path.ts';
import type { Outcome } from './pieces.ts';
import { verdictOf } from './verdict.ts';

const MOTION_MAX_IN_SECONDS = 6;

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

/** Helm's record of a release is beside the point, unless it is all that changes. */
function withoutReleases(writes: readonly Write[]): Writes {
  const others = writes.filter(({ key }) => !isReleaseSecretKey(key));
  return (others.some(({ isOwn }) => isOwn) ? others : writes) as Writes;
}

/** Undefined until the rules of the diagnosis have been loaded. */
function diagnosed(outcome: Outcome): Outcome | undefined {
  const { cluster, verdict, t } = outcome;
  if (verdict.concerns.length === 0) return outcome;
  const chains = diagnosisAt(cluster.trace, cluster.us)?.chains;
  if (chains === undefined) return undefined;
  const [chain] = verdict.concerns.flatMap(
    (key) => chains.find(({ affected }) => affected.includes(key)) ?? [],
  );
  if (chain === undefined || (chain.rootCause.isUnknown && verdict.message !== '')) return outcome;
  const message = t.say(chain.rootCause.text).replaceAll('`', '');
  return {
    ...outcome,
    verdict: { ...verdict, message, kind: verdict.kind === 'failed' ? 'failed' : 'waiting' },
  };
}

/** `previous` is the step before it. The episode has at least one write. */
export function outcomeStep(
  episode: Episode,
  command: Command | undefined,
  previous: StoryStep,
  t: Translate,
): DrawnStep {
  const endUs = endOf(episode);
  const result = {
    cluster: clusterAt(episode.trace, endUs),
    writes: withoutReleases(episode.writes),
    command,
    t,
  };
  const verdict = verdictOf(result);
  const outcome = { ...result, verdict, path: pathOf(result, verdict) };
  const [what, why, params] = verdict.caption;
  const standUs = Math.max(endUs, previous.standUs + MOTION_IN_US + 2);
  const subject = (verdict.trouble ?? result.writes[0]).key;
  let known: Outcome | undefined;
  return {
    ...caption(what, why, { ...params, steps: outcome.path.count }),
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
    ending: verdict.isRefused ? 'refused' : verdict.kind === 'succeeded' ? 'done' : 'waits',
    concerns: [...new Set([...verdict.concerns, ...(previous.concerns ?? [])])],
    draw(sketch) {
      known ??= diagnosed(outcome);
      (sketch.isNarrow ? drawDownward : drawAcross)(sketch, known ?? outcome);
    },
  };
}
