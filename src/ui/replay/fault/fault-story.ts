/** The story of a fault or a repair: what breaks, who notices and when, what takes over, and what waits. */
import { endsOfFault } from '../../../protocol/fault.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { MOTION_IN_US } from '../../story/steps.ts';
import { QUIET_IN_US } from '../ending/command-end.ts';
import { closingShot, impactOf, shotAbout, trialShot } from './impact.ts';
import type { Focus, Incident } from './incident.ts';
import { nodeReactions } from './node-reactions.ts';
import { noteOf, openingOf } from './opening.ts';
import { clusterDrawing } from './picture.ts';
import { planeReactions } from './plane-reactions.ts';
import { cardOf, nodeOf } from './roles.ts';
import type { Scene, Shot, View } from './view.ts';

const MOTION_IN_SECONDS = 3;

/** A form plays all the time since the previous step. */
export function stepsOfShots(
  focus: Focus & Pick<View, 'linkNote'>,
  shots: readonly Shot[],
  afterUs: number,
  t: Translate,
): readonly StoryStep[] {
  let standUs = afterUs;
  return shots.map(({ atUs, chapter, what, why, picture }): StoryStep | DrawnStep => {
    const freeUs = standUs + 1;
    standUs = Math.max(atUs, freeUs + MOTION_IN_US);
    const step = {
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
    const draw = clusterDrawing({ ...focus, ...picture, us: standUs, t });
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

/** `lostNodeSteps` are the motions from a node's last heartbeat to the replacement of its Pods. */
export function faultStory(
  given: Incident,
  lostNodeSteps: (node: string) => readonly StoryStep[],
  t: Translate,
): readonly StoryStep[] {
  const { trace, action, lostNode } = given;
  const incident = { ...given, endUs: Math.min(given.endUs, trace.frontierUs) };
  const focus = { ...incident, ...shownLinkOf(incident, t) };
  const opening = openingOf(incident, t);
  const reactions = [...planeReactions(incident, t), ...nodeReactions(incident, t)].toSorted(
    (a, b) => a.atUs - b.atUs,
  );
  const motions = lostNode !== undefined && shotAbout(reactions, 'unknown') ? lostNodeSteps(lostNode) : [];
  const lastUs = Math.max(action.atUs, reactions.at(-1)?.atUs ?? 0, motions.at(-1)?.standUs ?? 0);
  const impact = impactOf(incident, Math.min(incident.endUs, lastUs + QUIET_IN_US));
  const milestones = [opening, ...reactions].flatMap(({ atUs, milestone }) =>
    milestone === undefined ? [] : { afterInUs: atUs - action.atUs, text: milestone },
  );
  const replaced = shotAbout(reactions, 'replaced');
  const hasTrial =
    motions.length === 0 && !replaced && (impact.outage !== undefined || reactions.length === 0);
  const shots = [
    ...(motions.length === 0 ? reactions : []),
    ...(hasTrial ? [trialShot(incident, impact, t)] : []),
    closingShot(impact, milestones, reactions, t),
  ];
  const first = [...stepsOfShots(focus, [opening], action.atUs - 1, t), ...motions];
  const steps = [...first, ...stepsOfShots(focus, shots, first.at(-1)?.standUs ?? 0, t)];
  const last = steps.at(-1) as StoryStep;
  return steps.with(-1, { ...last, chapter: 'end', ending: impact.outage ? 'waits' : 'done', concerns: [] });
}
