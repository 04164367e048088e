import { parseManifest } from '../../../../kube/manifest/manifest.ts';
import { createMergePatch } from '../../../../kube/patch/merge-patch.ts';
import { isObject, type JsonObject } from '../../../../kube/json/value.ts';

/** Written by the server alone: who edits an object means none of it. */
const OF_SERVER = ['resourceVersion', 'uid', 'generation', 'creationTimestamp', 'managedFields'];

function objectIn(text: string): JsonObject | undefined {
  const manifest = parseManifest(text);
  const value = 'error' in manifest ? undefined : manifest.documents[0]?.value;
  if (!isObject(value)) return undefined;
  const { status: _status, metadata, ...rest } = value;
  if (!isObject(metadata)) return { ...rest, metadata };
  const own = Object.entries(metadata).filter(([name]) => !OF_SERVER.includes(name));
  return { ...rest, metadata: Object.fromEntries(own) };
}

/** The JSON merge patch that makes one text of the other; null when they say the same, or the new one cannot be read. */
export function mergePatchBetween(before: string, after: string): string | null {
  const from = objectIn(before);
  const to = objectIn(after);
  if (from === undefined || to === undefined) return null;
  const patch = createMergePatch(from, to);
  return Object.keys(patch).length === 0 ? null : JSON.stringify(patch);
}
