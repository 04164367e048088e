import type { Taint } from '../types/node.ts';
import type { Toleration } from '../types/pod.ts';

/** Whether one toleration covers one taint. Models component-helpers Toleration.ToleratesTaint. */
export function tolerates(toleration: Toleration, taint: Taint): boolean {
  if (toleration.effect && toleration.effect !== taint.effect) return false;
  if (toleration.key && toleration.key !== taint.key) return false;
  switch (toleration.operator ?? '') {
    case '':
    case 'Equal':
      return (toleration.value ?? '') === (taint.value ?? '');
    case 'Exists':
      return true;
    default:
      return false;
  }
}

const same = (a: Toleration, b: Toleration): boolean =>
  (['key', 'operator', 'value', 'effect'] as const).every((name) => (a[name] ?? '') === (b[name] ?? '')) &&
  a.tolerationSeconds === b.tolerationSeconds;

/** How long a toleration holds after a node is lost; without a time, for ever. */
const secondsOf = ({ tolerationSeconds = Infinity }: Toleration): number => tolerationSeconds;

/** Upstream takes only the narrower one at its word when it says `Equal`. */
const coversValue = (wide: Toleration, narrow: Toleration): boolean =>
  (wide.operator || 'Equal') === 'Equal' &&
  narrow.operator === 'Equal' &&
  (wide.value ?? '') === (narrow.value ?? '');

/** Whether `wide` covers all that `narrow` covers. */
function covers(wide: Toleration, narrow: Toleration): boolean {
  if (same(wide, narrow)) return true;
  const isForAnyKey = !wide.key && wide.operator === 'Exists';
  if (!isForAnyKey && (wide.key ?? '') !== (narrow.key ?? '')) return false;
  if (wide.effect && wide.effect !== narrow.effect) return false;
  if (wide.effect === 'NoExecute' && secondsOf(narrow) > secondsOf(wide)) return false;
  return wide.operator === 'Exists' || coversValue(wide, narrow);
}

/** Two lists as one, without what another of them covers; of equals the first stays. Models pkg/util/tolerations MergeTolerations. */
export function mergeTolerations(
  first: readonly Toleration[],
  second: readonly Toleration[],
): readonly Toleration[] {
  const all = [...first, ...second];
  const merged: Toleration[] = [];
  for (const [i, toleration] of all.entries()) {
    const isCovered =
      merged.some((kept) => covers(kept, toleration)) ||
      all.slice(i + 1).some((later) => !same(later, toleration) && covers(later, toleration));
    if (!isCovered) merged.push(toleration);
  }
  return merged;
}
