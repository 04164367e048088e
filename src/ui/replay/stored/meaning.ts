/** What a stored record means now: its links to other objects, and who reads it. */
import { conditionsOfType, type SigningRequest } from '../../../kube/api/signing-request.ts';
import { fieldsAt, stringIn } from '../../../kube/relations/fields.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';

import {
  type Caption,
  countOf,
  fact,
  factsOf,
  phrasing,
  valuesOf,
  type Variables,
} from '../../../protocol/cited-text.ts';
import { type Cited, type Evidence, stored } from '../../../protocol/evidence.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { IconName } from '../../shapes/icons.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { pluralOf } from '../outcome/result.ts';
import { isDown } from '../parts/places.ts';
import { caption, type Named } from '../parts/texts.ts';
import type { Card } from './cards.ts';
import { labelChangesOf } from './lines.ts';
import {
  at,
  cardOf,
  type CitedLink,
  citedLinks,
  type Link,
  referrersOf,
  type Scene,
  targetsOf,
  versionOf,
} from './links.ts';
import { deliveryOf, readerInferenceOf } from './reader-evidence.ts';
import { type Focus, SIDES } from './sides.ts';
import { isNodeTopic, isUndone, READERS, type Topic, topicOf, TOPICS } from './topics.ts';

export interface Reader extends Cited {
  readonly place: (typeof READERS)[keyof typeof READERS][0];
  readonly symbol: IconName;
  readonly name: string;
  readonly does: string;
  readonly isMissing: boolean;
  /** Undefined unless it has received the record. */
  readonly delivery: Evidence | undefined;
}

export interface Meaning extends Caption {
  readonly subject: Card;
  /** The arrows lead from left to right. */
  readonly left: readonly CitedLink[];
  readonly right: readonly CitedLink[];
  readonly reader: Reader | undefined;
}

/** Their links already show their values, apart from these. */
const LINKED = /^(?:binding|ingress|webhook|token)$/;
const TELLING = /^(?:failurePolicy|type|token)$/;

export function paramsOf(writes: readonly KeyedObject[], scene: Scene): Variables {
  const first = writes[0] as KeyedObject;
  const { kind, metadata } = first.object;
  const { name = '', namespace = '' } = metadata;
  return {
    n: countOf(writes.map((write) => versionOf(write, scene))),
    kinds: phrasing(pluralOf(writes.every(({ object }) => object.kind === kind) ? kind : undefined, scene.t)),
    ...factsOf({ kind, name, namespace }, versionOf(first, scene)),
  };
}

function detailsOf(write: Write, scene: Scene): Variables {
  const { key, before, object } = write;
  const changes = labelChangesOf(write);
  const label = changes.find(({ mark }) => mark === 'set') ?? changes[0];
  const added = label?.mark === 'set';
  const { namespace } = object.metadata;
  const scope = namespace
    ? scene.t('replay.stored.scope.one', { namespace })
    : scene.t('replay.stored.scope.all');
  const defined = stringIn(at(object, 'spec.names')[0], 'kind') ?? object.kind;
  const evidence = versionOf(write, scene);
  return {
    label: fact(
      label ? `${label.name}=${label.value}` : '',
      before && !added ? stored(key, before) : evidence,
    ),
    added,
    ...factsOf({ scope, defined }, evidence),
  };
}

const isReal = ({ card: { look } }: Link): boolean => look !== 'absent';

/** A referrer that the same command has deleted leaves nothing dangling. */
const remains = (link: Link): boolean => isReal(link) && link.card.look !== 'gone';

/** Records of these kinds do nothing until another refers to them. */
const PASSIVE = ['config', 'role', 'priority', 'storage'] as const;
const isPassive = (topic: Topic | undefined): topic is (typeof PASSIVE)[number] =>
  PASSIVE.some((one) => one === topic);

type Wording = readonly [what: Named<'what'>, why: Named<'why'>];

/** What a deleted record referred to, and is still there. */
const keptOf = (right: readonly Link[]): Card | undefined =>
  right.find((link) => remains(link) && link.card.look !== 'missing')?.card;

