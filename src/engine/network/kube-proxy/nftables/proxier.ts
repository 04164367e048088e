/**
 * Writes the table of one family: all of it, or what Services need that have changed. Models syncProxyRules in pkg/proxy/nftables/proxier.go.
 *
 * A sync goes: chains that were emptied a while ago are deleted; before a full sync the table is read; then one transaction.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { RuleAnswer, RuleRequest } from '../../../wires/netlink.ts';
import { cidrsOf } from '../addresses.ts';
import type { ProxiedService } from '../change-tracker.ts';
import type { EndpointInfo } from '../endpoints.ts';
import type { Proxier, ProxierSettings, SyncInput, SyncStep } from '../proxier.ts';
import type { NodeTopology } from '../topology.ts';
import { ElementWriter, type SharedElements } from './elements.ts';
import { command } from './lines.ts';
import { type NftObject, nftRuleStyle, portNftObjects } from './port-rules.ts';
import { type ExistingObjects, readExistingObjects } from './existing-objects.ts';
import { setupLines } from './setup.ts';
import { TableWriter } from './table-writer.ts';
import { familyKeywordsOf } from './rule-syntax.ts';

/** Every so often everything is written anew, in case somebody has changed the table. */
const FULL_SYNC_IN_US = 3_600_000_000;
/** Kernels before 6.2 learn only a little later that nothing leads to a chain any more. */
const STALE_FOR_US = 1_000_000;

/** What the table was last written from, and what it shares among Services. */
interface Written {
  readonly services: SortedMap<ProxiedService>;
  readonly node: NodeTopology;
  readonly elements: SharedElements;
  /** Chains that are empty and to be deleted, and since when. */
  readonly staleChains: ReadonlyMap<string, number>;
}

type Stage =
  | { readonly at: 'rest' }
  /** Old chains are being deleted. */
  | { readonly at: 'cleaning'; readonly input: SyncInput; readonly isFull: boolean }
  /** The table is being read. */
  | { readonly at: 'reading'; readonly input: SyncInput }
  | { readonly at: 'writing'; readonly next: Written; readonly fullSyncUs: number };

export interface NftablesState {
  readonly settings: ProxierSettings;
  readonly written: Written;
  /** Whether this process has set up the chains on the kernel's hooks before. */
  readonly isSetUp: boolean;
  readonly needsFullSync: boolean;
  readonly lastFullSyncUs: number;
  readonly stage: Stage;
}

const REST: Stage = { at: 'rest' };
const NOTHING: ExistingObjects = { chains: [], affinitySets: [], elements: new Map() };

function create(settings: ProxierSettings): NftablesState {
  return {
    settings,
    written: {
      services: SortedMap.empty(),
      node: { nodeName: settings.nodeName, zone: '' },
      elements: SortedMap.empty(),
      staleChains: new Map(),
    },
    isSetUp: false,
    needsFullSync: true,
    lastFullSyncUs: 0,
    stage: REST,
  };
}

const nft = (lines: readonly string[]): RuleRequest => ({ kind: 'nft', lines });

const step = (state: NftablesState, requests: readonly RuleRequest[]): SyncStep<NftablesState> => ({
  state,
  requests,
  error: null,
});

function sync(state: NftablesState, input: SyncInput): SyncStep<NftablesState> {
  const { written, settings } = state;
  const { node, nowUs } = input;
  const hasMoved = node.zone !== written.node.zone || node.nodeName !== written.node.nodeName;
  const isDue = nowUs - state.lastFullSyncUs > FULL_SYNC_IN_US;
  const isFull = state.needsFullSync || input.isForced || hasMoved || isDue;
  const old = [...written.staleChains].filter(([, sinceUs]) => nowUs - sinceUs > STALE_FOR_US);
  if (old.length === 0) return begin(state, input, isFull);
  const { ip } = familyKeywordsOf(settings);
  const staleChains = new Map(written.staleChains);
  for (const [name] of old) staleChains.delete(name);
  return step({ ...state, written: { ...written, staleChains }, stage: { at: 'cleaning', input, isFull } }, [
    nft(old.map(([name]) => command(ip, 'delete chain', name))),
  ]);
}

