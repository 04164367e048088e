/** What a card says equals the version of the object that it cites. */
import type { StoredObject } from '../../../src/protocol/evidence.ts';
import type { ApiObject } from './history.ts';
import type { Item, Problem } from './input.ts';
import { type Check, type CitedItem, isCard, occursIn, type Picture, textOf } from './picture.ts';

export type Leaf = readonly [path: readonly string[], value: string];

export function fieldsOf(value: unknown, path: readonly string[] = []): readonly Leaf[] {
  if (typeof value !== 'object' || value === null) return [[path, String(value)]];
  return Object.entries(value).flatMap(([key, inner]) =>
    fieldsOf(inner, Array.isArray(value) ? path : [...path, key]),
  );
}

/** Fields that a card shows under their own name, wherever they are in the object. */
const LABELLED =
  /^(?:replicas|nodeName|clusterIP|podIP|image|type|phase|schedule|restartCount|externalName)$/;
const POD_STATUS =
  /^(?:Pending|Running|Succeeded|Completed|Failed|Error|Terminating|OOMKilled|Evicted|ContainerCreating|\w+BackOff|ErrImage\w+|CreateContainer\w+)$/;
const ADDRESS = /^\d+\.\d+\.\d+\.\d+/;

/** The words that kubectl may print for a Pod, or that its status has. */
function statusesOf(pod: ApiObject, fields: readonly Leaf[]): readonly string[] {
  const own = fields.filter(([path]) => path[0] === 'status' && /^(?:reason|phase)$/.test(path.at(-1) ?? ''));
  return [
    ...own.map(([, value]) => value),
    ...(pod.metadata.deletionTimestamp ? ['Terminating'] : []),
    ...(fields.some(([, value]) => value === 'DisruptionTarget') ? ['Evicted'] : []),
    ...(pod.status?.phase === 'Succeeded' ? ['Completed'] : []),
  ];
}

/** The texts to the right of a label on its line, up to the next label. An old value comes before the current one. */
function valueAfter(label: Item, texts: readonly Item[]): string | undefined {
  const middle = label.rect.y + label.rect.height / 2;
  const inLine = texts.filter(
    ({ rect }) => rect.x > label.rect.x && Math.abs(rect.y + rect.height / 2 - middle) < 4,
  );
  const next = inLine.findIndex((item) => LABELLED.test(textOf(item)));
  const value = inLine
    .slice(0, next < 0 ? undefined : next)
    .findLast(({ paint }) => paint?.isMono && !paint.isStruck);
  return value && textOf(value);
}

function labelledProblems(texts: readonly Item[], fields: readonly Leaf[]): readonly string[] {
  return texts.flatMap((label) => {
    const name = textOf(label);
    const drawn = LABELLED.test(name) ? valueAfter(label, texts) : undefined;
    // A question hides the value.
    if (drawn === undefined || drawn === '?') return [];
    const own = fields.filter(
      ([path]) => path.at(-1) === name && (name !== 'replicas' || path[0] === 'spec'),
    );
    const values = own.map(([, value]) => value);
    const isEqual = (value: string) => (/^\d+$/.test(drawn) ? value === drawn : occursIn(drawn, value));
    const total =
      name === 'restartCount' && values.reduce((sum, value) => sum + Number(value), 0) === Number(drawn);
    return total || values.length === 0 || values.some(isEqual)
      ? []
      : [`it shows ${name} ${drawn}, but the object has ${values.join(', ')}`];
  });
}

function wordProblems(
  texts: readonly Item[],
  object: ApiObject,
  fields: readonly Leaf[],
  picture: Picture,
): readonly string[] {
  const { kinds } = picture.history;
  const words = texts.filter(({ paint }) => !paint?.isStruck).map(textOf);
  // A card without a name in code font has a title, such as "Ingress controller", and no kind.
  const [first = ''] = texts.some(({ paint }) => paint?.isMono) ? words : [];
  const statuses = object.kind === 'Pod' ? statusesOf(object, fields) : undefined;
  const isOwn = (text: string) => fields.some(([, value]) => occursIn(text, value));
  return [
    ...(kinds.has(first) && first !== object.kind
      ? [`it says ${first}, but the object is a ${object.kind}`]
      : []),
    ...words
      .filter((word) => statuses && POD_STATUS.test(word) && !statuses.includes(word))
      .map((word) => `it says ${word}, but the Pod has ${statuses?.join(', ')}`),
    ...words
      .filter((word) => statuses && picture.history.versionsOf(`nodes/${word}`).length > 0)
      .filter((word) => !fields.some(([, value]) => value === word))
      .map((word) => `it shows ${word}, but its node is ${object.spec?.nodeName ?? 'unset'}`),
    ...words
      .flatMap((word) => ADDRESS.exec(word)?.[0] ?? [])
      .filter((address) => !isOwn(address))
      .map((address) => `the object does not have the address ${address}`),
  ];
}

