/** `--overrides` changes what a command has made before it is sent. Models kubectl pkg/cmd/util/override_options.go. */
import { lookupTable } from '../../../base/lookup.ts';
import { readJson } from '../../../kube/json/json-text.ts';
import { kindOf } from '../../../kube/kinds/kinds.ts';
import { schemaOfKind } from '../../../kube/kinds/schema.ts';
import { jsonPatch, type JsonPatchOperation, jsonPatchShapeError } from '../../../kube/patch/json-patch.ts';
import { mergePatch } from '../../../kube/patch/merge-patch.ts';
import { PatchError } from '../../../kube/patch/patch-meta.ts';
import { strategicMergePatch } from '../../../kube/patch/strategic-merge-patch.ts';
import { isObject, type JsonObject, type KubeObject } from '../../../kube/json/value.ts';
import { type CommandLine, valueOfFlag } from './command-line.ts';

const TYPES = ['json', 'merge', 'strategic'];

/** What the real one's libraries say of text that is no JSON. */
const UNREADABLE: Readonly<Record<string, string>> = lookupTable({
  merge: 'Invalid JSON Patch',
  strategic: 'invalid JSON document',
});

function patched(object: KubeObject, patch: unknown, type: string): unknown {
  if (type === 'json') return jsonPatch(object, patch as readonly JsonPatchOperation[]);
  return type === 'merge'
    ? mergePatch(object, patch)
    : strategicMergePatch(object, patch as JsonObject, schemaOfKind(object.apiVersion, object.kind));
}

/** An object of a kind that there is; a text is what else came out. */
function objectIn(value: unknown): KubeObject | string {
  if (!isObject(value)) return `couldn't get version/kind; json parse error: ${shapeProblem(value)}`;
  const { apiVersion = '', kind = '' } = value as Partial<KubeObject>;
  if (kind === '' || apiVersion === '')
    return `Object '${kind === '' ? 'Kind' : 'apiVersion'}' is missing in '${JSON.stringify(value)}'`;
  return kindOf(apiVersion, kind) === undefined
    ? `no kind "${kind}" is registered for version "${apiVersion}" in scheme "k8s.io/kubectl/pkg/scheme/scheme.go:28"`
    : (value as KubeObject);
}

const shapeProblem = (value: unknown) =>
  `json: cannot unmarshal ${Array.isArray(value) ? 'array' : typeof value} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`;

/** The object as the line wants it, or what is wrong with what it says. */
export function overridden(object: KubeObject, line: CommandLine): KubeObject | string {
  const text = valueOfFlag(line, 'overrides');
  const type = valueOfFlag(line, 'override-type') || 'merge';
  if (text === '') return object;
  if (!TYPES.includes(type)) return `invalid override type: ${type}`;
  const read = readJson(text);
  if (!('value' in read)) return UNREADABLE[type] ?? read.problem;
  const isPatch = typeof read.value === 'object' && read.value !== null;
  const wrong = type === 'json' ? jsonPatchShapeError(read.value) : isPatch ? undefined : UNREADABLE[type];
  if (wrong !== undefined) return wrong;
  try {
    return objectIn(patched(object, read.value, type));
  } catch (error) {
    if (error instanceof PatchError) return error.message;
    throw error;
  }
}
