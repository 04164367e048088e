/** From changed objects to a changed configuration: at most one look in 3.3 s, and workers that take what is new once a second. Models syncIngress of internal/ingress/controller/controller.go. */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { ConfigMap, Secret } from '../../../../kube/types/config.ts';
import type { Ingress, IngressClass } from '../../../../kube/types/network.ts';
import type { EndpointSlice, Service } from '../../../../kube/types/service.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import { jsonEqual, type KubeObject, splitKey } from '../../../../kube/json/value.ts';
import type { Context } from '../../../sim/part.ts';
import { referenceTo } from '../../../client-go/event-recorder.ts';
import {
  addInformer,
  type Change,
  type InformerConfig,
  type InformerSet,
  storeOf,
} from '../../../client-go/informer.ts';
import { endpointText } from '../../../wires/packet.ts';
import { keptCounts } from './rule-list.ts';
import type { Flags } from './flags.ts';
import {
  type Gateway,
  type GatewayCaches,
  type GatewayClass,
  GROUP,
  type HttpRoute,
  type ReferenceGrant,
} from './gateway/objects.ts';
import { statusesDue } from './gateway/statuses.ts';
import type { GatewayClaims } from './gateway/table.ts';
import { klogLine, print, printProblem, structured } from './log-format.ts';
import { writeStatuses } from './status/gateway-statuses.ts';
import { report } from './status/reporting.ts';
import { CONFIG_MAP_KEYS } from './table/annotations.ts';
import { classOf } from './table/classes.ts';
import { type Caches, clusterOf } from './table/cluster.ts';
import { buildTable, gatewayClaims, isOurs, isWatched } from './table/table.ts';
import type { Backend, RoutingTable } from './table/types.ts';
import type { IngressOptions, IngressState } from './types.ts';

export const SYNC_TIMER = 'sync';
export const APPLY_CONFIG_TIMER = 'take';
/** When the controller looks next where it is reached. */
export const STATUS_TIMER = 'status';
const SECOND = 1_000_000;
/** How long a configuration that nginx does not load waits for its next try: doubled from 5 ms, at most 1000 s. */
const BACKOFF_IN_US = 5000;
const BACKOFF_DOUBLINGS_MAX = 17;
/** Gateways without an address do not wait for the next minute. */
const NEXT_PLACES_IN_US = 5 * SECOND;

/** Listed when all others are there: what an Ingress means depends on them. */
export const INGRESSES: InformerConfig = {
  name: 'ingresses',
  path: '/apis/networking.k8s.io/v1/ingresses',
};

const CONFIG_MAPS = 'configmaps';

export function configMapInformer({ configMap }: Flags): InformerConfig {
  const { namespace, name } = splitKey(configMap);
  return {
    name: CONFIG_MAPS,
    path: '/api/v1/configmaps',
    fieldSelector: `metadata.name=${name},metadata.namespace=${namespace}`,
  };
}

function configOf(informers: InformerSet): ConfigMap['data'] {
  if (!informers.informers.has(CONFIG_MAPS)) return undefined;
  return [...storeOf<ConfigMap>(informers, CONFIG_MAPS).values()][0]?.data;
}

function logIgnoredKeys({ config, flags }: IngressOptions, informers: InformerSet, context: Context): void {
  const keys = Object.keys(configOf(informers) ?? {}).filter((key) => !CONFIG_MAP_KEYS.has(key));
  if (keys.length === 0) return;
  const text = `these keys of ConfigMap ${flags.configMap} are not simulated: ${keys.join(', ')}`;
  printProblem(config, `(Kube Orrery: ${text})`, context);
}

/** The built-in add-on watches these first, and the other Gateway API kinds only once a class names it. */
export const GATEWAY_CLASSES: InformerConfig = {
  name: 'gatewayclasses',
  path: `/apis/${GROUP}/v1/gatewayclasses`,
};
const GATEWAY_INFORMERS: readonly InformerConfig[] = [
  { name: 'gateways', path: `/apis/${GROUP}/v1/gateways` },
  { name: 'httproutes', path: `/apis/${GROUP}/v1/httproutes` },
  { name: 'referencegrants', path: `/apis/${GROUP}/v1/referencegrants` },
  { name: 'namespaces', path: '/api/v1/namespaces' },
];
const GATEWAY_STORES = new Set([GATEWAY_CLASSES, ...GATEWAY_INFORMERS].map(({ name }) => name));

export const INFORMERS: readonly InformerConfig[] = [
  { name: 'ingressclasses', path: '/apis/networking.k8s.io/v1/ingressclasses' },
  { name: 'services', path: '/api/v1/services' },
  { name: 'endpointslices', path: '/apis/discovery.k8s.io/v1/endpointslices' },
  { name: 'secrets', path: '/api/v1/secrets', fieldSelector: 'type!=helm.sh/release.v1' },
];

