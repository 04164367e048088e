import { editDistance } from '../../../../base/edit-distance.ts';

const sorted = (text: string) => text.split('').sort().join('');

/**
 * Whether a setting is one slip away from a common one. The model has no full list of a server's settings, so
 * it must accept every other name.
 */
export function isTypo(name: string, common: readonly string[]): boolean {
  if (common.includes(name)) return false;
  return common.some((known) => {
    if (Math.abs(known.length - name.length) > 1) return false;
    const distance = editDistance(name, known);
    return distance === 1 || (distance === 2 && sorted(name) === sorted(known));
  });
}
