/**
 * Names of clusters: a base, and behind it add-ons with a `+` each, such as `ha+dns+metrics`. Who makes a cluster, who offers one and who keeps its name read it by
 * this one grammar.
 */
import { lookupTable } from '../base/lookup.ts';
import { LIMITS } from '../base/limits.ts';

/**
 * The names that may follow a base, each with the kinds of part that it adds. The order is the one in which
 * they appear in a preset name and are installed.
 */
const ADD_ON_PARTS = {
  dns: ['coredns'],
  ingress: ['ingress'],
  cloud: [],
  metrics: ['metrics-server'],
  'fast-metrics': ['metrics-server'],
  prometheus: ['prometheus', 'alertmanager'],
  'prometheus-operator': ['prometheus-operator'],
  logs: ['log-agent', 'logstash', 'elasticsearch'],
  dashboard: ['dashboard', 'browser'],
  ipvs: [],
  nftables: [],
  'short-log': [],
  standbys: [],
  'etcd-4': [],
  'etcd-5': [],
  'single-cp': [],
  runtimes: [],
  docker: [],
  'docker-live-restore': [],
  'cri-o': [],
} as const;
export type AddOnName = keyof typeof ADD_ON_PARTS;
export type AddOnPartKind = (typeof ADD_ON_PARTS)[AddOnName][number];
export const ADD_ONS = Object.keys(ADD_ON_PARTS) as readonly AddOnName[];

/** Modes of kube-proxy. It works in one of them; without one it writes iptables. */
export const PROXY_MODES = ['ipvs', 'nftables'] as const satisfies readonly AddOnName[];
const MODES: readonly AddOnName[] = PROXY_MODES;

/** Container runtimes of the nodes: one for all, or `runtimes`, a node of each kind. Without one it is containerd. */
export const RUNTIMES = [
  'runtimes',
  'docker',
  'docker-live-restore',
  'cri-o',
] as const satisfies readonly AddOnName[];
const RUNTIME_NAMES: readonly AddOnName[] = RUNTIMES;

/** Who sets up Prometheus: a manifest with its configuration, or the operator. */
const MONITORING: readonly AddOnName[] = ['prometheus', 'prometheus-operator'];

/** Add-ons of which a cluster has one at most, and why. */
const CHOICES: readonly (readonly [readonly AddOnName[], string])[] = [
  [MODES, 'kube-proxy works in one mode'],
  [RUNTIME_NAMES, 'a node has one container runtime'],
  [['metrics', 'fast-metrics'], 'a cluster has one metrics-server'],
  [['etcd-4', 'etcd-5', 'single-cp'], 'each sets the number of control plane machines'],
  [MONITORING, 'one Prometheus watches the cluster'],
];

export interface ParsedPreset {
  /** `standard`, `ha`, `nodes-10` …: the name without its add-ons. */
  readonly base: string;
  /** `nodes` has one kube-apiserver, `ha` three, `kubeadm` a control plane in Pods; `federation` is several clusters. */
  readonly kind: 'nodes' | 'ha' | 'kubeadm' | 'federation';
  /** Beside the machines of the control plane; of a federation in each cluster. */
  readonly nodeCount: number;
  /** In one order, whatever the name's: the same world comes of the same add-ons. */
  readonly addOns: readonly AddOnName[];
  readonly isLegacy?: true;
}

/** Ends the name of a cluster as it was before lab revision 2. Only work from that time uses it. */
export const LEGACY_SUFFIX = '+legacy';

/** Names from before there were add-ons. Kept sessions and links have them: they mean this for ever. */
const SHORT_NAMES: ReadonlyMap<string, string> = new Map([
  ['add-ons', 'standard+dns'],
  ['ingress', 'standard+dns+ingress'],
  ['cloud', 'standard+dns+cloud'],
  ['ipvs', 'standard+dns+ipvs'],
  ['nftables', 'standard+dns+nftables'],
]);
const SHORT_NAME_OF: ReadonlyMap<string, string> = new Map(
  [...SHORT_NAMES].map(([short, whole]) => [whole, short]),
);

/** Ways from a kubelet to a container (machines/runtime-chains.ts). */
const RUNTIME_CHAIN_COUNT = 4;
const BASES: Readonly<Record<string, Pick<ParsedPreset, 'kind' | 'nodeCount'>>> = lookupTable({
  standard: { kind: 'nodes', nodeCount: 3 },
  ha: { kind: 'ha', nodeCount: 3 },
  kubeadm: { kind: 'kubeadm', nodeCount: 3 },
  federation: { kind: 'federation', nodeCount: 2 },
});

