import { useEffect, useState } from 'react';
import type { DisposableEngine } from '../../session/engine-port.ts';
import { useStoryStep, useSession, useSessionState } from '../../session/hooks.ts';
import { isPlaceReady } from '../../session/place.ts';
import { Slide } from '../playlist/playlist-stage.tsx';
import { isCovered as hasCover, useActiveRun } from '../playlist/run.ts';
import { useCurrentLesson } from '../../lesson-state/current-lesson.ts';
import { type PresenterController, presenterControllerOf, eraseDrawing } from './presenter-controller.ts';
import { usePresenterKeys } from './presenter-keys.ts';
import { DrawingLayer } from './drawing-layer.tsx';
import { PointerHighlight } from './pointer-highlight.tsx';
import { PressedKeys } from './pressed-keys.tsx';
import { PresenterCaption } from './presenter-caption.tsx';
import { enableSpeakerView } from './speaker/open-speaker.ts';
import './texts.ts';

/** What a class sees below the map, and what the speaker lays over both: pen, halo, keys, a code for the last row. */
export function Presenter({
  connect,
  hasCallout,
}: {
  readonly connect: () => DisposableEngine;
  readonly hasCallout: boolean;
}) {
  const session = useSession();
  const [controller] = useState(() => presenterControllerOf(session, connect));
  const lesson = useCurrentLesson();
  useEffect(() => controller.store.setState({ lesson }), [controller, lesson]);
  const isCovered = useSessionState((state) => state.overlay === 'playlists');
  const isReady = useSessionState(isPlaceReady);
  const run = useActiveRun();
  // A place that is loading shows its own title and progress.
  const hasSlide =
    run !== null && hasCover(run) && (isReady || run.item.kind === 'slide' || run.problem !== null);
  usePresenterKeys(controller);
  useEraseOnStep(controller);
  // After a reload, this reconnects the speaker view.
  useEffect(() => enableSpeakerView(controller), [controller]);
  return (
    <>
      {isReady && <PresenterCaption controller={controller} hasCallout={hasCallout} />}
      {hasSlide && <Slide run={run} />}
      <DrawingLayer controller={controller} />
      {!isCovered && <PointerHighlight />}
      <PressedKeys controller={controller} />
    </>
  );
}

/** What was drawn belongs to what was said. */
function useEraseOnStep(controller: PresenterController): void {
  const storyStep = useStoryStep();
  const item = useActiveRun()?.index ?? '';
  const step = storyStep === undefined ? `${item}` : `${item} ${storyStep.atUs} ${storyStep.what.code}`;
  useEffect(() => {
    if (step !== '') eraseDrawing(controller);
  }, [controller, step]);
}
