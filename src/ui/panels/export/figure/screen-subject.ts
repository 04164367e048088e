/** What the canvas shows, as a subject: the map, all clusters, a story's step or the cluster. */
import { mapFigureSteps } from '../../../architecture/map-figure.ts';
import { topologyOf } from '../../../cluster-model/components/topology.ts';
import { drawCluster } from '../../../figure/drawn-cluster.ts';
import { type Caption, captionOf, type FigureStep, figureStepsOf } from '../../../figure/figure.ts';
import { type Translate, translatorFor } from '../../../kit/i18n.ts';
import { asLessonStep, type StoryStep, storyStepAt } from '../../../narration/story-step.ts';
import { cachedLayout, type Layout } from '../../../pictures/clip.ts';
import { clusterReader } from '../../../pictures/cluster/pose/cluster-reader.ts';
import { DEFAULT_VIEWING } from '../../../pictures/cluster/pose/moment.ts';
import { federationClipOf } from '../../../pictures/federation/drawing.ts';
import { overviewAt } from '../../../pictures/federation/overview.ts';
import { decisionPodOf, isCloseUp, layerOf, stopOf, viewOf } from '../../../session/canvas.ts';
import type { Session } from '../../../session/session.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import { perLanguage, type Subject } from './subject.ts';

type StepsIn = (t: Translate) => readonly FigureStep[];

/** Live shows no captions. */
const stepOnScreen = ({ state, storySteps, playhead }: Session): StoryStep | undefined =>
  state.isLive ? undefined : storyStepAt(storySteps, playhead.us);

function subjectOf({ state }: Session, name: string, stepsIn: StepsIn, titleIn?: (t: Translate) => string) {
  const { place } = state;
  return {
    name: place.kind === 'lesson' ? place.id : name,
    index: 0,
    figureIn: perLanguage((t) => ({
      command: '',
      title: place.kind === 'lesson' ? place.title[t.locale] : (titleIn?.(t) ?? ''),
      locale: t.locale,
      steps: stepsIn(t),
    })),
  } satisfies Subject;
}

function captionOnScreen(session: Session, of: 'cluster' | 'clusters', t: Translate): Caption {
  const [step, seconds] = [stepOnScreen(session), Math.floor(session.playhead.us / SECOND_IN_US)];
  return step ? captionOf(session, step, t) : { what: t(`takeHome.figure.${of}`, { seconds }), why: '' };
}

function stillOf(session: Session, of: 'cluster' | 'clusters', layoutIn: (t: Translate) => Layout): Subject {
  return subjectOf(session, of, (t) => [
    { ...captionOnScreen(session, of, t), clip: { frameOn: layoutIn(t) }, motionInSeconds: 0 },
  ]);
}

function clusterSubject(session: Session): Subject {
  const { trace, state, playhead } = session;
  const topology = topologyOf(state.roster, state.links);
  return stillOf(session, 'cluster', (t) => {
    const pose = clusterReader(trace, topology, t)(playhead.us, DEFAULT_VIEWING, undefined);
    return cachedLayout((area) => drawCluster(pose, topology, area).frame);
  });
}

function federationSubject(session: Session): Subject {
  const { clusters, state, playhead } = session;
  const { subjects = [], standUs = 0 } = asLessonStep(stepOnScreen(session)) ?? {};
  const federation = { names: state.clusters, world: clusters.world };
  const now = overviewAt(clusters.trace, Math.max(playhead.us, standUs), federation, subjectEnds(subjects));
  const scene = { now, before: now, subjects, hasButtons: false };
  return stillOf(session, 'clusters', (t) => federationClipOf(scene, t).frameOn);
}

function mapSubject(session: Session): Subject {
  const { state } = session;
  const subject = subjectOf(
    session,
    `architecture ${layerOf(state)}`,
    (t) => mapFigureSteps(session, t, captionOnScreen(session, 'cluster', t)),
    (t) => t('architecture.title'),
  );
  const last = subject.figureIn(translatorFor(state.locale)).steps.length - 1;
  return { ...subject, index: Math.min(stopOf(state), last), hasPath: last > 0 };
}

function stepsAround({ state, storySteps, playhead }: Session, current: StoryStep): readonly StoryStep[] {
  // A replay ends with a copy of its last step.
  if (state.replay !== null) return storySteps.slice(0, -1);
  // A lesson's later steps could give away an answer.
  const untilUs = current.kind === 'lesson' ? Math.max(playhead.us, playhead.playedToUs) : Infinity;
  return storySteps.filter(({ atUs }) => atUs <= untilUs);
}

function storySubject(session: Session, current: StoryStep): Subject {
  const { trace, state } = session;
  const shown = stepsAround(session, current);
  // A figure has no YAML or output beside its picture, which can therefore take the whole width.
  const steps = shown.map((step) => (step.kind === 'lesson' ? { ...step, hasEvidence: false } : step));
  const name = decisionPodOf(state)?.split('/').at(-1);
  return {
    ...subjectOf(
      session,
      name === undefined ? 'cluster' : `pod ${name}`,
      (t) => figureStepsOf({ trace, roster: state.roster }, steps, t),
      (t) => (name === undefined ? '' : t('takeHome.figure.pod', { name })),
    ),
    index: Math.max(0, shown.indexOf(current)),
    // Other steps have the page's language in their poses.
    locale: current.kind === 'lesson' ? undefined : state.locale,
  };
}

/** `latest` is the story of the command that a replay plays. */
export function screenSubjectOf(session: Session, latest: Subject | undefined): Subject {
  const { state } = session;
  if (viewOf(state) === 'architecture' && !isCloseUp(state) && state.replay === null)
    return mapSubject(session);
  if (state.allClusters && state.clusters.length > 0) return federationSubject(session);
  if (latest && state.replay !== null) return latest;
  const step = stepOnScreen(session);
  return step ? storySubject(session, step) : clusterSubject(session);
}
