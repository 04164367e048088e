/** The clips that take the cluster's place, as the page would play them: in lessons, storylines and the tour. */
import type { LessonStep } from '../../src/lessons/format/lesson.ts';
import { ARCHITECTURE_LAYERS } from '../../src/protocol/step-view.ts';
import type { Text } from '../../src/protocol/text.ts';
import { architectureLayoutOf, federationStepClipOf, formClipOf } from '../../src/ui/architecture/clips.ts';
import { openArchitecture } from '../../src/ui/architecture/open-architecture.ts';
import { architecturePoseOf, type Direction, type World } from '../../src/ui/architecture/pose/pose.ts';
import { storylineOf } from '../../src/ui/architecture/storylines/player.ts';
import { openingClipOf, tourLayoutOf, tourObjectsAt } from '../../src/ui/architecture/tour-clips.ts';
import { federationLayoutOf, runFederation } from '../../src/ui/architecture/tour-federation.ts';
import { TOUR } from '../../src/ui/architecture/tour.ts';
import type { Translate } from '../../src/ui/kit/i18n.ts';
import { localEngine } from '../../src/ui/learn/player/testing/run-lesson.ts';
import type { StoryStep } from '../../src/ui/narration/story-step.ts';
import { type Clip, clipBetween } from '../../src/ui/pictures/clip.ts';
import { federationClipOf } from '../../src/ui/pictures/federation/drawing.ts';
import { overviewAt } from '../../src/ui/pictures/federation/overview.ts';
import { setArchitecture } from '../../src/ui/session/change-canvas.ts';
import type { Session } from '../../src/ui/session/session.ts';
import type { ArchitectureLayer } from '../../src/ui/session/state.ts';
import { TimedSession } from '../../src/ui/session/testing/timed-session.ts';
import { subjectEnds } from '../../src/ui/widgets/subjects/subject-keys.ts';

export interface CaptionedClip {
  readonly step: { readonly what: Text; readonly why: Text };
  readonly clip: Clip;
}

type Clips = (t: Translate) => readonly CaptionedClip[];

/** Late enough for every target to have been scraped a few times. */
const SHOWN_AT_IN_US = 55_000_000;

const worldOf = ({ trace, state: { roster, links, clusters, cluster } }: Session): World => ({
  trace,
  roster,
  links,
  clusters,
  cluster,
});

const layoutOf = (session: Session, us: number, direction: Direction, t: Translate) =>
  architectureLayoutOf(architecturePoseOf(worldOf(session), us, direction, t), t);

/** Undefined for a step that shows one cluster in its usual picture. */
export function lessonClipOf(
  session: Session,
  { view, layer }: LessonStep,
  step: StoryStep,
  t: Translate,
): Clip | undefined {
  const { subjects = [], atUs, standUs } = step;
  const { clusters: names } = session.state;
  if (view === 'architecture')
    return { frameOn: layoutOf(session, standUs, { layer, subjects, isLesson: true }, t) };
  if (names.length === 0) return undefined;
  const read = (us: number) =>
    overviewAt(session.wholeTrace, us, { names, world: session.clusters.world }, subjectEnds(subjects));
  return federationClipOf({ now: read(standUs), before: read(atUs), subjects, hasButtons: true }, t);
}

async function sessionAt(layer: ArchitectureLayer, tour: boolean): Promise<Session> {
  const { session } = await TimedSession.open('live');
  await openArchitecture(session, { layer, tour });
  session.playhead.pause();
  await session.waitForFrontier(SHOWN_AT_IN_US);
  session.playhead.seek(SHOWN_AT_IN_US);
  return session;
}

const caption = (id: string) => ({
  what: { code: `architecture.${id}.what` },
  why: { code: `architecture.${id}.why` },
});

function storylineClips(session: Session, layer: ArchitectureLayer): Clips {
  setArchitecture(session, { layer, tour: null });
  const [{ steps }, world, us] = [storylineOf(session), worldOf(session), SHOWN_AT_IN_US];
  const clipAt = (current: number, t: Translate): Clip => {
    const at = (index: number) => layoutOf(session, us, { layer, steps, current: index }, t);
    if (layer === 'federation')
      return federationStepClipOf(
        session.wholeTrace,
        us,
        { names: world.clusters, world: session.clusters.world },
        steps,
        current,
        t,
      );
    return (
      formClipOf({ ...world, us }, steps, current, at(-1), t) ?? clipBetween(at(current - 1), at(current))
    );
  };
  const summary = caption(`layer.${layer}`);
  return (t) => [
    ...steps.map(({ id, params }, i) => ({
      step: { what: { code: `architecture.step.${id}`, params }, why: summary.what },
      clip: clipAt(i, t),
    })),
    { step: summary, clip: clipAt(steps.length, t) },
  ];
}

/** By the name of the layer, or `tour`. */
export async function architectureClips(): Promise<ReadonlyMap<string, Clips>> {
  const [full, federation, run] = [
    await sessionAt('control', true),
    await sessionAt('federation', false),
    await runFederation(localEngine()),
  ];
  const objects = tourObjectsAt(full.trace, SHOWN_AT_IN_US);
  const tour: Clips = (t) =>
    TOUR.map(({ id, subjects }) => {
      const located = layoutOf(full, SHOWN_AT_IN_US, { subjects }, t);
      const opened =
        id === 'karmada'
          ? federationLayoutOf(run, t)
          : objects && tourLayoutOf(id, { ...worldOf(full), ...objects, us: SHOWN_AT_IN_US, t });
      return {
        step: caption(`tour.${id}`),
        clip: opened ? openingClipOf(located, opened) : { frameOn: located },
      };
    });
  return new Map([
    ...ARCHITECTURE_LAYERS.map(
      (layer) => [layer, storylineClips(layer === 'federation' ? federation : full, layer)] as const,
    ),
    ['tour', tour],
  ]);
}
