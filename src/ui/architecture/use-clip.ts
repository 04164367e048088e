/** What the Architecture view puts on the stage: a lesson's step, the tour's, a storyline's, or the whole picture. */
import { useCallback, useEffect, useMemo, useState } from 'react';
import { ramp } from '../diagram/easing.ts';
import { useText } from '../kit/i18n.ts';
import { asLessonStep, progressAt } from '../narration/story-step.ts';
import type { PlayedClip } from '../scene/clip-flow.tsx';
import { clipBetween, type Layout } from '../pictures/clip.ts';
import { layerOf, tourOf } from '../session/canvas.ts';
import { useSession, useSessionState, useStoryStep, useThrottledAtPlayhead } from '../session/hooks.ts';
import type { SideRun } from '../session/side-run.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { useSubjects } from '../widgets/subjects/use-subjects.ts';
import { architectureLayoutOf, federationStepClipOf, formClipOf } from './clips.ts';
import { type ArchitecturePose, architecturePoseOf, type Direction, type World } from './pose/pose.ts';
import { progressOf } from './storylines/player.ts';
import { openingClipOf, tourLayoutOf, tourObjectsAt } from './tour-clips.ts';
import { federationLayoutOf, runFederation } from './tour-federation.ts';
import { TOUR } from './tour.ts';
import { useFaultStep, useStepIndex, useStoryline } from './use-architecture-caption.ts';

const TOUR_STEP_IN_US = 4_500_000;
/** The federation's run starts this many steps before it is needed. */
const FEDERATION_LEAD = 4;

/** Karmada's own cluster has no nodes, so the picture shows its first member instead. */
export function useWorld(): World {
  const session = useSession();
  const [roster, links] = [useSessionState((state) => state.roster), useSessionState((state) => state.links)];
  const clusters = useSessionState((state) => state.clusters);
  const cluster = useSessionState((state) => state.cluster);
  const isReady = useSessionState((state) => state.engine === 'ready');
  useEffect(() => {
    const [karmada, first] = clusters;
    if (isReady && cluster === karmada && first !== undefined)
      session.lookInto(first, { fromAfar: session.state.allClusters });
  }, [session, clusters, cluster, isReady]);
  return useMemo(
    () => ({ trace: session.trace, roster, links, clusters, cluster }),
    [session, roster, links, clusters, cluster],
  );
}

/** A lesson's step shows the cluster at its hold. */
function usePose(world: World, direction: Direction | undefined, holdUs = 0): ArchitecturePose | null {
  const t = useText();
  return useThrottledAtPlayhead(
    useCallback(
      (_: TraceWindow, us: number) =>
        direction ? architecturePoseOf(world, Math.max(us, holdUs), direction, t) : null,
      [world, direction, holdUs, t],
    ),
  );
}

function useLayout(pose: ArchitecturePose | null): Layout | undefined {
  const t = useText();
  return useMemo(() => (pose ? architectureLayoutOf(pose, t) : undefined), [pose, t]);
}

function useLessonClip(world: World): PlayedClip | undefined {
  const t = useText();
  const layer = useSessionState((state) => (state.place.kind !== 'lesson' ? undefined : layerOf(state)));
  const [step, subjects] = [useStoryStep(), useSubjects()];
  const pose = usePose(
    world,
    useMemo(() => layer && { layer, subjects, isLesson: true }, [layer, subjects]),
    step?.standUs,
  );
  return useMemo(
    () =>
      pose === null
        ? undefined
        : {
            ...clipBetween(architectureLayoutOf({ ...pose, trails: [] }, t), architectureLayoutOf(pose, t)),
            progressAt: (us) => (step ? progressAt(step, us) : 1),
            occasion: `lesson ${asLessonStep(step)?.position.step}`,
          },
    [pose, step, t],
  );
}

/** Undefined while it is computed, and null where no second engine can be started. */
function useFederationRun(isNear: boolean): SideRun | null | undefined {
  const { connectAnother } = useSession();
  const [run, setRun] = useState<SideRun | null>();
  const isWanted = isNear && run === undefined;
  useEffect(() => {
    const engine = isWanted ? connectAnother?.() : undefined;
    if (engine) runFederation(engine).then(setRun, () => setRun(null));
    return engine?.end;
  }, [isWanted, connectAnother]);
  return connectAnother ? run : null;
}

