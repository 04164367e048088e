/**
 * The way from a Prometheus to a target: four selectors in a row, each of which may let nothing through without a word. The operator goes by `takes`; a page shows with
 * `selectorChainOf` what is left behind each gate, and what was asked for where nothing is.
 */
import { formatLabelSelector, matchesLabelSelector } from '../../../kube/notation/labels.ts';
import type { KubeObject, LabelSelector } from '../../../kube/json/value.ts';
import type { NamespaceSelector, Prometheus, ServiceMonitor } from './objects.ts';

type Labels = Readonly<Record<string, string>>;
type Taken = 'serviceMonitor' | 'podMonitor' | 'rule';

/**
 * Whether a Prometheus takes an object of a kind. Without a selector for objects it takes none, with an empty one all; without one for namespaces only those of its
 * own. Models selectObjects of pkg/prometheus/resource_selector.go.
 */
export function prometheusSelects(
  { metadata, spec = {} }: Prometheus,
  kind: Taken,
  object: KubeObject,
  labelsOfNamespace: (name: string) => Labels | undefined,
): boolean {
  const namespace = object.metadata.namespace ?? '';
  const namespaces = spec[`${kind}NamespaceSelector`];
  const isNear =
    namespaces === undefined || namespaces === null
      ? namespace === metadata.namespace
      : matchesLabelSelector(namespaces, labelsOfNamespace(namespace) ?? {});
  return isNear && matchesLabelSelector(spec[`${kind}Selector`], object.metadata.labels ?? {});
}

/** Whether a monitor looks into a namespace. */
export function monitorsNamespace(
  own: string | undefined,
  { any, matchNames }: NamespaceSelector = {},
  namespace: string | undefined,
): boolean {
  if (any === true) return true;
  return matchNames !== undefined && matchNames.length > 0
    ? matchNames.includes(namespace ?? '')
    : namespace === own;
}

interface Service extends KubeObject {
  readonly spec?: { readonly selector?: Labels; readonly ports?: readonly { readonly name?: string }[] };
}

interface Slice extends KubeObject {
  readonly endpoints?:
    | readonly { readonly addresses?: readonly string[]; readonly targetRef?: { readonly name?: string } }[]
    | null;
  readonly ports?: readonly { readonly name?: string | null }[] | null;
}

interface ContainerPort {
  readonly name?: string;
  readonly containerPort: number;
}

interface Pod extends KubeObject {
  readonly spec?: { readonly containers?: readonly { readonly ports?: readonly ContainerPort[] }[] };
}

/** What there is in a cluster at an instant. */
export interface MonitoringSnapshot {
  readonly prometheuses: readonly Prometheus[];
  readonly namespaces: ReadonlyMap<string, Labels>;
  readonly services: readonly KubeObject[];
  readonly slices: readonly KubeObject[];
  readonly pods: readonly KubeObject[];
}

export type GateName = 'monitor' | 'service' | 'pods' | 'port';

export interface Gate {
  readonly name: GateName;
  /** How many came through: Prometheuses, Services, addresses behind them, addresses with the named port. */
  readonly count: number;
  /** What was looked for: `release=main`, or the name of a port. */
  readonly wanted: string;
  /** What was there instead, where nothing came through. */
  readonly there: readonly string[];
}

export interface SelectorChain {
  /** `default/shop` */
  readonly monitor: string;
  /** In the order of the way; behind a gate with 0 there is nothing more to count. */
  readonly gates: readonly Gate[];
  readonly targets: number;
}

const THERE_MAX = 3;
const labelsText = (labels: Labels | undefined): string =>
  Object.entries(labels ?? {})
    .map(([name, value]) => `${name}=${value}`)
    .join(',') || '<none>';
const few = (all: Iterable<string>): readonly string[] => [...new Set(all)].slice(0, THERE_MAX);
const formatSelector = (selector: LabelSelector | null | undefined): string =>
  selector === undefined || selector === null
    ? '<nothing>'
    : formatLabelSelector(selector).replace('<none>', '*');

/** Whose addresses a slice holds. */
const ownerOf = (slice: KubeObject): string =>
  `${slice.metadata.namespace}/${slice.metadata.labels?.['kubernetes.io/service-name'] ?? ''}`;

const addressesOf = ({ endpoints }: Slice): number =>
  (endpoints ?? []).reduce((sum, { addresses = [] }) => sum + addresses.length, 0);

