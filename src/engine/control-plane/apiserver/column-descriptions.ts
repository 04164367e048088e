/**
 * Descriptions of Table columns. Most are the API description of the field that the column shows
 * (`column-fields.json`), which scripts/generate/descriptions.ts takes from the same source as all descriptions. The
 * descriptions that upstream's printers define themselves are left out.
 */
import type { Resource } from '../../../kube/kinds/kinds.ts';
import type { TableColumn } from '../../../kube/printers/table.ts';
import WORDS from './column-texts.json' with { type: 'json' };

const BY_KIND: Readonly<Record<string, string>> = WORDS.columns;
const TEXTS: readonly string[] = WORDS.texts;

const known = new Map<string, readonly TableColumn[]>();

/** The columns of a resource with their descriptions, put together when somebody first asks for such a table. */
export function describedColumns(
  { group, kind }: Pick<Resource, 'group' | 'kind'>,
  columns: readonly TableColumn[],
): readonly TableColumn[] {
  const key = `${group}/${kind}`;
  const before = known.get(key);
  if (before !== undefined) return before;
  const numbers = (BY_KIND[key] ?? WORDS.columns['*']).split(' ').map(Number);
  const described = columns.map((column, i) => ({ ...column, description: TEXTS[numbers[i] ?? 0] ?? '' }));
  known.set(key, described);
  return described;
}
