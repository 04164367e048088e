/** The story of a fault or a repair: what breaks, who notices and when, what takes over, and what waits. */
import { endsOfFault } from '../../../protocol/fault.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { ReplayStep } from '../../narration/story-step.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { MOTION_IN_US } from '../../story/steps.ts';
import { QUIET_IN_US } from '../ending/command-end.ts';
import { closingShot, impactOf, trialShot } from './impact.ts';
import type { Focus, Incident } from './incident.ts';
import { metersOf } from './latency.ts';
import { nodeReactions } from './node-reactions.ts';
import { noteOf, openingOf } from './opening.ts';
import { clusterDrawing } from './picture.ts';
import { planeDrawing } from './plane-picture.ts';
import { planeReactions } from './plane-reactions.ts';
import { withMilestone } from './plane-shots.ts';
import { planeShots } from './plane-story.ts';
import { cardOf, nodeOf } from './roles.ts';
import { type Milestone, type Scene, type Shot, shotAbout, type View } from './view.ts';

const MOTION_IN_SECONDS = 3;
/** A shorter story has no wait to show. */
const TIMELINE_MIN_IN_US = 100_000;

/** A form plays all the time since the previous step. */
export function stepsOfShots(
  focus: Focus & Pick<View, 'linkNote'>,
  shots: readonly Shot[],
  afterUs: number,
  t: Translate,
): readonly ReplayStep[] {
  let standUs = afterUs;
  return shots.map(({ atUs, chapter, what, why, picture }): ReplayStep | DrawnStep => {
    const freeUs = standUs + 1;
    standUs = Math.max(atUs, freeUs + MOTION_IN_US);
    const step = {
      kind: 'replay',
      what,
      why,
      standUs,
      event: 0,
      lights: [],
      subject: '',
      chapter: 'control',
      title: { code: `replay.fault.${chapter}.chapter` },
      root: focus.action.id,
      motionInSeconds: MOTION_IN_SECONDS,
    } as const;
    if ('subjects' in picture) return { ...step, ...picture, atUs: freeUs };
    const scene = { ...focus, ...picture, us: standUs, t };
    const draw = picture.plane ? planeDrawing(scene, picture.plane) : clusterDrawing(scene);
    return { ...step, subjects: [], atUs: standUs - MOTION_IN_US, draw };
  });
}

/** The fault's own link while it is faulty, or else an earlier cut outside the Pod network. */
function shownLinkOf(incident: Incident, t: Translate): Pick<Scene, 'link' | 'linkNote'> {
  const { trace, action, link, fault, isRepair } = incident;
  if (link) return { link, linkNote: isRepair || 'hop' in fault ? undefined : noteOf(incident, t) };
  const cut = trace
    .faultsAt(action.atUs)
    .map((active) => active.fault.kind === 'cut' && endsOfFault(active.fault))
    .findLast((ends) => ends && nodeOf(ends.a) === '' && nodeOf(ends.b) === '' && cardOf(ends.a) !== 'users');
  return cut ? { link: cut, linkNote: { text: t('replay.fault.cut.label'), tone: 'bad', icon: 'cut' } } : {};
}

/** A wait that overlaps earlier ones has no stretch of its own, so it has no name. */
function milestonesOf({ action }: Incident, shots: readonly Shot[]): readonly Milestone[] {
  const marked = shots.filter(({ milestone }) => milestone !== undefined);
  return marked.map((shot, i) => {
    const [afterInUs, previousInUs] = [shot.atUs - action.atUs, (marked[i - 1] ?? shot).atUs - action.atUs];
    const hasStretch = previousInUs < afterInUs / 10 || shotAbout([shot], 'deleted') !== undefined;
    return { afterInUs, text: shot.milestone ?? '', wait: hasStretch ? shot.wait : undefined };
  });
}

/** Gives each picture of the cluster what earlier steps have left, and the strip below it. */
function withHistory(incident: Incident, shots: readonly Shot[], t: Translate): readonly Shot[] {
  const totalInUs = milestonesOf(incident, shots).at(-1)?.afterInUs ?? 0;
  let kept: View = { meters: metersOf(incident, t) };
  return shots.map((shot, i) => {
    const { picture, keeps, settleInUs = 0 } = shot;
    kept = { ...kept, ...keeps };
    if ('subjects' in picture) return shot;
    const milestones = milestonesOf(incident, shots.slice(0, i + 1));
    const timeline = totalInUs > TIMELINE_MIN_IN_US ? { milestones, totalInUs } : undefined;
    const atUs = Math.max(
      shot.atUs,
      Math.min(shot.atUs + settleInUs, (shots[i + 1]?.atUs ?? 0) - MOTION_IN_US - 1),
    );
    return { ...shot, atUs, picture: { ...kept, timeline, ...picture } };
  });
}

function ended(steps: readonly ReplayStep[], waits: boolean): readonly ReplayStep[] {
  const last = steps.at(-1) as ReplayStep;
  return steps.with(-1, { ...last, chapter: 'end', ending: waits ? 'waits' : 'done', concerns: [] });
}

export function faultStory(given: Incident, t: Translate): readonly ReplayStep[] {
  const { trace, action, lostNode } = given;
  const incident = { ...given, endUs: Math.min(given.endUs, trace.frontierUs) };
  const own = planeShots(incident, t);
  if (own) return ended(stepsOfShots(incident, own.shots, action.atUs - 1, t), own.waits);
  const opening = openingOf(incident, t);
  const reactions = [
    ...planeReactions(incident, t).map(withMilestone),
    ...nodeReactions(incident, t),
  ].toSorted((a, b) => a.atUs - b.atUs);
  const lastUs = reactions.at(-1)?.atUs ?? action.atUs;
  const impact = impactOf(incident, Math.min(incident.endUs, lastUs + QUIET_IN_US));
  const isTold = shotAbout(reactions, 'replaced') ?? (lostNode && shotAbout(reactions, 'unknown'));
  const hasTrial = !isTold && (impact.outage !== undefined || reactions.length === 0);
  const shots = [
    opening,
    ...reactions,
    ...(hasTrial ? [trialShot(incident, impact, t)] : []),
    closingShot(impact, milestonesOf(incident, reactions), reactions, t),
  ];
  const focus = { ...incident, ...shownLinkOf(incident, t) };
  const steps = stepsOfShots(focus, withHistory(incident, shots, t), action.atUs - 1, t);
  return ended(steps, impact.outage !== undefined);
}
