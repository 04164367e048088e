/** The user's controller from inside. While it is open, the player steps through its API calls. */
import { useLayoutEffect, useMemo } from 'react';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { extensionOf, EXTENSIONS_NAMESPACE } from '../../../../../protocol/addons/extensions.ts';
import type { Size } from '../../../../diagram/geometry.ts';
import { tween } from '../../../../diagram/tween.ts';
import { useText } from '../../../../kit/i18n.ts';
import { useSize } from '../../../../kit/resize.ts';
import { progressAt, storyStepAt } from '../../../../narration/story-step.ts';
import { InteractiveFrame } from '../../../../canvas/interactive-frame.tsx';
import type { Loop } from '../../../../forms/extensions/controller/controller-loop.ts';
import { lazy } from '../../../../../base/lazy.ts';
import { insideAboutOf } from '../../../../session/canvas.ts';
import { useAtPlayhead, useObject, useSession, useSessionState } from '../../../../session/hooks.ts';
import { showsCode } from '../../../../session/open-terminal.ts';
import { useSubjects } from '../../../../widgets/subjects/use-subjects.ts';
import { useInsideStep } from '../../../../inside/frame/use-inside-step.ts';
import type { ControllerStep } from '../steps/steps.ts';
import { playedSteps } from '../steps/verdict.ts';
import { lessonInstantOf, liveInstantOf, loopFrameOf, loopOfStep } from './frame.ts';
import { Listing } from './listing.tsx';
import '../view-texts.ts';
import css from './controller-xray.module.css';

/** While Live is at rest, the picture is read this often. */
const REFRESH_IN_US = 100_000;
/** In a larger view, the whole picture is enlarged. */
const AREA_MAX: Size = { width: 800, height: 540 };

interface Instant {
  readonly steps: readonly ControllerStep[];
  readonly us: number;
}

/** The playhead, a slowed-down step in Live, or a part of a lesson's step. */
function useInstant(name: string): Instant {
  const session = useSession();
  const hasOwnSteps = useSessionState(({ place, replay }) => place.kind !== 'lesson' && replay === null);
  const isLive = useSessionState(({ isLive }) => isLive);
  const about = useSessionState(insideAboutOf);
  const inside = useInsideStep();
  const us = useAtPlayhead((_, now) => now);
  const isPlaying = useAtPlayhead(() => session.playhead.playing);
  const steps = useAtPlayhead(() => playedSteps(session, name));
  const isMoving = useSessionState(({ speed, reducedMotion }) => speed <= 2 && !reducedMotion);
  useLayoutEffect(() => {
    if (!hasOwnSteps || isLive) return undefined;
    session.narrateScene({ storySteps: () => playedSteps(session, name) });
    return () => session.narrateScene(null);
  }, [session, name, hasOwnSteps, isLive]);
  if (!isLive)
    return { steps, us: inside?.kind === 'lesson' ? lessonInstantOf(steps, inside, about, us) : us };
  const slowedUs = isMoving && isPlaying ? liveInstantOf(steps, us) : undefined;
  return slowedUs === undefined
    ? { steps: [], us: isPlaying ? us - (us % REFRESH_IN_US) : us }
    : { steps, us: slowedUs };
}

const sizeOf = ({ width, height }: Size): Size => ({ width, height });

interface PictureProps {
  readonly loop: Loop;
  readonly stepBefore: ControllerStep | undefined;
  readonly progress: number;
}

function LoopPicture({ loop, stepBefore, progress }: PictureProps) {
  const t = useText();
  const { trace } = useSession();
  const subjects = useSubjects();
  const { ref, size } = useSize<HTMLDivElement, Size>(AREA_MAX, sizeOf, true);
  const { held, motion } = useMemo(() => {
    const zoom = Math.max(1, Math.min(size.width / AREA_MAX.width, size.height / AREA_MAX.height));
    const frameOf = (shown: Loop) =>
      loopFrameOf({ loop: shown, t, subjects }, { width: size.width / zoom, height: size.height / zoom });
    const after = frameOf(loop);
    return {
      held: after,
      motion: lazy(() => tween(frameOf(loopOfStep(trace, loop.name, stepBefore)), after)),
    };
  }, [trace, loop, stepBefore, size, t, subjects]);
  const frame = progress < 1 ? motion()(progress) : held;
  return (
    <div ref={ref} className={css.picture} data-form="scene-inside">
      <svg
        viewBox={`0 0 ${frame.size.width} ${frame.size.height}`}
        role="group"
        aria-label={t('reconcile.picture', { name: loop.name })}
      >
        <InteractiveFrame frame={frame} />
      </svg>
    </div>
  );
}

export function ControllerXray({ part }: { readonly part: string }) {
  const { trace } = useSession();
  const name = part.split('/')[3] ?? '';
  const { steps, us } = useInstant(name);
  const step = storyStepAt(steps, us);
  const heldUs = Math.max(us, step?.standUs ?? 0);
  const loop = useMemo(() => loopOfStep(trace, name, step, heldUs), [trace, name, step, heldUs]);
  const stepBefore = step && storyStepAt(steps, step.atUs - 0.25);
  const configMap = useObject(`configmaps/${EXTENSIONS_NAMESPACE}/${name}`)?.object as KubeObject | undefined;
  const source = configMap && extensionOf(configMap)?.source;
  const isEditorShown = useSessionState(showsCode);
  return (
    <div className={css.view} data-controller-step={step?.move.kind}>
      {source !== undefined && !isEditorShown && <Listing source={source} detail={loop.detail} />}
      <LoopPicture {...{ loop, stepBefore }} progress={step ? progressAt(step, us) : 1} />
    </div>
  );
}
