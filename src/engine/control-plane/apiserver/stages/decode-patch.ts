import { schemaOfKind } from '../../../../kube/kinds/schema.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { goStructJson, goText } from '../../../../kube/json/go-json.ts';
import { readJson } from '../../../../kube/json/json-text.ts';
import {
  jsonPatch,
  type JsonPatchOperation,
  jsonPatchShapeError,
} from '../../../../kube/patch/json-patch.ts';
import { mergePatch } from '../../../../kube/patch/merge-patch.ts';
import { PatchError } from '../../../../kube/patch/patch-meta.ts';
import { strategicMergePatch } from '../../../../kube/patch/strategic-merge-patch.ts';
import { invalidValue } from '../../../../kube/api/field-error.ts';
import {
  badRequest,
  invalid,
  notFound,
  plainError,
  type Status,
  unsupportedMediaType,
} from '../../../../kube/api/status.ts';
import { isObject, type KubeObject } from '../../../../kube/json/value.ts';
import { applyDefaults } from '../../../../kube/schema/defaults/defaults.ts';
import { withSkeleton } from '../../../../kube/schema/defaults/skeleton.ts';
import { fromUnstructuredError } from '../../../../kube/schema/validation/from-unstructured.ts';
import { bodyProblem } from '../body-text.ts';
import { type StageOutput, type Call, isRefusal } from '../types.ts';
import { fromVersion, toVersion } from '../versions.ts';
import { checkFields, kindProblem, mediaTypeOf } from './decode-body.ts';
import { inRequestNamespace, nameRefusal, namespaceRefusal } from './object-identity.ts';

const JSON_PATCH = 'application/json-patch+json';
const MERGE_PATCH = 'application/merge-patch+json';
const STRATEGIC_PATCH = 'application/strategic-merge-patch+json';
const APPLY_PATCH = 'application/apply-patch+yaml';

/** The decoder of strategic merge patches adds no prefix. */
const undecodable = (type: string, problem: string): Status =>
  badRequest(type === STRATEGIC_PATCH ? problem : `error decoding patch: ${problem}`);

function withJsonPatch(document: KubeObject, body: unknown): KubeObject | Status {
  const shape = isObject(body)
    ? 'json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp'
    : jsonPatchShapeError(body);
  return shape === undefined
    ? (jsonPatch(document, body as readonly JsonPatchOperation[] | null) as KubeObject)
    : undecodable(JSON_PATCH, shape);
}

function withMerge(type: string, document: KubeObject, body: unknown): KubeObject | Status {
  if (!isObject(body)) return undecodable(type, noObject(body));
  return type === MERGE_PATCH
    ? mergePatch(document, body)
    : strategicMergePatch(document, body, schemaOfKind(document.apiVersion, document.kind));
}

function syntaxProblem({ request }: Call): string | undefined {
  const { body } = request;
  if (body === undefined) return bodyProblem(request);
  // kubectl hands over text that only begins like JSON.
  if (typeof body !== 'string' || !body.trimStart().startsWith('{')) return undefined;
  const read = readJson(body);
  return 'problem' in read ? read.problem : undefined;
}

/** Applies a patch of any type to JSON; a refusal in the server's words when it cannot be applied. */
export function applyPatchOfType(call: Call, document: KubeObject): KubeObject | Status {
  const { body, contentType } = call.request;
  const type = mediaTypeOf(contentType).trim();
  // Of custom kinds nobody knows how their lists merge.
  if (type === STRATEGIC_PATCH && call.info.resource?.custom !== undefined)
    return unsupportedMediaType([JSON_PATCH, MERGE_PATCH, APPLY_PATCH]);
  const problem = syntaxProblem(call);
  if (problem !== undefined) return undecodable(type, problem);
  try {
    if (type === STRATEGIC_PATCH || type === MERGE_PATCH) return withMerge(type, document, body);
    if (type === JSON_PATCH) return withJsonPatch(document, body);
  } catch (error) {
    if (!(error instanceof PatchError)) throw error;
    if (type === JSON_PATCH || error.code === 422) return unprocessable();
    return error.code === 400 ? badRequest(error.message) : plainError(error.message);
  }
  return unsupportedPatch();
}

