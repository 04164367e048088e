/** Reads and writes the selected lesson in the page's URL: `#lessons/canary`. */
import { currentLessonId } from '../../../lessons/merged-lessons.ts';

const HASH = /^#lessons(?:\/([\w-]+))?$/;

/** The lesson that the page's address names: `#lessons/canary`; empty if it names none. */
export const lessonInUrl = (): string => currentLessonId(HASH.exec(location.hash)?.[1] ?? '');

/** While the index is open the address leads to it, so that it can be given away; null = it is closed. */
export function setLessonInUrl(id: string | null): void {
  if (id === null && !HASH.test(location.hash)) return;
  const hash = id === null ? '' : `#lessons/${id}`;
  history.replaceState(history.state, '', `${location.pathname}${location.search}${hash}`);
}
