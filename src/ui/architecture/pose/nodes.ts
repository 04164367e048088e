/** The map's nodes, with a chip for everything on them that has no station. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { NODE_MONITOR_GRACE_IN_US } from '../../../kube/pods/controller-delays.ts';
import { nodeLinesOf } from './lines.ts';
import { faultTargetOf } from '../../../protocol/fault.ts';
import { topologyOf } from '../../cluster-model/components/topology.ts';
import { nodeStateAt } from '../../cluster-model/nodes/node-state.ts';
import type { Chip, MapNode } from '../../pictures/map/map-pose.ts';
import { ADD_ON_PURPOSES, COMPONENT_ICONS } from '../../pictures/map/stations.ts';
import { lastSegmentOf, SECOND_IN_US } from '../../trace/hop-search.ts';
import type { Card } from '../model/inventory.ts';
import { blockOf, evidenceOf, targetOf, troubleOf } from './cards.ts';
import { hasStation, isUnstarted, isUsersPod, type Reading, shapeKeyOf } from './reading.ts';

/** The grace period runs from the Lease's last renewal. A fault elsewhere may keep the controller from acting on it. */
function graceInUsOf({ world: { trace }, us }: Reading, name: string): number | undefined {
  const renewal = trace
    .objectHistory(`leases.coordination.k8s.io/kube-node-lease/${name}`)
    .findLast(({ atUs }) => atUs <= us);
  const isAlone = trace.faultsAt(us).every(({ fault }) => lastSegmentOf(faultTargetOf(fault)) === name);
  return renewal && isAlone ? Math.max(1, renewal.atUs + NODE_MONITOR_GRACE_IN_US - us) : undefined;
}

function statusOf(reading: Reading, name: string): Pick<MapNode, 'note' | 'graceShare'> {
  const {
    world: { trace, roster, links },
    us,
    t,
  } = reading;
  const machine = topologyOf(roster, links).machines.find((one) => one.name === name);
  if (machine === undefined) return { note: undefined };
  const { word, fault, isHeard, isStale, isCordoned } = nodeStateAt(t, trace, us, machine);
  const leftInUs = isStale ? graceInUsOf(reading, name) : undefined;
  const status = leftInUs ? t('architecture.notReadyIn', { n: Math.ceil(leftInUs / SECOND_IN_US) }) : word;
  const text = [fault, status, isCordoned ? t('canvas.node.cordoned') : ''].filter(Boolean).join(' · ');
  return {
    note: text === 'Ready' ? undefined : { text, tone: fault !== '' || !isHeard ? 'bad' : 'warning' },
    graceShare: leftInUs && leftInUs / NODE_MONITOR_GRACE_IN_US,
  };
}

function chipOf(reading: Reading, card: Card, others: readonly Card[] = []): Chip {
  const trouble = [card, ...others].map((one) => troubleOf(reading, one)).find(Boolean);
  const station = hasStation(card.kind) ? card.kind : undefined;
  const block = blockOf(reading, card);
  return {
    station,
    title: `${block?.app ?? ''}${others.length > 0 ? `×${others.length + 1}` : ''}`,
    target: targetOf(reading, [card, ...others], trouble),
    evidence: evidenceOf([card, ...others]),
    icon: card.kind === 'alertmanager' ? 'alert' : station && COMPONENT_ICONS[station],
    purpose: station ? ADD_ON_PURPOSES[station] : card.kind === 'app' ? 'system' : 'metrics',
    colour: block?.colour,
    isDown: trouble !== undefined,
    isDashed: isUnstarted(card),
  };
}

export function nodesOf(reading: Reading, pinned: readonly string[]): readonly MapNode[] {
  return reading.inventory.shownNodes.flatMap((name) => {
    const [node, ...cards] = reading.cards
      .filter((card) => card.node === name)
      .toSorted((a, b) => Number(b.kind === 'node') - Number(a.kind === 'node'));
    if (node === undefined) return [];
    const { note, graceShare } = statusOf(reading, name);
    // What is pinned or has a station is the last to be folded away.
    const rankOf = (card: Card) => 2 * Number(pinned.includes(card.id)) + Number(hasStation(card.kind));
    const pods = cards.filter(({ pod }) => pod !== undefined).toSorted((a, b) => rankOf(b) - rankOf(a));
    const apps = groupBy(
      pods.filter((card) => isUsersPod(card) && reading.stationOf(card) === undefined),
      shapeKeyOf,
    );
    return {
      name,
      note,
      graceShare,
      pods: pods.map((card) => ({ evidence: evidenceOf([card]) })),
      lineEvidence: nodeLinesOf(reading, cards),
      target: targetOf(reading, [node], note?.text),
      agents: cards
        .filter(({ pod, kind }) => pod === undefined && kind !== 'kernel')
        .map((card) => chipOf(reading, card)),
      addOns: pods.filter((card) => !isUsersPod(card)).map((card) => chipOf(reading, card)),
      apps: [...apps.values()].flatMap(([first, ...others]) => (first ? chipOf(reading, first, others) : [])),
    };
  });
}
