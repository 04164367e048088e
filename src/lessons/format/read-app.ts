/** Reads the file that a step's `app` names: its objects, and the lesson that added each object and field. */
import { LESSON_COMMENT } from './manifest-rows.ts';
import { isMap, type Node } from 'yaml';
import { normalizeYaml } from '../../base/encoding/user-yaml.ts';
import type { AppObject, StepApp } from '../../protocol/step-app.ts';
import type { FieldPath } from '../../protocol/step-manifest.ts';
import { entriesOf } from './locate-field.ts';
import { documentsOf, IDENTITY, writtenAt } from './read-manifest.ts';

/** A comment belongs to the first field that starts on its line. */
function commentedFields(text: string, root: Node | undefined): AppObject['fields'] {
  const byLineEnd = new Map<number, AppObject['fields'][number]>();
  const visit = (owner: Node | undefined, above: FieldPath): void => {
    for (const { step, start, node } of entriesOf(owner)) {
      const [path, end] = [[...above, step], text.indexOf('\n', start)];
      const lesson = LESSON_COMMENT.exec(text.slice(start, end))?.[1];
      // In `- name: web`, the comment is about the name.
      const isBlockItem = typeof step === 'number' && isMap(node) && !node.flow;
      if (lesson !== undefined && !isBlockItem && !byLineEnd.has(end))
        byLineEnd.set(end, { path, lesson: Number(lesson) });
      visit(node, path);
    }
  };
  visit(root, []);
  return [...byLineEnd.values()];
}

function objectsOf(text: string, root: Node | undefined): readonly AppObject[] {
  const [apiVersion = '', kind = '', name = '', namespace = ''] = IDENTITY.map((path) =>
    writtenAt(text, root, path),
  );
  const items = kind.endsWith('List') && entriesOf(root).find(({ step }) => step === 'items');
  if (items) return entriesOf(items.node).flatMap(({ node }) => objectsOf(text, node));
  const fields = commentedFields(text, root);
  const own = fields.find(({ path }) => path[0] === 'kind');
  const object = { apiVersion, kind, name, namespace };
  return [{ object, lesson: own?.lesson, fields: fields.filter((field) => field !== own) }];
}

/** Returns what is wrong, if the file cannot be drawn. */
export function readApp(file: string, content: string, command: string): StepApp | string {
  const text = `${normalizeYaml(content)}\n`;
  const documents = documentsOf(file, text);
  if (typeof documents === 'string') return documents;
  const objects = documents.flatMap(({ source }) => objectsOf(text, source.contents ?? undefined));
  if (objects.length === 0) return `${file} is empty`;
  const nameless = objects.findIndex(({ object }) => object.kind === '' || object.name === '');
  return nameless < 0
    ? { file, command, text: content, objects }
    : `object ${nameless + 1} in ${file} needs "kind" and "metadata.name"`;
}
