/** What the checks of the Pod Security Standards have in common: what they look at, and how they speak of it. */
import type { Container, PodSpec } from '../../../../kube/types/pod.ts';
import type { ObjectMeta } from '../../../../kube/json/value.ts';

/** A Pod, or the template of one. */
export interface PodLike {
  readonly metadata?: ObjectMeta;
  readonly spec: PodSpec;
}

/** Why a standard forbids a Pod: in few words, and exactly. */
export interface Violation {
  readonly reason: string;
  readonly detail: string;
}

export type Check = (pod: PodLike) => Violation | undefined;

/** A check as it stood from one minor version of Kubernetes on; the newest comes last. */
export interface StandardCheck {
  readonly versions: readonly (readonly [since: number, check: Check])[];
  /** The laxer check whose place it takes. */
  readonly instead?: StandardCheck;
}

/** The fields of core/v1 PodSecurityContext and SecurityContext that a standard speaks of. */
export interface SecurityContext {
  readonly privileged?: boolean;
  readonly allowPrivilegeEscalation?: boolean;
  readonly runAsNonRoot?: boolean;
  readonly runAsUser?: number;
  readonly procMount?: string;
  readonly capabilities?: { readonly add?: readonly string[]; readonly drop?: readonly string[] };
  readonly seLinuxOptions?: { readonly type?: string; readonly user?: string; readonly role?: string };
  readonly seccompProfile?: { readonly type?: string };
  readonly appArmorProfile?: { readonly type?: string };
  readonly windowsOptions?: { readonly hostProcess?: boolean };
  readonly sysctls?: readonly { readonly name: string }[];
}

export const securityContextOf = (of: PodSpec | Container): SecurityContext => of.securityContext ?? {};

/** All containers, those that run first at the front. */
export const containersOf = (spec: PodSpec): readonly Container[] => [
  ...(spec.initContainers ?? []),
  ...spec.containers,
  ...(spec.ephemeralContainers ?? []),
];

/** Names of the containers that something is true of. */
export const containerNamesWhere = (
  spec: PodSpec,
  is: (container: Container) => boolean,
): readonly string[] =>
  containersOf(spec)
    .filter(is)
    .map(({ name }) => name);

/** Each once, in order. */
export const distinct = (texts: readonly string[]): readonly string[] =>
  [...new Set(texts)].sort((a, b) => (a < b ? -1 : 1));

export const quoted = (texts: readonly string[]): string => texts.map((text) => `"${text}"`).join(', ');

export const plural = (count: number, one: string, many = `${one}s`): string => (count === 1 ? one : many);

/** `container "a"`, `containers "a", "b"`. */
export const formatContainerNames = (what: string, names: readonly string[]): string =>
  `${plural(names.length, what)} ${quoted(names)}`;

/** `pod and container "a"`: whose security context it is that something is true of; empty when there is none. */
export function formatOffendingSetters(spec: PodSpec, is: (context: SecurityContext) => boolean): string {
  const containers = containerNamesWhere(spec, (container) => is(securityContextOf(container)));
  return [
    ...(is(securityContextOf(spec)) ? ['pod'] : []),
    ...(containers.length > 0 ? [formatContainerNames('container', containers)] : []),
  ].join(' and ');
}

/** Windows knows none of the fields by which Linux restricts a process. */
export const exceptWindows =
  (check: Check): Check =>
  (pod) =>
    (pod.spec['os'] as { readonly name?: string } | undefined)?.name === 'windows' ? undefined : check(pod);

/** Root inside a user namespace is nobody outside of it. */
export const exceptUserNamespaces =
  (check: Check): Check =>
  (pod) =>
    pod.spec['hostUsers'] === false ? undefined : check(pod);
