import { type Course, EXAM_DOMAINS } from './lesson.ts';
import { complain, itemsOf, type Place, textOf, wordOf } from './yaml-place.ts';

/** The fields of `lesson.yaml` that place a lesson in the curriculum and in search. All are optional. */
export const COURSE_FIELDS = ['number', 'exams', 'after', 'asks', 'keywords'];

export function readCourse(fields: ReadonlyMap<string, Place>): Course {
  const number = fields.get('number');
  const keywords = fields.get('keywords');
  const listOf = (name: string): readonly Place[] => {
    const list = fields.get(name);
    return list === undefined ? [] : itemsOf(list);
  };
  return {
    number: number === undefined ? '' : readNumber(number),
    exams: listOf('exams').map((place) => wordOf(place, EXAM_DOMAINS)),
    after: listOf('after').map(textOf),
    asks: listOf('asks').map(textOf),
    keywords: keywords === undefined ? '' : textOf(keywords),
  };
}

function readNumber(place: Place): string {
  const text = textOf(place);
  if (!/^[1-9]\d?[b-z]?$/.test(text))
    complain(place, `number is "${text}"; it must be like 30, or 30b for one more on the same matter`);
  return text;
}