const quoted = (names: readonly string[]) => names.map((name) => `"${name}"`).join(', ');
const ANY = ADD_ONS.filter((name) => !MODES.includes(name) && !RUNTIME_NAMES.includes(name));
const joined = (names: readonly string[]) => names.map((name) => `"${name}"`).join(' and ');
const THERE_IS = `use ${quoted(Object.keys(BASES))}, or "nodes-N" or "kubeadm-N" with N from 1 to ${LIMITS.nodesPerCluster}, or likewise "federation-N"; behind it may stand, with a "+" each, any of ${quoted(ANY)}, one of ${joined(MODES)}, and one of ${joined(RUNTIME_NAMES)}`;

const isAddOn = (word: string): word is AddOnName => ADD_ONS.some((name) => name === word);

function baseOf(word: string): Pick<ParsedPreset, 'kind' | 'nodeCount'> | undefined {
  if (Object.hasOwn(BASES, word)) return BASES[word];
  const [, kind, digits] = /^(nodes|kubeadm|federation)-(\d{1,9})$/.exec(word) ?? [];
  const nodeCount = Number(digits);
  return nodeCount >= 1 && nodeCount <= LIMITS.nodesPerCluster
    ? { kind: kind === 'kubeadm' || kind === 'federation' ? kind : 'nodes', nodeCount }
    : undefined;
}

/** A node of each kind is what whoever named no number wants. */
const nodeCountOf = (base: string, count: number, addOns: readonly AddOnName[]): number =>
  addOns.includes('runtimes') && Object.hasOwn(BASES, base) ? RUNTIME_CHAIN_COUNT : count;

/** What to write where a name begins with an add-on, or goes on behind a short name. */
function withBase(words: readonly string[]): string | undefined {
  const [first = '', ...rest] = words;
  const whole = SHORT_NAMES.get(first) ?? (isAddOn(first) ? `standard+${first}` : undefined);
  return whole && [...new Set([...whole.split('+'), ...rest])].join('+');
}

/** What an add-on cannot work without: its servers find each other by name. */
const NEEDED: Partial<Readonly<Record<AddOnName, AddOnName>>> = { logs: 'dns' };

/** In the order of names, with all that they need. */
const withNeeded = (addOns: readonly AddOnName[]): readonly AddOnName[] =>
  ADD_ONS.filter((one) => addOns.includes(one) || addOns.some((other) => NEEDED[other] === one));

/** Reads the name of a preset. Throws an Error whose sentence names what is wrong in it and what there is. */
export function readPreset(name: string): ParsedPreset {
  if (name.endsWith(LEGACY_SUFFIX))
    return { ...readPreset(name.slice(0, -LEGACY_SUFFIX.length)), isLegacy: true };
  const words = (SHORT_NAMES.get(name) ?? name).split('+');
  const twice = words.find((word, i) => words.indexOf(word) < i);
  if (twice !== undefined) throw new Error(`the preset "${name}" has "${twice}" twice; ${THERE_IS}`);
  for (const [choice, why] of CHOICES) {
    const chosen = choice.filter((one) => words.includes(one));
    if (chosen.length > 1)
      throw new Error(`the preset "${name}" has both ${joined(chosen)}, and ${why}; ${THERE_IS}`);
  }
  const [base = '', ...rest] = words;
  const unknown = rest.find((word) => !isAddOn(word));
  if (unknown !== undefined)
    throw new Error(`there is no add-on "${unknown}", which the preset "${name}" has; ${THERE_IS}`);
  const size = baseOf(base);
  if (size !== undefined) {
    const addOns = withNeeded(rest.filter(isAddOn));
    return { base, ...size, nodeCount: nodeCountOf(base, size.nodeCount, addOns), addOns };
  }
  const better = withBase(words);
  throw new Error(
    better === undefined
      ? `there is no preset "${name}"; ${THERE_IS}`
      : `the preset "${name}" begins with an add-on; write "${better}"`,
  );
}

/** The one name of a base with these add-ons, whatever their order: the short one where there is one. */
export function presetName(base: string, addOns: readonly AddOnName[]): string {
  const whole = [base, ...withNeeded(addOns)].join('+');
  return SHORT_NAME_OF.get(whole) ?? whole;
}

/** The add-ons with another one; where there can be one of its kind only, such as a mode of kube-proxy, it takes the place of the one that there was. */
export const withAddOn = (addOns: readonly AddOnName[], added: AddOnName): readonly AddOnName[] => [
  ...addOns.filter(
    (name) => name !== added && !CHOICES.some(([choice]) => choice.includes(added) && choice.includes(name)),
  ),
  added,
];
