/** What the controller writes into the status of GatewayClasses, Gateways and HTTPRoutes. Reasons are those of apis/v1 of sigs.k8s.io/gateway-api. */
import type { BalancerIngress } from '../../../../../kube/types/service.ts';
import { jsonEqual, type KubeObject } from '../../../../../kube/json/value.ts';
import type { Attachment } from './attachment.ts';
import { conditionsOf, conditionSpec, type ConditionSpec } from './conditions.ts';
import type { GatewayListener } from './listeners.ts';
import { isKnownFilter } from './filters.ts';
import {
  type Gateway,
  type GatewayCaches,
  type GatewayClass,
  type GatewayStatus,
  GROUP,
  type HttpRoute,
  type ListenerStatus,
  type ParentStatus,
} from './objects.ts';
import type { GatewayClaims, RouteClaim } from './table.ts';

export interface StatusInput {
  readonly controllerName: string;
  /** Where the controller is reached. */
  readonly places: readonly BalancerIngress[];
  /** The time of what changes. */
  readonly now: string;
}

const ROUTES = { group: GROUP, kind: 'HTTPRoute' };

function classFindings(): readonly ConditionSpec[] {
  return [conditionSpec('Accepted', true, 'Accepted', 'GatewayClass is accepted')];
}

function listenerFindings(
  { problem, listener }: GatewayListener,
  hasPlaces: boolean,
): readonly ConditionSpec[] {
  const own = (type: 'Accepted' | 'Conflicted' | 'ResolvedRefs', good: string, message: string) => {
    const isBad = problem?.type === type;
    // The other two are good when they are true.
    const is = type === 'Conflicted' ? isBad : !isBad;
    return isBad
      ? conditionSpec(type, is, problem.reason, problem.message)
      : conditionSpec(type, is, good, message);
  };
  const stranger = listener.allowedRoutes?.kinds?.find(
    ({ kind, group = GROUP }) => kind !== ROUTES.kind || group !== GROUP,
  );
  const isProgrammed = problem === null && hasPlaces;
  return [
    own('Accepted', 'Accepted', 'Listener is accepted'),
    own('Conflicted', 'NoConflicts', 'No conflicts'),
    stranger === undefined
      ? own('ResolvedRefs', 'ResolvedRefs', 'All references are resolved')
      : conditionSpec(
          'ResolvedRefs',
          false,
          'InvalidRouteKinds',
          `routes of the kind ${stranger.kind} are not served`,
        ),
    isProgrammed
      ? conditionSpec('Programmed', true, 'Programmed', 'Listener is programmed')
      : conditionSpec(
          'Programmed',
          false,
          problem === null ? 'Pending' : 'Invalid',
          problem?.message ?? 'no node runs the controller yet',
        ),
  ];
}

function gatewayFindings(doors: readonly GatewayListener[], hasPlaces: boolean): readonly ConditionSpec[] {
  const bad = doors.filter(({ problem }) => problem !== null);
  const names = bad.map(({ listener }) => listener.name).join(', ');
  const isAccepted = bad.length < doors.length;
  const accepted =
    bad.length === 0
      ? conditionSpec('Accepted', true, 'Accepted', 'Gateway is accepted')
      : conditionSpec('Accepted', isAccepted, 'ListenersNotValid', `listeners that are not valid: ${names}`);
  if (!isAccepted) return [accepted, conditionSpec('Programmed', false, 'Invalid', 'no listener is valid')];
  return [
    accepted,
    hasPlaces
      ? conditionSpec('Programmed', true, 'Programmed', 'Gateway is programmed')
      : conditionSpec('Programmed', false, 'AddressNotAssigned', 'no node runs the controller yet'),
  ];
}

const addressOf = ({ ip, hostname }: BalancerIngress) =>
  ip === undefined ? { type: 'Hostname', value: hostname ?? '' } : { type: 'IPAddress', value: ip };

function gatewayStatus(
  { metadata: { generation = 0 }, status }: Gateway,
  doors: readonly GatewayListener[],
  routes: ReadonlyMap<GatewayListener, number>,
  { places, now }: StatusInput,
): GatewayStatus {
  const hasPlaces = places.length > 0;
  const listeners = doors.map((door): ListenerStatus => {
    const { name, protocol, allowedRoutes } = door.listener;
    const old = status?.listeners?.find((each) => each.name === name)?.conditions;
    const takesRoutes =
      (protocol === 'HTTP' || protocol === 'HTTPS') &&
      (!allowedRoutes?.kinds?.length || allowedRoutes.kinds.some(({ kind }) => kind === ROUTES.kind));
    return {
      name,
      supportedKinds: takesRoutes ? [ROUTES] : [],
      attachedRoutes: routes.get(door) ?? 0,
      conditions: conditionsOf(listenerFindings(door, hasPlaces), old, generation, now),
    };
  });
  return {
    ...(hasPlaces ? { addresses: places.map(addressOf) } : {}),
    conditions: conditionsOf(gatewayFindings(doors, hasPlaces), status?.conditions, generation, now),
    listeners,
  };
}

