/** A lesson's thumbnail: its own drawing if it has one, otherwise a miniature map. */
import type { LessonCard } from '../../../lessons/format/lesson.ts';
import { MapThumbnail } from './map-thumbnail.tsx';

/** The lesson's `picture.svg`, or else a small map that highlights the parts the lesson involves. */
export function LessonThumbnail({ card: { picture, scene } }: { readonly card: LessonCard }) {
  return (
    <svg viewBox="0 0 44 44" width="44" height="44" aria-hidden>
      {picture?.map(([Tag, attributes], i) => <Tag key={i} {...attributes} />) ?? (
        <MapThumbnail scene={scene} />
      )}
    </svg>
  );
}
