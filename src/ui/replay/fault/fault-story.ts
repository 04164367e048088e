/** The story of a fault or a repair: what breaks, who notices and when, what takes over, and what waits. */
import type { App } from '../../../kube/relations/app.ts';
import { drawStory } from '../../floor-plan/draw-story.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { ReplayStep } from '../../narration/story-step.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import type { DrawnStep } from '../../story/stage-step.ts';
import { MOTION_IN_US } from '../../story/steps.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { QUIET_IN_US } from '../ending/command-end.ts';
import { biggestAppOf, mainAppOf } from './app.ts';
import { backlogKeysOf, backlogOf, backlogShots } from './backlog.ts';
import { closingShot } from './closing.ts';
import { type FaultSubject, faultPictures } from './drawing/picture.ts';
import { isPlaneNeed } from '../parts/health.ts';
import { type Impact, impactOf } from './impact.ts';
import type { Incident } from './incident.ts';
import { metersOf } from './latency.ts';
import { nodeReactions } from './node-reactions.ts';
import { retrySteps } from './node/arrival-steps.ts';
import { podsAt, siteOf } from './node/site.ts';
import { nodeShots, withTakersFirst } from './node/story.ts';
import { openingOf } from './opening.ts';
import { planeReactions } from './plane-reactions.ts';
import type { Named } from './texts.ts';
import { trialShots } from './trial.ts';
import { type Shot, shotAbout, type View } from './view.ts';

const MOTION_IN_SECONDS = 3;

/** A form plays all the time since the previous step. The other steps share one floor plan. */
function stepsOfShots(subject: FaultSubject, shots: readonly Shot[], t: Translate): readonly ReplayStep[] {
  const drawn = shots.flatMap(({ atUs, picture }) =>
    'subjects' in picture ? [] : { us: atUs, view: picture },
  );
  const drawings = [...drawStory(faultPictures(subject, drawn, t))];
  let standUs = subject.action.atUs - 1;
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
      root: subject.action.id,
      motionInSeconds: MOTION_IN_SECONDS,
    } as const;
    if ('subjects' in picture) return { ...step, ...picture, atUs: freeUs };
    return { ...step, subjects: [], atUs: standUs - MOTION_IN_US, draw: drawings.shift() as Drawing };
  });
}

const byTime = (shots: readonly Shot[]): readonly Shot[] => shots.toSorted((a, b) => a.atUs - b.atUs);

function impactAfter(incident: Incident, reactions: readonly Shot[]): Impact {
  const lastUs = Math.max(incident.action.atUs + SECOND_IN_US, reactions.at(-1)?.atUs ?? 0);
  return impactOf(incident, Math.min(incident.endUs, lastUs + QUIET_IN_US));
}

/** While nothing can be written, it makes no difference that the leaders step down. */
function reactionsOf(incident: Incident, t: Translate): readonly Shot[] {
  const all = byTime([planeReactions, backlogShots, nodeReactions].flatMap((read) => read(incident, t)));
  const stepDown = shotAbout(all, 'lease-lost');
  const others = all.filter((shot) => shot !== stepDown);
  const need = stepDown && impactAfter(incident, others).outage?.need;
  return need === 'api' || need === 'store' ? others : all;
}

/** The app whose Pods have waited. Otherwise the main one, if the fault could be thought to stop it. */
function followedAppOf(
  incident: Incident,
  { us, outage }: Impact,
  waited: readonly string[],
): App | undefined {
  const { trace, action, isRepair, nodes, fault, role } = incident;
  if (waited.length > 0) return biggestAppOf(podsAt(trace, us).filter(({ key }) => waited.includes(key)));
  const isSevere = /^(?:stop|crash|power-off)$/.test(fault.kind) && role !== 'client';
  if (!isPlaneNeed(outage?.need) && nodes.length < 2 && !isSevere) return undefined;
  return mainAppOf(trace, isRepair ? us : action.atUs - 1);
}

/** The steps that the Outcome makes unnecessary, because it says the same. */
function repeatedBy({ fault }: Incident, closing: Shot): readonly Named<'what'>[] {
  if (shotAbout([closing], 'caught-up')) return ['resumed'];
  return fault.kind === 'power-off' && shotAbout([closing], 'flapped.end') ? ['unknown', 'ready'] : [];
}

/** The fault, the reactions that the trace has, what a new request would meet, and the verdict. */
function clusterShots(incident: Incident, t: Translate): readonly Shot[] {
  const { isRepair } = incident;
  const reactions = reactionsOf(incident, t);
  const impact = impactAfter(incident, reactions);
  const middle = byTime([...reactions, ...trialShots(incident, impact, reactions, t)]);
  const last = impactOf(incident, Math.max(impact.us, middle.at(-1)?.atUs ?? 0));
  const metersAt = metersOf(incident, t);
  const waited = backlogKeysOf(backlogOf(incident));
  const app = followedAppOf(incident, last, waited);
  const closing = closingShot(incident, last, app, middle, t);
  const { service } = closing.picture as View;
  const repeated = repeatedBy(incident, closing).map((name) => shotAbout(middle, name));
  return [openingOf(incident, t), ...middle.filter((shot) => !repeated.includes(shot)), closing].map(
    (shot): Shot => {
      // Nothing fails over when what was stopped is back.
      const chapter = isRepair && shot.chapter === 'takeover' ? 'recovery' : shot.chapter;
      if ('subjects' in shot.picture) return { ...shot, chapter };
      const shared = { app, service, featured: { keys: waited }, meters: metersAt(shot.atUs) };
      return { ...shot, chapter, picture: { ...shot.picture, ...shared } };
    },
  );
}

/** A single fault on a worker has steps about the inside of its node. */
export function faultShots(
  given: Incident,
  t: Translate,
): { readonly subject: FaultSubject; readonly shots: readonly Shot[] } {
  const incident = { ...given, endUs: Math.min(given.endUs, given.trace.frontierUs) };
  const found = siteOf(incident, t);
  const site = found && withTakersFirst(found);
  return { subject: { ...incident, site }, shots: site ? nodeShots(site) : clusterShots(incident, t) };
}

/** The last shot is the Outcome. */
export function endedSteps(
  subject: FaultSubject,
  shots: readonly Shot[],
  t: Translate,
): readonly ReplayStep[] {
  const last = shots.at(-1) as Shot;
  const steps = stepsOfShots(subject, shots.with(-1, { ...last, chapter: 'outcome' }), t);
  const { verdict, outages } = last.picture as View;
  const waits = outages ? outages.length > 0 : verdict?.tone !== 'good';
  return steps.with(-1, {
    ...(steps.at(-1) as ReplayStep),
    chapter: 'end',
    ending: waits ? 'waits' : 'done',
    concerns: [],
  });
}

export function faultStory(incident: Incident, t: Translate): readonly ReplayStep[] {
  const { subject, shots } = faultShots(incident, t);
  const steps = endedSteps(subject, shots, t);
  const retry = subject.site ? retrySteps(subject.site) : [];
  const isApart = ({ atUs, standUs }: ReplayStep) =>
    steps.every((step) => standUs < step.atUs || atUs > step.standUs);
  return [...steps, ...retry.filter(isApart)].toSorted((a, b) => a.atUs - b.atUs);
}
