import type { PictureShape } from './lesson.ts';

const pictures = import.meta.glob<readonly PictureShape[]>('./*/picture.svg', {
  query: '?shapes',
  import: 'default',
  eager: true,
});

/** The shapes of a lesson's `picture.svg`, or undefined if it has none. */
export const lessonPicture = (id: string): readonly PictureShape[] | undefined =>
  pictures[`./${id}/picture.svg`];
