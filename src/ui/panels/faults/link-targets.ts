import { type ActiveFault, ANYONE, type FaultLink, isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import { nodeNameOfPart } from '../../narration/captions/caption-names.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';
import { type FaultGroup, type FaultOption, type FaultContext, faultOption } from './fault-option.ts';
import { linkEndNames, describeFault, isNodeKernel } from '../../narration/fault-labels.ts';

const DELAYS_IN_US = [200_000, 2_000_000];
const DELAY_IN_US = 200_000;
const LOSS_SHARE = 0.3;
/** In a larger cluster nobody looks through a line for each node: there one searches. */
const PEERS_MAX = 6;

/** `a~b` → both ends. */
export function linkEndsOf(edge: string): readonly [PartId, PartId] {
  const tilde = edge.indexOf('~');
  return [edge.slice(0, tilde), edge.slice(tilde + 1)];
}

/** Faults that lie on the link between two parts, an isolated end included. */
export function linkFaults(faults: readonly ActiveFault[], a: PartId, b: PartId): readonly ActiveFault[] {
  return faults.filter(({ fault }) =>
    fault.kind === 'isolate' ? fault.part === a || fault.part === b : isOnLink(fault, a, b),
  );
}

const HEAL: TranslatableText = { code: 'fault.do.heal' };
const MENDINGS = {
  'power-off': 'fault.do.power-on',
  'disk-full': 'fault.do.disk-free',
  'clock-skew': 'fault.do.clock-right',
} as const;

export function healOptions(active: readonly ActiveFault[], scene: FaultContext): readonly FaultOption[] {
  return active.map(({ id, fault }) => ({
    id: `heal-${id}`,
    kind: 'heal',
    label: 'machine' in fault ? { code: MENDINGS[fault.kind], params: { part: fault.machine } } : HEAL,
    hint: describeFault(fault, scene.nameOf),
    action: { kind: 'heal', fault: id },
  }));
}

/** What two parts speak with each other. */
export function wireBetween(a: PartId, b: PartId, scene: Pick<FaultContext, 'links'>): string {
  return (
    scene.links.find((link) => (link.a === a && link.b === b) || (link.a === b && link.b === a))?.wire ?? ''
  );
}

/** A link in both directions. */
export function linkGroup(a: PartId, b: PartId, scene: FaultContext): FaultGroup {
  const active = linkFaults(scene.trace.faultsAt(scene.us), a, b);
  const on = new Set<string>(active.map(({ fault }) => fault.kind));
  const params = linkEndNames(a, b, scene.nameOf);
  const options: FaultOption[] = [...healOptions(active, scene)];
  if (!on.has('cut') && !on.has('isolate')) {
    options.push(faultOption({ kind: 'cut', a, b }, params));
    if (!on.has('delay'))
      for (const delayInUs of DELAYS_IN_US)
        options.push(
          faultOption(
            { kind: 'delay', a, b, delayInUs },
            { ...params, delay: delayInUs },
            `delay-${delayInUs}`,
          ),
        );
    if (!on.has('loss')) {
      const loss = faultOption(
        { kind: 'loss', a, b, share: LOSS_SHARE },
        { ...params, share: LOSS_SHARE * 100 },
      );
      const hint = wireBetween(a, b, scene) === 'raft' ? { code: 'fault.hint.loss.raft' } : loss.hint;
      options.push({ ...loss, hint });
    }
  }
  return { id: `${a}~${b}`, title: { code: 'fault.group.link', params }, options };
}

/** One direction of a link; nothing to choose while it is cut. */
function directionGroup(from: PartId, to: PartId, scene: FaultContext): FaultGroup {
  const params = linkEndNames(from, to, scene.nameOf);
  const active = linkFaults(scene.trace.faultsAt(scene.us), from, to);
  const isCut = active.some(({ fault }) => fault.kind === 'cut' || fault.kind === 'isolate');
  return {
    id: `${from}>${to}`,
    title: { code: 'fault.group.direction', params },
    options: isCut ? [] : oneWay({ from, to }, params, active),
  };
}

function oneWay(
  way: Extract<FaultLink, { from: PartId }>,
  params: Readonly<Record<string, string>>,
  active: readonly ActiveFault[],
): readonly FaultOption[] {
  const on = new Set<string>(active.map(({ fault }) => fault.kind));
  const delay = { ...params, delay: DELAY_IN_US };
  const loss = { ...params, share: LOSS_SHARE * 100 };
  return [
    faultOption({ kind: 'cut', ...way }, params, 'cut-one-way', 'cut.one-way'),
    ...(on.has('delay')
      ? []
      : [
          faultOption(
            { kind: 'delay', ...way, delayInUs: DELAY_IN_US },
            delay,
            'delay-one-way',
            'delay.one-way',
          ),
        ]),
    ...(on.has('loss')
      ? []
      : [faultOption({ kind: 'loss', ...way, share: LOSS_SHARE }, loss, 'loss-one-way', 'loss.one-way')]),
  ];
}

/** A link, then each of its directions alone. */
export function linkTarget(a: PartId, b: PartId, scene: FaultContext): readonly FaultGroup[] {
  const directions = [directionGroup(a, b, scene), directionGroup(b, a, scene)];
  return [linkGroup(a, b, scene), ...directions.filter(({ options }) => options.length > 0)];
}

/** Who sends packets to this one, and gets some from it: the other nodes, and people outside. */
export function networkPeers(part: PartId, { roster }: Pick<FaultContext, 'roster'>): readonly PartId[] {
  return roster.flatMap(({ id }) => (id !== part && (isNodeKernel(id) || id === CLIENTS) ? [id] : []));
}

/** What may happen to the packets of a node's Pods, or of people outside: all of them, or those from and to one other. */
export function networkGroup(part: PartId, isOff: boolean, scene: FaultContext): FaultGroup {
  const node = isNodeKernel(part) ? nodeNameOfPart(part) : scene.nameOf(part);
  const params = { a: node, part: node };
  const active = scene.trace
    .faultsAt(scene.us)
    .filter(({ fault }) =>
      fault.kind === 'isolate' ? fault.part === part : isOnLink(fault, part, ANYONE) && !('part' in fault),
    );
  const on = new Set<string>(active.map(({ fault }) => fault.kind));
  const isCut = on.has('cut') || on.has('isolate');
  const options: FaultOption[] = [...healOptions(active, scene)];
  const group: FaultGroup = {
    id: `network ${part}`,
    title: { code: 'fault.group.network', params },
    options,
  };
  // Without power there are no packets.
  if (isOff) return group;
  if (!isCut) {
    const isolate = faultOption({ kind: 'isolate', part }, params, 'isolate', 'isolate.network');
    options.push(
      // External clients have no Pods.
      isNodeKernel(part) ? isolate : { ...isolate, hint: { code: 'fault.hint.isolate' } },
      faultOption({ kind: 'cut', from: part, to: ANYONE }, params, 'cut-out', 'cut.out'),
      faultOption({ kind: 'cut', from: ANYONE, to: part }, params, 'cut-in', 'cut.in'),
    );
    if (!on.has('delay')) {
      const delay = { ...params, delay: DELAY_IN_US };
      options.push(
        faultOption(
          { kind: 'delay', a: part, b: ANYONE, delayInUs: DELAY_IN_US },
          delay,
          'delay',
          'delay.network',
        ),
      );
    }
    if (!on.has('loss')) {
      const loss = { ...params, share: LOSS_SHARE * 100 };
      options.push(
        faultOption({ kind: 'loss', a: part, b: ANYONE, share: LOSS_SHARE }, loss, 'loss', 'loss.network'),
      );
    }
  }
  const peers = networkPeers(part, scene);
  if (peers.length <= PEERS_MAX) options.push(...peers.map((peer) => openLink(part, peer, scene)));
  return group;
}

/** Leads on to what may go wrong between two. */
function openLink(a: PartId, b: PartId, scene: FaultContext): FaultOption {
  const params = linkEndNames(a, b, scene.nameOf);
  return {
    id: `open-${b}`,
    kind: 'open',
    label: { code: 'fault.do.open', params },
    hint: { code: 'fault.hint.open', params },
    action: null,
    opens: { kind: 'edge', id: `${a}~${b}` },
  };
}
