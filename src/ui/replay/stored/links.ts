/** What a record refers to or selects, and what refers to or selects it. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { isObject, type KubeObject, type LabelSelector } from '../../../kube/json/value.ts';
import { formatLabelSelector, matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import { fieldsAt, stringIn } from '../../../kube/relations/fields.ts';
import { type KeyedObject, resourceOfKey } from '../../../kube/relations/object-index.ts';
import { referencesOf } from '../../../kube/relations/references.ts';
import type { Relation } from '../../../kube/relations/relation.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import {
  allOf,
  type Cited,
  deleted,
  type Evidence,
  type InferenceRule,
  inferred,
  stored,
} from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { TextCode } from '../../kit/catalog.ts';
import type { Translate } from '../../kit/i18n.ts';
import { TONES } from '../../shapes/basics.ts';
import { spelledOut } from '../../story/poses/summaries.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import type { Card } from './cards.ts';
import { labelChangesOf, type Line, linesOfObject, linesOfWrite } from './lines.ts';

export interface Link {
  readonly label: string;
  readonly card: Card;
  /** It does not hold: `cut` by design or by a deletion, and `broken` by mistake. */
  readonly state?: 'cut' | 'broken' | undefined;
  /** No field makes this link. It shows what will pass here, or what could refer to the record. */
  readonly rule?: InferenceRule | undefined;
  /** Further away from the subject. */
  readonly next?: readonly Link[];
}

export interface CitedLink extends Link, Cited {
  readonly next: readonly CitedLink[];
}

/** Names the written records that a picture leaves out. */
export interface Others extends Cited {
  readonly text: string;
}

export interface Scene {
  readonly cluster: Snapshot;
  /** One for each record, from its first version to its last. */
  readonly writes: readonly Write[];
  /** The keys in the command's label selector. */
  readonly chosen: readonly string[];
  readonly t: Translate;
}

type Suffix<Prefix extends string, Code = TextCode> = Code extends `replay.stored.${Prefix}.${infer Name}`
  ? Name
  : never;

const isBinding = ({ kind }: KubeObject): boolean => /^(?:Cluster)?RoleBinding$/.test(kind);
const isRole = ({ kind }: KubeObject): boolean => /^(?:Cluster)?Role$/.test(kind);

export const at = (object: KubeObject, path: string) => fieldsAt({ path: '', value: object }, path);

export const labelled = (name: Suffix<'link'>, { t }: Scene): string => t(`replay.stored.link.${name}`);

function linesOf({ key, object }: KeyedObject, { writes, chosen, t }: Scene): readonly Line[] {
  const write = writes.find((one) => one.key === key);
  const status = objectStatus(object)?.word;
  if (!write && !isRole(object)) return status ? [{ name: 'status', value: status }] : [];
  return (write ? linesOfWrite(write, chosen, t) : linesOfObject(object, t)).map((line) => {
    const [name, value] = spelledOut(object, [line.name, line.value], t);
    return { ...line, name, value };
  });
}

/** The version that the command has written, or else the entry's own. */
export function versionOf({ key, object }: KeyedObject, { writes }: Scene): Evidence {
  const write = writes.find((one) => one.key === key);
  if (!write) return stored(key, object);
  return (write.after ? stored : deleted)(key, write.object);
}

/** A link rests on the objects at its two ends. `near` are those at the subject's end. */
export function citedLinks(links: readonly Link[], near: readonly Evidence[]): readonly CitedLink[] {
  return links.map((link) => {
    const { card, rule, next = [] } = link;
    const ends = [...new Set([...near, ...card.sources])] as [Evidence, ...Evidence[]];
    return {
      ...link,
      evidence: rule ? inferred(rule, ends) : allOf(...ends),
      next: citedLinks(next, card.sources.length > 0 ? card.sources : near),
    };
  });
}

