/** Plays `kube-proxy/iptables`: what a kernel lists after kube-proxy has written, so writer and kernel are judged together. */
import { matchesLabels, parseSelector } from '../../../../kube/notation/labels.ts';
import { matchesFields, parseFieldSelector, fieldValueOf } from '../../../../kube/notation/field-selector.ts';
import type { Miss, Score } from '../../../../kube/testing/vectors.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';
import { jsonEqual, type KubeObject, keyOf } from '../../../../kube/json/value.ts';
import type { InformerConfig } from '../../../client-go/informer.ts';
import type { IpFamily, RuleRequest } from '../../../wires/netlink.ts';
import { answerIptables, createIptables, type Iptables } from '../../node-kernel/iptables/iptables.ts';
import {
  type ChangeTracker,
  createTracker,
  takeChanges,
  withoutService,
  withoutSlice,
  withService,
  withSlice,
} from '../change-tracker.ts';
import { type KubeProxyConfiguration, readConfiguration } from '../configuration.ts';
import { ENDPOINT_SLICES, SERVICES } from '../informers.ts';
import { iptablesProxier, type IptablesState } from '../iptables/proxier.ts';
import { proxierSettings } from '../proxier.ts';

type Listing = Readonly<Record<'nat' | 'filter' | 'mangle', readonly string[]>>;

interface Phase {
  readonly objects: readonly KubeObject[];
  readonly rules: Listing;
  readonly rules6?: Listing;
}

interface Recording extends Phase {
  readonly id: string;
  readonly config: KubeProxyConfiguration;
  readonly node: Node;
  readonly phases?: readonly Phase[];
}

const FAMILIES = ['ipv4', 'ipv6'] as const;
const TABLES = ['nat', 'filter', 'mangle'] as const;
/** Chains whose rules kube-proxy writes in the order of a Go map. */
const UNORDERED = /^-A (KUBE-SERVICES|KUBE-NODEPORTS|KUBE-EXTERNAL-SERVICES|KUBE-PROXY-FIREWALL) /;

/** A listing as recordings have it: chains by name, and what comes in a random order sorted, but for the rule that must be the last. */
function canonical(lines: readonly string[]): readonly string[] {
  const chains = lines.filter((line) => line.startsWith(':') && line.includes(' - ')).sort();
  const rules = lines.filter((line) => line.startsWith('-A '));
  const chainOf = (rule: string) => rule.split(' ')[1] ?? '';
  const rank = (rule: string) => (rule.includes('must be the last rule') ? '~' : rule);
  const order = (a: string, b: string) => (a === b ? 0 : a < b ? -1 : 1);
  return [
    ...chains,
    ...rules.sort(
      (a, b) => order(chainOf(a), chainOf(b)) || (UNORDERED.test(a) ? order(rank(a), rank(b)) : 0),
    ),
  ];
}

/** Whether the informer would have brought the object. */
function isWatched(object: KubeObject, { labelSelector = '', fieldSelector = '' }: InformerConfig): boolean {
  const labels = parseSelector(labelSelector);
  const fields = parseFieldSelector(fieldSelector);
  if (typeof labels === 'string' || typeof fields === 'string') throw new Error(`${labels} ${fields}`);
  return (
    matchesLabels(labels, object.metadata.labels) &&
    matchesFields(fields, (field) => fieldValueOf(object, field))
  );
}

const watched = <T extends KubeObject>(
  objects: readonly KubeObject[],
  kind: string,
  informer: InformerConfig,
): readonly T[] => objects.filter((one): one is T => one.kind === kind && isWatched(one, informer));

interface Running {
  readonly tracker: ChangeTracker;
  readonly state: IptablesState;
}

/** The tracker after a phase's objects have replaced those of the last. */
function observe(
  tracker: ChangeTracker,
  before: readonly KubeObject[],
  now: readonly KubeObject[],
): ChangeTracker {
  const gone = before.filter((old) => !now.some((one) => one.kind === old.kind && keyOf(one) === keyOf(old)));
  let next = tracker;
  for (const service of watched<Service>(gone, 'Service', SERVICES)) next = withoutService(next, service);
  for (const slice of watched<EndpointSlice>(gone, 'EndpointSlice', ENDPOINT_SLICES))
    next = withoutSlice(next, slice);
  for (const service of watched<Service>(now, 'Service', SERVICES)) next = withService(next, service);
  for (const slice of watched<EndpointSlice>(now, 'EndpointSlice', ENDPOINT_SLICES))
    next = withSlice(next, slice);
  return next;
}

