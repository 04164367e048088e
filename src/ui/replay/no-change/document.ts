/** A request's body as lines of YAML, with the field that an error names marked. */
import { isObject } from '../../../kube/json/value.ts';
import { printYaml } from '../../../kube/printers/yaml-json.ts';
import type { FaultyField } from '../../../protocol/refusal-cause.ts';
import { HIDDEN } from '../../story/poses/fields.ts';
import { foldOutline, type OutlineLine } from './outline.ts';

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export interface DocumentLine extends OutlineLine {
  /** Dotted, with list items by number. */
  readonly path: string;
  readonly value?: unknown;
  readonly isMarked?: boolean;
  /** It differs from the stored object. */
  readonly isChanged?: boolean;
  readonly note?: string;
}

const NOISE = /^(?:\$|managedFields$|creationTimestamp$)/;

export const isBranch = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.keys(value).length > 0;

const scalarOf = (value: unknown): string => printYaml(value).trim().replaceAll(/\s+/g, ' ');

const isBelow = (path: string, parent: string): boolean => path.startsWith(`${parent}.`);

const parentOf = (path: string): string => path.replace(/\.?[^.]*$/, '');

function linesAt(value: object, path: string, indent: number): readonly DocumentLine[] {
  return Object.entries(value).flatMap(([key, field]: [string, unknown]): readonly DocumentLine[] => {
    const own = path === '' ? key : `${path}.${key}`;
    if (Array.isArray(value)) {
      const lines = isBranch(field)
        ? linesAt(field, own, indent + 2)
        : [{ path: own, indent: indent + 2, text: scalarOf(field), value: field }];
      return lines.map((line, i) => (i === 0 ? { ...line, isItem: true } : line));
    }
    if (key === LAST_APPLIED || NOISE.test(key) || field === undefined) return [];
    const line = { path: own, indent, value: field };
    if (!isBranch(field))
      return isObject(field) && /^(?:annotations|status)$/.test(key)
        ? []
        : [{ ...line, text: `${key}: ${scalarOf(field)}` }];
    const inner = linesAt(field, own, Array.isArray(field) ? indent : indent + 2);
    return inner.length === 0 ? [] : [{ ...line, text: `${key}:` }, ...inner];
  });
}

/** The values of a Secret are masked. */
export function documentOf(body: unknown, kind: string | undefined): readonly DocumentLine[] {
  const lines = isBranch(body) ? linesAt(body, '', 0) : [];
  const isSecret = ({ path }: DocumentLine) => /^(?:data\.|stringData\.|\d+\.value)/.test(path);
  return kind === 'Secret'
    ? lines.map((line) =>
        isSecret(line) ? { ...line, text: line.text.replace(/: .*/, `: ${HIDDEN}`) } : line,
      )
    : lines;
}

const withoutIndexes = (path: string): string => path.replaceAll(/\.\d+(?=\.|$)/g, '');

const typeOf = (value: unknown): string =>
  Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool');

function withMissing(lines: readonly DocumentLine[], path: string, note: string): readonly DocumentLine[] {
  const parent = parentOf(path);
  const siblings = lines.filter((line) => parent === '' || isBelow(line.path, parent));
  const [first, last] = [siblings[0], siblings.at(-1)];
  const text = `${path.split('.').at(-1)}: ${note}`;
  if (!first || !last)
    return lines.flatMap((line) =>
      line.path === parent && isObject(line.value)
        ? [
            { ...line, text: line.text.replace(' {}', '') },
            { path, indent: line.indent + 2, text, isMarked: true },
          ]
        : line,
    );
  return lines.toSpliced(lines.indexOf(last) + 1, 0, { path, indent: first.indent, text, isMarked: true });
}

/** The decoder names no list items, and a patch numbers them differently, so then the match must be the only one. */
export function withMark(
  lines: readonly DocumentLine[],
  { path, isMissing, type }: FaultyField,
  isWhole: boolean,
  missingNote: string,
): readonly DocumentLine[] {
  const isAt = (line: DocumentLine, own: string) => line.path === own || isBelow(line.path, own);
  const isPresent = isWhole && type === undefined && lines.some((line) => isAt(line, path));
  if (!isPresent && isMissing) return isWhole ? withMissing(lines, path, missingNote) : lines;
  const [similar, other] = lines.filter(
    (line) =>
      withoutIndexes(line.path) === withoutIndexes(path) &&
      (type === undefined || typeOf(line.value) === type),
  );
  const found = isPresent ? path : other && type === undefined ? undefined : similar?.path;
  return lines.map((line) => (found !== undefined && isAt(line, found) ? { ...line, isMarked: true } : line));
}

/** The marked fields stay, then the object's kind and name, and then the lines near the mark. */
export function excerptOf(lines: readonly DocumentLine[], max: number): readonly DocumentLine[] {
  const marked = lines.filter(({ isMarked }) => isMarked);
  const values = marked.filter(({ value }) => !isBranch(value));
  const start = lines.findIndex(({ isMarked }) => isMarked);
  return foldOutline(lines, max, (line, i) => {
    if (values.includes(line)) return values.indexOf(line) < 2 ? -1 : 2;
    if (line.isChanged) return 1.5;
    return /^(?:kind|metadata\.name)$/.test(line.path) ? 1 : 3 + Math.abs(i - start);
  });
}
