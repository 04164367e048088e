/** The part of the screen that the picture may use. */
import { type RefObject, use, useLayoutEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { originOf } from '../session/citation.ts';
import { clamp, type Size } from '../diagram/geometry.ts';
import { type ScreenScale, useScreenScale } from '../kit/screen-scale.ts';
import { useMediaQuery } from '../kit/use-media-query.ts';
import type { StoryStep } from '../narration/story-step.ts';
import { openPartOf } from '../session/canvas.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import { lessonOf } from '../session/place.ts';
import { evidenceRoom } from '../widgets/subjects/evidence-room.ts';
import type { Canvas } from '../pictures/canvas-size.ts';
import { MEMBERS_HEIGHT } from './evidence/member-logs.ts';
import { EvidencePanelState, heldPictureOf, SHEET_QUERY } from './evidence/panel-link.ts';
import { useStable } from './use-stable.ts';

/** On a larger screen, such as a projector's, the whole picture is enlarged. */
const AREA_MAX: Size = { width: 1366, height: 560 };
const LARGE_TEXT_ZOOM = 1.1;

export const NO_SIZE: Size = { width: 0, height: 0 };
export const sizeOfRect = ({ width, height }: DOMRectReadOnly): Size => ({ width, height });

/** A canvas's size in the units of its picture, at the least zoom. */
export const unscaled = ({ width, height }: Size, { pictureMin }: ScreenScale): Size => ({
  width: width / pictureMin,
  height: height / pictureMin,
});

/** How far the view switch reaches into the top left corner. */
function cornerOf(root: Element | null): Size {
  const { left = 0, top = 0 } = root?.getBoundingClientRect() ?? {};
  const { right = 0, bottom = 0 } =
    root?.closest('main')?.querySelector('[data-view-switch]')?.getBoundingClientRect() ?? {};
  return bottom > top && right > left
    ? { width: Math.ceil(right - left), height: Math.ceil(bottom - top) }
    : { width: 0, height: 0 };
}

/** The zoom at which a picture is shown on a canvas of this size. */
function pictureZoomOf({ width, height }: Size, { pictureMin, pictureMax }: ScreenScale): number {
  return clamp(Math.min(width / AREA_MAX.width, height / AREA_MAX.height), pictureMin, pictureMax);
}

function usePanel(): Canvas['panel'] {
  const isOpen = use(EvidencePanelState) === 'open';
  const session = useSession();
  const hasEntry = useStore(heldPictureOf(session), ({ entry }) => entry !== undefined);
  // Above a sheet, the Raft diagram needs the height more.
  const etcdFooter = !useMediaQuery(SHEET_QUERY) && hasEntry ? MEMBERS_HEIGHT : 0;
  const isOfPacket = useSessionState(({ selection }) => {
    const origin = selection && originOf(selection);
    const hop = origin?.kind === 'hop' ? session.trace.hopById(Number(origin.id)) : undefined;
    return hop?.wire === 'packet' || hop?.wire === 'syscall';
  });
  return useMemo(() => (isOpen ? { etcdFooter, isOfPacket } : undefined), [isOpen, etcdFooter, isOfPacket]);
}

export interface Room {
  /** The zoom at which a picture that fits is shown. */
  readonly zoom: number;
  /** In the picture's units, without what a step's evidence or inside view covers. */
  readonly canvasOf: (step: StoryStep | undefined) => Canvas;
}

export function useRoom(
  root: RefObject<HTMLElement | null>,
  screen: Size,
  isStill: boolean,
  hasButtons: boolean,
): Room {
  const evidence = useStore(evidenceRoom);
  const scale = useScreenScale();
  const isLarge = useSessionState(({ textSize, replay }) => textSize === 'large' && replay === null);
  const [measured, setMeasured] = useState<Size>({ width: 0, height: 0 });
  const page = useSessionState((state) =>
    [
      state.place.kind,
      lessonOf(state),
      openPartOf(state),
      state.locale,
      state.presenting !== null,
      screen.width,
      screen.height,
    ].join(),
  );
  // oxlint-disable-next-line react/set-state-in-effect -- the switch is measured before the picture is painted
  useLayoutEffect(() => setMeasured(cornerOf(root.current)), [root, page]);
  const corner = useStable(measured);
  const panel = usePanel();
  return useMemo(() => {
    const zoom = Math.max(isLarge ? LARGE_TEXT_ZOOM : 1, pictureZoomOf(screen, scale));
    const canvasOf = (step: StoryStep | undefined): Canvas => {
      const { right = 0, bottom = 0 } = (isStill ? undefined : evidence[step?.what.code ?? '']) ?? {};
      return {
        hasButtons,
        ...(panel && { panel }),
        prefersLargeText: scale.prefersLargeText,
        width: Math.max(1, screen.width - right) / zoom,
        height: Math.max(1, screen.height - bottom) / zoom,
        corner: { width: corner.width / zoom, height: corner.height / zoom },
      };
    };
    return { zoom, canvasOf };
  }, [screen, scale, isLarge, isStill, hasButtons, evidence, corner, panel]);
}
