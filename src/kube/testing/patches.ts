/** Adapter of JSON patch, merge patch, strategic merge patch, and the patches that kubectl computes. */
import { schemaOfKind } from '../kinds/schema.ts';
import { jsonPatch, jsonPatchShapeError, type JsonPatchOperation } from '../patch/json-patch.ts';
import { mergePatch } from '../patch/merge-patch.ts';
import { PatchError } from '../patch/patch-meta.ts';
import { strategicMergePatch } from '../patch/strategic-merge-patch.ts';
import { createThreeWayPatch, createTwoWayPatch } from '../patch/three-way.ts';
import type { JsonObject } from '../json/value.ts';
import { differing } from './vectors.ts';

interface PatchCase {
  readonly op: string;
  readonly kind: string;
  readonly object: JsonObject;
  readonly patch: JsonObject;
  readonly patchText: string;
  readonly original: JsonObject;
  readonly modified: JsonObject;
  readonly current: JsonObject;
}

function answerJson(input: PatchCase): object {
  let body: unknown;
  try {
    body = JSON.parse(input.patchText);
  } catch {
    return { decodeError: 'unexpected end of JSON input' };
  }
  const decodeError = jsonPatchShapeError(body);
  return decodeError === undefined
    ? { object: jsonPatch(input.object, body as JsonPatchOperation[] | null) }
    : { decodeError };
}

function answerMerge(input: PatchCase): object {
  try {
    const patch: unknown = JSON.parse(input.patchText);
    return typeof patch === 'object' && patch !== null
      ? { object: mergePatch(input.object, patch) }
      : { error: 'Invalid JSON Patch' };
  } catch {
    return { error: 'Invalid JSON Patch' };
  }
}

const VERSIONS: Readonly<Record<string, string>> = {
  Deployment: 'apps/v1',
  ReplicaSet: 'apps/v1',
  StatefulSet: 'apps/v1',
  DaemonSet: 'apps/v1',
  Job: 'batch/v1',
  CronJob: 'batch/v1',
  Ingress: 'networking.k8s.io/v1',
  NetworkPolicy: 'networking.k8s.io/v1',
};

function answerStrategic(input: PatchCase): object {
  const schema = schemaOfKind(VERSIONS[input.kind] ?? 'v1', input.kind);
  if (input.op === 'strategic') return { object: strategicMergePatch(input.object, input.patch, schema) };
  const patch =
    input.op === 'createTwoWay'
      ? createTwoWayPatch(input.original, input.modified, schema)
      : createThreeWayPatch(input.original, input.modified, input.current, schema);
  return input.op === 'createTwoWay'
    ? { patch }
    : { patch, applied: { object: strategicMergePatch(input.current, patch, schema) } };
}

function answer(input: PatchCase): object {
  try {
    if (input.op === 'json') return answerJson(input);
    return input.op === 'merge' ? answerMerge(input) : answerStrategic(input);
  } catch (error) {
    if (error instanceof PatchError) return { error: error.message };
    throw error;
  }
}

/** The status that the API server gives a failed JSON patch is the apiserver's to know. */
export function patch(input: PatchCase, out: object): unknown {
  return differing(answer(input), out, ['httpStatus']);
}
