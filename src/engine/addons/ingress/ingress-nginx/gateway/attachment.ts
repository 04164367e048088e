/** Which listeners of Gateways take a route, and for which hosts. */
import { matchesLabelSelector } from '../../../../../kube/notation/labels.ts';
import type { GatewayListener } from './listeners.ts';
import { GROUP, type HttpRoute, type ParentReference } from './objects.ts';

/** Labels of a namespace by its name. */
export type NamespaceLabels = (namespace: string) => Readonly<Record<string, string>> | undefined;

/** What became of a route at one of the Gateways that it names. */
export interface Attachment {
  readonly ref: ParentReference;
  /** As the condition Accepted gives it. */
  readonly reason: 'Accepted' | 'NoMatchingParent' | 'NotAllowedByListeners' | 'NoMatchingListenerHostname';
  /** Listeners that take it, with the hosts that it is for; an empty text stands for all. */
  readonly doors: readonly (readonly [GatewayListener, readonly string[]])[];
}

function isAllowed(
  namespace: string,
  { gateway, listener: { allowedRoutes } }: GatewayListener,
  labelsOf: NamespaceLabels,
): boolean {
  const { namespaces: { from = 'Same', selector } = {}, kinds = [] } = allowedRoutes ?? {};
  const isKind =
    kinds.length === 0 || kinds.some(({ kind, group = GROUP }) => kind === 'HTTPRoute' && group === GROUP);
  if (!isKind) return false;
  if (from === 'All') return true;
  if (from === 'Selector') return matchesLabelSelector(selector, labelsOf(namespace));
  return from === 'Same' && namespace === gateway.metadata.namespace;
}

/** `*.shop.example` is for everything below: `eu.shop.example` and `a.eu.shop.example`, not `shop.example`. */
const covers = (wild: string, host: string) =>
  wild.startsWith('*.') && host.endsWith(wild.slice(1)) && host !== wild;

/** The hosts that both name; an empty text stands for all. Undefined when they have none in common. */
function common(listener: string, route: string): string | undefined {
  if (listener === '' || listener === route || covers(listener, route)) return route;
  return route === '' || covers(route, listener) ? listener : undefined;
}

function attach(
  route: HttpRoute,
  ref: ParentReference,
  doors: readonly GatewayListener[],
  labelsOf: NamespaceLabels,
): Attachment {
  const meant = doors.filter(
    ({ listener }) =>
      (ref.sectionName ?? listener.name) === listener.name && (ref.port ?? listener.port) === listener.port,
  );
  const allowed = meant.filter((door) => isAllowed(route.metadata.namespace ?? '', door, labelsOf));
  const { hostnames } = route.spec;
  const wanted = hostnames?.length ? hostnames : [''];
  const taking = allowed.flatMap((door) => {
    const hosts = new Set(wanted.flatMap((host) => common(door.listener.hostname ?? '', host) ?? []));
    return hosts.size === 0 ? [] : [[door, [...hosts]] as const];
  });
  const reason =
    meant.length === 0
      ? 'NoMatchingParent'
      : allowed.length === 0
        ? 'NotAllowedByListeners'
        : taking.length === 0
          ? 'NoMatchingListenerHostname'
          : 'Accepted';
  return { ref, reason, doors: taking };
}

/** One for each reference to a Gateway of this controller; `doors` by `namespace/name` of the Gateway. */
export function attachmentsOf(
  route: HttpRoute,
  doors: ReadonlyMap<string, readonly GatewayListener[]>,
  labelsOf: NamespaceLabels,
): readonly Attachment[] {
  return (route.spec.parentRefs ?? []).flatMap((ref) => {
    const { group = GROUP, kind = 'Gateway', namespace = route.metadata.namespace ?? '', name } = ref;
    const found = group === GROUP && kind === 'Gateway' ? doors.get(`${namespace}/${name}`) : undefined;
    return found === undefined ? [] : [attach(route, ref, found, labelsOf)];
  });
}

/** The names under which a host may be found, the most specific first. */
export function* namesFor(host: string): Generator<string> {
  yield host;
  for (let dot = host.indexOf('.'); dot > 0; dot = host.indexOf('.', dot + 1)) yield `*${host.slice(dot)}`;
  yield '';
}
