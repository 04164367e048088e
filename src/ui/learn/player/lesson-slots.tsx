/** Renders a lesson's title and its exit or resume button outside the map, where they cover no card. */
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useSlot } from '../../kit/slot.tsx';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { useSessionState } from '../../session/hooks.ts';
import css from './player.module.css';

export function LessonTitle({ title }: { readonly title: string }) {
  const slot = useSlot('title');
  return slot && createPortal(<strong title={title}>{title}</strong>, slot);
}

/** The exit or resume button ends the chapter strip. It is in the top bar if there is no strip, and beside the title on a phone. */
export function LessonExitSlot({ children }: { readonly children: ReactNode }) {
  const inStrip = useSlot('way');
  const inTopBar = useSlot('title');
  const isInLesson = useSessionState((state) => state.place.kind === 'lesson');
  const isBesideTitle = useIsPhone() && isInLesson;
  const slot = isBesideTitle ? (inTopBar ?? inStrip) : (inStrip ?? inTopBar);
  return slot && createPortal(<div className={css.bar}>{children}</div>, slot);
}
