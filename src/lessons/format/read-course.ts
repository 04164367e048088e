import { type Course, EXAM_DOMAINS } from './lesson.ts';
import { reportProblem, yamlItems, type YamlCursor, yamlString, yamlEnum } from './yaml-cursor.ts';

/** The fields of `lesson.yaml` that place a lesson in the curriculum and in search. All are optional. */
export const COURSE_FIELDS = ['number', 'exams', 'after', 'asks', 'keywords'];

export function readCourse(fields: ReadonlyMap<string, YamlCursor>): Course {
  const number = fields.get('number');
  const keywords = fields.get('keywords');
  const listOf = (name: string): readonly YamlCursor[] => {
    const list = fields.get(name);
    return list === undefined ? [] : yamlItems(list);
  };
  return {
    number: number === undefined ? '' : readNumber(number),
    exams: listOf('exams').map((place) => yamlEnum(place, EXAM_DOMAINS)),
    after: listOf('after').map(yamlString),
    asks: listOf('asks').map(yamlString),
    keywords: keywords === undefined ? '' : yamlString(keywords),
  };
}

function readNumber(place: YamlCursor): string {
  const text = yamlString(place);
  if (!/^[1-9]\d?[b-z]?$/.test(text))
    reportProblem(place, `number is "${text}"; it must be like 30, or 30b for one more on the same matter`);
  return text;
}