function noObject(body: unknown): string {
  return `json: cannot unmarshal ${Array.isArray(body) ? 'array' : typeof body === 'boolean' ? 'bool' : typeof body} into Go value of type map[string]interface {}`;
}

function unsupportedPatch(): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: '415: Unsupported Media Type',
    reason: 'UnsupportedMediaType',
    details: {},
    code: 415,
  };
}

/** A JSON patch that fits no object is answered with a bare 422. */
function unprocessable(): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: 'the server rejected our request due to an error in our request',
    reason: 'Invalid',
    details: {},
    code: 422,
  };
}

const isStrategic = ({ request }: Call) => request.contentType.startsWith(STRATEGIC_PATCH);
const restoreProblemOf = (object: KubeObject) =>
  fromUnstructuredError(object, object.apiVersion, object.kind);

/** A patch whose result the kind cannot hold is a 422 that shows the patch. */
function fieldRefusal(call: Call, result: object, problem: string): Status {
  // A strategic patch is shown itself, of the others what came of them.
  const shown = isStrategic(call) ? goText(call.request.body) : goStructJson(result);
  return invalid({ group: '', kind: '' }, '', [invalidValue('patch', shown, problem)]);
}

/** A patch may take away what kind of object it is: Go's decoder knows. */
function withTypeOf({ apiVersion, kind }: KubeObject, object: KubeObject): KubeObject {
  return object.apiVersion && object.kind
    ? object
    : { ...object, apiVersion: object.apiVersion || apiVersion, kind: object.kind || kind };
}

/** Why the result of a patch is no object of this resource any more. */
function resultRefusal(call: Call, object: KubeObject): Status | undefined {
  const resource = call.info.resource as Resource;
  const problem =
    resource.custom === undefined ? kindProblem(resource, object.apiVersion, object.kind) : undefined;
  if (problem !== undefined) {
    const { message = '' } = problem;
    return fieldRefusal(call, object, message.split(': ').slice(1).join(': ') || message);
  }
  return isObject(object.metadata) ? undefined : invalid({ group: '', kind: '' }, '', []);
}

/** Applies the patch to the stored object and defaults the result. Models handlers/patch.go applyPatchToCurrentObject. */
export function decodePatch(call: Call): StageOutput | Status {
  const resource = call.info.resource as Resource;
  const current = call.current?.object;
  if (current === undefined)
    return notFound({ group: resource.group, plural: resource.plural }, call.info.name);
  const shown = toVersion(resource, current);
  const result = applyPatchOfType(call, shown);
  if (result.kind === 'Status' && resource.kind !== 'Status') return result as unknown as Status;
  if (result === shown) return { object: current, defaulted: current };
  const object = withTypeOf(shown, result as KubeObject);
  const refusal = resultRefusal(call, object);
  if (refusal !== undefined) return refusal;
  const checked = checkFields(call, object, (problem) =>
    fieldRefusal(call, object, (isStrategic(call) ? restoreProblemOf(object) : undefined) ?? problem),
  );
  if (isRefusal(checked)) return checked;
  const mismatch =
    namespaceRefusal(call.info, checked.object) ?? nameRefusal(call.info, checked.object.metadata.name);
  if (mismatch !== undefined) return mismatch;
  const placed = inRequestNamespace(call.info, checked.object);
  const whole =
    resource.custom === undefined
      ? applyDefaults(fromVersion(resource, withSkeleton(placed), current))
      : placed;
  return {
    object: whole,
    defaulted: whole,
    warnings: checked.warnings.length === 0 ? call.warnings : [...call.warnings, ...checked.warnings],
  };
}
