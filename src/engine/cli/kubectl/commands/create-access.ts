/** Models kubectl pkg/cmd/create: serviceaccount, role, clusterrole, rolebinding, clusterrolebinding. */
import { lookupTable } from '../../../../base/lookup.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { listOfFlag, valueOfFlag, type CommandLine } from '../command-line.ts';
import { raise } from '../results.ts';
import { servedResource } from '../served-kinds.ts';
import type { Shell } from '../types.ts';
import type { Creation } from './creation.ts';

const RBAC = 'rbac.authorization.k8s.io';
const VERSION = `${RBAC}/v1`;
const RESOURCE_VERBS =
  '* get delete list create update patch watch proxy deletecollection use bind escalate impersonate'.split(
    ' ',
  );
const URL_VERBS = '* get post put delete patch head options'.split(' ');

/** Verbs that only some resources know, as `resource.group`. */
const SPECIAL_VERBS: Readonly<Record<string, readonly string[]>> = lookupTable({
  use: ['podsecuritypolicies.policy', 'podsecuritypolicies.extensions'],
  bind: [`roles.${RBAC}`, `clusterroles.${RBAC}`],
  escalate: [`roles.${RBAC}`, `clusterroles.${RBAC}`],
  impersonate: ['users.', 'serviceaccounts.', 'groups.', 'userextras.authentication.k8s.io'],
});

/** kubectl create serviceaccount. */
export function serviceAccount(_line: CommandLine, _shell: Shell, name: string): Creation {
  return {
    object: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name } },
    failing: 'failed to create serviceaccount: ',
  };
}

interface Target {
  readonly group: string;
  /** With its subresource: `pods/log`. */
  readonly resource: string;
}

/** `deploy.apps/scale`. */
function readTarget(text: string, verbs: readonly string[], custom: readonly Resource[]): Target | string {
  const slash = text.indexOf('/');
  const [word, subresource] =
    slash < 0 ? [text, ''] : [text.slice(0, slash), text.slice(slash).replace(/^\/$/, '')];
  const dot = word.indexOf('.');
  const [plain, group] = dot < 0 ? [word, ''] : [word.slice(0, dot), word.slice(dot + 1)];
  if (plain === '') return 'resource must be specified if apiGroup/subresource specified';
  if (plain === '*') return { group, resource: `*${subresource}` };
  const known = servedResource(group === '' ? plain : word, custom);
  const target = { group: known?.group ?? group, resource: known?.plural ?? plain };
  const special = verbs.filter((verb) => Object.hasOwn(SPECIAL_VERBS, verb));
  const refused = special.find(
    (verb) => !SPECIAL_VERBS[verb]?.includes(`${target.resource}.${target.group}`),
  );
  if (refused !== undefined)
    return `can not perform '${refused}' on '${target.resource}' in group '${target.group}'`;
  if (!known && special.length === 0)
    return raise(
      { kind: 'unknown-kind', name: plain },
      `the server doesn't have a resource type ${JSON.stringify(plain)}${group === '' ? '' : ` in group ${JSON.stringify(group)}`}`,
    );
  return { group: target.group, resource: `${target.resource}${subresource}` };
}

interface Wanted {
  readonly verbs: readonly string[];
  readonly targets: readonly Target[];
  readonly names: readonly string[];
}

const unique = <T>(items: readonly T[]): readonly T[] => [...new Set(items)];

function wantedOf(line: CommandLine, { custom }: Shell): Wanted | string {
  const all = unique(listOfFlag(line, 'verb'));
  const verbs = all.includes('*') ? ['*'] : all;
  const words = listOfFlag(line, 'resource');
  const targets: Target[] = [];
  for (const word of words.includes('*') ? ['*'] : words) {
    const target = readTarget(word, verbs, custom);
    if (typeof target === 'string') return target;
    targets.push(target);
  }
  return { verbs, targets, names: unique(listOfFlag(line, 'resource-name')) };
}

/** One rule for each API group. */
function rulesOf({ verbs, targets, names }: Wanted): readonly object[] {
  const groups = unique(targets.map(({ group }) => group)).toSorted();
  return groups.map((group) => ({
    verbs,
    apiGroups: [group],
    resources: unique(targets.filter((target) => target.group === group).map(({ resource }) => resource)),
    ...(names.length > 0 ? { resourceNames: names } : {}),
  }));
}

function oddVerbs(verbs: readonly string[]): readonly string[] {
  return verbs
    .filter((verb) => !RESOURCE_VERBS.includes(verb))
    .map((verb) => `'${verb}' is not a standard resource verb`);
}

