/** The clips that take the cluster's place, as the page would play them: in lessons, storylines and the tour. */
import type { TraceWindow } from '../../src/ui/trace/trace-window.ts';
import { type Caption, type CitedText, citedText, type Variables } from '../../src/protocol/cited-text.ts';
import type { LessonStep } from '../../src/lessons/format/lesson.ts';
import { MAP_LAYERS } from '../../src/protocol/step-view.ts';
import { lastStoppedCard } from '../../src/ui/architecture/card-faults.ts';
import { federationLayoutOf } from '../../src/ui/architecture/federation-layout.ts';
import { federationSourceOf, startSideFederation } from '../../src/ui/architecture/federation-source.ts';
import { type Card, inventoryAt, type World } from '../../src/ui/architecture/model/inventory.ts';
import { openArchitecture } from '../../src/ui/architecture/open-architecture.ts';
import { outageTextsAt } from '../../src/ui/architecture/outage-texts.ts';
import { type Direction, mapLayoutOf, mapPoseOf } from '../../src/ui/architecture/pose/pose.ts';
import { startAll, stop } from '../../src/ui/architecture/stop-card.ts';
import { storylineOf } from '../../src/ui/architecture/storylines/storyline.ts';
import { tourLayoutOf } from '../../src/ui/architecture/tour-clips.ts';
import { tourObjectsAt } from '../../src/ui/architecture/tour-facts/source.ts';
import { TOUR } from '../../src/ui/architecture/tour.ts';
import type { Translate } from '../../src/ui/kit/i18n.ts';
import { localEngine } from '../../src/ui/learn/player/testing/run-lesson.ts';
import type { StoryStep } from '../../src/ui/narration/story-step.ts';
import { type Clip, clipBetween, type Layout } from '../../src/ui/pictures/clip.ts';
import { federationClipOf } from '../../src/ui/pictures/federation/drawing.ts';
import { overviewAt } from '../../src/ui/pictures/federation/overview.ts';
import { setArchitecture } from '../../src/ui/session/change-canvas.ts';
import type { Session } from '../../src/ui/session/session.ts';
import type { ArchitectureLayer } from '../../src/ui/session/state.ts';
import { TimedSession } from '../../src/ui/session/testing/timed-session.ts';
import { subjectEnds } from '../../src/ui/widgets/subjects/subject-keys.ts';

/** What a clip was read from, for the audit. */
export interface ClipSource {
  readonly trace: TraceWindow;
  readonly us: number;
  /** It shows no version that was replaced before this. Without it, it looks back as far as it cites. */
  readonly sinceUs?: number | undefined;
}

export interface CaptionedClip {
  readonly source: ClipSource;
  readonly step: Caption;
  readonly clip: Clip;
}

type Clips = (t: Translate) => readonly CaptionedClip[];

/** Late enough for every target to have been scraped a few times. */
const SHOWN_AT_IN_US = 55_000_000;
const OUTAGE_IN_US = 5_000_000;
const POINTED = ['kubelet', 'apiserver', 'etcd', 'logstash', 'ingress'];
const STOPPED = ['scheduler', 'kubelet', 'coredns', 'apiserver'];

const worldOf = ({ trace, state: { roster, links, clusters, cluster } }: Session): World => ({
  trace,
  roster,
  links,
  clusters,
  cluster,
});

const layoutOf = (session: Session, us: number, direction: Direction, t: Translate) =>
  mapLayoutOf(mapPoseOf(worldOf(session), us, direction, t), t);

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
    return { frameOn: layoutOf(session, standUs, { kind: 'subjects', layer, subjects }, t) };
  if (names.length === 0) return undefined;
  const read = (us: number) =>
    overviewAt(session.wholeTrace, us, { names, world: session.clusters.world }, subjectEnds(subjects));
  return federationClipOf({ now: read(standUs), before: read(atUs), subjects, hasButtons: true }, t);
}

/** Each picture follows the one before it. */
const clipsOf = (
  pictures: readonly (readonly [what: CitedText, why: CitedText, layout: Layout, source: ClipSource])[],
): readonly CaptionedClip[] =>
  pictures.map(([what, why, layout, source], i) => ({
    source,
    step: { what, why },
    clip: clipBetween(pictures[i - 1]?.[2], layout),
  }));

const textOf = (code: string, variables: Variables = {}): CitedText =>
  citedText(`architecture.${code}`, variables);

