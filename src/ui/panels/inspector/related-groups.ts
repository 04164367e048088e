import type { BrokenReason, Relation } from '../../../kube/relations/relation.ts';

export interface RelatedGroup {
  readonly name: (typeof GROUPS)[number][0] | 'hosts';
  /** One entry for each related object. `key` is empty for a selector that matches nothing. */
  readonly entries: readonly { readonly key: string; readonly broken?: BrokenReason | undefined }[];
}

const GROUPS = [
  ['ownedBy', 'owns', 'to'],
  ['owns', 'owns', 'from'],
  ['selectedBy', 'selects', 'to'],
  ['selects', 'selects', 'from'],
  ['references', 'references', 'from'],
  ['referencedBy', 'references', 'to'],
] as const;

/** An object's neighbours, grouped by the type and direction of the edge. Broken edges come first. */
export function relatedGroups(key: string, relations: readonly Relation[]): readonly RelatedGroup[] {
  return GROUPS.flatMap(([name, type, end]) => {
    const entries = new Map<string, RelatedGroup['entries'][number]>();
    const edges = relations.filter((relation) => relation.type === type && relation[end] === key);
    for (const relation of edges.sort((a, b) => Number(!a.broken) - Number(!b.broken))) {
      const other = end === 'to' ? relation.from : relation.to;
      if (!entries.has(other)) entries.set(other, { key: other, broken: relation.broken });
    }
    return entries.size === 0 ? [] : [{ name, entries: [...entries.values()] }];
  });
}