/** Undefined until all of them are full: half of the objects would say something else. */
function gatewayCaches(informers: InformerSet): GatewayCaches | undefined {
  if (!GATEWAY_INFORMERS.every(({ name }) => informers.informers.get(name)?.synced)) return undefined;
  return {
    classes: storeOf<GatewayClass>(informers, GATEWAY_CLASSES.name),
    gateways: storeOf<Gateway>(informers, 'gateways'),
    routes: storeOf<HttpRoute>(informers, 'httproutes'),
    grants: storeOf<ReferenceGrant>(informers, 'referencegrants'),
    namespaces: storeOf<KubeObject>(informers, 'namespaces'),
  };
}

export const cachesOf = (informers: InformerSet): Caches => ({
  ingresses: storeOf<Ingress>(informers, 'ingresses'),
  classes: storeOf<IngressClass>(informers, 'ingressclasses'),
  services: storeOf<Service>(informers, 'services'),
  slices: storeOf<EndpointSlice>(informers, 'endpointslices'),
  secrets: storeOf<Secret>(informers, 'secrets'),
  config: configOf(informers),
  gatewayApi: gatewayCaches(informers),
});

/** Ingresses that this controller looks after. */
export function ownIngresses(informers: InformerSet, flags: Flags): readonly Ingress[] {
  if (!informers.informers.has(INGRESSES.name)) return [];
  const { ingresses, classes } = cachesOf(informers);
  return [...ingresses.values()].filter((ingress) => isOurs(ingress, classes, flags));
}

/** What is written into a status does not count, nor does anything but labels of a namespace. */
function countsForGateways(change: Change): boolean {
  if (change.type !== 'update') return true;
  const [old, now] = [change.old.metadata, change.object.metadata];
  return change.informer === 'namespaces'
    ? !jsonEqual(old.labels, now.labels)
    : old.generation !== now.generation;
}

/** Whether a change can change the configuration: a Secret without a certificate cannot, nor can an EndpointSlice that was only touched. */
function counts(change: Change): boolean {
  if (GATEWAY_STORES.has(change.informer)) return countsForGateways(change);
  if (change.type === 'synced') return false;
  if (change.informer === 'secrets') return (change.object as Secret).type === 'kubernetes.io/tls';
  if (change.informer !== 'endpointslices' || change.type !== 'update') return true;
  const serialize = ({ endpoints, ports }: EndpointSlice) => JSON.stringify([endpoints, ports]);
  return serialize(change.old as EndpointSlice) !== serialize(change.object as EndpointSlice);
}

/** Says of an Ingress that it was seen, or why it is passed over. */
function greet(options: IngressOptions, state: IngressState, change: Change, context: Context): IngressState {
  const { flags, config } = options;
  if (change.informer !== 'ingresses' || change.type === 'synced' || change.type === 'delete') return state;
  const ingress = change.object as Ingress;
  if (!isWatched(ingress, flags)) return state;
  const verdict = classOf(ingress, cachesOf(state.informers).classes, flags);
  const pairs = { ingress: change.key };
  if ('refusal' in verdict) {
    if (change.type === 'add') {
      const text = structured('Ignoring ingress because of error while validating ingress class', {
        ...pairs,
        error: verdict.refusal,
      });
      print(config, klogLine(context, 'I', 'store.go:439', text), context);
    }
    return state;
  }
  if (change.type === 'add') {
    const text = structured('Found valid IngressClass', { ...pairs, ingressclass: verdict.name });
    print(config, klogLine(context, 'I', 'store.go:443', text), context);
  }
  if (!flags.hasSyncEvents) return state;
  const event = { type: 'Normal', reason: 'Sync', message: 'Scheduled for sync' } as const;
  return {
    ...state,
    reporting: report(state.reporting, { object: referenceTo(ingress), ...event }, context),
  };
}

/** Sets the next look, unless one is due already. */
function armSync(
  options: IngressOptions,
  state: IngressState,
  context: Context,
  notBeforeInUs = 0,
): IngressState {
  const { syncing } = state;
  const { flags } = options;
  if (syncing.isArmed) return state;
  const sinceInUs = context.nowUs - syncing.lastAtUs;
  const afterInUs = Math.max(notBeforeInUs, flags.syncIntervalInUs - sinceInUs, 0);
  context.timer({ name: SYNC_TIMER, afterInUs });
  return { ...state, syncing: { ...syncing, isArmed: true } };
}

/** With the first GatewayClass for this controller it begins to watch all the rest. */
function withGateways(
  { flags }: IngressOptions,
  state: IngressState,
  changes: readonly Change[],
  context: Context,
): IngressState {
  const isWanted = changes.some(
    (change) =>
      change.informer === GATEWAY_CLASSES.name &&
      change.type !== 'synced' &&
      (change.object as GatewayClass).spec.controllerName === flags.controllerClass,
  );
  if (!isWanted) return state;
  const informers = GATEWAY_INFORMERS.reduce(
    (set, config) => addInformer(set, config, context),
    state.informers,
  );
  return { ...state, informers };
}

