import type { ActiveFault } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { nodeOf } from '../../cluster-model/pods/pod-view.ts';
import { nodeNameOfPart, podNameOfProcess } from '../../narration/captions/caption-names.ts';
import type { Selection } from '../../session/state.ts';
import { type FaultGroup, type FaultOption, type FaultContext, faultOption } from './fault-option.ts';
import { linkEndsOf, healOptions, linkFaults, linkGroup, linkTarget, networkGroup } from './link-targets.ts';
import { diskOptions, isNode, machineGroup } from './machine-options.ts';

export const SLOW_FACTOR = 8;
const MESSAGE_DELAY_IN_US = 1_000_000;

/** Faults that are on at a part itself, or at the machine that it runs on. */
export function activeFaultsOnPart(
  faults: readonly ActiveFault[],
  part: PartId,
  machine = '',
): readonly ActiveFault[] {
  return faults.filter(({ fault }) =>
    'machine' in fault ? fault.machine === machine : 'part' in fault && fault.part === part,
  );
}

/** In this order people try things; what is broken is healed first. */
const LIKELY: readonly FaultOption['kind'][] = [
  'heal',
  'power-off',
  'crash',
  'cut',
  'drop-message',
  'kubectl',
  'isolate',
];

/** The one thing that most would do to a target: what its one button does. */
export function defaultFaultOption(groups: readonly FaultGroup[]): FaultOption | undefined {
  const options = groups[0]?.options ?? [];
  return LIKELY.flatMap((kind) => options.filter((option) => option.kind === kind))[0];
}

/** Everything that may go wrong with a target, only what applies to it now. */
export function faultGroups(target: Selection, scene: FaultContext): readonly FaultGroup[] {
  switch (target.kind) {
    case 'part':
      return partTarget(target.id, scene);
    case 'edge': {
      const [a, b] = linkEndsOf(target.id);
      return processOf(a, scene) === processOf(b, scene) ? [] : linkTarget(a, b, scene);
    }
    case 'hop':
      return messageGroups(Number(target.id), scene);
    case 'event':
      return eventGroups(Number(target.id), scene);
    case 'pod':
      return podGroups(target.id, scene);
    case 'object':
      return target.id.startsWith('nodes/')
        ? machineGroups(target.id.slice('nodes/'.length), scene)
        : [deleteGroup(target.id)];
    case 'evidence':
      return [];
  }
}

/** Programs of containers come and go, and are in no roster. */
const isProgram = (part: PartId): boolean => podNameOfProcess(part) !== undefined;

const machineOf = (part: PartId, scene: FaultContext): string =>
  scene.roster.find((entry) => entry.id === part)?.machine ?? (isProgram(part) ? nodeNameOfPart(part) : '');

/** dockershim is code inside its kubelet: what happens to the one process happens to both. */
function processOf(part: PartId, scene: FaultContext): PartId {
  if (!part.startsWith('dockershim/')) return part;
  const machine = machineOf(part, scene);
  return scene.roster.find((entry) => entry.kind === 'kubelet' && entry.machine === machine)?.id ?? part;
}

function otherReplicaGroups(part: PartId, scene: FaultContext): readonly FaultGroup[] {
  const kind = kindOf(part, scene);
  return scene.roster
    .filter((entry) => entry.kind === kind && entry.id !== part)
    .map(({ id }) => replicaGroup(id, scene));
}

function partTarget(part: PartId, scene: FaultContext): readonly FaultGroup[] {
  const machine = machineOf(part, scene);
  const isOnNode = isNode(machine, scene);
  if (scene.isStory === true && isOnNode) return machineGroups(machine, scene);
  const hasReplicas = !isOnNode && (scene.isStory === true || scene.listsReplicas === true);
  const replicas = hasReplicas ? otherReplicaGroups(part, scene) : [];
  if (scene.isStory === true && replicas.length > 0) return [replicaGroup(part, scene), ...replicas];
  const whole = machine === '' ? [] : [machineGroup(machine, scene)];
  const own = [partGroup(processOf(part, scene), scene), ...linkGroups(part, scene), ...whole];
  return [...own, ...replicas].filter(hasOptions);
}

