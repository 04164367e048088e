/** What a fix has changed in an object, as edits that can be repeated in its manifest. */
import { isObject, jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import type { Steps } from './schema-path.ts';

/** `before` is undefined for a new field or list item, and `after` for one that is removed. */
export interface FieldEdit {
  readonly steps: Steps;
  readonly before: unknown;
  readonly after: unknown;
}

export interface ObjectChange {
  /** As it was before. */
  readonly object: KubeObject;
  readonly edits: readonly FieldEdit[];
}

/** Annotations that kubectl and the controllers maintain. */
const BOOKKEEPING = /^(?:kubectl|deployment|deprecated\.daemonset|pv|volume)\.(?:kubernetes\.io\/|template)/;

function writtenPart({
  metadata: { labels, annotations = {}, finalizers },
  status: _status,
  ...rest
}: KubeObject) {
  const own = Object.entries(annotations).filter(([name]) => !BOOKKEEPING.test(name));
  return { ...rest, metadata: { labels, finalizers, annotations: Object.fromEntries(own) } };
}

function listEdits(
  before: readonly unknown[],
  after: readonly unknown[],
  steps: Steps,
): readonly FieldEdit[] {
  if (after.length >= before.length)
    return after.flatMap((item, i) => editsBetween(before[i], item, [...steps, i]));
  const removed = before.findIndex((_, i) => jsonEqual(before.toSpliced(i, 1), after));
  return removed < 0
    ? [{ steps, before, after }]
    : [{ steps: [...steps, removed], before: before[removed], after: undefined }];
}

function editsBetween(before: unknown, after: unknown, steps: Steps): readonly FieldEdit[] {
  if (Array.isArray(before) && Array.isArray(after)) return listEdits(before, after, steps);
  if (!isObject(before) || !isObject(after))
    return jsonEqual(before, after) ? [] : [{ steps, before, after }];
  // New keys come first, so that a map is not empty in between.
  const keys = new Set([...Object.keys(after), ...Object.keys(before)]);
  return [...keys].flatMap((key) => editsBetween(before[key], after[key], [...steps, key]));
}

export const changeBetween = (before: KubeObject, after: KubeObject): ObjectChange => ({
  object: before,
  edits: editsBetween(writtenPart(before), writtenPart(after), []),
});
