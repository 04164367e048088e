/** The field that the diagnosis blames, as its record's card shows it. */
import type { RootCause } from '../../../diagnosis/chain.ts';
import { isObject } from '../../../kube/json/value.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Field } from '../../shapes/poses/pose.ts';

export interface Culprit extends KeyedObject {
  readonly field: Field;
}

const VALUE_LETTERS_MAX = 40;
/** These say nothing without their parent's name. */
const GENERIC = /^(?:cpu|memory|name|key|path|port|value)$/;
/** The diagnosis quotes what these lists lack, such as a variable's name, and not what they hold. */
const INCOMPLETE_LISTS: ReadonlySet<string> = new Set(['env', 'envFrom', 'volumeMounts']);

const innerOf = (value: unknown, key: string): unknown =>
  (isObject(value) || Array.isArray(value)) && Object.hasOwn(value, key)
    ? (value as Readonly<Record<string, unknown>>)[key]
    : undefined;

/** Undefined if it names no field of a stored record, or a value that it does not quote, such as a Secret's. */
export function culpritOf(
  { subject: key, field: path = '', value }: RootCause,
  { cluster, t }: Readonly<{ cluster: Snapshot; t: Translate }>,
): Culprit | undefined {
  const object = cluster.index.get(key);
  if (object === undefined || !/^spec(?:\.\w+|\[\d+\])+$/.test(path)) return undefined;
  const keys = path.match(/\w+/g) ?? [];
  const names = keys.filter((one) => /\D/.test(one));
  const name = names.slice(GENERIC.test(names.at(-1) ?? '') ? -2 : -1).join('.');
  const showing = (shown: string): Culprit => ({
    key,
    object,
    field: { name, value: shown, look: 'stamp', tone: 'warning' },
  });
  if (keys.reduce<unknown>(innerOf, object) === undefined) return showing(t('replay.watch.unset'));
  // The diagnosis quotes the taint.
  if (name === 'tolerations') return showing(t('replay.noMatch'));
  return value && value.length <= VALUE_LETTERS_MAX && !INCOMPLETE_LISTS.has(name)
    ? showing(value)
    : undefined;
}