/** At Story no machine of the control plane is seen: the disk is the member's. */
function replicaGroup(part: PartId, scene: FaultContext): FaultGroup {
  const group = partGroup(part, scene);
  if (kindOf(part, scene) !== 'etcd') return group;
  return { ...group, options: [...group.options, ...diskOptions(machineOf(part, scene), scene)] };
}

const hasNoRoom = (machine: string, { trace, us }: FaultContext): boolean =>
  trace.faultsAt(us).some(({ fault }) => fault.kind === 'disk-full' && fault.machine === machine);

const hasOptions = (group: FaultGroup): boolean => group.options.length > 0;

/** The machine as a whole, then its network, then what runs on it. */
function machineGroups(machine: string, scene: FaultContext): readonly FaultGroup[] {
  const own = scene.roster.filter((entry) => entry.machine === machine);
  const [kernels, others] = [
    own.filter(isPeer),
    own.filter((entry) => !isPeer(entry) && entry.kind !== 'dockershim'),
  ];
  const parts = [...kernels, ...others].map((entry) => partGroup(entry.id, scene));
  return [machineGroup(machine, scene), ...parts].filter(hasOptions);
}

/** What is no process of its own, but sends packets and gets some: people, and a machine's kernel, which ends only with it. */
const isPeer = ({ kind }: { readonly kind: string }): boolean => kind === 'clients' || kind === 'node-kernel';
/** Where a fault means something else than for most parts. */
const OWN_HINTS: ReadonlySet<string> = new Set([
  'stop.kube-proxy',
  'restart.kube-proxy',
  'crash.kube-proxy',
  'pause.kube-proxy',
  'stop.network-agent',
  'crash.network-agent',
  'pause.network-agent',
  'stop.process',
  'crash.process',
  'pause.process',
]);

const kindOf = (part: PartId, scene: FaultContext): string =>
  scene.roster.find((entry) => entry.id === part)?.kind ?? (isProgram(part) ? 'process' : '');

function withOwnHint(given: FaultOption, kind: string): FaultOption {
  const own = `${given.kind}.${kind}`;
  return OWN_HINTS.has(own) ? { ...given, hint: { ...given.hint, code: `fault.hint.${own}` } } : given;
}

function partGroup(part: PartId, scene: FaultContext): FaultGroup {
  const faults = scene.trace.faultsAt(scene.us);
  const active = activeFaultsOnPart(faults, part);
  const on = new Set<string>(active.map(({ fault }) => fault.kind));
  const machine = machineOf(part, scene);
  const isOff = faults.some(({ fault }) => fault.kind === 'power-off' && fault.machine === machine);
  const kind = kindOf(part, scene);
  const gone = on.has('stop') || on.has('crash') || isOff || (kind === 'etcd' && hasNoRoom(machine, scene));
  if (isPeer({ kind })) return networkGroup(part, isOff, scene);
  // A person starts it.
  const isProcess = !['kubectl', 'browser', 'external-program'].includes(kind);
  const params = { part: scene.nameOf(part), factor: SLOW_FACTOR };
  const options: FaultOption[] = [...healOptions(active, scene)];
  if (!gone && isProcess) {
    options.push(
      faultOption({ kind: 'crash', part }, params),
      faultOption({ kind: 'stop', part }, params),
      faultOption({ kind: 'restart', part }, params),
    );
  }
  if (!gone && isProcess && !on.has('pause')) options.push(faultOption({ kind: 'pause', part }, params));
  if (!gone && !on.has('slow'))
    options.push(faultOption({ kind: 'slow', part, factor: SLOW_FACTOR }, params));
  if (!on.has('isolate') && !isOff) options.push(faultOption({ kind: 'isolate', part }, params));
  return {
    id: part,
    title: { code: 'fault.group.part', params },
    options: options.map((one) => withOwnHint(one, kind)),
  };
}