/** Records of one kind, with the lines that they all have. */
export function cardOf(entries: readonly KeyedObject[], scene: Scene): Card {
  const { cluster, writes, t } = scene;
  const { key, object } = entries[0] as KeyedObject;
  const write = writes.find((one) => one.key === key);
  const { namespace } = object.metadata;
  const namespaces = new Set(writes.flatMap((one) => one.object.metadata.namespace ?? []));
  // A heading may have no room for the namespace, which is all that tells two namesakes apart.
  const namespaceLines = ({ object: { metadata } }: KeyedObject) =>
    write && namespaces.size > 1 && metadata.namespace
      ? [{ name: 'namespace', value: metadata.namespace }]
      : [];
  const [own = [], ...others] = entries.map((entry) => [...namespaceLines(entry), ...linesOf(entry, scene)]);
  const isGone = write !== undefined && !write.after;
  return {
    key,
    kind: object.kind,
    names: entries.map((entry) => entry.object.metadata.name ?? ''),
    sources: entries.map((entry) => versionOf(entry, scene)),
    colour: cluster.colourOf(object),
    colours: entries.map((entry) => cluster.colourOf(entry.object)),
    look: isGone ? 'gone' : write ? 'subject' : 'context',
    lines: own.filter(({ name, value }) =>
      others.every((lines) => lines.some((one) => one.name === name && one.value === value)),
    ),
    ...(isGone && { note: t('stage.gone') }),
    ...(write &&
      namespace !== undefined &&
      namespaces.size === 1 && { scope: t('replay.stored.namespace', { namespace }) }),
  };
}

/** Also finds what the command has deleted. */
export function entriesOf(keys: readonly string[], { cluster, writes }: Scene): readonly KeyedObject[] {
  return [...new Set(keys)].flatMap((key) => {
    const object = cluster.index.get(key) ?? writes.find((write) => write.key === key)?.object;
    return object ? { key, object } : [];
  });
}

export const plainCard = (
  look: Card['look'],
  kind: string,
  name: string,
  sources: readonly Evidence[],
): Card => ({
  kind,
  names: [name],
  sources,
  colour: look === 'missing' ? TONES.bad : TONES.plain,
  look,
  lines: [],
});

/** The other links to something absent are fields of the record, such as a selector that matches nothing. */
const RULES: Readonly<Partial<Record<Suffix<'none'>, InferenceRule>>> = {
  any: 'reader',
  newPods: 'reader',
  inNamespace: 'reader',
  requests: 'reader',
  rules: 'illustration',
  user: 'illustration',
  binding: 'illustration',
  subject: 'illustration',
  subjects: 'illustration',
  selector: 'illustration',
};

/** A link to the place of something that does not exist. */
export const absent = (label: string, kind: string, name: Suffix<'none'>, { t }: Scene, n = 1): Link => ({
  label,
  card: plainCard('absent', '', t(`replay.stored.none.${name}`, { kind, n }), []),
  rule: RULES[name],
});

/** References that the cluster's relations leave out, because they cannot break a running app. */
function furtherEdgesOf({ key, object }: KeyedObject): readonly Relation[] {
  const edge = (resource: string, name: string | undefined, field: string): Relation[] =>
    name === undefined ? [] : [{ type: 'references', from: key, to: `${resource}/${name}`, field }];
  const { namespace } = object.metadata;
  if (object.kind === 'ServiceAccount')
    return at(object, 'imagePullSecrets[]').flatMap((one) =>
      edge(`secrets/${namespace}`, stringIn(one, 'name'), 'imagePullSecrets'),
    );
  const [spec] = object.kind === 'Pod' ? at(object, 'spec') : [];
  return [
    ...edge('priorityclasses.scheduling.k8s.io', stringIn(spec, 'priorityClassName'), 'priorityClassName'),
    ...edge(`serviceaccounts/${namespace}`, stringIn(spec, 'serviceAccountName'), 'serviceAccountName'),
  ];
}

function labelOf({ type, label, field }: Pick<Relation, 'type' | 'label' | 'field'>, scene: Scene): string {
  if (type === 'selects') return [labelled('selects', scene), label].filter(Boolean).join(' ');
  if (label === 'token') return labelled('tokenFor', scene);
  if (label === 'roleRef') return labelled('grants', scene);
  if (field.endsWith('serviceAccountName')) return labelled('runsAs', scene);
  return label ?? field.split('.').at(-1) ?? '';
}

function missingCard({ to, broken }: Relation, scene: Scene): Card {
  if (to === '') return absent('', 'Pod', 'match', scene).card;
  const kind = broken?.reason === 'not-found' ? broken.kind : 'Secret';
  return {
    ...plainCard('missing', kind, to.split('/').at(-1) ?? '', [scene.cluster.evidenceOf(to)]),
    note: scene.t('replay.stored.missing'),
  };
}