function useTourClip(world: World): (PlayedClip & { readonly isBusy: boolean }) | undefined {
  const t = useText();
  const { playhead } = useSession();
  const index = useSessionState((state) => (state.place.kind !== 'lesson' ? (tourOf(state) ?? -1) : -1));
  const step = TOUR[index];
  const located = useLayout(
    usePose(
      world,
      useMemo(() => step && { subjects: step.subjects }, [step]),
    ),
  );
  const objects = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => (step && tourObjectsAt(trace, us)) ?? null, [step]),
  );
  const run = useFederationRun(TOUR.slice(index, index + FEDERATION_LEAD).some(({ id }) => id === 'karmada'));
  const federation = step?.id === 'karmada' ? run : null;
  const [opened, startUs] = useMemo(() => {
    const { us } = playhead;
    if (federation) return [federationLayoutOf(federation, t), us] as const;
    return [
      step && objects ? tourLayoutOf(step.id, { ...world, ...objects, us, t }) : undefined,
      us,
    ] as const;
  }, [step, objects, federation, world, playhead, t]);
  const isMoving = useSessionState((state) => state.pace === 'live' && state.playing && !state.reducedMotion);
  return useMemo(
    () =>
      located && {
        ...(opened ? openingClipOf(located, opened) : { frameOn: located }),
        progressAt: (us) =>
          isMoving && us >= startUs ? ramp(us, startUs, startUs + TOUR_STEP_IN_US * playhead.speed) : 1,
        occasion: `tour ${index}`,
        isBusy: federation === undefined,
      },
    [located, opened, isMoving, startUs, playhead, index, federation],
  );
}

function useLayerClip(world: World): PlayedClip | undefined {
  const t = useText();
  const { playhead, clusters } = useSession();
  const layer = useSessionState((state) =>
    state.place.kind !== 'lesson' && tourOf(state) === null ? layerOf(state) : undefined,
  );
  const isReduced = useSessionState((state) => state.reducedMotion);
  const [storyline, affected] = [useStoryline(), useFaultStep()?.lights];
  const [steps, index] = [storyline?.steps, useStepIndex(storyline)];
  const directionAt = useCallback(
    (current: number): Direction | undefined =>
      layer && { layer, current, ...(steps && { steps }), ...(affected && { affected }) },
    [layer, steps, affected],
  );
  const isPlaying = steps?.[index] !== undefined;
  const now = useLayout(
    usePose(
      world,
      useMemo(() => directionAt(index), [directionAt, index]),
    ),
  );
  const before = useLayout(
    usePose(
      world,
      useMemo(() => (isPlaying ? directionAt(index - 1) : undefined), [directionAt, index, isPlaying]),
    ),
  );
  const own = useMemo(() => {
    if (steps === undefined || layer === undefined) return undefined;
    if (layer === 'federation')
      return federationStepClipOf(
        clusters.trace,
        playhead.us,
        { names: world.clusters, world: clusters.world },
        steps,
        index,
        t,
      );
    const opening = architectureLayoutOf(
      architecturePoseOf(world, playhead.us, { layer, steps, current: -1 }, t),
      t,
    );
    return formClipOf({ ...world, us: playhead.us }, steps, index, opening, t);
  }, [steps, index, layer, world, clusters, playhead, t]);
  return useMemo(
    () =>
      now && {
        ...(own ?? clipBetween(before, now)),
        progressAt: (us) => (storyline && !isReduced ? (progressOf(storyline, us)[index] ?? 1) : 1),
        occasion: `${layer} ${isPlaying} ${affected?.join()}`,
      },
    [own, before, now, storyline, index, isReduced, layer, isPlaying, affected],
  );
}

export function useArchitectureClip(world: World): (PlayedClip & { readonly isBusy?: boolean }) | undefined {
  const [lesson, tour, layer] = [useLessonClip(world), useTourClip(world), useLayerClip(world)];
  return lesson ?? tour ?? layer;
}