/** kubectl create role. */
export function role(line: CommandLine, shell: Shell, name: string): Creation | string {
  if (listOfFlag(line, 'verb').length === 0) return 'at least one verb must be specified';
  if (listOfFlag(line, 'resource').length === 0) return 'at least one resource must be specified';
  const wanted = wantedOf(line, shell);
  if (typeof wanted === 'string') return wanted;
  return {
    object: { apiVersion: VERSION, kind: 'Role', metadata: { name }, rules: rulesOf(wanted) },
    failing: '',
    warnings: oddVerbs(wanted.verbs),
  };
}

function urlError(urls: readonly string[], verbs: readonly string[]): string | undefined {
  const verb = verbs.find((one) => !URL_VERBS.includes(one));
  if (urls.length > 0 && verb !== undefined) return `invalid verb: '${verb}' for nonResourceURL`;
  for (const url of urls.filter((one) => one !== '*')) {
    if (!url.startsWith('/')) return 'nonResourceURL should start with /';
    if (url.slice(0, -1).includes('*'))
      return "nonResourceURL only supports wildcard matches when '*' is at the end";
  }
  return undefined;
}

function aggregated(line: CommandLine, name: string): Creation | string {
  const others = ['verb', 'resource', 'resource-name', 'non-resource-url'];
  if (others.some((flag) => line.flags.has(flag)))
    return 'aggregation rule must be specified without nonResourceURLs, verbs, resources or resourceNames';
  const matchLabels = Object.fromEntries(
    listOfFlag(line, 'aggregation-rule').map((pair) => {
      const equals = pair.indexOf('=');
      return [pair.slice(0, equals), pair.slice(equals + 1)];
    }),
  );
  const aggregationRule = { clusterRoleSelectors: [{ matchLabels }] };
  return {
    object: { apiVersion: VERSION, kind: 'ClusterRole', metadata: { name }, rules: null, aggregationRule },
    failing: '',
  };
}

/** kubectl create clusterrole. */
export function clusterRole(line: CommandLine, shell: Shell, name: string): Creation | string {
  if (line.flags.has('aggregation-rule')) return aggregated(line, name);
  if (listOfFlag(line, 'verb').length === 0) return 'at least one verb must be specified';
  const urls = unique(listOfFlag(line, 'non-resource-url'));
  const wanted = wantedOf(line, shell);
  if (typeof wanted === 'string') return wanted;
  if (wanted.targets.length === 0 && urls.length === 0)
    return 'one of resource or nonResourceURL must be specified';
  const wrong = urlError(urls, wanted.verbs);
  if (wrong !== undefined) return wrong;
  const rules = [
    ...rulesOf(wanted),
    ...(urls.length > 0 ? [{ verbs: wanted.verbs, nonResourceURLs: urls }] : []),
  ];
  return {
    object: { apiVersion: VERSION, kind: 'ClusterRole', metadata: { name }, rules },
    failing: '',
    warnings: wanted.targets.length > 0 ? oddVerbs(wanted.verbs) : [],
  };
}

/** Who gets the role. */
export function subjectsOf(line: CommandLine): readonly object[] | string {
  const people = (flag: string, kind: string) =>
    (line.flags.get(flag) ?? []).map((name) => ({ kind, apiGroup: RBAC, name }));
  const accounts = (line.flags.get('serviceaccount') ?? []).map((text) => text.split(':'));
  if (accounts.some((parts) => parts.length !== 2 || parts.includes('')))
    return 'serviceaccount must be <namespace>:<name>';
  return [
    ...people('user', 'User'),
    ...people('group', 'Group'),
    ...accounts.map(([namespace, name]) => ({ kind: 'ServiceAccount', namespace, name })),
  ];
}

function binding(line: CommandLine, kind: string, name: string): Creation | string {
  const subjects = subjectsOf(line);
  if (typeof subjects === 'string') return subjects;
  const ofRole = valueOfFlag(line, 'role');
  const roleRef = {
    apiGroup: RBAC,
    kind: ofRole === '' ? 'ClusterRole' : 'Role',
    name: ofRole === '' ? valueOfFlag(line, 'clusterrole') : ofRole,
  };
  return {
    object: {
      apiVersion: VERSION,
      kind,
      metadata: { name },
      roleRef,
      ...(subjects.length > 0 ? { subjects } : {}),
    },
    failing: `failed to create ${kind.toLowerCase()}: `,
  };
}

/** kubectl create rolebinding. */
export function roleBinding(line: CommandLine, _: Shell, name: string): Creation | string {
  return (valueOfFlag(line, 'role') === '') === (valueOfFlag(line, 'clusterrole') === '')
    ? 'exactly one of clusterrole or role must be specified'
    : binding(line, 'RoleBinding', name);
}

/** kubectl create clusterrolebinding. */
export function clusterRoleBinding(line: CommandLine, _: Shell, name: string): Creation | string {
  return binding(line, 'ClusterRoleBinding', name);
}