class Machine {
  private rules: Iptables = createIptables();
  private readonly running: Record<IpFamily, Running>;
  private readonly place: { readonly nodeName: string; readonly zone: string };

  constructor({ config, node }: Recording) {
    const nodeName = node.metadata.name ?? '';
    const nodeIps = (node.status?.addresses ?? [])
      .filter(({ type }) => type === 'InternalIP')
      .map(({ address }) => address);
    const facts = {
      nodeName,
      nodeIps,
      podCidrs: node.spec.podCIDRs ?? [],
      interfaceAddresses: ['127.0.0.1', '::1', ...nodeIps],
    };
    this.place = { nodeName, zone: node.metadata.labels?.['topology.kubernetes.io/zone'] ?? '' };
    const start = (family: IpFamily): Running => ({
      tracker: createTracker(family),
      state: iptablesProxier.create(proxierSettings(readConfiguration(config), family, facts)),
    });
    this.running = { ipv4: start('ipv4'), ipv6: start('ipv6') };
    for (const family of FAMILIES)
      for (const request of iptablesProxier.canary?.place(family) ?? []) this.ask(request);
  }

  private ask(request: RuleRequest) {
    if (request.kind === 'nft') throw new Error('iptables mode asked for nft');
    const { rules, answer } = answerIptables(this.rules, request);
    this.rules = rules;
    return answer;
  }

  sync(before: readonly KubeObject[], now: readonly KubeObject[], nowUs: number): void {
    for (const family of FAMILIES) {
      const { tracker, changed } = takeChanges(observe(this.running[family].tracker, before, now));
      const { services } = tracker;
      const input = { services, changed, node: this.place, isForced: false, nowUs };
      let step = iptablesProxier.sync(this.running[family].state, input);
      while (step.requests.length > 0)
        step = iptablesProxier.proceed(
          step.state,
          step.requests.map((request) => this.ask(request)),
        );
      if (step.error !== null) throw new Error(step.error);
      this.running[family] = { tracker, state: step.state };
    }
  }

  list(family: IpFamily): Listing {
    const lines = TABLES.map((table) => {
      const answer = this.ask({ kind: 'iptables-save', family, table });
      return [table, canonical(answer.ok ? answer.lines : [])] as const;
    });
    return Object.fromEntries(lines) as unknown as Listing;
  }
}

const lines = (listing: Listing | undefined): ReadonlySet<string> =>
  new Set(TABLES.flatMap((table) => (listing?.[table] ?? []).map((line) => `${table} ${line}`)));

/** Only what differs, so that a miss can be read. */
function difference(wanted: Listing, got: Listing): { readonly wanted: object; readonly got: object } {
  const [mine, theirs] = [lines(got), lines(wanted)];
  return {
    wanted: [...theirs].filter((line) => !mine.has(line)),
    got: [...mine].filter((line) => !theirs.has(line)),
  };
}

function playPhase(machine: Machine, { rules, rules6 }: Phase): Omit<Miss, 'id'> | undefined {
  for (const [family, wanted] of [
    ['ipv4', rules],
    ['ipv6', rules6],
  ] as const) {
    const got = machine.list(family);
    if (wanted !== undefined && !jsonEqual(got, wanted)) return difference(wanted, got);
  }
  return undefined;
}

/** A file is one case, whatever the number of its phases. */
export function playIptables(text: string): Score {
  const recording = JSON.parse(text) as Recording;
  const phases = recording.phases ?? [recording];
  const misses: Miss[] = [];
  const machine = new Machine(recording);
  let before: readonly KubeObject[] = [];
  for (const [i, phase] of phases.entries()) {
    machine.sync(before, phase.objects, (i + 1) * 5_000_000);
    before = phase.objects;
    const miss = playPhase(machine, phase);
    if (miss !== undefined) misses.push({ id: `${recording.id} ${i + 1}`, ...miss });
  }
  return { total: phases.length, misses };
}
