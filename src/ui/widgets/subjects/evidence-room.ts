/** How much of the canvas a lesson step's evidence or inside view covers, so that the camera can keep the subject beside it. */
import { type RefObject, useLayoutEffect } from 'react';
import { createStore } from 'zustand/vanilla';
import { observeResize } from '../../kit/resize.ts';

/** In pixels from the canvas's right or bottom edge. */
export interface Covered {
  readonly right: number;
  readonly bottom: number;
}

/** By the text code of the step. The previous step's entry says where the camera comes from. */
export const evidenceRoom = createStore<Readonly<Record<string, Covered>>>(() => ({}));

/** Reports what a card covers of its parent during the step with this text code. */
export function useEvidenceRoom(card: RefObject<HTMLElement | null>, code: string | undefined): void {
  useLayoutEffect(() => {
    const [element, canvas] = [card.current, card.current?.parentElement];
    if (code === undefined || !element || !canvas) return undefined;
    const publish = () => {
      const isBelow = element.offsetLeft < canvas.clientWidth * 0.1;
      const covered = isBelow
        ? { right: 0, bottom: canvas.clientHeight - element.offsetTop }
        : { right: canvas.clientWidth - element.offsetLeft, bottom: 0 };
      evidenceRoom.setState({ [code]: covered });
    };
    publish();
    return observeResize([element, canvas], publish);
  }, [card, code]);
}
