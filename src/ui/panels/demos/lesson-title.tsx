import { createPortal } from 'react-dom';
import { useSlot } from '../../kit/slot.tsx';

/** In the top bar: on the map it would lie over a card. */
export function LessonTitle({ title }: { readonly title: string }) {
  const slot = useSlot('title');
  return slot && createPortal(<strong title={title}>{title}</strong>, slot);
}