export function onChanges(
  options: IngressOptions,
  state: IngressState,
  changes: readonly Change[],
  context: Context,
): IngressState {
  if (changes.some(({ informer }) => informer === CONFIG_MAPS))
    logIgnoredKeys(options, state.informers, context);
  const greeted = changes.reduce(
    (now, change) => greet(options, now, change, context),
    withGateways(options, state, changes, context),
  );
  // The first look is made when the caches are full.
  return state.syncing.lastAtUs >= 0 && changes.some(counts) ? armSync(options, greeted, context) : greeted;
}

/** An Event about the controller's own Pod. */
function aboutPod(
  state: IngressState,
  type: 'Normal' | 'Warning',
  message: string,
  context: Context,
): IngressState {
  const { reporting } = state;
  if (reporting.pod === null) return state;
  const object = referenceTo({ ...reporting.pod, apiVersion: 'v1', kind: 'Pod' });
  return { ...state, reporting: report(reporting, { object, type, reason: 'RELOAD', message }, context) };
}

/** Writes what became of Gateways and their routes, as soon as the controller knows where it is reached. */
function reportGatewayStatuses(
  { flags }: IngressOptions,
  state: IngressState,
  claims: GatewayClaims | undefined,
  context: Context,
): IngressState {
  const { reporting, informers } = state;
  const caches = gatewayCaches(informers);
  if (claims === undefined || caches === undefined || reporting.places === null) return state;
  if (claims.doors.size > 0 && reporting.places.length === 0)
    context.timer({ name: STATUS_TIMER, afterInUs: NEXT_PLACES_IN_US, periodic: true, background: true });
  const now = timeText(context.nowUs, context.epochSeconds);
  const words = { controllerName: flags.controllerClass, places: reporting.places, now };
  return { ...state, reporting: writeStatuses(reporting, statusesDue(caches, claims, words), context) };
}

/** The controller has looked again where it is reached. */
export function onAddresses(options: IngressOptions, state: IngressState, context: Context): IngressState {
  const claims = gatewayClaims(clusterOf(cachesOf(state.informers)), options.flags);
  return reportGatewayStatuses(options, state, claims, context);
}

/** Looks at all objects, gives nginx what has changed, and writes what became of them. */
export function sync(options: IngressOptions, state: IngressState, context: Context): IngressState {
  const { config, flags } = options;
  const say = (severity: 'I' | 'W' | 'E', place: string, text: string) =>
    print(config, klogLine(context, severity, place, text), context);
  const { table, complaints, mistake, claims } = buildTable(cachesOf(state.informers), flags);
  for (const { place, text } of complaints) say('W', place, text);
  const { syncing } = state;
  const looked = { isArmed: false, lastAtUs: context.nowUs, failures: 0, next: syncing.next };
  const last = syncing.next ?? state.table;
  const needsReload = table.configuration !== last.configuration;
  if (needsReload)
    say('I', 'controller.go:217', structured('Configuration changes detected, backend reload required'));
  if (needsReload && mistake !== '') {
    say('E', 'controller.go:226', `Unexpected failure reloading the backend:\n[emerg] ${mistake}`);
    const failures = Math.min(syncing.failures + 1, BACKOFF_DOUBLINGS_MAX);
    const failed = { ...state, syncing: { ...looked, failures } };
    const told = aboutPod(failed, 'Warning', `Error reloading NGINX: [emerg] ${mistake}`, context);
    return armSync(options, told, context, BACKOFF_IN_US * 2 ** failures);
  }
  if (needsReload) say('I', 'controller.go:231', structured('Backend successfully reloaded'));
  // Workers look once a second, counted from their start.
  const afterInUs = SECOND - ((context.nowUs - state.startedAtUs) % SECOND);
  context.timer({ name: APPLY_CONFIG_TIMER, afterInUs });
  const synced = reportGatewayStatuses(
    options,
    { ...state, syncing: { ...looked, next: table } },
    claims,
    context,
  );
  return needsReload
    ? aboutPod(synced, 'Normal', 'NGINX reload triggered due to a change in configuration', context)
    : synced;
}

const placesOf = (backend: Backend | undefined) => backend?.endpoints.map(endpointText).join() ?? '';

/** Where the endpoints have changed, turns begin anew. */
function keptTurns(turns: SortedMap<number>, old: RoutingTable, now: RoutingTable): SortedMap<number> {
  let kept = turns;
  for (const name of turns.keys())
    if (placesOf(old.backends.get(name)) !== placesOf(now.backends.get(name))) kept = kept.without(name);
  return kept;
}

/** The workers take the new configuration. */
export function applyConfig(state: IngressState): IngressState {
  const { syncing, table: old, traffic } = state;
  const table = syncing.next;
  if (table === null) return state;
  return {
    ...state,
    table,
    syncing: { ...syncing, next: null },
    traffic: {
      ...traffic,
      turns: keptTurns(traffic.turns, old, table),
      counts: keptCounts(traffic.counts, old, table),
    },
  };
}