/** Links of a part to cut, one line each. */
function linkGroups(part: PartId, scene: FaultContext): readonly FaultGroup[] {
  const peers = [
    ...new Set(scene.links.flatMap((link) => (link.a === part ? [link.b] : link.b === part ? [link.a] : []))),
  ];
  const faults = scene.trace.faultsAt(scene.us);
  const options = peers
    .filter((peer) => processOf(peer, scene) !== processOf(part, scene))
    .filter((peer) => !linkFaults(faults, part, peer).some(({ fault }) => fault.kind === 'cut'))
    .map((peer) =>
      faultOption(
        { kind: 'cut', a: part, b: peer },
        { a: scene.nameOf(part), b: scene.nameOf(peer) },
        `cut-${peer}`,
      ),
    );
  return options.length === 0
    ? []
    : [
        {
          id: `${part}-links`,
          title: { code: 'fault.group.links', params: { part: scene.nameOf(part) } },
          options,
        },
      ];
}

/** A message on its way, then the link it is on. TCP drops a second copy, so only one-way messages can arrive twice. */
function messageGroups(id: number, scene: FaultContext): readonly FaultGroup[] {
  const hop = scene.trace.hopById(id);
  if (hop === undefined) return [];
  const link = linkGroup(hop.from, hop.to, scene);
  if (scene.us < hop.atUs || scene.us >= hop.dueAtUs) return [link];
  const params = { verb: hop.verb, delay: MESSAGE_DELAY_IN_US };
  const tcp = hop.wire !== 'raft';
  const drop = faultOption({ kind: 'drop-message', hop: id }, params);
  const hint = `fault.hint.drop-${hop.wire === 'packet' ? 'packet' : 'segment'}`;
  const options: FaultOption[] = [
    tcp ? { ...drop, hint: { code: hint, params } } : drop,
    faultOption({ kind: 'delay-message', hop: id, delayInUs: MESSAGE_DELAY_IN_US }, params),
    ...(tcp ? [] : [faultOption({ kind: 'duplicate-message', hop: id }, params)]),
  ];
  return [{ id: `hop-${id}`, title: { code: 'fault.group.message', params }, options }, link];
}

function eventGroups(id: number, scene: FaultContext): readonly FaultGroup[] {
  const event = scene.trace.eventById(id);
  if (event === undefined) return [];
  if (event.kind === 'hop') return messageGroups(id, scene);
  return event.part === '' ? [] : [partGroup(processOf(event.part, scene), scene)].filter(hasOptions);
}

function kubectlOption(line: string, code: string, name: string): FaultOption {
  return {
    id: line,
    kind: 'kubectl',
    label: { code, params: { name } },
    hint: { code: 'fault.hint.kubectl', params: { line } },
    action: { kind: 'kubectl', session: 't1', line },
  };
}

/** The faults of the Pod's node are in a menu of their own, so that this one stays about the Pod. */
function podGroups(key: string, scene: FaultContext): readonly FaultGroup[] {
  const node = nodeOf(scene.trace.objectAt(key, scene.us)?.object);
  const group = deleteGroup(key);
  if (node === '') return [group];
  const openNode: FaultOption = {
    id: 'open-node',
    kind: 'open',
    label: { code: 'fault.do.node', params: { node } },
    hint: { code: 'fault.hint.node' },
    action: null,
    opens: { kind: 'object', id: `nodes/${node}` },
  };
  return [{ ...group, options: [...group.options, openNode] }];
}

function deleteGroup(key: string): FaultGroup {
  const [resource = '', ...rest] = key.split('/');
  const name = rest.at(-1) ?? '';
  const flag = rest.length > 1 && rest[0] !== 'default' ? ` -n ${rest[0]}` : '';
  const word = resource === 'pods' ? 'pod' : resource;
  return {
    id: key,
    title: { code: 'fault.group.object', params: { name } },
    options: [kubectlOption(`kubectl delete ${word} ${name}${flag}`, 'fault.do.delete', name)],
  };
}
