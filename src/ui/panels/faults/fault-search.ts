/** Lists all fault targets, recommends the most instructive faults and searches them. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import { nodeOf } from '../../cluster-model/pods/pod-view.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Selection } from '../../session/state.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';
import type { FaultOption, FaultContext } from './fault-option.ts';
import { faultGroups } from './fault-targets.ts';
import { linkEndNames } from '../../narration/fault-labels.ts';

/** Something that can be broken, with its name as people look for it. */
export interface FaultTarget {
  readonly selection: Selection;
  /** For its icon. */
  readonly kind: string;
  readonly name: string;
}

/** Ways of packets are as many as pairs of nodes: all of them stand in a list only where there are few. */
const ON_NETWORK_MAX = 7;

/** The ways of packets between nodes, and from and to people outside; in a large cluster those between nodes that are named. */
function packetPathTargets(
  { roster, nameOf }: FaultContext,
  words: readonly string[],
): readonly FaultTarget[] {
  const all = roster.filter(({ kind }) => kind === 'node-kernel' || kind === 'clients');
  const isNamed = ({ id, machine }: RosterEntry) => id === CLIENTS || words.includes(machine.toLowerCase());
  const own = all.length <= ON_NETWORK_MAX ? all : all.filter(isNamed).slice(0, ON_NETWORK_MAX);
  return own.flatMap(({ id: a }, i) =>
    own.slice(i + 1).map(({ id: b }): FaultTarget => {
      const names = linkEndNames(a, b, nameOf);
      return {
        selection: { kind: 'edge', id: `${a}~${b}` },
        kind: 'cut',
        name: `${names.a} ↔ ${names.b}`,
      };
    }),
  );
}

/** Everything that can be broken: machines, those with Pods first, then parts, then wires and ways of packets. `words` are what somebody looks for. */
export function faultTargets(scene: FaultContext, words: readonly string[] = []): readonly FaultTarget[] {
  const { roster, links, nameOf } = scene;
  const machines = new Set(
    ['kubelet', 'etcd'].flatMap((kind) =>
      roster.flatMap((entry) => (entry.kind === kind ? [entry.machine] : [])),
    ),
  );
  const nodes = [...machines].map(
    (name): FaultTarget => ({ selection: { kind: 'object', id: `nodes/${name}` }, kind: 'node', name }),
  );
  const parts = roster.map(
    (entry): FaultTarget => ({
      selection: { kind: 'part', id: entry.id },
      kind: entry.kind,
      name: nameOf(entry.id),
    }),
  );
  const seen = new Set<string>();
  const wires = links.flatMap(({ a, b }): readonly FaultTarget[] => {
    const key = a < b ? `${a}~${b}` : `${b}~${a}`;
    if (seen.has(key)) return [];
    seen.add(key);
    return [
      { selection: { kind: 'edge', id: `${a}~${b}` }, kind: 'cut', name: `${nameOf(a)} ↔ ${nameOf(b)}` },
    ];
  });
  return [...nodes, ...parts, ...wires, ...packetPathTargets(scene, words)];
}

const LIKELY_PARTS = ['kube-scheduler', 'kube-apiserver', 'etcd', 'kube-controller-manager'];
/** Behind a balancer one kube-apiserver is not missed; what all of them stand behind is. */
const frontingPartKind = (kind: string, { roster }: FaultContext): string =>
  kind === 'kube-apiserver' && roster.some((entry) => entry.kind === 'load-balancer')
    ? 'load-balancer'
    : kind;

/** What teaches most, one line each: the machine under a running Pod, the scheduler, the API server, one etcd member. Only what is whole. */
export function recommendedFaults(scene: FaultContext): readonly FaultOption[] {
  const wanted = [
    [`nodes/${busyNode(scene)}`, 'power-off'] as const,
    ...LIKELY_PARTS.map((kind) => {
      const part: PartId =
        scene.roster.find((entry) => entry.kind === frontingPartKind(kind, scene))?.id ?? '';
      return [part, kind === 'etcd' ? 'isolate' : 'crash'] as const;
    }),
  ];
  return wanted.flatMap(([id, kind]) => {
    const target: Selection = { kind: id.startsWith('nodes/') ? 'object' : 'part', id };
    const own = faultGroups(target, { ...scene, isStory: false, listsReplicas: false })[0]?.options ?? [];
    return own.filter((option) => option.kind === kind).slice(0, 1);
  });
}

/** The node with a Pod on it, or the second: something then happens to somebody. */
function busyNode({ trace, us, roster }: FaultContext): string {
  const nodes = roster.filter((entry) => entry.kind === 'kubelet').map((entry) => entry.machine);
  const off = new Set(
    trace.faultsAt(us).flatMap(({ fault }) => (fault.kind === 'power-off' ? [fault.machine] : [])),
  );
  const whole = nodes.filter((node) => !off.has(node));
  const busy = trace
    .objectsAt(us, 'pods/')
    .filter((pod) => !isSystemObject(pod.object as KubeObject))
    .map((pod) => nodeOf(pod.object))
    .find((node) => whole.includes(node));
  return busy ?? whole[1] ?? whole[0] ?? '';
}

/** What an option does, in a word that is the same from both ends of a wire. */
export function faultOptionKey({ action }: FaultOption): string {
  if (action?.kind !== 'fault' || !('a' in action.fault)) return JSON.stringify(action);
  const { a, b, ...rest } = action.fault;
  return JSON.stringify([rest, [a, b].sort()]);
}

/** What a line says, and other words that people have for it. */
export function faultSearchText({ kind, label }: FaultOption, t: Translate): string {
  const also = `fault.also.${kind}`;
  return t.has(also) ? `${t.say(label)} ${t.say({ code: also })}` : t.say(label);
}

/** One fault that a search found. */
export interface FaultSearchResult {
  readonly target: FaultTarget;
  readonly option: FaultOption;
}

/**
 * Faults whose target and words hold every word that was typed, in the order of the targets; `total` counts those beyond `max`, too. Options are
 * worked out only for targets that may match.
 */
export function searchFaults(
  scene: FaultContext,
  text: string,
  say: (option: FaultOption) => string,
  max: number,
): { readonly found: readonly FaultSearchResult[]; readonly total: number } {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  const found: FaultSearchResult[] = [];
  const seen = new Set<string>();
  let total = 0;
  for (const target of faultTargets(scene, words)) {
    const name = target.name.toLowerCase();
    const [first, ...others] = faultGroups(target.selection, {
      ...scene,
      isStory: false,
      listsReplicas: false,
    });
    // Of a link the directions belong to it, too; what else there is at a part or a machine has a target of its own.
    const groups = target.selection.kind === 'edge' ? [first, ...others] : [first];
    for (const option of groups.flatMap((group) => group?.options ?? [])) {
      if (option.action === null) continue;
      const said = `${name} ${say(option).toLowerCase()} ${option.kind}`;
      const key = faultOptionKey(option);
      if (seen.has(key) || !words.every((word) => said.includes(word))) continue;
      seen.add(key);
      total += 1;
      if (found.length < max) found.push({ target, option });
    }
  }
  return { found, total };
}
