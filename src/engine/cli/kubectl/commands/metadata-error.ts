import { lookupTable } from '../../../../base/lookup.ts';
import { isObject, type JsonObject } from '../../../../kube/json/value.ts';

const MAPS = ['annotations', 'labels'];
const TEXTS: Readonly<Record<string, string>> = lookupTable({
  generateName: 'string',
  name: 'string',
  namespace: 'string',
  resourceVersion: 'string',
  uid: 'types.UID',
});

function jsonType(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

function fieldError(key: string, value: unknown): string | undefined {
  const wrong = (type: string, what: unknown) =>
    `json: cannot unmarshal ${jsonType(what)} into Go struct field ObjectMeta.metadata.${key} of type ${type}`;
  if (value === null || value === undefined) return undefined;
  const type = TEXTS[key];
  if (type !== undefined) return typeof value === 'string' ? undefined : wrong(type, value);
  if (!MAPS.includes(key)) return undefined;
  if (!isObject(value)) return wrong('map[string]string', value);
  const odd = Object.values(value).find((one) => one !== null && typeof one !== 'string');
  return odd === undefined ? undefined : wrong('string', odd);
}

/** What kubectl's reader says of metadata whose values have the wrong type: it reads that part itself. Models unstructured's detectKind and decode. */
export function metadataError(object: JsonObject): string | undefined {
  const metadata = object['metadata'];
  if (metadata === undefined || metadata === null) return undefined;
  if (!isObject(metadata))
    return `json: cannot unmarshal ${jsonType(metadata)} into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta`;
  for (const key of Object.keys(metadata).sort()) {
    const error = fieldError(key, metadata[key]);
    if (error !== undefined) return error;
  }
  return undefined;
}
