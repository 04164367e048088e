/** What applying a manifest would do to what is stored, before it is applied. Models kubectl pkg/cmd/apply/patcher.go. */
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { schemaOfVersion } from '../../../kube/schema/custom-resources/definition.ts';
import { defaultedObject } from '../../../kube/schema/custom-resources/schema-values.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import { withStringData } from '../../../kube/schema/strategy/secret.ts';
import { schemaOfKind } from '../../../kube/kinds/schema.ts';
import { mergePatch } from '../../../kube/patch/merge-patch.ts';
import { PatchError } from '../../../kube/patch/patch-meta.ts';
import { strategicMergePatch } from '../../../kube/patch/strategic-merge-patch.ts';
import { createThreeWayPatch } from '../../../kube/patch/three-way.ts';
import { outputObject, printYaml } from '../../../kube/printers/yaml-json.ts';
import { isObject, type JsonObject, type KubeObject } from '../../../kube/json/value.ts';
import type { DiffLine } from '../../../protocol/update.ts';
import { diffLines } from '../../widgets/diff/diff-lines.ts';
import { storedKey } from '../../widgets/kubectl/apply-calls.ts';
import { decodeLikeServer, type ManifestObject } from './check-manifest.ts';

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** The text was taken from an older version than the stored one: the server will refuse it with 409. */
export interface VersionConflict {
  /** `resourceVersion` of the text, and of what is stored now. */
  readonly from: string;
  readonly now: string;
  /** What was stored since; undefined where the older version is no longer known. */
  readonly meanwhile: readonly DiffLine[] | undefined;
}

export interface ApplyPreview {
  /** Lines of the stored object that applying would add and take away; undefined while there is no such object. */
  readonly diff: readonly DiffLine[] | undefined;
  readonly conflict: VersionConflict | undefined;
}

const NEW: ApplyPreview = { diff: undefined, conflict: undefined };

/** The same pair is asked about in every frame while time runs. */
const known = new WeakMap<KubeObject, { readonly live: KubeObject; readonly change: ApplyPreview }>();

/** What becomes of `live` when `wanted` is applied. `versions` are all that were ever stored under its key. */
export function previewApply(
  wanted: KubeObject,
  live: KubeObject | undefined,
  versions: () => readonly unknown[],
  custom?: Resource['custom'],
): ApplyPreview {
  if (live === undefined) return NEW;
  const last = known.get(wanted);
  if (last?.live === live) return last.change;
  const patched = applied(wanted, live);
  const stored = custom ? (defaultedObject(patched, schemaOfVersion(custom.version)) as KubeObject) : patched;
  const change: ApplyPreview = {
    diff: diffLines(yamlOf(live), yamlOf(stored)),
    conflict: conflictOf(wanted, live, versions),
  };
  known.set(wanted, { live, change });
  return change;
}

/** Of several documents with the same kind, namespace and name, the last one counts. */
export const objectsByKey = (
  objects: readonly ManifestObject[],
  namespace: string,
  customs: readonly Resource[] = [],
): ReadonlyMap<string, ManifestObject> =>
  new Map(
    objects.flatMap((entry) => {
      const key = storedKey(entry.object, namespace, customs);
      return key === undefined ? [] : [[key, entry] as const];
    }),
  );

/** True where a diff says that nothing would change. */
export const isEmptyDiff = (diff: readonly DiffLine[]): boolean => diff.every((line) => line.sign === ' ');

/** The stored object with the patch of `kubectl apply` on it. What kubectl notes for itself, and status, which has an address of its own, stay. */
function applied(wanted: KubeObject, live: KubeObject): KubeObject {
  const { annotations } = wanted.metadata;
  const schema = schemaOfKind(wanted.apiVersion, wanted.kind);
  // kubectl's own note stands among the annotations, so there always are some.
  const metadata = { ...wanted.metadata, ...serversOwn(live), annotations: annotations ?? {} };
  const modified = { ...wanted, metadata };
  try {
    const { status: __, ...patch } = createThreeWayPatch(
      lastApplied(live),
      withoutEmptyItems(modified),
      live as unknown as JsonObject,
      schema,
    );
    const patched = applyDefaults(
      decodeLikeServer(
        schema === undefined ? mergePatch(live, patch) : strategicMergePatch(live, patch, schema),
      ),
    );
    return live.apiVersion === 'v1' && live.kind === 'Secret' ? withStringData(patched) : patched;
  } catch (error) {
    // A list item without its merge key: the checks of the text say so at its line.
    if (error instanceof PatchError) return live;
    throw error;
  }
}

/** A dash that nothing follows yet is no item. */
const withoutEmptyItems = (object: KubeObject): JsonObject =>
  JSON.parse(JSON.stringify(object), (_, value: unknown) =>
    Array.isArray(value) ? value.filter((item) => item !== null) : value,
  ) as JsonObject;

/** What a client may send but never changes. */
function serversOwn({ metadata }: KubeObject): KubeObject['metadata'] {
  const { namespace, uid, generation, resourceVersion, creationTimestamp } = metadata;
  return { namespace, uid, generation, resourceVersion, creationTimestamp };
}

function lastApplied(live: KubeObject): JsonObject {
  try {
    const value: unknown = JSON.parse(live.metadata.annotations?.[LAST_APPLIED] ?? '{}');
    return isObject(value) ? value : {};
  } catch {
    return {};
  }
}

function conflictOf(
  wanted: KubeObject,
  live: KubeObject,
  versions: () => readonly unknown[],
): VersionConflict | undefined {
  const from = wanted.metadata.resourceVersion;
  const now = live.metadata.resourceVersion;
  if (!from || now === undefined || from === now) return undefined;
  const taken = versions().find((one) => isObject(one) && versionOf(one) === from);
  return {
    from,
    now,
    meanwhile: taken === undefined ? undefined : diffLines(yamlOf(taken as KubeObject), yamlOf(live)),
  };
}

const versionOf = ({ metadata }: JsonObject): unknown =>
  isObject(metadata) ? metadata['resourceVersion'] : undefined;

/** Without what changes at every write anyway, and without the copy of itself that kubectl leaves in an annotation. */
function yamlOf(object: KubeObject): string {
  const { resourceVersion: _, annotations, ...metadata } = object.metadata;
  const { [LAST_APPLIED]: __, ...notes } = annotations ?? {};
  const shown = Object.keys(notes).length === 0 ? metadata : { ...metadata, annotations: notes };
  return printYaml(outputObject([{ ...object, metadata: shown } as unknown as JsonObject], false));
}
