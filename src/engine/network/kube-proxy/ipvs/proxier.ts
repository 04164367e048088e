/**
 * Writes virtual servers, ipsets and the few rules of iptables for one family. Models syncProxyRules in pkg/proxy/ipvs/proxier.go and graceful_termination.go.
 *
 * A sync goes: a look at what is there (a full one only); new things and changes; then what nobody wants any more. A real server that still has connections stays
 * with weight 0 until they are over.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { IpvsMessage, IpvsRequest } from '../../../wires/ipvs.ts';
import type { IpFamily, RuleAnswer, RuleRequest } from '../../../wires/netlink.ts';
import type { ProxiedService } from '../change-tracker.ts';
import type { EndpointInfo } from '../endpoints.ts';
import { type Change, type Claimed, ClaimWriter } from '../shared-entries.ts';
import type { Proxier, ProxierSettings, SyncInput, SyncStep } from '../proxier.ts';
import type { NodeTopology } from '../topology.ts';
import { CHAINS, JUMPS, restoreLines } from './filter-rules.ts';
import { byKey, readAddresses, readEntries, readServers } from './kernel-state.ts';
import { ipSetOf, nameOfSet, SET_NAMES, type SetName } from './sets.ts';
import {
  isSameKernelEntry,
  portEntries,
  serviceKey,
  type KernelEntry,
  kernelEntryKey,
} from './port-entries.ts';

/** The interface that holds the addresses of Services, so that the kernel takes their packets in. */
const DEVICE = 'kube-ipvs0';
/** How often it is looked whether servers on their way out have lost their last connection. */
const LEAVING_CHECK_IN_US = 60_000_000;

export type IpvsModeRequest = RuleRequest | IpvsRequest;
type RealServerEntry = KernelEntry & { readonly kind: 'server' };

interface Written {
  readonly services: SortedMap<ProxiedService>;
  readonly node: NodeTopology;
  readonly things: SortedMap<Claimed<KernelEntry>>;
  /** Real servers with weight 0 that still have connections, by `kernelEntryKey`. */
  readonly leaving: ReadonlyMap<string, RealServerEntry>;
  readonly restored: readonly string[];
}

type Stage =
  | { readonly at: 'rest' }
  | { readonly at: 'reading'; readonly input: SyncInput }
  /** `parting`: servers that nobody wants any more. The last answer tells what connections they have. */
  | { readonly at: 'writing'; readonly next: Written; readonly parting: readonly RealServerEntry[] }
  | { readonly at: 'parting'; readonly next: Written };

export interface IpvsState {
  readonly settings: ProxierSettings;
  readonly written: Written;
  readonly needsFullSync: boolean;
  readonly lastCheckUs: number;
  readonly stage: Stage;
}

type IpvsStep = SyncStep<IpvsState, IpvsModeRequest>;

const REST: Stage = { at: 'rest' };

function create(settings: ProxierSettings): IpvsState {
  return {
    settings,
    written: {
      services: SortedMap.empty(),
      node: { nodeName: settings.nodeName, zone: '' },
      things: SortedMap.empty(),
      leaving: new Map(),
      restored: [],
    },
    needsFullSync: true,
    lastCheckUs: 0,
    stage: REST,
  };
}

const step = (state: IpvsState, requests: readonly IpvsModeRequest[]): IpvsStep => ({
  state,
  requests,
  error: null,
});

/** Together, however many there are; nothing when there is none. */
const batch = (messages: readonly IpvsMessage[]): readonly IpvsModeRequest[] =>
  messages.length === 0 ? [] : [{ kind: 'batch', messages }];

function finished(state: IpvsState, written: Written): IpvsStep {
  return step({ ...state, written, needsFullSync: false, stage: REST }, []);
}

function failed(state: IpvsState, answer: RuleAnswer | undefined): IpvsStep {
  const error = answer?.ok === false ? answer.message : 'the kernel gave no answer';
  return { state: { ...state, needsFullSync: true, stage: REST }, requests: [], error };
}