/** The first object on a card, as the variables `role` and `roleKind`. */
function namesOf(role: 'kept' | 'target', card: Card | undefined): Variables {
  const source = card?.sources[0];
  return source ? factsOf({ [role]: card.names[0] ?? '', [`${role}Kind`]: card.kind }, source) : {};
}

function wordingOfDeletion(topic: Topic | undefined, { left, right }: Focus): Wording {
  if (topic === undefined || topic === 'account' || isPassive(topic)) {
    const name = left.some(remains) ? 'stored.dangling' : keptOf(right) ? 'stored.left' : 'stored.unneeded';
    return [name, name];
  }
  if (topic === 'policy' || topic === 'budget') return ['stored.unselected', 'stored.gone'];
  return [topic === 'ingress' || topic === 'binding' ? `stored.${topic}.gone` : 'stored.gone', 'stored.gone'];
}

function configWhyOf({ before }: Write, left: readonly Link[]): Named<'why'> {
  if (left.some(({ label }) => /^(?:tls|imagePullSecrets)$/.test(label))) return 'stored.credentials';
  return before && left.some(({ card }) => card.kind === 'Pod') ? 'stored.edited' : 'stored.config';
}

const isPaused = ({ object }: Write): boolean => objectStatus(object)?.word === 'Paused';

function signingWordingOf({ write, right }: Focus): Wording {
  if (right.some(isReal)) return ['stored.issued', 'stored.signing'];
  const isDenied = conditionsOfType(write.object as SigningRequest, 'Denied').length > 0;
  return isDenied ? ['stored.denied', 'outcome.denied'] : ['stored.signing', 'stored.signing'];
}

/** The other types of a limit are Pod and Container. */
function limitsWhatOf({ scene }: Focus): Named<'what'> {
  const types = scene.writes
    .flatMap(({ after }) =>
      after?.kind === 'LimitRange' ? fieldsAt({ path: '', value: after }, 'spec.limits[]') : [],
    )
    .map((limit) => stringIn(limit, 'type'));
  const claims = types.filter((type) => type === 'PersistentVolumeClaim');
  if (claims.length === 0) return 'stored.limits';
  return claims.length === types.length ? 'stored.limits.claims' : 'stored.limits.both';
}

function wordingOf(topic: Topic | undefined, focus: Focus, hasMissing: boolean): Wording {
  const { write, left } = focus;
  if (!write.after) return wordingOfDeletion(topic, focus);
  if (topic === undefined) return ['stored.linked', 'stored.linked'];
  if (hasMissing) return ['stored.broken', topic === 'binding' ? 'stored.unchecked' : `stored.${topic}`];
  if (topic === 'limits') return [limitsWhatOf(focus), 'stored.limits'];
  if (topic === 'signing') return signingWordingOf(focus);
  if (isPassive(topic))
    return [
      left.some(remains) ? 'stored.used' : 'stored.unused',
      topic === 'config' ? configWhyOf(write, left) : `stored.${topic}`,
    ];
  if (topic === 'label') return [left.every(isReal) ? 'stored.selectors' : 'stored.label', `stored.${topic}`];
  if (topic === 'workload' && isPaused(write)) return ['stored.paused', 'stored.paused'];
  if (topic === 'binding' && !left.some(isReal)) return ['stored.unbound', 'stored.role'];
  return [`stored.${topic}`, `stored.${topic}`];
}

const isIneffective = ({ left, right }: Focus): boolean =>
  [left, right].some((links) => links.every(({ card }) => card.look === 'missing' || card.look === 'absent'));

/** Why nothing reads the record. */
function absenceOf(topic: Topic, { cluster }: Scene): 'uninstalled' | 'schedulerDown' | undefined {
  if (TOPICS[topic] === 'scheduler' && isDown(cluster, 'kube-scheduler')) return 'schedulerDown';
  const isUninstalled =
    topic === 'ingress' && cluster.index.list('ingressclasses.networking.k8s.io').length === 0;
  return isUninstalled ? 'uninstalled' : undefined;
}