const REFUSALS: Readonly<Record<Exclude<Attachment['reason'], 'Accepted'>, string>> = {
  NoMatchingParent: 'the Gateway has no listener of this name and port',
  NotAllowedByListeners: 'no listener lets routes of this namespace in',
  NoMatchingListenerHostname: 'no listener is for any of the hostnames',
};

function routeFindings({ entries }: RouteClaim, { reason }: Attachment): readonly ConditionSpec[] {
  const unknown = entries.flatMap(({ filters, backends }) => {
    const all = [...filters, ...backends.flatMap((backend) => backend.filters)];
    return all.find((filter) => !isKnownFilter(filter))?.type ?? [];
  });
  const problem = entries
    .flatMap(({ backends }) => backends)
    .find((backend) => backend.problem !== null)?.problem;
  const about = `filters that are not known: ${[...new Set(unknown)].join(', ')}`;
  const isLost = unknown.length > 0 && unknown.length === entries.length;
  const accepted =
    reason !== 'Accepted'
      ? conditionSpec('Accepted', false, reason, REFUSALS[reason])
      : isLost
        ? conditionSpec('Accepted', false, 'UnsupportedValue', about)
        : conditionSpec('Accepted', true, 'Accepted', 'Route is accepted');
  return [
    accepted,
    problem
      ? conditionSpec('ResolvedRefs', false, problem.reason, problem.message)
      : conditionSpec('ResolvedRefs', true, 'ResolvedRefs', 'All references are resolved'),
    ...(unknown.length > 0 && !isLost
      ? [conditionSpec('PartiallyInvalid', true, 'UnsupportedValue', about)]
      : []),
  ];
}

/** What other controllers have written stays. */
function parentsOf(
  { metadata: { generation = 0 }, status }: HttpRoute,
  claim: RouteClaim | undefined,
  { controllerName, now }: StatusInput,
): readonly ParentStatus[] {
  const known = status?.parents ?? [];
  const own = known.filter((parent) => parent.controllerName === controllerName);
  const current = (claim?.attachments ?? []).map((attachment): ParentStatus => {
    const parentRef = attachment.ref;
    const old = own.find((parent) => jsonEqual(parent.parentRef, parentRef))?.conditions;
    const conditions = conditionsOf(routeFindings(claim as RouteClaim, attachment), old, generation, now);
    return { parentRef, controllerName, conditions };
  });
  return [...known.filter((parent) => parent.controllerName !== controllerName), ...current];
}

/** How many routes each listener has. */
function attachedRoutes(routes: readonly RouteClaim[]): ReadonlyMap<GatewayListener, number> {
  const counts = new Map<GatewayListener, number>();
  for (const { attachments } of routes) {
    const doors = new Set(attachments.flatMap((attachment) => attachment.doors.map(([door]) => door)));
    for (const door of doors) counts.set(door, (counts.get(door) ?? 0) + 1);
  }
  return counts;
}

/** The objects whose status says something else than it should, with what it should say. */
export function statusesDue(
  { classes, routes }: GatewayCaches,
  claims: GatewayClaims,
  words: StatusInput,
): readonly KubeObject[] {
  const due: KubeObject[] = [];
  const look = (object: GatewayClass | Gateway | HttpRoute, status: object) => {
    if (!jsonEqual(object.status, status)) due.push({ ...object, status });
  };
  for (const one of classes.values())
    if (one.spec.controllerName === words.controllerName) {
      const { generation = 0 } = one.metadata;
      look(one, { conditions: conditionsOf(classFindings(), one.status?.conditions, generation, words.now) });
    }
  const counts = attachedRoutes(claims.routes);
  for (const doors of claims.doors.values()) {
    const gateway = doors[0]?.gateway;
    if (gateway !== undefined) look(gateway, gatewayStatus(gateway, doors, counts, words));
  }
  const known = new Map(claims.routes.map((claim) => [claim.route, claim] as const));
  for (const route of routes.values()) {
    const parents = parentsOf(route, known.get(route), words);
    if (parents.length > 0 || route.status?.parents?.length) look(route, { parents });
  }
  return due;
}
