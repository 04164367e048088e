/** The few lines of a rendered manifest that fit into the scene. */
import type { ReleaseContent } from '../../../../protocol/helm.ts';

/** An object, or a line of the object above it. `sign` compares it with the previous revision. */
export interface ExcerptRow {
  readonly text: string;
  readonly sign: '' | '+' | '-';
  /** The path of an object's template. Undefined for a line. */
  readonly template?: string;
}

type Content = Omit<ReleaseContent, 'templateLines'>;

interface Document {
  readonly name: string;
  readonly template: string;
  readonly lines: readonly string[];
}

const KEY_LINE = /^(?:- )?(?:replicas|image):\s+\S/;
/** Every object changes these with the chart's version. */
const VERSION_LABEL = /^(?:helm\.sh\/chart|app\.kubernetes\.io\/version):/;
const LINES_PER_OBJECT_MAX = 4;

const unquoted = (text: string) => text.replace(/^(["'])(.*)\1$/, '$2');

/** An amount says whether it is a request or a limit. */
const withBounds = (text: string): string =>
  text.replaceAll(/^( +)(requests|limits):\n(?:\1 +\S.*(?:\n|$))+/gm, (block, _, bound: string) =>
    block.slice(block.indexOf('\n') + 1).replaceAll(/^ +(?=\w)/gm, `${bound}.`),
  );

function documentsOf(manifest: string): readonly Document[] {
  return manifest.split(/^---$/m).flatMap((text) => {
    const kind = /^kind:\s*(\S+)/m.exec(text)?.[1];
    const [, , name = ''] = /^metadata:\s*\n(?=( +))(?:.*\n)*?\1name:\s*(\S+)/m.exec(text) ?? [];
    if (kind === undefined) return [];
    const template = /^# Source: [^/]*\/(.*)/m.exec(text)?.[1] ?? '';
    const lines = withBounds(text)
      .split('\n')
      .map((line) => line.trim());
    return [
      {
        name: `${unquoted(kind)} ${unquoted(name)}`,
        template,
        lines: lines.filter((line) => /^[^#]/.test(line)),
      },
    ];
  });
}

function changedLines(before: Document, after: Document): readonly ExcerptRow[] {
  const only = (own: Document, other: Document, sign: '+' | '-') => {
    const others = new Set(other.lines);
    return [...new Set(own.lines)]
      .filter((text) => !others.has(text) && !VERSION_LABEL.test(text))
      .map((text) => ({ text, sign }));
  };
  const [removed, added] = [only(before, after, '-'), only(after, before, '+')];
  const keyOf = ({ text }: ExcerptRow) => text.split(':')[0];
  const keys = [...added, ...removed].map(keyOf);
  return [...removed, ...added].sort((a, b) => keys.indexOf(keyOf(a)) - keys.indexOf(keyOf(b)));
}

/** Replicas, images, and the lines that have a supplied value under the same key. */
function keyLines({ lines }: Document, { values }: Content): readonly ExcerptRow[] {
  const supplied = new Set(
    values.map(
      ({ path, value }) => `${/(?:(?:requests|limits)\.)?[^.]*$/.exec(path)?.[0]}: ${unquoted(value)}`,
    ),
  );
  const isKey = (line: string) => KEY_LINE.test(line) || supplied.has(line.replace(/^- |"/g, ''));
  return [...new Set(lines.filter(isKey))].map((text) => ({ text, sign: '' }));
}

/** If there are too many rows, the objects with something to show stay. */
export function excerptOf(
  content: Content,
  rowsMax: number,
): { readonly rows: readonly ExcerptRow[]; readonly omittedCount: number } {
  const [before, after] = [documentsOf(content.previous), documentsOf(content.manifest)];
  const rowOf = ({ name, template }: Document, sign: ExcerptRow['sign']) => ({ text: name, sign, template });
  const objects: readonly (readonly ExcerptRow[])[] = [
    ...after.map((document) => {
      const old = before.find(({ name }) => name === document.name);
      const lines = old ? changedLines(old, document) : keyLines(document, content);
      return [
        rowOf(document, old || before.length === 0 ? '' : '+'),
        ...lines.slice(0, LINES_PER_OBJECT_MAX),
      ];
    }),
    ...before.filter((old) => !after.some(({ name }) => name === old.name)).map((old) => [rowOf(old, '-')]),
  ];
  const isPlain = (rows: readonly ExcerptRow[]) => Number(rows.length === 1 && rows[0]?.sign === '');
  let free = rowsMax;
  const kept = objects
    .toSorted((a, b) => isPlain(a) - isPlain(b))
    .filter(({ length }) => {
      if (length > free) return false;
      free -= length;
      return true;
    });
  return {
    rows: objects.filter((rows) => kept.includes(rows)).flat(),
    omittedCount: objects.length - kept.length,
  };
}
