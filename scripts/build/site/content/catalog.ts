/** The built-in lessons, numbered as in the app. */
import { lazy } from '../../../../src/base/lazy.ts';
import { FIRST_PAGE, FIRST_PAGE_IN_MINUTES } from '../../../../src/lessons/course.ts';
import type { BuiltInCard, Lesson } from '../../../../src/lessons/format/lesson.ts';
import { numberLessons } from '../../../../src/lessons/number-lessons.ts';
import { type TextCode, translatorFor } from '../../../../src/ui/kit/i18n.ts';
import { cardOf, lessonFolders, readLessonFolder } from '../../lesson-files.ts';

export interface Entry extends BuiltInCard {
  /** The first page has none. */
  readonly lesson?: Lesson | undefined;
}

const inBoth = (code: TextCode) => ({ en: translatorFor('en')(code), 'zh-CN': translatorFor('zh-CN')(code) });

export const catalog = lazy((): readonly Entry[] => {
  const files = lessonFolders().map((folder) => ({ folder, lesson: readLessonFolder(folder).lesson }));
  const cards = numberLessons(files.map(({ lesson, folder }) => cardOf(lesson, folder)));
  const first: Entry = {
    id: FIRST_PAGE,
    number: '1',
    minutes: FIRST_PAGE_IN_MINUTES,
    title: inBoth('shell.firstPage'),
    line: inBoth('shell.firstPage.what'),
    scene: { lit: [], broken: [], pods: 1 },
    topic: undefined,
    keywords: '',
  };
  return [
    first,
    ...cards.map((card) => ({ ...card, lesson: files.find(({ lesson }) => lesson.id === card.id)?.lesson })),
  ];
});
