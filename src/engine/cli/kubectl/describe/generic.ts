/** What `kubectl describe` prints of kinds that it has no words for: every field with its name pulled apart. Models genericDescriber. */
import { goText } from '../../../../kube/json/go-json.ts';
import { isObject, type JsonObject, type KubeObject } from '../../../../kube/json/value.ts';
import { nameRows } from './fields.ts';
import { annotationLines, labelLines } from './sections.ts';

const HIDDEN = new Set(
  ['managedFields', 'name', 'namespace', 'labels', 'annotations'].map((field) => `.metadata.${field}`),
);
const ACRONYMS = new Set(['API', 'URL', 'UID', 'GUID']);

/** `creationTimestamp` is `Creation Timestamp`, `apiVersion` is `API Version`. */
function titleOf(field: string): string {
  if (!/^[A-Za-z-]+$/.test(field)) return field;
  const parts = field.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+|-|[A-Z]/g) ?? [field];
  return parts
    .map((part) => {
      if (ACRONYMS.has(part.toUpperCase())) return part.toUpperCase();
      return part.charAt(0).toUpperCase() + part.slice(1);
    })
    .join(' ');
}

function contentLines(content: JsonObject, path: string, indent: string): string {
  return Object.keys(content)
    .filter((field) => content[field] !== undefined && !HIDDEN.has(`${path}.${field}`))
    .sort()
    .map((field) => {
      const value = content[field];
      const below = `${path}.${field}`;
      const title = `${indent}${titleOf(field)}:`;
      if (isObject(value)) return `${title}\n${contentLines(value, below, `${indent}  `)}`;
      if (!Array.isArray(value)) return `${title}\t${goText(value)}\n`;
      const items = value.map((item: unknown) =>
        isObject(item) ? contentLines(item, below, `${indent}  `) : `${indent}  ${goText(item)}\n`,
      );
      return `${title}\n${items.join('')}`;
    })
    .join('');
}

export function genericBody(object: KubeObject): string {
  const { labels, annotations } = object.metadata;
  return [
    nameRows(object),
    labelLines('Labels', labels),
    annotationLines('Annotations', annotations),
    contentLines(object as unknown as JsonObject, '', ''),
  ].join('');
}
