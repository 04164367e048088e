/** Captions and number formatting for the checks of a scheduling decision. */
import type { Decision, FilterVerdict, ResourceShortfall } from '../../../protocol/view-state.ts';
import type { Text } from '../../../protocol/text.ts';
import { type DecisionCheck, type DecidedNode, passesFilters, scoresOf, scoringNameOf } from './checks.ts';
import { failedRunOf } from './user-plugins.ts';

type Params = Readonly<Record<string, string | number>>;

interface Said {
  readonly what: Text;
  readonly why: Text;
}

const say = (code: string, params: Params): Text => ({ code: `decision.${code}`, params });

/** `default/web` → `web`: the namespace only where it says something. */
export function podDisplayName(pod: string): string {
  return pod.startsWith('default/') ? pod.slice('default/'.length) : pod;
}

/** Thousandths of a CPU as people count them: 1500 → 1.5. */
export const milliCpuToCores = (milli: number): number => milli / 1000;

const UNITS = ['KiB', 'MiB', 'GiB', 'TiB'] as const;

/** Bytes as people say them: `24 GiB`, `1.5 GiB`, `0 GiB`. */
export function formatMemory(bytes: number): string {
  if (bytes === 0) return '0 GiB';
  let unit = 0;
  let value = bytes / 1024;
  while (value >= 1024 && unit < UNITS.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${Math.round(value * 10) / 10} ${UNITS[unit]}`;
}

/** Plugins with words of their own; one that comes later speaks in general ones until it has some. */
const FILTERS: ReadonlySet<string> = new Set([
  'NodeUnschedulable',
  'NodeName',
  'TaintToleration',
  'NodeAffinity',
  'NodePorts',
  'NodeResourcesFit',
  'VolumeRestrictions',
  'NodeVolumeLimits',
  'VolumeBinding',
  'VolumeZone',
  'PodTopologySpread',
  'InterPodAffinity',
  'NodeDeclaredFeatures',
]);
const SCORERS: ReadonlySet<string> = new Set([
  'TaintToleration',
  'NodeAffinity',
  'NodeResourcesFit',
  'PodTopologySpread',
  'InterPodAffinity',
  'NodeResourcesBalancedAllocation',
  'ImageLocality',
]);
/** Plugins whose scores come to 100 points in a way of their own. */
const NORMALIZERS: ReadonlySet<string> = new Set([
  'TaintToleration',
  'PodTopologySpread',
  'InterPodAffinity',
]);

/** Refusals that say more than which plugin spoke, by Kubernetes' own words. */
const REASONS: ReadonlyMap<string, string> = new Map([
  ["node(s) didn't match pod affinity rules", 'InterPodAffinity.together'],
  ["node(s) didn't match pod anti-affinity rules", 'InterPodAffinity.apart'],
  ["node(s) didn't satisfy existing pods anti-affinity rules", 'InterPodAffinity.existing'],
  ["node(s) didn't match pod topology spread constraints", 'PodTopologySpread.skew'],
  [
    "node(s) didn't match pod topology spread constraints (missing required label)",
    'PodTopologySpread.label',
  ],
  ["node(s) didn't match PersistentVolume's node affinity", 'VolumeBinding.away'],
  ["node(s) didn't find available persistent volumes to bind", 'VolumeBinding.none'],
]);

/** Plugins that refuse for several reasons: one that has no words of its own is told in Kubernetes'. */
const IN_GENERAL: ReadonlySet<string> = new Set([
  'NodeResourcesFit',
  'TaintToleration',
  'VolumeRestrictions',
  'VolumeBinding',
  'PodTopologySpread',
  'InterPodAffinity',
]);

const filterWord = (plugin: string): string => (FILTERS.has(plugin) ? plugin : 'other');
const scorerWord = (plugin: string): string => (SCORERS.has(plugin) ? plugin : 'other');

export type ShownResource = 'cpu' | 'memory' | 'nothing';

/** The resource that the figures are about: the one that a node lacks, else what the Pod asks for. */
export function shownResourceOf({ asks, nodes }: Decision): ShownResource {
  const lacking = new Set(
    nodes.flatMap(({ filters }) => filters.at(-1)?.lacks?.map((l) => l.resource) ?? []),
  );
  if (lacking.has('cpu')) return 'cpu';
  if (lacking.has('memory')) return 'memory';
  return asks.milliCpu > 0 ? 'cpu' : asks.memoryInBytes > 0 ? 'memory' : 'nothing';
}

function capacityText(decision: Decision, node: DecidedNode, params: Params): Text {
  const told = shownResourceOf(decision);
  const { asks } = decision;
  if (told === 'memory') {
    const amounts = { free: formatMemory(node.freeMemoryInBytes), asked: formatMemory(asks.memoryInBytes) };
    return say('pass.NodeResourcesFit.memory', { ...params, ...amounts });
  }
  if (told === 'cpu' && asks.milliCpu > 0)
    return say('pass.NodeResourcesFit.cpu', {
      ...params,
      free: milliCpuToCores(node.freeMilliCpu),
      asked: milliCpuToCores(asks.milliCpu),
    });
  return say('pass.NodeResourcesFit.nothing', params);
}

function lackText({ resource, asked, free }: ResourceShortfall, params: Params): Text {
  switch (resource) {
    case 'cpu':
      return say('out.NodeResourcesFit.cpu', {
        ...params,
        free: milliCpuToCores(free),
        asked: milliCpuToCores(asked),
      });
    case 'memory':
    case 'ephemeral-storage': {
      const amounts = { free: formatMemory(free), asked: formatMemory(asked) };
      return say(`out.NodeResourcesFit.${resource === 'memory' ? 'memory' : 'disk'}`, {
        ...params,
        ...amounts,
      });
    }
    case 'pods':
      return say('out.NodeResourcesFit.pods', params);
    default:
      return say('out.NodeResourcesFit.other', { ...params, resource, free, asked });
  }
}

/** What a filter says of a node, as a sentence with its figures. */
export function verdictText(decision: Decision, node: DecidedNode, plugin: string): Text {
  const verdict = node.filters.find((one) => one.plugin === plugin);
  const params = { pod: podDisplayName(decision.pod), node: node.name, plugin };
  if (verdict === undefined || verdict.fits)
    return plugin === 'NodeResourcesFit'
      ? capacityText(decision, node, params)
      : say(`pass.${filterWord(plugin)}`, params);
  const [lack] = verdict.lacks ?? [];
  if (lack !== undefined) return lackText(lack, params);
  if (verdict.taint !== undefined) return say('out.TaintToleration', { ...params, taint: verdict.taint });
  return say(`out.${filterReasonOf(verdict)}`, { ...params, reason: verdict.reasons.join(', ') });
}

/** Names a rejection for the translation files. It is `other` if only Kubernetes' message describes it. */
export const filterReasonOf = ({ plugin, reasons }: FilterVerdict): string =>
  REASONS.get(reasons[0] ?? '') ?? (IN_GENERAL.has(plugin) ? 'other' : filterWord(plugin));

function filterCaption(decision: Decision, { plugin, node }: DecisionCheck): Said {
  const why = say(`for.${filterWord(plugin)}`, { pod: podDisplayName(decision.pod) });
  const found = decision.nodes.find(({ name }) => name === node);
  if (found !== undefined) return { what: verdictText(decision, found, plugin), why };
  const asked = decision.nodes.filter(({ filters }) => filters.some((v) => v.plugin === plugin));
  const out = asked.filter(({ filters }) => filters.some((v) => v.plugin === plugin && !v.fits));
  const params = { plugin, count: asked.length, out: out.length, nodes: someOf(out.map(({ name }) => name)) };
  return { what: say(out.length === 0 ? 'all.pass' : 'all.out', params), why };
}

const NAMED_MAX = 3;

/** `node-1, node-2, node-3 …` */
function someOf(names: readonly string[]): string {
  return names.slice(0, NAMED_MAX).join(', ') + (names.length > NAMED_MAX ? ' …' : '');
}

/** What is said of the Pods that would leave a node, or do. */
function victimsCaption(
  { pod, preemption }: Decision,
  kind: 'victims' | 'evict' | 'room',
  node: string,
): Said {
  const victims = preemption?.candidates.find((one) => one.node === node) ?? preemption?.chosen;
  const pods = victims?.pods ?? [];
  const params = {
    pod: podDisplayName(pod),
    node,
    count: pods.length,
    pods: someOf(pods.map(podDisplayName)),
  };
  return { what: say(`${kind}.what`, params), why: say(`${kind}.why`, params) };
}

function scoreCaption(decision: Decision, { plugin, node }: DecisionCheck): Said {
  const pod = podDisplayName(decision.pod);
  const word = scoringNameOf(decision, scorerWord(plugin));
  const why = say(`worth.${word}`, { pod });
  const rawOf = (one: DecidedNode | undefined) => one?.scores.find((s) => s.plugin === plugin)?.raw ?? 0;
  if (node !== '') {
    const raw = rawOf(decision.nodes.find(({ name }) => name === node));
    return { what: say(`score.${word}`, { pod, node, plugin, raw }), why };
  }
  const raws = decision.nodes.filter(passesFilters).map(rawOf);
  let [least, most] = [raws[0] ?? 0, raws[0] ?? 0];
  for (const raw of raws) [least, most] = [Math.min(least, raw), Math.max(most, raw)];
  return { what: say(least === most ? 'all.equal' : 'all.score', { plugin, least, most }), why };
}

/** Kubernetes' sentence without what preemption says. */
export function unschedulableMessageOf(message: string): string {
  const end = message.indexOf('. ');
  return end < 0 ? message : message.slice(0, end + 1);
}

/** What the caption says of a check, and why it is so. */
export function captionForCheck(decision: Decision, check: DecisionCheck): Said {
  const { kind, plugin, node } = check;
  const both = (params: Params, why = `${kind}.why`): Said => ({
    what: say(`${kind}.what`, params),
    why: say(why, params),
  });
  const pod = podDisplayName(decision.pod);
  const fitting = decision.nodes.filter(passesFilters);
  switch (kind) {
    case 'filter':
      return filterCaption(decision, check);
    case 'score':
      return scoreCaption(decision, check);
    case 'skip':
      return both({
        count: decision.skippedFilters.length,
        plugins: someOf(decision.skippedFilters),
      });
    case 'left':
      return both({ pod, left: fitting.length, all: decision.nodes.length });
    case 'normalize':
      return {
        what: say(`normalize.${NORMALIZERS.has(plugin) ? plugin : 'other'}`, { plugin }),
        why: say('normalize.why', {}),
      };
    case 'weigh': {
      const weighed = scoresOf(decision).filter(({ weight }) => weight !== 1);
      return both({ plugins: weighed.map((one) => `${one.plugin} ×${one.weight}`).join(', ') });
    }
    case 'sum': {
      const total = fitting.find(({ name }) => decision.tied.includes(name))?.total ?? 0;
      const count = decision.tied.length;
      return {
        what: say(count > 1 ? 'sum.tie' : 'sum.what', { node: decision.tied[0] ?? '', total, count }),
        why: say('sum.why', {}),
      };
    }
    case 'lot':
      return both({ count: decision.tied.length });
    case 'winner':
      return both({ pod, node }, fitting.length === 1 ? 'winner.only' : 'winner.why');
    case 'none': {
      const { candidates = [] } = decision.preemption ?? {};
      return both({ pod }, candidates.length === 0 ? 'none.why' : 'none.some');
    }
    case 'victims':
    case 'evict':
    case 'room':
      return victimsCaption(decision, kind, node);
    case 'waits':
      return both(
        { pod, message: unschedulableMessageOf(decision.message) },
        failedRunOf(decision) && 'waits.error',
      );
    default:
      return both({ pod, node });
  }
}
