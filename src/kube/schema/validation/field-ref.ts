/** Models validation of the downward API: references to fields and resources of the Pod itself. */
import { lookupTable } from '../../../base/lookup.ts';
import { invalidValue, requiredValue, unsupportedValue, type FieldError } from '../../api/field-error.ts';
import { qualifiedNameErrors } from '../../notation/names.ts';
import type { JsonObject } from '../../json/value.ts';
import { validateName } from './primitives.ts';

/** All fields that can be named; where one stands allows some of them. */
const FIELD_PATHS: ReadonlySet<string> = new Set([
  'metadata.annotations',
  'metadata.labels',
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.restartPolicy',
  'spec.serviceAccountName',
  'spec.schedulerName',
  'status.phase',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
]);

/** `metadata.labels['app']` → its map and key. */
function subscript(path: string): { readonly map: string; readonly key: string } | undefined {
  const open = path.indexOf("['");
  return open > 0 && path.endsWith("']")
    ? { map: path.slice(0, open), key: path.slice(open + 2, -2) }
    : undefined;
}

export function validateFieldRef(
  ref: JsonObject,
  allowed: readonly string[],
  field: string,
  out: FieldError[],
): void {
  const path = String(ref['fieldPath'] ?? '');
  const at = `${field}.fieldPath`;
  const wrong = (why: string) => out.push(invalidValue(at, path, `error converting fieldPath: ${why}`));
  const keyed = subscript(path);
  if (path === '') out.push(requiredValue(at));
  else if ((ref['apiVersion'] ?? 'v1') !== 'v1')
    wrong(`unsupported pod version: ${String(ref['apiVersion'])}`);
  else if (keyed?.map === 'metadata.labels') validateName(keyed.key, field, qualifiedNameErrors, out);
  else if (keyed?.map === 'metadata.annotations')
    validateName(keyed.key.toLowerCase(), field, qualifiedNameErrors, out);
  else if (keyed !== undefined) wrong(`field label does not support subscript: ${path}`);
  else if (!FIELD_PATHS.has(path)) wrong(`field label not supported: ${path}`);
  else if (!allowed.includes(path)) out.push(unsupportedValue(at, path, allowed));
}

const RESOURCE_FIELDS = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
];
const CPU_DIVISORS = ['1m', '1'];
const DIVISORS = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];

const DIVIDED: Readonly<Record<string, string>> = lookupTable({
  cpu: 'cpu resource',
  memory: 'memory resource',
  'ephemeral-storage': 'local ephemeral storage resource',
});

/** `inVolume`: there the container has to be named, too. */
export function validateResourceFieldRef(
  ref: JsonObject,
  inVolume: boolean,
  field: string,
  out: FieldError[],
): void {
  const resource = String(ref['resource'] ?? '');
  const huge = /^(requests|limits)\.hugepages-/.test(resource);
  if (inVolume && !ref['containerName']) out.push(requiredValue(`${field}.containerName`));
  else if (resource === '') out.push(requiredValue(`${field}.resource`));
  else if (!RESOURCE_FIELDS.includes(resource) && !huge)
    out.push(unsupportedValue(`${field}.resource`, resource, RESOURCE_FIELDS));
  const name = resource.slice(resource.indexOf('.') + 1);
  const divisor = String(ref['divisor'] ?? '0');
  const what = huge ? 'hugepages resource' : DIVIDED[name];
  if (divisor === '0' || what === undefined) return;
  const known = name === 'cpu' ? CPU_DIVISORS : DIVISORS;
  if (!known.includes(divisor))
    out.push(
      invalidValue(
        `${field}.divisor`,
        resource,
        `only divisor's values ${name === 'cpu' ? '1m and 1' : DIVISORS.join(', ')} are supported with the ${what}`,
      ),
    );
}
