/** The map's stations, with the replicas of kube-apiserver and the members of etcd. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { raftLineOf } from './lines.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { MapPose, MemberChip, Station, StationId } from '../../pictures/map/map-pose.ts';
import { type Card, isLeader } from '../model/inventory.ts';
import { blockOf, evidenceOf, nameOf, targetOf, troubleOf } from './cards.ts';
import type { Reading } from './reading.ts';

type Cards = readonly [Card, ...Card[]];

function tagOf({ t }: Reading, cards: Cards): string | undefined {
  const [{ pod, node }] = cards;
  if (pod === undefined) return undefined;
  if (pod.owner.startsWith('DaemonSet/')) return t('architecture.everyNode');
  const count = new Set(cards.map((card) => card.node)).size;
  return count === 1 ? node : t('architecture.someNodes', { n: count });
}

/** Karmada outside a federation, and users while nothing is exposed. */
const isAbsent = (reading: Reading, { kind }: Card): boolean =>
  kind === 'karmada' ? reading.world.clusters.length === 0 : kind === 'users' && !reading.isExposed;

function roleOf(reading: Reading, card: Card): string {
  const [{ t }, { kind, aliases }] = [reading, card];
  if (kind === 'users' && isAbsent(reading, card)) return t('architecture.role.noAccess');
  const shim = kind === 'runtime' && aliases.find((id) => !id.startsWith('containerd/'))?.split('/')[0];
  if (shim) return t('architecture.role.shim', { shim });
  const code = `architecture.role.${kind}`;
  const n = reading.cards.filter((one) => one.kind === 'apiserver' && one.isReplica).length;
  return t.has(code) ? t.say({ code, params: { n } }) : '';
}

/** A component with replicas is down only if all are, and etcd if half of its members are. */
function faultOf(reading: Reading, cards: Cards): string | undefined {
  const replicas = cards.filter(({ isReplica }) => isReplica);
  const standbys =
    cards[0].kind === 'scheduler' || cards[0].kind === 'controller-manager' ? cards[0].aliases : [];
  const all = replicas.length > 0 ? replicas : [...cards, ...standbys.map((id) => ({ ...cards[0], id }))];
  const troubles = all.flatMap((card) => troubleOf(reading, card) ?? []);
  if (troubles.length === all.length) return troubles[0];
  return cards[0].kind === 'etcd' && troubles.length >= all.length / 2
    ? reading.t('architecture.noQuorum')
    : undefined;
}

function podStationOf(reading: Reading, cards: Cards): Station {
  const shown = cards.find((card) => troubleOf(reading, card)) ?? cards[0];
  const block = blockOf(reading, shown);
  return {
    title: block?.app ?? '',
    role: cards.length > 1 ? `×${cards.length}` : (block?.words.at(-1) ?? ''),
    colour: block?.colour,
    isDashed: cards.every((card) => blockOf(reading, card)?.state !== 'ready'),
    fault: troubleOf(reading, shown),
    evidence: evidenceOf(cards),
    target: targetOf(reading, [shown, ...cards.filter((card) => card !== shown)]),
  };
}

function stationOf(reading: Reading, cards: Cards): Station {
  const [card] = cards;
  if (card.kind === 'app') return podStationOf(reading, cards);
  const fault = faultOf(reading, cards);
  return {
    fault,
    title: nameOf(card, reading.t),
    role: roleOf(reading, card),
    tag: tagOf(reading, cards),
    isDashed: isAbsent(reading, card),
    evidence: card.pod && evidenceOf(cards),
    target: targetOf(reading, cards.some(({ isReplica }) => isReplica) ? [card] : cards, fault),
  };
}

function memberOf(reading: Reading, card: Card, leader: Card | undefined): MemberChip {
  const { world, us, t } = reading;
  const trouble = troubleOf(reading, card);
  const role = viewStateDetailOf(world.trace.viewStateAt(card.id, us), 'etcd')?.role ?? '';
  const own = role === 'Leader' ? 'leader' : role.endsWith('Candidate') ? 'candidate' : 'follower';
  return {
    title: trouble ?? t(`architecture.member.${own}`),
    target: targetOf(reading, [card], trouble),
    evidence: evidenceOf([card]),
    raftEvidence: leader && raftLineOf(reading, leader, card),
    isLeader: trouble === undefined && isLeader(world.trace, us, card.id),
    isDown: trouble !== undefined,
  };
}

export function stationsOf(reading: Reading): Pick<MapPose, 'stations' | 'members' | 'replicas'> {
  const groups = groupBy(reading.cards, (card) => reading.stationOf(card));
  const replicasOf = (id: StationId) => (groups.get(id) ?? []).filter(({ isReplica }) => isReplica);
  const leader = replicasOf('etcd').find(
    (card) => troubleOf(reading, card) === undefined && isLeader(reading.world.trace, reading.us, card.id),
  );
  return {
    stations: Object.fromEntries(
      [...groups].flatMap(([id, [first, ...others]]) =>
        id && first ? [[id, stationOf(reading, [first, ...others])]] : [],
      ),
    ),
    members: replicasOf('etcd').map((card) => memberOf(reading, card, leader)),
    replicas: replicasOf('apiserver').map((card) => {
      const trouble = troubleOf(reading, card);
      return {
        title: card.name,
        evidence: evidenceOf([card]),
        target: targetOf(reading, [card], trouble),
        isDown: trouble !== undefined,
      };
    }),
  };
}
