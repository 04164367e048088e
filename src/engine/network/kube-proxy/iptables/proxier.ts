/**
 * Writes the rules of one family: all of them, or of Services that have changed only their chains. Models syncProxyRules in pkg/proxy/iptables/proxier.go.
 *
 * A sync goes: jumps from the kernel's chains (a full one only), a look at which chains are there, iptables-restore.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { IpFamily, RuleAnswer, RuleRequest } from '../../../wires/netlink.ts';
import type { ProxiedService } from '../change-tracker.ts';
import type { EndpointInfo } from '../endpoints.ts';
import type { Proxier, ProxierSettings, SyncInput, SyncStep } from '../proxier.ts';
import type { NodeTopology } from '../topology.ts';
import { isServiceChain } from './chain-names.ts';
import { CANARY, CANARY_TABLES, chainLine, type FixedRules, fixedRules, JUMPS } from './fixed-rules.ts';
import { type PortRules, portRules, ruleStyle } from './port-rules.ts';

/** With more endpoints than this, rules lose their comments and old chains are looked for less often. */
const LARGE_CLUSTER_ENDPOINTS = 1000;
/** Every so often everything is written anew, in case somebody has changed a rule; not in a large cluster. */
const FULL_SYNC_IN_US = 3_600_000_000;

type Stage =
  | { readonly at: 'rest' }
  /** Chains and jumps are being looked for. */
  | { readonly at: 'jumps' }
  /** Missing jumps are put in, and old chains looked for. */
  | { readonly at: 'chains'; readonly isLooking: boolean }
  | { readonly at: 'restore' };

export interface IptablesState {
  readonly settings: ProxierSettings;
  readonly fixed: FixedRules;
  /** Rules of every port, by the key of its Service. */
  readonly rules: SortedMap<readonly PortRules[]>;
  readonly isLarge: boolean;
  readonly needsFullSync: boolean;
  readonly lastFullSyncUs: number;
  readonly lastCleanupUs: number;
  /** The sync under way: what it is about, and how far it is. */
  readonly isFull: boolean;
  readonly changed: ReadonlySet<string>;
  readonly startedUs: number;
  readonly stage: Stage;
  /** Rules in the last restore, and all that are there; as its metrics count them. */
  readonly ruleCounts: RuleCounts;
}

interface RuleCounts {
  readonly filter: number;
  readonly natLastSync: number;
  readonly natTotal: number;
}

const REST: Stage = { at: 'rest' };

function create(settings: ProxierSettings): IptablesState {
  return {
    settings,
    fixed: fixedRules(settings),
    rules: SortedMap.empty(),
    isLarge: false,
    needsFullSync: true,
    lastFullSyncUs: 0,
    lastCleanupUs: 0,
    isFull: true,
    changed: new Set(),
    startedUs: 0,
    stage: REST,
    ruleCounts: { filter: 0, natLastSync: 0, natTotal: 0 },
  };
}

function countEndpoints(services: SortedMap<ProxiedService>): number {
  let count = 0;
  for (const { ports, endpoints } of services.values())
    for (const port of ports) count += endpoints.get(port.endpointsKey)?.length ?? 0;
  return count;
}

const NO_ENDPOINTS: readonly EndpointInfo[] = [];

/** Writes the rules of one Service after another. */
function writer(
  settings: ProxierSettings,
  node: NodeTopology,
  isLarge: boolean,
): (service: ProxiedService) => readonly PortRules[] {
  const style = ruleStyle(settings, isLarge);
  return ({ ports, endpoints }) =>
    ports.map((port) => {
      const own = endpoints.get(port.endpointsKey) ?? NO_ENDPOINTS;
      return portRules(port, own, settings, node, isLarge, style);
    });
}

function rewritten(
  state: IptablesState,
  { services, changed, node }: SyncInput,
  isFull: boolean,
  isLarge: boolean,
): SortedMap<readonly PortRules[]> {
  const write = writer(state.settings, node, isLarge);
  if (isFull) {
    const all: (readonly [string, readonly PortRules[]])[] = [];
    for (const [key, service] of services) if (service.ports.length > 0) all.push([key, write(service)]);
    return SortedMap.from(all);
  }
  let { rules } = state;
  for (const key of changed) {
    const service = services.get(key);
    rules =
      service === undefined || service.ports.length === 0
        ? rules.without(key)
        : rules.with(key, write(service));
  }
  return rules;
}

const iptables = (family: IpFamily, ...words: readonly string[]): RuleRequest => ({
  kind: 'iptables',
  family,
  arguments: ['-w', '5', ...words],
});

/** Chains that jumps lead to, each once. */
const JUMP_CHAINS = [...new Map(JUMPS.map((jump) => [`${jump.table} ${jump.to}`, jump])).values()];

function sync(state: IptablesState, input: SyncInput): SyncStep<IptablesState> {
  const { nowUs } = input;
  const isDue = nowUs - state.lastFullSyncUs > FULL_SYNC_IN_US && !state.isLarge;
  const isFull = state.needsFullSync || input.isForced || isDue;
  const isLarge = countEndpoints(input.services) > LARGE_CLUSTER_ENDPOINTS;
  const next: IptablesState = {
    ...state,
    rules: rewritten(state, input, isFull, isLarge),
    isLarge,
    isFull,
    changed: input.changed,
    startedUs: nowUs,
    stage: { at: 'jumps' },
  };
  if (!isFull) return lookForChains(next, []);
  const { family } = state.settings;
  const requests = [
    ...JUMP_CHAINS.map(({ table, to }) => iptables(family, '-N', to, '-t', table)),
    ...JUMPS.map(({ table, from, rule }) => iptables(family, '-C', from, '-t', table, ...rule)),
  ];
  return { state: next, requests, error: null };
}

