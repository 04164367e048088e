/** Bounds a list, and counts what the picture leaves out. */
import type { Child } from '../../diagram/box.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, centred, GROUND, LINE, type Scale, surface } from '../../shapes/basics.ts';

type Kind =
  | 'containers'
  | 'files'
  | 'images'
  | 'mounts'
  | 'nodes'
  | 'settings'
  | 'tags'
  | 'values'
  | 'volumes';

/** At most `max` items, in their order. Those that pass an earlier test get a place first. */
export function keep<One>(
  items: readonly One[],
  max: number,
  ...tests: readonly ((one: One) => boolean)[]
): readonly One[] {
  const kept = [...new Set([...tests.flatMap((test) => items.filter(test)), ...items])].slice(0, max);
  return items.filter((one) => kept.includes(one));
}

export const moreBox = (kind: Kind, n: number, { label, gap }: Scale, t: Translate): Child =>
  n > 0 &&
  centred(
    { id: `more:${kind}`, padding: [1, gap], paint: surface(GROUND, { stroke: LINE }) },
    bold(t(`form.more.${kind}`, { n }), Math.max(13, label - 2), 'var(--t2)'),
  );
