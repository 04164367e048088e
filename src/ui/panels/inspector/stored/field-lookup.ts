/** Finds the fields that a card's text stands for. Where several could be meant, it finds none. */
import { isObject, type KubeObject } from '../../../../kube/json/value.ts';
import type { Evidence } from '../../../../protocol/evidence.ts';
import { kindOfKey } from '../subject.ts';
import { childrenOf, type Field, fieldsOf } from '../versions/fields.ts';

const allFieldsOf = (object: KubeObject): readonly Field[] => [...fieldsOf(object).values()];

/** A picture's paths number the items of a list, and the panel's paths name them. */
function leafAt(field: Field, own: string, wanted: string): Field | undefined {
  if (own === wanted) return field;
  if (!wanted.startsWith(own)) return undefined;
  const pathOf = ({ key }: Field, i: number) =>
    Array.isArray(field.value) ? `${own}[${i}]` : own === '' ? key : `${own}.${key}`;
  return childrenOf(field)
    .map((child, i) => leafAt(child, pathOf(child, i), wanted))
    .find((found) => found !== undefined && childrenOf(found).length === 0);
}

/** A card may leave out the middle of a value, or an image's registry. */
function shows(text: string, { value, key }: Field): boolean {
  const whole = String(value);
  const [start = '', end] = text.split('…');
  if (end !== undefined) return text.length > 2 && whole.startsWith(start.trim()) && whole.endsWith(end);
  return whole === text || (key === 'image' && whole.endsWith(`/${text}`));
}

/** The status repeats many values of the spec. */
function onlyOne(fields: readonly Field[], text: string): readonly Field[] {
  const desired = fields.filter(({ path }) => !path.startsWith('status.'));
  const meant = (desired.length > 0 ? desired : fields).filter((field) => shows(text, field));
  return meant.length === 1 ? meant : [];
}

/** The names on cards that are not the key of their field. */
const PATHS: Readonly<Record<string, RegExp>> = {
  status: /^status\.(?:phase|reason|\w+Statuses\[[^\]]*\]\.state\.\w+\.reason)$/,
  Ready: /^status\.conditions\[Ready\]\.status$/,
  image: /^spec\.(?:.*\.)?containers\[[^\]]*\]\.image$/,
};

/** The fields with this name that have the value which `text` shows. */
export function fieldsNamed(object: KubeObject, name: string, text: string): readonly Field[] {
  const all = allFieldsOf(object);
  if (name === 'status' && text === 'Terminating')
    return all.filter(({ path }) => path === 'metadata.deletionTimestamp');
  if (name === 'ready')
    return all.filter(({ path, value }) => path === 'status.readyReplicas' && text.startsWith(`${value}/`));
  const pattern = Object.hasOwn(PATHS, name) ? PATHS[name] : undefined;
  const known = all.filter((field) => pattern?.test(field.path) && shows(text, field));
  // A card has the first container's image.
  if (known.length > 0) return known.slice(0, 1);
  const map = { selector: 'spec.selector.', label: 'metadata.labels.', labels: 'metadata.labels.' }[name];
  const pairs = text.split(',');
  if (typeof map === 'string')
    return all.filter(({ path, key, value }) => path.startsWith(map) && pairs.includes(`${key}=${value}`));
  return onlyOne(
    all.filter(({ path }) => `.${path}`.endsWith(`.${name}`)),
    text,
  );
}

/** `declared` is an `Item.field`. */
export function declaredFields(object: KubeObject, declared: string, text: string): readonly Field[] {
  const field = fieldsOf(object).get(declared) ?? leafAt({ path: '', key: '', value: object }, '', declared);
  return field === undefined ? fieldsNamed(object, declared, text) : [field];
}

/** For a text without a name: the object's own name, or a value that only one field has. */
export function fieldsShownAs(object: KubeObject, text: string): readonly Field[] {
  const name = fieldsOf(object).get('metadata.name');
  const isSuffix = text.length >= 5 && String(name?.value).endsWith(`-${text}`);
  if (name !== undefined && (isSuffix || shows(text, name))) return [name];
  // A number may be a count of anything.
  if (text === object.kind || /^\d+$/.test(text)) return [];
  const equal = allFieldsOf(object).filter((field) => typeof field.value === 'string' && shows(text, field));
  return new Set(equal.map(({ key }) => key)).size === 1 ? onlyOne(equal, text) : [];
}

const REFERENCE_NAMES: Readonly<Record<string, string>> = {
  PersistentVolumeClaim: 'claim',
  PersistentVolume: 'volume',
};

function referencesUnder(field: Field, kind: string, name: string): readonly Field[] {
  const word = (REFERENCE_NAMES[kind] ?? kind).toLowerCase();
  const endings = ['name', '.name', 'ref.name', 'keyref.name'].map((ending) => `.${word}${ending}`);
  const hasKind = isObject(field.value) && field.value['kind'] === kind;
  return childrenOf(field).flatMap((child) => {
    if (child.value !== name) return referencesUnder(child, kind, name);
    const path = `.${child.path.toLowerCase()}`;
    return (hasKind && child.key === 'name') || endings.some((ending) => path.endsWith(ending))
      ? [child]
      : [];
  });
}

/** The fields by which an object names its owner, its node or another object. */
export function referencesTo(object: KubeObject, other: Evidence): readonly Field[] {
  if (other.kind !== 'object' && other.kind !== 'absent') return [];
  const name = other.key.split('/').at(-1) ?? '';
  return referencesUnder({ path: '', key: '', value: object }, kindOfKey(other.key), name);
}
