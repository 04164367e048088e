import { useEffect, useState } from 'react';
import { useStoryStep, useSession } from '../../session/hooks.ts';
import {
  type PresenterController,
  presenterControllerOf,
  type DisposableEngine,
  eraseDrawing,
} from './presenter-controller.ts';
import { usePresenterKeys } from './presenter-keys.ts';
import { DrawingLayer } from './drawing-layer.tsx';
import { PointerHighlight } from './pointer-highlight.tsx';
import { PressedKeys } from './pressed-keys.tsx';
import { PresenterCaption } from './presenter-caption.tsx';
import { enableSpeakerView } from './speaker/open-speaker.ts';
import './texts.ts';

/** What a class sees below the map, and what the speaker lays over both: pen, halo, keys, a code for the last row. */
export function Presenter({ connect }: { readonly connect: () => DisposableEngine }) {
  const session = useSession();
  const [desk] = useState(() => presenterControllerOf(session, connect));
  usePresenterKeys(desk);
  useEraseOnStep(desk);
  useEnd(desk);
  return (
    <>
      <PresenterCaption desk={desk} />
      <DrawingLayer desk={desk} />
      <PointerHighlight />
      <PressedKeys desk={desk} />
    </>
  );
}

/** What was drawn belongs to what was said. */
function useEraseOnStep(desk: PresenterController): void {
  const storyStep = useStoryStep();
  const step = storyStep === undefined ? '' : `${storyStep.atUs} ${storyStep.what.code}`;
  useEffect(() => {
    if (step !== '') eraseDrawing(desk);
  }, [desk, step]);
}

/** After a reload the speaker's window is taken up again; who looks deeper is where the class was. */
function useEnd(desk: PresenterController): void {
  useEffect(() => {
    enableSpeakerView(desk);
    return () => desk.stopAgain();
  }, [desk]);
}
