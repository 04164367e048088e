/** Compares an informer cache with what kube-apiserver has stored, for the objects of one key. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isAboutAddOn } from '../../../../kube/relations/app.ts';
import type { InformerCache } from '../../../../protocol/addons/extension-controller.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';

/** A response or a watch event can be this far ahead of the trace's record of its write. */
export const RECORDED_WITHIN_IN_US = 20_000;

interface CopyQuery {
  readonly trace: TraceWindow;
  readonly us: number;
  /** The reconciled kind, and the key that the picture is about. */
  readonly owner: { readonly kind: string; readonly key: string };
  /** Further objects to show, as `Kind key`. */
  readonly touched: readonly string[];
  /** The controller has seen this resourceVersion, so it is stored. */
  readonly seenVersion: number;
  /** The object whose deletion the controller has just seen. */
  readonly deleted: string;
}

export interface KindCopies {
  readonly cache: InformerCache;
  readonly stored: readonly KubeObject[];
  readonly cached: readonly KubeObject[];
  /** When each write happened that the cache has not seen. */
  readonly unseenAtUs: readonly number[];
  /** The user's objects that belong to other keys. */
  readonly otherCount: number;
}

export const versionOf = (object: KubeObject | undefined): number =>
  Number(object?.metadata.resourceVersion ?? 0);

function isSystemKey(key: string): boolean {
  const [namespace, name] = key.split('/');
  return namespace === 'kube-system' || isAboutAddOn({ namespace, name });
}

function isRelated({ owner, touched }: CopyQuery, kind: string, key: string, object?: KubeObject): boolean {
  const { namespace, ownerReferences = [] } = object?.metadata ?? {};
  const isOwned = ownerReferences.some(
    (one) => one.kind === owner.kind && [one.name, `${namespace}/${one.name}`].includes(owner.key),
  );
  return isOwned || key === owner.key || touched.includes(`${kind} ${key}`);
}

function compare(query: CopyQuery, { kind, resource, entries, count }: InformerCache, key: string) {
  const history = query.trace
    .objectHistory(`${resource}/${key}`)
    .map(({ atUs, object }) => ({ atUs, object: (object ?? undefined) as KubeObject | undefined }));
  const storedAt = history.findLastIndex(
    ({ atUs, object }) => atUs <= query.us || (object && versionOf(object) <= query.seenVersion),
  );
  const entry = entries.find((one) => one.key === key);
  // Only the newest entries are listed. The cache has also seen every older write.
  const unlistedBelow = count > entries.length ? Math.min(...entries.map((one) => +one.resourceVersion)) : 0;
  const isDeleted = query.deleted === `${kind} ${key}`;
  const stored = isDeleted ? undefined : history[storedAt]?.object;
  const cachedAt = history.findLastIndex(({ object }) =>
    entry
      ? object?.metadata.resourceVersion === entry.resourceVersion
      : stored && object && versionOf(object) < unlistedBelow,
  );
  const cached = history[cachedAt]?.object;
  const createdAt = history.findLastIndex(({ object }, i) => i < storedAt && object === undefined) + 1;
  const unseen = cached || stored ? history.slice(cached ? cachedAt + 1 : createdAt, storedAt + 1) : [];
  return {
    stored,
    cached,
    unseenAtUs: unseen.map(({ atUs }) => atUs),
    isRelated: isRelated(query, kind, key, stored ?? cached),
  };
}

export function copiesOf(query: CopyQuery, cache: InformerCache): KindCopies {
  const { trace, us } = query;
  const prefix = `${cache.resource}/`;
  const stored = [us, us + RECORDED_WITHIN_IN_US].flatMap((at) => trace.objectsAt(at, prefix));
  const keys = new Set([
    ...stored.map(({ key }) => key.slice(prefix.length)),
    ...cache.entries.map(({ key }) => key),
  ]);
  const all = [...keys].map((key) => ({ key, ...compare(query, cache, key) }));
  const related = all.filter((one) => one.isRelated);
  return {
    cache,
    stored: related.flatMap((one) => one.stored ?? []),
    cached: related.flatMap((one) => one.cached ?? []),
    unseenAtUs: cache.isSynced ? related.flatMap((one) => one.unseenAtUs) : [],
    otherCount: all.filter((one) => one.stored && !one.isRelated && !isSystemKey(one.key)).length,
  };
}
