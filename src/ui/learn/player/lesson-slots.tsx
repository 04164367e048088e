/** Renders a lesson's title and its exit or resume button outside the map, where they cover no card. */
import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { useSlot } from '../../kit/slot.tsx';
import css from './player.module.css';

export function LessonTitle({ title }: { readonly title: string }) {
  const slot = useSlot('title');
  return slot && createPortal(<strong title={title}>{title}</strong>, slot);
}

/** The way out of a lesson, or back to it: at the end of the strip. Wire has no strip: there it stands in the top bar. */
export function LessonExitSlot({ children }: { readonly children: ReactNode }) {
  const inStrip = useSlot('way');
  const inTopBar = useSlot('title');
  const slot = inStrip ?? inTopBar;
  return slot && createPortal(<div className={css.bar}>{children}</div>, slot);
}