/** An Ingress's link names the host too. */
function routeOf({ object }: KeyedObject, edge: Relation): Relation {
  const rule = at(object, 'spec.rules[]').find(({ path }) => edge.field.startsWith(path));
  return rule ? { ...edge, label: `${stringIn(rule, 'host') ?? '*'}${edge.label}` } : edge;
}

export function targetsOf(entry: KeyedObject, scene: Scene, depth = 2): readonly Link[] {
  const { cluster, t } = scene;
  const edges = [
    ...relationsFromObject(cluster.index, entry).filter(({ label }) => label !== 'subject'),
    ...(entry.object.kind === 'Pod' ? [] : furtherEdgesOf(entry)),
  ]
    .map((edge) => (entry.object.kind === 'Ingress' ? routeOf(entry, edge) : edge))
    // A class says who handles the object, which matters less than where it leads.
    .toSorted((a, b) => Number(a.field.endsWith('ClassName')) - Number(b.field.endsWith('ClassName')));
  const groups = groupBy(edges, ({ type, to }) => (type === 'selects' ? resourceOfKey(to) : to));
  return [...groups.values()].map((group): Link => {
    const edge = group[0] as Relation;
    const isOver = edge.type === 'selects' && !cluster.index.get(entry.key);
    const label = isOver
      ? labelled('noLonger', scene)
      : [...new Set(group.map((one) => labelOf(one, scene)))].join(', ');
    const found = entriesOf(
      group.map(({ to }) => to),
      scene,
    );
    const [first] = found;
    if (!first)
      return { label, card: missingCard(edge, scene), state: edge.to === '' ? undefined : 'broken' };
    const next = depth > 1 && edge.type !== 'selects' ? targetsOf(first, scene, depth - 1) : [];
    const { broken } = edge;
    const note = broken?.reason === 'no-port' && { note: t('replay.stored.noPort', { port: broken.port }) };
    return { label, card: { ...cardOf(found, scene), ...note }, next, state: note ? 'broken' : undefined };
  });
}

/** The users, groups and ServiceAccounts of a binding. */
export function subjectsOf(entry: KeyedObject, scene: Scene): readonly Link[] {
  const binding = entry.object;
  const kinds = groupBy(at(binding, 'subjects[]'), (one) => stringIn(one, 'kind') ?? '');
  return [...kinds].flatMap(([kind, all]): Link | readonly Link[] => {
    const names = all.map((one) => stringIn(one, 'name') ?? '');
    const label = labelled('boundBy', scene);
    if (kind !== 'ServiceAccount')
      return {
        label,
        card: {
          ...plainCard('outside', kind, '', [versionOf(entry, scene)]),
          names,
          note: scene.t('replay.stored.unstored'),
        },
      };
    const keys = all.map(
      (one, i) => `serviceaccounts/${stringIn(one, 'namespace') ?? binding.metadata.namespace}/${names[i]}`,
    );
    const found = entriesOf(keys, scene);
    const lost = names.filter((_, i) => found.every(({ key }) => key !== keys[i]));
    const sources = keys
      .filter((key) => found.every((one) => one.key !== key))
      .map((key) => scene.cluster.evidenceOf(key));
    const card = {
      ...plainCard('missing', kind, '', sources),
      names: lost,
      note: scene.t('replay.stored.missing'),
    };
    return [
      ...(found.length > 0 ? [{ label, card: { ...cardOf(found, scene), lines: [] } }] : []),
      ...(lost.length > 0 ? [{ label, card, state: 'broken' } as const] : []),
    ];
  });
}

/** A workload is left out if its Pods are there, and so is a ReplicaSet of a Deployment. */
function withoutOwners<One extends KeyedObject>(all: readonly One[], cluster: Snapshot): readonly One[] {
  const pods = all.filter(({ object }) => object.kind === 'Pod');
  const owners = new Set(pods.flatMap(({ object }) => cluster.ownersOf(object).map(({ key }) => key)));
  return all.filter(
    ({ key, object }) => !owners.has(key) && (object.kind === 'Pod' || !cluster.ownerOf(object)),
  );
}