const CHAIN_LIST = (['nat', 'filter'] as const).flatMap((table) =>
  CHAINS[table].map((chain) => [table, chain] as const),
);

/** Everything is looked for that must be there, and everything is read that may be there. */
function readingRequests({ family }: ProxierSettings): readonly IpvsModeRequest[] {
  const iptables = (...words: readonly string[]): IpvsModeRequest => ({
    kind: 'iptables',
    family,
    arguments: ['-w', '5', ...words],
  });
  return [
    ...CHAIN_LIST.map(([table, chain]) => iptables('-N', chain, '-t', table)),
    ...JUMPS.map(({ table, from, rule }) => iptables('-C', from, '-t', table, ...rule)),
    ...batch([
      { kind: 'link', verb: 'create', device: DEVICE },
      ...SET_NAMES.map((set) => ({ kind: 'ipset', verb: 'create', set: ipSetOf(set, family) }) as const),
    ]),
    { kind: 'ipvs', verb: 'list' },
    { kind: 'ipset', verb: 'save' },
    { kind: 'link', verb: 'list', device: DEVICE },
  ];
}

function sync(state: IpvsState, input: SyncInput): IpvsStep {
  const { node } = state.written;
  const hasMoved = input.node.zone !== node.zone || input.node.nodeName !== node.nodeName;
  return state.needsFullSync || input.isForced || hasMoved
    ? step({ ...state, stage: { at: 'reading', input } }, readingRequests(state.settings))
    : write(state, input, null, []);
}

/** The two refusals that only say how things are. */
const isExpected = (answer: RuleAnswer): boolean =>
  answer.ok || /Chain already exists|does a matching rule exist/u.test(answer.message);

function read(state: IpvsState, input: SyncInput, answers: readonly RuleAnswer[]): IpvsStep {
  const { family } = state.settings;
  const unexpected = answers.find((answer) => !isExpected(answer));
  if (unexpected !== undefined) return failed(state, unexpected);
  const inserts = JUMPS.filter((_, i) => answers[CHAIN_LIST.length + i]?.ok !== true).map(
    ({ table, from, rule }): IpvsModeRequest => ({
      kind: 'iptables',
      family,
      arguments: ['-w', '5', '-I', from, '-t', table, ...rule],
    }),
  );
  const [servers = [], entries = [], addresses = []] = answers
    .slice(-3)
    .map((answer) => (answer.ok ? answer.lines : []));
  const listed = readServers(servers, family);
  const found = byKey([
    ...listed.services,
    ...listed.servers.map(({ thing }) => thing),
    ...readEntries(entries, family),
    ...readAddresses(addresses, family),
  ]);
  return write(state, input, found, inserts);
}

const NO_ENDPOINTS: readonly EndpointInfo[] = [];

function thingsOf(
  service: ProxiedService | undefined,
  settings: ProxierSettings,
  node: NodeTopology,
): readonly KernelEntry[] {
  return (service?.ports ?? []).flatMap((port) =>
    portEntries(port, service?.endpoints.get(port.endpointsKey) ?? NO_ENDPOINTS, settings, node),
  );
}

/** Who wants what from now on, and what the kernel has to change for it. `found` is null when only some Services have changed. */
function claimEntries(
  { settings, written }: IpvsState,
  { services, changed, node }: SyncInput,
  found: ReadonlyMap<string, KernelEntry> | null,
): readonly [SortedMap<Claimed<KernelEntry>>, readonly Change<KernelEntry>[]] {
  const claims = new ClaimWriter(
    found === null ? written.things : SortedMap.empty<Claimed<KernelEntry>>(),
    found ?? new Map<string, KernelEntry>(),
    isSameKernelEntry,
  );
  const keys = found === null ? [...changed] : [...services.keys()];
  if (found === null)
    for (const key of keys)
      for (const thing of thingsOf(written.services.get(key), settings, written.node))
        claims.release(key, kernelEntryKey(thing));
  const changes: Change<KernelEntry>[] = [];
  for (const key of keys)
    for (const thing of thingsOf(services.get(key), settings, node)) {
      const change = claims.claim(key, kernelEntryKey(thing), thing);
      if (change !== null) changes.push(change);
    }
  for (const change of claims.leftovers()) changes.push(change);
  return [claims.done(), changes];
}

