/** Shows a file as a change to an earlier one. */
import { diffArrays } from 'diff';
import type { FileChange } from './page-step.ts';

const CONTEXT_LINES = 2;
const CHANGED_SHARE_MAX = 0.25;

export const linesOf = (text: string): readonly string[] => text.trimEnd().split('\n');

function changeFrom(from: string, before: string, after: string): FileChange {
  const all = diffArrays([...linesOf(before)], [...linesOf(after)]).flatMap(({ value, added, removed }) =>
    value.map((text) => ({ kind: added ? 'added' : removed ? 'removed' : 'same', text }) as const),
  );
  const isShown = (i: number) =>
    all.slice(Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1).some(({ kind }) => kind !== 'same');
  const lines = all.flatMap((line, i): FileChange['lines'] => {
    if (isShown(i)) return [line];
    return i === 0 || isShown(i - 1) ? [{ kind: 'gap', text: '…' }] : [];
  });
  const countOf = (kind: string) => all.filter((line) => line.kind === kind).length;
  return { from, count: Math.max(countOf('added'), countOf('removed')), lines };
}

/** The change to the most similar of the earlier files. Undefined if the file is easier to read whole. */
export function fileChangeOf(text: string, earlier: ReadonlyMap<string, string>): FileChange | undefined {
  const [best] = [...earlier]
    .toReversed()
    .map(([from, before]) => changeFrom(from, before, text))
    .toSorted((a, b) => a.count - b.count);
  return best && best.count > 0 && best.count <= linesOf(text).length * CHANGED_SHARE_MAX ? best : undefined;
}