/** The whole name, of which the middle may be left out. */
function isNameOf({ metadata: { name = '' } }: ApiObject, text: string): boolean {
  const [start = '', end] = text.split('…');
  return end === undefined ? text === name : name.startsWith(start) && name.endsWith(end);
}

/** Unless the card has the object's name, its first text in code font names its app or its owner. */
function nameProblems(texts: readonly Item[], object: ApiObject, fields: readonly Leaf[]): readonly string[] {
  const codes = texts.filter(({ paint }) => paint?.isMono).map(textOf);
  if (codes.some((text) => isNameOf(object, text))) return [];
  // A generated name may be shortened to its suffix.
  if (codes.some((text) => text.length === 5 && object.metadata.name?.endsWith(`-${text}`))) return [];
  const [name = ''] = codes;
  // A remark such as "not deleted" may come before the name, and the user's code is drawn as a file.
  const words = codes
    .slice(0, name.includes(' ') ? 2 : 1)
    .flatMap((text) => text.replaceAll(/\.js$|"/g, '').split(/[\s/]+/))
    .filter((word) => !/^(?:×\d+|Pod|[A-Z][a-z]?)$/.test(word));
  const isOwn = (word: string) => fields.some(([path, value]) => occursIn(word, `${path.at(-1)}=${value}`));
  return words.length === 0 || words.some(isOwn) ? [] : [`the object has no "${name}"`];
}

function placeProblems(
  card: CitedItem,
  cited: StoredObject,
  object: ApiObject,
  picture: Picture,
): readonly string[] {
  const node = picture
    .ancestorsOf(card)
    .map(({ id, target }) =>
      target?.id.startsWith('nodes/') ? target.id.slice('nodes/'.length) : /^node:(\S+)$/.exec(id)?.[1],
    )
    .find(Boolean);
  const isElsewhere = object.kind === 'Pod' && node !== undefined && node !== object.spec?.nodeName;
  const isHatched = card.paint?.hatch !== undefined && !object.metadata.deletionTimestamp && !cited.isDeleted;
  return [
    ...(isElsewhere ? [`it is drawn on ${node}, but its node is ${object.spec?.nodeName ?? 'unset'}`] : []),
    ...(isHatched ? ['it is drawn as terminating, but has no deletionTimestamp'] : []),
  ];
}

function cardProblems(card: CitedItem, picture: Picture): readonly string[] {
  const { evidence, target } = card;
  const object = evidence.kind === 'object' ? picture.history.version(evidence)?.object : undefined;
  if (evidence.kind !== 'object' || object === undefined) return [];
  const fields = fieldsOf(object);
  const texts = picture.textsOf(card);
  const isOther = /^(?:record|pod)$/.test(target?.kind ?? '') && !target?.id.startsWith(evidence.key);
  return [
    ...(isOther ? [`it opens ${target?.id}, but cites ${evidence.key}`] : []),
    ...nameProblems(texts, object, fields),
    ...labelledProblems(texts, fields),
    ...wordProblems(texts, object, fields, picture),
    ...placeProblems(card, evidence, object, picture),
  ];
}

/** The addresses in a box that rests on a part's state. */
function stateProblems(item: CitedItem, picture: Picture): readonly string[] {
  const { evidence } = item;
  const addresses = picture.wordsOf(item).flatMap((word) => ADDRESS.exec(word)?.[0] ?? []);
  if (evidence.kind !== 'state' || addresses.length === 0) return [];
  const state = JSON.stringify(
    picture.history.record.viewStateAt(evidence.part, evidence.atUs ?? picture.frame.atUs) ?? '',
  );
  return addresses
    .filter((address) => !state.includes(address))
    .map((address) => `${evidence.part} does not have the address ${address}`);
}

export const checkValues: Check = (picture) =>
  picture.cited.flatMap((item) =>
    [...(isCard(item) ? cardProblems(item, picture) : []), ...stateProblems(item, picture)].map(
      (problem): Problem => [item.id, problem],
    ),
  );
