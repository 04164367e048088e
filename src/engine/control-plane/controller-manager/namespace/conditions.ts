/** What a namespace on its way out says of itself. Models namespace/deletion/status_condition_utils.go. */
import { discoveryErrorOf } from '../../../../kube/api/discovery.ts';
import type { Condition } from '../../../../kube/json/value.ts';

/** What is left, by resource and by finalizer. */
export interface Remaining {
  readonly objects: ReadonlyMap<string, number>;
  readonly finalizers: ReadonlyMap<string, number>;
  /** One error for each resource that could not be deleted. */
  readonly failures: readonly string[];
  /** Group versions whose server is unavailable. */
  readonly stale: readonly string[];
}

export const NOTHING_LEFT: Remaining = { objects: new Map(), finalizers: new Map(), failures: [], stale: [] };

const GOOD: readonly (readonly [type: string, reason: string, message: string])[] = [
  ['NamespaceDeletionDiscoveryFailure', 'ResourcesDiscovered', 'All resources successfully discovered'],
  [
    'NamespaceDeletionGroupVersionParsingFailure',
    'ParsedGroupVersions',
    'All legacy kube types successfully parsed',
  ],
  [
    'NamespaceDeletionContentFailure',
    'ContentDeleted',
    'All content successfully deleted, may be waiting on finalization',
  ],
  ['NamespaceContentRemaining', 'ContentRemoved', 'All content successfully removed'],
  ['NamespaceFinalizersRemaining', 'ContentHasNoFinalizers', 'All content-preserving finalizers finished'],
];

function listed(counts: ReadonlyMap<string, number>, between: string): string {
  return [...counts]
    .map(([name, n]) => `${name} ${between} ${n} resource instances`)
    .sort()
    .join(', ');
}

function troubles({
  objects,
  finalizers,
  failures,
  stale,
}: Remaining): ReadonlyMap<string, readonly [string, string]> {
  const found = new Map<string, readonly [reason: string, message: string]>();
  if (stale.length > 0)
    found.set('NamespaceDeletionDiscoveryFailure', [
      'DiscoveryFailed',
      `Discovery failed for some groups, ${stale.length} failing: ${discoveryErrorOf(stale)}`,
    ]);
  if (failures.length > 0)
    found.set('NamespaceDeletionContentFailure', [
      'ContentDeletionFailed',
      `Failed to delete all resource types, ${failures.length} remaining: ${failures.toSorted().join(', ')}`,
    ]);
  if (objects.size > 0)
    found.set('NamespaceContentRemaining', [
      'SomeResourcesRemain',
      `Some resources are remaining: ${listed(objects, 'has')}`,
    ]);
  if (finalizers.size > 0)
    found.set('NamespaceFinalizersRemaining', [
      'SomeFinalizersRemain',
      `Some content in the namespace has finalizers remaining: ${listed(finalizers, 'in')}`,
    ]);
  return found;
}

/** The conditions as they are to be; the same list when nothing changes. */
export function conditionsOf(
  old: readonly Condition[] | undefined,
  remaining: Remaining,
  now: string,
): readonly Condition[] {
  const found = troubles(remaining);
  let hasChanged = false;
  const conditions = GOOD.map(([type, goodReason, goodMessage]): Condition => {
    const trouble = found.get(type);
    const [reason, message] = trouble ?? [goodReason, goodMessage];
    const status = trouble === undefined ? 'False' : 'True';
    const before = old?.find((condition) => condition.type === type);
    if (before?.status === status && before.reason === reason && before.message === message) return before;
    hasChanged = true;
    const lastTransitionTime = before?.status === status ? before.lastTransitionTime : now;
    return { type, status, lastTransitionTime, reason, message };
  });
  return hasChanged || old === undefined ? conditions : old;
}