function begin(state: NftablesState, input: SyncInput, isFull: boolean): SyncStep<NftablesState> {
  if (!isFull) return write(state, input, null);
  const { ip } = familyKeywordsOf(state.settings);
  return step({ ...state, stage: { at: 'reading', input } }, [nft([`list table ${ip} kube-proxy`])]);
}

const NO_ENDPOINTS: readonly EndpointInfo[] = [];

/** What one Service after another needs. */
function partsWriter(
  settings: ProxierSettings,
  node: NodeTopology,
): (service: ProxiedService | undefined) => readonly NftObject[] {
  const style = nftRuleStyle(settings);
  return (service) =>
    (service?.ports ?? []).flatMap((port) => {
      const endpoints = service?.endpoints.get(port.endpointsKey) ?? NO_ENDPOINTS;
      return portNftObjects(port, endpoints, settings, node, style);
    });
}

/** All of the table; `present` is what was read of it. */
function writeAll(
  { settings, isSetUp }: NftablesState,
  { services, node, serviceCidrs = [] }: SyncInput,
  { elements: presentElements, chains, affinitySets }: ExistingObjects,
): readonly [TableWriter, ElementWriter] {
  const { ip } = familyKeywordsOf(settings);
  const setup = setupLines(settings, cidrsOf(settings.family, serviceCidrs), !isSetUp);
  const elements = new ElementWriter(ip, SortedMap.empty(), presentElements);
  const table = new TableWriter(ip, setup, elements, chains, affinitySets);
  const partsOf = partsWriter(settings, node);
  for (const [key, service] of services) table.add(key, partsOf(service));
  return [table, elements];
}

/** Only what Services need that have changed. */
function writeChanges(
  { settings, written }: NftablesState,
  { services, changed, node }: SyncInput,
): readonly [TableWriter, ElementWriter] {
  const { ip } = familyKeywordsOf(settings);
  const elements = new ElementWriter(ip, written.elements, new Map());
  const table = new TableWriter(ip, [], elements, written.staleChains.keys(), []);
  const partsBefore = partsWriter(settings, written.node);
  const partsAfter = partsWriter(settings, node);
  for (const key of changed) table.release(key, partsBefore(written.services.get(key)));
  for (const key of changed) table.add(key, partsAfter(services.get(key)));
  return [table, elements];
}

/** `present` is null when only changes are to be written. */
function write(
  state: NftablesState,
  input: SyncInput,
  present: ExistingObjects | null,
): SyncStep<NftablesState> {
  const { services, node, nowUs } = input;
  const [table, elements] = present === null ? writeChanges(state, input) : writeAll(state, input, present);
  const staleChains = new Map(table.finish().map((name) => [name, nowUs]));
  const next: Written = { services, node, elements: elements.done(), staleChains };
  const fullSyncUs = present === null ? state.lastFullSyncUs : nowUs;
  return step({ ...state, stage: { at: 'writing', next, fullSyncUs } }, [nft(table.lines)]);
}

function failed(state: NftablesState, error: string): SyncStep<NftablesState> {
  // Nothing was emptied; what is there will be read anew.
  const written = { ...state.written, staleChains: new Map<string, number>() };
  return { state: { ...state, written, needsFullSync: true, stage: REST }, requests: [], error };
}

function proceed(state: NftablesState, answers: readonly RuleAnswer[]): SyncStep<NftablesState> {
  const { stage } = state;
  const [answer] = answers;
  if (answer === undefined || stage.at === 'rest') return failed(state, 'the kernel gave no answer');
  switch (stage.at) {
    case 'cleaning':
      return begin(state, stage.input, stage.isFull || !answer.ok);
    case 'reading':
      return write(state, stage.input, answer.ok ? readExistingObjects(answer.lines) : NOTHING);
    case 'writing':
      if (!answer.ok) return failed(state, answer.message);
      return step(
        {
          ...state,
          written: stage.next,
          isSetUp: true,
          needsFullSync: false,
          lastFullSyncUs: stage.fullSyncUs,
          stage: REST,
        },
        [],
      );
  }
}

export const nftablesProxier: Proxier<NftablesState> = { create, sync, proceed };