function readerOf(topic: Topic, focus: Focus, params: Text['params']): Reader {
  const [{ write }, { t }] = [focus, focus.scene];
  const [place, symbol] = READERS[TOPICS[topic]];
  const absence = absenceOf(topic, focus.scene);
  const isMissing = absence !== undefined;
  const usual = `${topic}.${isUndone(write, topic) ? 'off' : 'on'}` as const;
  const does = absence ?? (usual === 'binding.on' && isIneffective(focus) ? 'binding.idle' : usual);
  const name = t(`replay.stored.reader.${TOPICS[topic]}`);
  const evidence = readerInferenceOf(topic, focus);
  const delivery = deliveryOf(topic, focus);
  return { place, symbol, name, does: t(`replay.stored.${does}`, params), isMissing, evidence, delivery };
}

function subjectOf(group: readonly Write[], topic: Topic | undefined, scope: string, scene: Scene): Card {
  const card = cardOf(group, scene);
  const lines = card.lines.filter(
    ({ mark, name }) => !LINKED.test(topic ?? '') || mark || TELLING.test(name),
  );
  const volume =
    card.kind === 'PersistentVolume' && group.length === 1 && scene.cluster.index.get(card.key ?? '');
  const status = volume ? [{ name: 'status', value: objectStatus(volume)?.word ?? '' }] : [];
  const isHeld =
    topic === 'workload' && group.every(isPaused) && lines.every(({ name }) => name !== 'paused');
  const paused = isHeld ? [{ name: 'paused', value: 'true' }] : [];
  const sources = volume ? [stored(card.key ?? '', volume)] : card.sources;
  return {
    ...(topic === 'binding' && { note: scope }),
    ...card,
    sources,
    lines: [...status, ...lines, ...paused],
  };
}

/** The first broken reference, in words. */
export function problemOf({ subject, left, right }: Meaning, { t }: Scene): string | undefined {
  const flat = (links: readonly Link[]): readonly Link[] =>
    links.flatMap((link) => [link, ...flat(link.next ?? [])]);
  const card = flat([...right, ...left]).find(({ state }) => state === 'broken')?.card;
  if (!card) return undefined;
  const name = card.look === 'missing' ? 'missing' : subject.look === 'gone' ? 'dangling' : 'port';
  return t(`replay.stored.problem.${name}`, { kind: card.kind, name: card.names[0] ?? '' });
}

const hasReader = (what: Named<'what'>, left: readonly Link[]): boolean =>
  what !== 'stored.unneeded' && what !== 'stored.left' && !left.some(({ label }) => label === 'tls');

/** `group` has the same kind and topic. Undefined if it has no links. */
export function meaningOf(group: readonly Write[], given: Scene): Meaning | undefined {
  const [write, scene] = [group[0] as Write, { ...given, chosen: [] }];
  const topic = topicOf(write, scene);
  if (topic === 'annotation' || isNodeTopic(topic)) return undefined;
  const keys = group.map(({ key }) => key);
  const found = {
    write,
    scene,
    count: keys.length,
    left: referrersOf(keys, scene),
    right: targetsOf(write, scene),
  };
  const focus = { ...found, ...(topic && SIDES[topic]?.(found, topic)) };
  const { left, right } = focus;
  if (left.length + right.length === 0) return undefined;
  const missing = [...right.slice(0, 1), ...left.slice(0, 1)].find(
    ({ card }) => card.look === 'missing',
  )?.card;
  const users = left.filter(remains).map(({ card }) => card);
  const user = users[0]?.sources[0];
  const variables = {
    ...paramsOf(group, scene),
    ...detailsOf(write, scene),
    users: countOf(users.flatMap(({ sources }) => sources)),
    ...(user && { user: fact(users[0]?.kind ?? '', user) }),
    ...namesOf('kept', keptOf(right)),
    ...namesOf('target', missing),
  };
  const params = valuesOf(variables);
  const [what, why] = wordingOf(topic, focus, missing !== undefined);
  const cut = (link: Link): Link =>
    write.after || !isReal(link)
      ? link
      : {
          ...link,
          state: what === 'stored.dangling' && left.includes(link) && remains(link) ? 'broken' : 'cut',
        };
  const subject = subjectOf(group, topic, scene.t('replay.stored.applies', params), scene);
  return {
    subject,
    left: citedLinks(left.map(cut), subject.sources),
    right: citedLinks(right.map(cut), subject.sources),
    reader: topic && hasReader(what, left) ? readerOf(topic, focus, params) : undefined,
    ...caption(what, why, variables),
  };
}