/** What makes a thing be as it is wanted. */
function puttingMessages(
  { before, after }: Change<KernelEntry>,
  family: IpFamily,
  isLeaving: boolean,
): readonly IpvsMessage[] {
  switch (after?.kind) {
    case undefined:
    case 'closed':
      return [];
    case 'service':
      return [
        { kind: 'ipvs', verb: before === null ? 'new-service' : 'set-service', service: after.service },
      ];
    case 'server': {
      const { service, server } = after;
      const put = { kind: 'ipvs', verb: before === null ? 'new-dest' : 'set-dest', service, server } as const;
      return isLeaving ? [{ kind: 'ipvs', verb: 'del-dest', service, server }, put] : [put];
    }
    case 'address':
      return [{ kind: 'link', verb: 'add-address', device: DEVICE, address: after.address }];
    case 'entry':
      return [{ kind: 'ipset', verb: 'add', name: nameOfSet(after.set, family), entry: after.entry }];
  }
}

/** What takes a thing away. Servers have a way of their own, unless their virtual server goes with them. */
function removingMessages(thing: KernelEntry, family: IpFamily): readonly IpvsMessage[] {
  switch (thing.kind) {
    case 'service':
      return [{ kind: 'ipvs', verb: 'del-service', service: thing.service }];
    case 'address':
      return [{ kind: 'link', verb: 'del-address', device: DEVICE, address: thing.address }];
    case 'entry':
      return [{ kind: 'ipset', verb: 'del', name: nameOfSet(thing.set, family), entry: thing.entry }];
    case 'server':
    case 'closed':
      return [];
  }
}

const isServer = (thing: KernelEntry | null): thing is RealServerEntry => thing?.kind === 'server';

/** Only TCP is waited for: others have no connections that would break. */
const isWaitedFor = ({ service }: RealServerEntry): boolean => service.protocol === 'tcp';

function restoredLines(
  settings: ProxierSettings,
  things: SortedMap<Claimed<KernelEntry>>,
): readonly string[] {
  const hasEntries = (set: SetName) => things.range(`entry ${set} `, `entry ${set}!`, 1).length > 0;
  const closed = things
    .range('closed ', 'closed!')
    .flatMap(([, { present }]) => (present?.kind === 'closed' ? [present.service] : []));
  return restoreLines(settings, hasEntries, closed);
}

interface Parting {
  readonly leaving: ReadonlyMap<string, RealServerEntry>;
  /** To be deleted as soon as they have no connections. */
  readonly parting: readonly RealServerEntry[];
  /** To be deleted now. */
  readonly dropped: readonly RealServerEntry[];
}

/** Sorts out the servers that nobody wants. Those of a virtual server that goes too need nothing. */
function part(
  leaving: ReadonlyMap<string, RealServerEntry>,
  changes: readonly Change<KernelEntry>[],
  isChecking: boolean,
): Parting {
  const gone = new Set<string>();
  const wanted = new Set<string>();
  for (const { key, before, after } of changes) {
    if (after !== null) wanted.add(key);
    else if (before?.kind === 'service') gone.add(serviceKey(before.service));
  }
  const stays = (thing: RealServerEntry) => !gone.has(serviceKey(thing.service));
  const still = new Map([...leaving].filter(([key, thing]) => stays(thing) && !wanted.has(key)));
  const removed = changes
    .flatMap(({ before, after }) => (after === null && isServer(before) ? [before] : []))
    .filter(stays);
  return {
    leaving: still,
    parting: [...(isChecking ? still.values() : []), ...removed.filter(isWaitedFor)],
    dropped: removed.filter((thing) => !isWaitedFor(thing)),
  };
}

