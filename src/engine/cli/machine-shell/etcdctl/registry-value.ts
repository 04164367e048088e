/**
 * What somebody writes below /registry/, past kube-apiserver. The real one would choke on a value that it cannot decode, and its controllers on one that breaks their rules;
 * the model does not follow that, so such values are refused.
 */
import { applyDefaults } from '../../../../kube/schema/defaults/defaults.ts';
import { fieldErrorText } from '../../../../kube/api/field-error.ts';
import { etcdKeyOf, kindOf } from '../../../../kube/kinds/kinds.ts';
import { schemaOfKind } from '../../../../kube/kinds/schema.ts';
import { decodeReport } from '../../../../kube/schema/validation/decode.ts';
import { decodedObject } from '../../../../kube/schema/validation/decoded.ts';
import { validateCreate } from '../../../../kube/schema/validation/validation.ts';
import { isObject, type JsonObject, type KubeObject } from '../../../../kube/json/value.ts';

const REGISTRY = '/registry/';

function readObject(text: string): JsonObject | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** The object that a text means at a key, or why kube-apiserver could not live with it. */
function objectAt(key: string, text: string): KubeObject | string {
  const read = readObject(text);
  const { apiVersion, kind, metadata } = read ?? {};
  if (read === undefined || typeof apiVersion !== 'string' || typeof kind !== 'string' || !isObject(metadata))
    return 'it is no object of Kubernetes in JSON';
  const resource = kindOf(apiVersion, kind);
  const schema = schemaOfKind(apiVersion, kind);
  if (resource === undefined || schema === undefined) return `there is no kind ${kind} in ${apiVersion}`;
  const { error } = decodeReport(read, apiVersion, kind);
  if (error !== undefined) return error;
  if (schema.fields.has('spec') && !isObject(read['spec'])) return 'spec is missing';
  const object = applyDefaults(decodedObject(read, schema) as unknown as KubeObject);
  const { namespace = '', name = '' } = object.metadata;
  if (etcdKeyOf(resource, namespace, name) !== key)
    return `its key is ${etcdKeyOf(resource, namespace, name)}`;
  const [first] = validateCreate(object);
  return first === undefined ? object : fieldErrorText(first);
}

/** The value as the store keeps it: text, and below /registry/ the object that it means. An error says why there is none. */
export function registryValue(
  key: string,
  text: string,
): { readonly value: unknown } | { readonly error: string } {
  if (!key.startsWith(REGISTRY)) return { value: text };
  const value = objectAt(key, text);
  return typeof value === 'string'
    ? { error: `kube-apiserver could not read this value: ${value}` }
    : { value };
}
