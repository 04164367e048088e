import { expect, test } from 'vitest';
import { readDraft, writeDraft } from './lesson-draft.ts';
import { readLessonFile } from './lesson-file.ts';
import { readApp } from './read-app.ts';

const POD = `kind: Pod # lesson 2
metadata:
  name: web
  annotations:
    note: "not # lesson 9"
    script: | # lesson 3
      echo # lesson 8
spec:
  # lesson 7
  containers:
  - name: nginx # lesson 4
    resources: { requests: { cpu: 1 } } # Lesson 5
    args:
    - --quiet # lesson 6`;

test.each(['\n', '\r\n'])('a lesson comment belongs to the first field of its line (%j)', (lineEnd) => {
  const text = POD.replaceAll('\n', lineEnd);
  const fields = [
    { path: ['metadata', 'annotations', 'script'], lesson: 3 },
    { path: ['spec', 'containers', 0, 'name'], lesson: 4 },
    { path: ['spec', 'containers', 0, 'resources'], lesson: 5 },
    { path: ['spec', 'containers', 0, 'args', 0], lesson: 6 },
  ];
  expect(readApp('a.yaml', text, '')).toMatchObject({ text, objects: [{ lesson: 2, fields }] });
});

test('a List counts as its items, and each object needs a name', () => {
  const list = 'kind: List\nitems:\n- kind: Secret # lesson 1\n  metadata: { name: a }\n';
  expect(readApp('a.yaml', `${list}---\n${POD}`, '')).toMatchObject({
    objects: [{ object: { kind: 'Secret', name: 'a' }, lesson: 1 }, { object: { name: 'web' } }],
  });
  expect(readApp('a.yaml', `${list}- kind: Pod\n`, '')).toBe(
    'object 2 in a.yaml needs "kind" and "metadata.name"',
  );
  expect(readApp('a.yaml', '# nothing\n', '')).toBe('a.yaml is empty');
});

test('a step gets the latest version of its file, also from a solution and after editing', () => {
  const apply = (text: string) => `{ kubectl: apply -f a.yaml, files: { a.yaml: ${JSON.stringify(text)} } }`;
  const later = `${POD}\n`.replace('web', 'shop');
  const content = `minutes: 1
goal: [{ object: nodes/node-1 }]
steps:
  - { say: before, app: a.yaml }
  - { say: first, do: ${apply(POD)} }
  - { try: task, app: a.yaml, solution: ${apply(later)} }
  - { end: last, app: a.yaml }
--- en
# Title

line
${['before', 'first', 'task', 'last'].map((id) => `\n## ${id}\ntext\n`).join('')}`;
  const { draft } = readDraft('a.lesson', content);
  for (const file of [content, draft ? writeDraft(draft) : ''])
    expect(readLessonFile('a', 'a.lesson', file).lesson.steps.map(({ app }) => app?.text)).toEqual([
      POD,
      undefined,
      POD,
      later,
    ]);
});
