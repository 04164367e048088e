/** Resolves an embedded page's URL fragment to a shared moment or a lesson. */
import type { Lesson } from '../../lessons/format/lesson.ts';
import { mergedStepNumber, openLesson } from '../../lessons/catalog.ts';
import { currentLessonId, MERGED_LESSONS, mergedStepsOf } from '../../lessons/merged-lessons.ts';
import type { TranslatableText } from '../../ui/kit/i18n.ts';
import { decodeMomentHash } from '../../ui/storage/link/url-hash.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import { type EmbedParams, parseEmbedParams } from './embed-params.ts';

export interface EmbedContent {
  /** A moment as *Share* gives it, or null. */
  readonly moment: SharedMoment | null;
  readonly lesson: Lesson | null;
  readonly place: EmbedParams;
  /** What the address asks for and cannot be had. */
  readonly problems: readonly TranslatableText[];
}

function currentPlace(place: EmbedParams): EmbedParams {
  const { lesson = '', step = 1 } = place;
  if (!MERGED_LESSONS.has(lesson)) return place;
  const last = mergedStepsOf(lesson, false).length;
  return { ...place, lesson: currentLessonId(lesson), step: mergedStepNumber(lesson, Math.min(step, last)) };
}

/** Reads the part of an embedded page's address behind `#`: a shared moment, or the names of what is wanted. */
export async function resolveEmbedContent(hash: string): Promise<EmbedContent> {
  const nothing: EmbedContent = { moment: null, lesson: null, place: {}, problems: [] };
  try {
    const moment = await decodeMomentHash(hash);
    if (moment !== null) {
      const told = moment.view.lesson ?? null;
      // An embedded page has only the scene.
      const { view: _canvas, ...view } = moment.view;
      const lesson = told === null ? null : ((await openLesson(told)) ?? null);
      // The run of a merged lesson does not fit the lesson that replaces it.
      if (MERGED_LESSONS.has(told ?? '')) view.lesson = null;
      return {
        ...nothing,
        moment: { ...moment, view },
        lesson,
      };
    }
  } catch (error) {
    if (error instanceof UnreadableLinkError) return { ...nothing, problems: [error.text] };
    throw error;
  }
  const { place: asked, problems } = parseEmbedParams(hash);
  const place = currentPlace(asked);
  if (place.lesson === undefined) return { ...nothing, place, problems };
  const lesson = await openLesson(place.lesson);
  if (lesson !== undefined) return { ...nothing, lesson, place, problems };
  const unknown = { code: 'embed.bad.lesson', params: { lesson: place.lesson } };
  // The steps of a lesson that is not there are not those of another story.
  return { ...nothing, place: { ...place, step: 1 }, problems: [...problems, unknown] };
}
