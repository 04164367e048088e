import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { LESSONS, readLessonFolder } from '../../scripts/build/lesson-files.ts';
import { courseAppAt } from './course-app.ts';
import { COURSE } from './course.ts';

const after = (lesson: number): string => courseAppAt({ lesson, isSolved: true });

function objectsOf(text: string): readonly string[] {
  return parseAllDocuments(text).map((document) => {
    expect(document.errors).toEqual([]);
    return `${String(document.get('kind'))}/${String(document.getIn(['metadata', 'name']))}`;
  });
}

test('a comment adds or removes its line with everything nested in it', () => {
  const template = `kind: A
old: 1 # until 3
list: # task 3
- item: 1
  more: 2
quiet: # with 3
  nested: 1
last: 1
---
kind: B # lesson 3
`;
  const at = (lesson: number, isSolved: boolean) => courseAppAt({ lesson, isSolved }, template);
  expect(at(2, true)).toBe('kind: A\nold: 1\nlast: 1\n');
  expect(at(3, false)).toBe('kind: A\nold: 1\nlast: 1\n---\nkind: B # lesson 3\n');
  expect(at(3, true)).toBe(
    'kind: A\nlist: # lesson 3\n- item: 1\n  more: 2\nquiet:\n  nested: 1\nlast: 1\n---\nkind: B # lesson 3\n',
  );
});

test.each(COURSE.slice(1).map(({ id }, i) => [id, i + 2] as const))(
  '%s ends with the app of lesson %i, which keeps every earlier object',
  (id, number) => {
    const { steps } = readLessonFolder(join(LESSONS, id)).lesson;
    expect(steps.at(-1)?.app?.text).toBe(after(number));
    expect(after(number)).not.toBe(after(number - 1));
    expect(objectsOf(after(number))).toEqual(expect.arrayContaining([...objectsOf(after(number - 1))]));
  },
);

test('the finished app leaves its replicas to the autoscaler, and its volume to a single Pod', () => {
  const [shop, , , db] = parseAllDocuments(after(COURSE.length));
  expect(objectsOf(after(COURSE.length))).toHaveLength(6);
  expect(shop?.getIn(['spec', 'replicas'])).toBeUndefined();
  expect(shop?.getIn(['spec', 'template', 'spec', 'volumes'])).toBeUndefined();
  expect(db?.toJS()).toMatchObject({ spec: { replicas: 1, strategy: { type: 'Recreate' } } });
});
