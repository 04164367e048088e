/** The learner's `shop.yaml` at each point of the course. */
import { COURSE_APP } from './course-app-template.ts';

interface CourseStage {
  readonly lesson: number;
  readonly isSolved: boolean;
}

const MARK = / # (lesson|task|with|until) (\d+)$/;
const PLACEHOLDER = /^@course-app (before|after) (\d+)$/;
const SEPARATOR = '---\n';

function isPresent(line: string, { lesson, isSolved }: CourseStage): boolean {
  const [, word, number] = MARK.exec(line) ?? [];
  if (word === undefined) return true;
  const solved = isSolved ? lesson : lesson - 1;
  if (word === 'until') return solved < Number(number);
  return (word === 'lesson' ? lesson : solved) >= Number(number);
}

/** A list's items are nested in its key, although they start in the same column. */
const depthOf = (line: string): number => /^ *(?:-(?= ))?/.exec(line)?.[0].length ?? 0;

function documentAt(document: string, stage: CourseStage): readonly string[] {
  const lines = document.split('\n');
  if (lines.some((line) => line.startsWith('kind:') && !isPresent(line, stage))) return [];
  let droppedDepth = Infinity;
  const kept = lines.filter((line) => {
    if (depthOf(line) > droppedDepth) return false;
    droppedDepth = isPresent(line, stage) ? Infinity : depthOf(line);
    return droppedDepth === Infinity;
  });
  const withTag = (line: string) =>
    line.replace(MARK, (_, word, number) => (['lesson', 'task'].includes(word) ? ` # lesson ${number}` : ''));
  return [kept.map(withTag).join('\n')];
}

export const courseAppAt = (stage: CourseStage, template = COURSE_APP): string =>
  template
    .split(SEPARATOR)
    .flatMap((document) => documentAt(document, stage))
    .join(SEPARATOR);

/** A file's content, where `@course-app before 5` and `@course-app after 5` stand for the app. */
export function withCourseApp(content: string): string {
  const [, when, lesson] = PLACEHOLDER.exec(content) ?? [];
  return when === undefined ? content : courseAppAt({ lesson: Number(lesson), isSolved: when === 'after' });
}