/** The two refusals that only say how things are. */
const isExpected = (answer: RuleAnswer): boolean =>
  answer.ok || /Chain already exists|does a matching rule exist/.test(answer.message);

function failed(state: IptablesState, answers: readonly RuleAnswer[]): SyncStep<IptablesState> {
  const refused = answers.find((answer) => !isExpected(answer));
  const error = refused?.ok === false ? refused.message : 'the kernel gave no answer';
  return { state: { ...state, needsFullSync: true, stage: REST }, requests: [], error };
}

function missingJumps(family: IpFamily, answers: readonly RuleAnswer[]): readonly RuleRequest[] {
  return JUMPS.filter((_, i) => answers[JUMP_CHAINS.length + i]?.ok !== true).map(({ table, from, rule }) =>
    iptables(family, '-I', from, '-t', table, ...rule),
  );
}

function lookForChains(state: IptablesState, inserts: readonly RuleRequest[]): SyncStep<IptablesState> {
  const { family, syncPeriodInUs } = state.settings;
  const isLooking = !state.isLarge || state.startedUs - state.lastCleanupUs > syncPeriodInUs;
  if (!isLooking && inserts.length === 0) return restore(state, []);
  return {
    state: { ...state, stage: { at: 'chains', isLooking } },
    requests: isLooking ? [...inserts, { kind: 'iptables-save', family, table: 'nat' }] : inserts,
    error: null,
  };
}

/** Chains of Services that are there and that no Service has any more. */
function staleChains(state: IptablesState, saved: readonly string[]): readonly string[] {
  const active = new Set<string>();
  for (const ports of state.rules.values())
    for (const { chains } of ports) for (const chain of chains) active.add(chain);
  const stale: string[] = [];
  for (const line of saved) {
    // Chains are listed before rules, of which there are many more.
    if (line.startsWith('-')) break;
    const name = line.slice(1, line.indexOf(' '));
    if (line.startsWith(':') && isServiceChain(name) && !active.has(name)) stale.push(name);
  }
  return stale;
}

function append(lines: string[], more: readonly string[]): void {
  for (const line of more) lines.push(line);
}

function restore(state: IptablesState, stale: readonly string[]): SyncStep<IptablesState> {
  const { fixed, isFull, changed } = state;
  const filterRules = [...fixed.filterBegin];
  const natChains = [...fixed.natChains];
  const natRules = [...fixed.natBegin];
  let skipped = 0;
  for (const [key, ports] of state.rules)
    for (const port of ports) {
      append(filterRules, port.filter);
      append(natRules, port.nat);
      if (isFull || changed.has(key)) {
        for (const chain of port.chains) natChains.push(chainLine(chain));
        append(natRules, port.chainRules);
      } else skipped += port.chainRules.length;
    }
  append(filterRules, fixed.filterEnd);
  // A chain that is named is emptied first; only then can it be removed.
  append(natChains, stale.map(chainLine));
  const natLastSync = natRules.length + fixed.natEnd.length;
  const lines = ['*filter', ...fixed.filterChains];
  append(lines, filterRules);
  lines.push('COMMIT', '*nat');
  append(lines, natChains);
  append(lines, natRules);
  for (const chain of stale) lines.push(`-X ${chain}`);
  append(lines, fixed.natEnd);
  lines.push('COMMIT');
  return {
    state: {
      ...state,
      stage: { at: 'restore' },
      ruleCounts: { filter: filterRules.length, natLastSync, natTotal: natLastSync + skipped },
    },
    requests: [{ kind: 'iptables-restore', family: state.settings.family, lines }],
    error: null,
  };
}

function proceed(state: IptablesState, answers: readonly RuleAnswer[]): SyncStep<IptablesState> {
  const { stage, startedUs } = state;
  if (answers.length === 0 || !answers.every(isExpected)) return failed(state, answers);
  switch (stage.at) {
    case 'jumps':
      return lookForChains(state, missingJumps(state.settings.family, answers));
    case 'chains': {
      if (!stage.isLooking) return restore(state, []);
      const saved = answers[answers.length - 1];
      const stale = staleChains(state, saved?.ok === true ? saved.lines : []);
      return restore({ ...state, lastCleanupUs: startedUs }, stale);
    }
    case 'restore':
    case 'rest':
      return {
        state: {
          ...state,
          needsFullSync: false,
          lastFullSyncUs: state.isFull ? startedUs : state.lastFullSyncUs,
          stage: REST,
        },
        requests: [],
        error: null,
      };
  }
}

export const iptablesProxier: Proxier<IptablesState> = {
  create,
  sync,
  proceed,
  figures: ({ ruleCounts: { filter, natTotal, natLastSync } }) => [
    { name: 'rules filter', value: String(filter) },
    { name: 'rules nat', value: String(natTotal) },
    { name: 'written last', value: String(natLastSync) },
  ],
  canary: {
    place: (family) => CANARY_TABLES.map((table) => iptables(family, '-N', CANARY, '-t', table)),
    look: (family) => iptables(family, '-S', CANARY, '-t', 'mangle'),
  },
};
