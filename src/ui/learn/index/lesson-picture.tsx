import { useCallback } from 'react';
import type { LessonCard } from '../../../lessons/format/lesson.ts';
import { LessonThumbnail } from '../player/lesson-thumbnail.tsx';

/** Inlined, so that they inherit the theme's colours. */
const KEY_FRAMES = import.meta.glob<string>('./thumbnails/*.svg', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const keyFrameOf = (id: string): string | undefined => KEY_FRAMES[`./thumbnails/${id}.svg`];

/** Only the course's lessons have one. */
export function KeyFrame({ id }: { readonly id: string }) {
  const fill = useCallback(
    (svg: SVGSVGElement | null) =>
      svg?.replaceChildren(
        new DOMParser().parseFromString(keyFrameOf(id) ?? '', 'image/svg+xml').documentElement,
      ),
    [id],
  );
  return <svg ref={fill} data-key-frame aria-hidden />;
}

export function LessonPicture({ card }: { readonly card: LessonCard }) {
  return keyFrameOf(card.id) === undefined ? <LessonThumbnail card={card} /> : <KeyFrame id={card.id} />;
}