export function referrersOf(keys: readonly string[], scene: Scene): readonly Link[] {
  const { cluster, writes } = scene;
  const found = [...cluster.index.all, ...writes.filter(({ after }) => !after)].flatMap((entry) => {
    const named = referencesOf(entry).map(({ resource, namespace, name, label, field }) => ({
      type: 'references' as const,
      to: [resource, namespace, name].filter(Boolean).join('/'),
      label: label === 'subject' ? labelled('boundBy', scene) : label,
      field,
    }));
    const edges = [...named, ...furtherEdgesOf(entry)].filter(({ to }) => keys.includes(to));
    const label = [...new Set(edges.map((edge) => labelOf(edge as Relation, scene)))].join(', ');
    return edges.length > 0 ? { key: entry.key, object: entry.object, label } : [];
  });
  const groups = groupBy(withoutOwners(found, cluster), ({ key, object, label }) =>
    isBinding(object) ? key : `${object.kind} ${label}`,
  );
  return [...groups.values()].map((group) => {
    const { key, object, label } = group[0] as (typeof found)[number];
    const card = cardOf(group, scene);
    // Its links already say what a binding contains.
    return isBinding(object)
      ? { label, card: { ...card, lines: [] }, next: subjectsOf({ key, object }, scene) }
      : { label, card };
  });
}

/** The fields that select objects of a kind. */
const SELECTORS: readonly (readonly [kind: string, field: RegExp])[] = [
  ['Pod', /^(?:selector|podSelector|labelSelector)$/],
  ['Namespace', /^namespaceSelector$/],
];

function selectorsIn(value: unknown, field: RegExp, name = ''): readonly LabelSelector[] {
  if (Array.isArray(value)) return value.flatMap((item) => selectorsIn(item, field, name));
  if (!isObject(value)) return [];
  if (!field.test(name)) return Object.entries(value).flatMap(([key, one]) => selectorsIn(one, field, key));
  const { matchLabels, matchExpressions = [] } = value;
  const isPlain = matchLabels === undefined && value['matchExpressions'] === undefined;
  const labels = isPlain ? value : (matchLabels ?? {});
  const isValid =
    isObject(labels) &&
    Object.values(labels).every((one) => typeof one === 'string') &&
    Array.isArray(matchExpressions) &&
    matchExpressions.every((one) => isObject(one) && Array.isArray(one['values'] ?? []));
  return isValid ? [{ matchLabels: labels, matchExpressions } as LabelSelector] : [];
}

const keysIn = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector): readonly string[] => [
  ...Object.keys(matchLabels),
  ...matchExpressions.map(({ key }) => key),
];

/** The selectors that use a changed label, and then those of the user's that match as before. */
export function selectorsOf(write: Write, scene: Scene): readonly (Link & { readonly isAbout: boolean })[] {
  const { object, before } = write;
  const [, field] = SELECTORS.find(([kind]) => kind === object.kind) ?? [];
  if (!field) return [];
  const changed = new Set(labelChangesOf(write).map(({ name }) => name));
  const { namespace } = object.metadata;
  const found = scene.cluster.index.all
    .filter(({ object: one }) => namespace === undefined || one.metadata.namespace === namespace)
    .filter(({ object: one }) => !one.metadata.ownerReferences && one.kind !== 'CustomResourceDefinition')
    .flatMap((entry) =>
      selectorsIn([entry.object['spec'], entry.object['webhooks']], field).flatMap((selector) => {
        const [was, is] = [before, object].map((one) => matchesLabelSelector(selector, one?.metadata.labels));
        const isAbout = keysIn(selector).some((key) => changed.has(key));
        const isShown = isAbout || (is && keysIn(selector).length > 0 && !isSystemObject(entry.object));
        const name = is ? (was ? 'still' : 'now') : was ? 'noLonger' : 'not';
        return isShown
          ? { ...entry, selector, isAbout, name, rank: Number(was === is) + Number(!isAbout) }
          : [];
      }),
    );
  return [...groupBy(found, ({ key }) => key).values()]
    .map((all) => all.toSorted((a, b) => a.rank - b.rank)[0] as (typeof found)[number])
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ selector, name, isAbout, ...entry }) => ({
      isAbout,
      label: labelled(name as 'now', scene),
      state: name === 'now' || name === 'still' ? undefined : 'cut',
      card: {
        ...cardOf([entry], scene),
        lines: [{ name: 'selector', value: formatLabelSelector(selector).replaceAll(',', ', ') }],
      },
    }));
}
