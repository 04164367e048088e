import { diffArrays } from 'diff';
import type { DiffLine } from '../../../protocol/update.ts';

/** Texts that differ in more lines than this are shown one after the other: to match them would take seconds. */
const EDITS_MAX = 2000;

/** Line by line, what a newer version added and took away. */
export function diffLines(before: string, after: string): readonly DiffLine[] {
  const [old, fresh] = [before.trimEnd().split('\n'), after.trimEnd().split('\n')];
  const changes = diffArrays(old, fresh, { maxEditLength: EDITS_MAX }) ?? [
    { added: false, removed: true, value: old },
    { added: true, removed: false, value: fresh },
  ];
  const lines: DiffLine[] = [];
  for (const change of changes) {
    const sign = change.added ? '+' : change.removed ? '-' : ' ';
    for (const text of change.value) lines.push({ sign, text, by: '' });
  }
  return lines;
}