function layerClips(session: Session, layer: ArchitectureLayer): Clips {
  setArchitecture(session, { layer, tour: null });
  const [{ steps }, source, us] = [storylineOf(session), federationSourceOf(session), SHOWN_AT_IN_US];
  const { cards } = inventoryAt(worldOf(session), us);
  const federation = layer === 'federation' ? source : undefined;
  const now = { trace: session.trace, us, sinceUs: us };
  const path = {
    ...(federation ?? now),
    sinceUs: steps[0]?.atUs ?? us,
  };
  const pictureAt = (current: number, t: Translate) =>
    (federation && federationLayoutOf(federation, steps, current, '', t)) ??
    layoutOf(
      session,
      us,
      layer === 'overview' ? { kind: 'overview' } : { kind: 'path', layer, steps, stop: current },
      t,
    );
  const pointed =
    layer === 'overview' ? POINTED.flatMap((kind) => cards.find((card) => card.kind === kind) ?? []) : [];
  return (t) =>
    clipsOf([
      ...steps.map(
        ({ id, variables }, i) =>
          [
            textOf(`step.${id}`, variables),
            textOf(`step.${id}.why`, variables),
            pictureAt(i, t),
            path,
          ] as const,
      ),
      [textOf(`layer.${layer}.what`), textOf(`layer.${layer}.why`), pictureAt(steps.length, t), path],
      ...pointed.map(
        ({ id, kind }) =>
          [
            textOf(`about.${kind}`),
            textOf(`breaks.${kind}`),
            layoutOf(session, us, { kind: 'pointed', id }, t),
            now,
          ] as const,
      ),
    ]);
}

function tourClips(session: Session): Clips {
  const [us, federation] = [SHOWN_AT_IN_US, federationSourceOf(session)];
  const objects = tourObjectsAt(session.trace, us);
  return (t) =>
    clipsOf(
      TOUR.map((step) => {
        const world = worldOf(session);
        const opened =
          step.isOpen && objects && tourLayoutOf(step, { ...world, ...objects, us, t, federation });
        return [
          citedText(step.what),
          citedText(step.why),
          opened || layoutOf(session, us, { kind: 'tour', built: step.built, added: step.added }, t),
          (opened && step.id === 'karmada' && federation) || {
            trace: world.trace,
            us,
            sinceUs: opened ? undefined : objects?.scaledUs,
          },
        ];
      }),
    );
}

async function advance(session: Session, us: number): Promise<void> {
  session.playhead.pause();
  await session.waitForFrontier(us);
  session.playhead.seek(us);
}

/** Stops one component after the other, and starts it again. */
async function stoppedClips(session: Session): Promise<Clips> {
  const stops: (readonly [us: number, card: Card | undefined])[] = [];
  for (const kind of STOPPED) {
    const card = inventoryAt(worldOf(session), session.playhead.us).cards.find((one) => one.kind === kind);
    await advance(session, session.playhead.us + 1);
    if (card !== undefined) await stop(session, card);
    await advance(session, session.playhead.us + OUTAGE_IN_US);
    stops.push([session.playhead.us, lastStoppedCard(session)]);
    await advance(session, session.playhead.us + 1);
    await startAll(session);
    await advance(session, session.playhead.us + OUTAGE_IN_US);
  }
  return (t) =>
    clipsOf(
      stops.map(([us, card]) => {
        const { trace } = session;
        const texts = outageTextsAt(trace, us, card, t);
        if (texts === undefined) throw new Error(`No component is stopped at ${us} µs.`);
        const layout = layoutOf(session, us, { kind: 'overview' }, t);
        return [texts.what, texts.why[0], layout, { trace, us, sinceUs: us }];
      }),
    );
}

/** By the name of the layer, `tour` or `stopped`. */
export async function architectureClips(): Promise<ReadonlyMap<string, Clips>> {
  const { session } = await TimedSession.open();
  await openArchitecture(session, { tour: true });
  await advance(session, SHOWN_AT_IN_US);
  await startSideFederation(session, () => ({ ...localEngine(), end: () => undefined }));
  const clips = new Map<string, Clips>(MAP_LAYERS.map((layer) => [layer, layerClips(session, layer)]));
  return clips.set('tour', tourClips(session)).set('stopped', await stoppedClips(session));
}