/** The container ports of each Pod in a slice. */
const containerPortsOf = (slice: Slice, pods: readonly Pod[]): readonly (readonly ContainerPort[])[] =>
  (slice.endpoints ?? []).map(({ targetRef }) => {
    const pod = pods.find(
      ({ metadata }) => metadata.name === targetRef?.name && metadata.namespace === slice.metadata.namespace,
    );
    return (pod?.spec?.containers ?? []).flatMap(({ ports = [] }) => ports);
  });

/** `port` names a port of the Service, and `targetPort` one that a container declares. */
function targetsIn(
  slice: Slice,
  { port, targetPort }: ServiceMonitor['spec']['endpoints'][number],
  pods: readonly Pod[],
): number {
  if (port !== undefined || targetPort === undefined)
    return (slice.ports ?? []).some(({ name }) => name === (port ?? '')) ? addressesOf(slice) : 0;
  return containerPortsOf(slice, pods).filter((ports) =>
    ports.some(({ name, containerPort }) => name === targetPort || containerPort === targetPort),
  ).length;
}

/** If a Prometheus selects the monitor's labels, only the namespace can be what keeps the monitor out. */
function namespaceMismatchOf(
  { metadata }: ServiceMonitor,
  { prometheuses, namespaces }: MonitoringSnapshot,
): Pick<Gate, 'wanted' | 'there'> | undefined {
  const willing = prometheuses.find(({ spec }) =>
    matchesLabelSelector(spec?.serviceMonitorSelector, metadata.labels ?? {}),
  );
  if (willing === undefined) return undefined;
  const selector = willing.spec?.serviceMonitorNamespaceSelector;
  return selector === undefined || selector === null
    ? { wanted: `namespace: ${willing.metadata.namespace}`, there: [`namespace: ${metadata.namespace}`] }
    : {
        wanted: `serviceMonitorNamespaceSelector: ${formatSelector(selector)}`,
        there: [labelsText(namespaces.get(metadata.namespace ?? ''))],
      };
}

/** What comes through each gate for one ServiceMonitor. */
export function selectorChainOf(monitor: ServiceMonitor, snapshot: MonitoringSnapshot): SelectorChain {
  const { prometheuses, namespaces, services, slices, pods } = snapshot;
  const { metadata, spec } = monitor;
  const { namespace } = metadata;
  const by = prometheuses.filter((each) =>
    prometheusSelects(each, 'serviceMonitor', monitor, (name) => namespaces.get(name)),
  );
  const near = services.filter((each) =>
    monitorsNamespace(namespace, spec.namespaceSelector, each.metadata.namespace),
  ) as Service[];
  const chosen = near.filter((each) => matchesLabelSelector(spec.selector, each.metadata.labels ?? {}));
  const keys = new Set(chosen.map((each) => `${each.metadata.namespace}/${each.metadata.name}`));
  const behind = (slices as readonly Slice[]).filter((slice) => keys.has(ownerOf(slice)));
  const names = spec.endpoints.map(({ port, targetPort }) => port ?? String(targetPort ?? ''));
  const offered = behind.flatMap((slice) =>
    spec.endpoints.map((endpoint) => targetsIn(slice, endpoint, pods)),
  );
  const portsThere = spec.endpoints.some(({ port }) => port !== undefined)
    ? chosen.flatMap((each) => (each.spec?.ports ?? []).map(({ name = '' }) => name || '<unnamed>'))
    : behind
        .flatMap((slice) => containerPortsOf(slice, pods).flat())
        .map(({ name, containerPort }) => (name ? `${name} (${containerPort})` : String(containerPort)));
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
  const all: readonly Gate[] = [
    {
      name: 'monitor',
      count: by.length,
      wanted:
        few(prometheuses.map((each) => formatSelector(each.spec?.serviceMonitorSelector))).join(' | ') ||
        '<none>',
      there: [labelsText(metadata.labels)],
      ...(by.length === 0 && namespaceMismatchOf(monitor, snapshot)),
    },
    {
      name: 'service',
      count: chosen.length,
      wanted: formatSelector(spec.selector),
      there: few(near.map((each) => labelsText(each.metadata.labels))),
    },
    {
      name: 'pods',
      count: sum(behind.map(addressesOf)),
      wanted: few(chosen.map((each) => labelsText(each.spec?.selector))).join(' | '),
      there: [],
    },
    {
      name: 'port',
      count: sum(offered),
      wanted: names.join(', '),
      there: few(portsThere),
    },
  ];
  const last = all.findIndex(({ count }) => count === 0);
  const gates = last < 0 ? all : all.slice(0, last + 1);
  return {
    monitor: `${namespace}/${metadata.name}`,
    gates,
    // Each Prometheus that takes the monitor scrapes them all.
    targets: last < 0 ? sum(offered) : 0,
  };
}