function write(
  state: IpvsState,
  input: SyncInput,
  found: ReadonlyMap<string, KernelEntry> | null,
  inserts: readonly IpvsModeRequest[],
): IpvsStep {
  const { settings, written } = state;
  const { family } = settings;
  const [things, changes] = claimEntries(state, input, found);
  const before = found === null ? written.leaving : new Map<string, RealServerEntry>();
  const isChecking = input.nowUs - state.lastCheckUs >= LEAVING_CHECK_IN_US;
  const { leaving, parting, dropped } = part(before, changes, isChecking);
  const restored = restoredLines(settings, things);
  const isRestored = found === null && restored.join('\n') === written.restored.join('\n');
  const asked = new Map(parting.map(({ service }) => [serviceKey(service), service]));
  const requests: readonly IpvsModeRequest[] = [
    ...inserts,
    ...batch([
      ...changes.flatMap((change) => puttingMessages(change, family, before.has(change.key))),
      ...dropped.map(({ service, server }) => ({ kind: 'ipvs', verb: 'del-dest', service, server }) as const),
    ]),
    ...(isRestored ? [] : [{ kind: 'iptables-restore', family, lines: restored } as const]),
    ...batch(
      changes.flatMap(({ before: old, after }) =>
        old === null || after !== null ? [] : removingMessages(old, family),
      ),
    ),
    ...batch(Array.from(asked.values(), (service) => ({ kind: 'ipvs', verb: 'list', service }) as const)),
  ];
  const next: Written = { services: input.services, node: input.node, things, leaving, restored };
  const lastCheckUs = isChecking ? input.nowUs : state.lastCheckUs;
  if (requests.length === 0) return finished({ ...state, lastCheckUs }, next);
  return step({ ...state, lastCheckUs, stage: { at: 'writing', next, parting } }, requests);
}

/** Servers without connections go; the others get no new ones. */
function settle(
  state: IpvsState,
  { next, parting }: Extract<Stage, { readonly at: 'writing' }>,
  answers: readonly RuleAnswer[],
): IpvsStep {
  if (parting.length === 0) return finished(state, next);
  const connections = new Map<string, number>();
  const listed = answers.at(-1);
  const { servers } = readServers(listed?.ok === true ? listed.lines : [], state.settings.family);
  for (const { thing, connections: count } of servers) connections.set(kernelEntryKey(thing), count);
  const leaving = new Map(next.leaving);
  const messages = parting.flatMap((thing): readonly IpvsMessage[] => {
    const key = kernelEntryKey(thing);
    const { service, server } = thing;
    if ((connections.get(key) ?? 0) === 0) {
      leaving.delete(key);
      return [{ kind: 'ipvs', verb: 'del-dest', service, server }];
    }
    if (leaving.has(key)) return [];
    leaving.set(key, thing);
    return [{ kind: 'ipvs', verb: 'set-dest', service, server: { ...server, weight: 0 } }];
  });
  const after: Written = { ...next, leaving };
  return messages.length === 0
    ? finished(state, after)
    : step({ ...state, stage: { at: 'parting', next: after } }, batch(messages));
}

function proceed(state: IpvsState, answers: readonly RuleAnswer[]): IpvsStep {
  const { stage } = state;
  if (answers.length === 0 || stage.at === 'rest') return failed(state, undefined);
  if (stage.at === 'reading') return read(state, stage.input, answers);
  const refused = answers.find((answer) => !answer.ok);
  if (refused !== undefined) return failed(state, refused);
  return stage.at === 'writing' ? settle(state, stage, answers) : finished(state, stage.next);
}

export const ipvsProxier: Proxier<IpvsState, IpvsModeRequest> = { create, sync, proceed };
