import type { LessonCard } from '../../../lessons/lesson.ts';
import { ScenePicture } from './scene-picture.tsx';

/** The lesson's `picture.svg`, or else a small map that highlights the parts the lesson involves. */
export function DemoPicture({ card: { picture, scene } }: { readonly card: LessonCard }) {
  return (
    <svg viewBox="0 0 44 44" width="44" height="44" aria-hidden>
      {picture?.map(([Tag, attributes], i) => <Tag key={i} {...attributes} />) ?? (
        <ScenePicture scene={scene} />
      )}
    </svg>
  );
}
