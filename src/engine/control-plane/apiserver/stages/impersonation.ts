/**
 * Acting as somebody else, by the headers Impersonate-*. Models apiserver endpoints/filters/impersonation: first the constrained forms, which allow single verbs, then
 * the old one.
 */
import { pathUnescape } from '../../../../base/go/url.ts';
import { fieldValueText } from '../../../../kube/api/field-error.ts';
import { badRequest, forbidden, type Status } from '../../../../kube/api/status.ts';
import type { HttpRequest } from '../../../wires/http.ts';
import { rulesFor } from '../rbac/policy.ts';
import type { Attributes } from '../../../../kube/api/rbac-rules.ts';
import type { RequestInfo, StageWorld, User } from '../types.ts';
import { attributesOf, decisionOn, refusalOf } from './authorization.ts';

type Extra = Record<string, string[]>;

/** The user that the headers describe, with nothing added. */
interface Wanted {
  readonly name: string;
  readonly uid: string;
  readonly groups: readonly string[];
  readonly extra: Readonly<Extra>;
}

const AUTHENTICATION = 'authentication.k8s.io';
const EXTRA = 'impersonate-extra-';
const NODE = 'system:node:';

function wantedOf(headers: NonNullable<HttpRequest['headers']>): Wanted | undefined {
  if (!headers.some(([key]) => key.startsWith('impersonate-'))) return undefined;
  const all = (name: string) => headers.filter(([key]) => key === name).map(([, value]) => value);
  const extra: Extra = {};
  for (const [key, value] of headers)
    if (key.startsWith(EXTRA)) (extra[pathUnescape(key.slice(EXTRA.length))] ??= []).push(value);
  return {
    name: all('impersonate-user')[0] ?? '',
    uid: all('impersonate-uid')[0] ?? '',
    groups: all('impersonate-group'),
    extra,
  };
}

const listText = (words: readonly string[]) =>
  words.length === 0 ? '[]string(nil)' : `[]string{${words.map((word) => fieldValueText(word)).join(', ')}}`;

/** The refusal prints Go's own form of the user. */
function namelessRefusal({ uid, groups, extra }: Wanted): Status {
  const pairs = Object.entries(extra).map(([key, values]) => `${fieldValueText(key)}:${listText(values)}`);
  const map = pairs.length === 0 ? 'map[string][]string(nil)' : `map[string][]string{${pairs.join(', ')}}`;
  return badRequest(
    `requested &user.DefaultInfo{Name:"", UID:${fieldValueText(uid)}, Groups:${listText(groups)}, Extra:${map}} without impersonating a user name`,
  );
}

/** Namespace and name in `system:serviceaccount:NAMESPACE:NAME`. */
function accountOf(name: string): { readonly namespace: string; readonly name: string } | undefined {
  const parts = /^system:serviceaccount:([a-z0-9-]+):([a-z0-9.-]+)$/.exec(name);
  return parts === null ? undefined : { namespace: parts[1] as string, name: parts[2] as string };
}

type Mode = 'arbitrary-node' | 'serviceaccount' | 'user-info';

/** Which constrained form is for such a user. Nodes and service accounts have their own, without groups of one's choice. */
function modeOf({ name, uid, groups, extra }: Wanted): Mode | undefined {
  const isPlain = uid === '' && groups.length === 0 && Object.keys(extra).length === 0;
  if (name.startsWith(NODE)) return isPlain ? 'arbitrary-node' : undefined;
  if (accountOf(name) !== undefined) return isPlain ? 'serviceaccount' : undefined;
  return 'user-info';
}

const about = (verb: string, group: string, resource: string, name: string): Attributes => ({
  verb,
  group,
  resource,
  name,
  subresource: '',
  namespace: '',
  path: '',
});

/** What the requestor must be allowed to be, one by one. */
function claimsOf(wanted: Wanted, verb: string, isConstrained: boolean): readonly Attributes[] {
  const group = isConstrained ? AUTHENTICATION : '';
  const account = accountOf(wanted.name);
  const isNode = isConstrained && wanted.name.startsWith(NODE);
  const who =
    account !== undefined
      ? { ...about(verb, group, 'serviceaccounts', account.name), namespace: account.namespace }
      : isNode
        ? about(verb, group, 'nodes', wanted.name.slice(NODE.length))
        : about(verb, group, 'users', wanted.name);
  return [
    who,
    ...(wanted.uid === '' ? [] : [about(verb, AUTHENTICATION, 'uids', wanted.uid)]),
    ...wanted.groups.map((name) => about(verb, group, 'groups', name)),
    ...Object.entries(wanted.extra).flatMap(([subresource, values]) =>
      values.map((name) => ({ ...about(verb, AUTHENTICATION, 'userextras', name), subresource })),
    ),
  ];
}

/** The user with the groups that go with the name. */
function completed({ name, uid, groups, extra }: Wanted, isConstrained: boolean): User {
  const account = accountOf(name);
  const own =
    account !== undefined && groups.length === 0
      ? ['system:serviceaccounts', `system:serviceaccounts:${account.namespace}`]
      : isConstrained && name.startsWith(NODE)
        ? ['system:nodes']
        : groups;
  const common =
    name === 'system:anonymous'
      ? 'system:unauthenticated'
      : own.includes('system:unauthenticated')
        ? undefined
        : 'system:authenticated';
  return {
    name,
    groups: common === undefined || own.includes(common) ? own : [...own, common],
    ...(uid === '' ? {} : { uid }),
    ...(Object.keys(extra).length === 0 ? {} : { extra }),
  };
}

/** The first thing that the requestor may not do, as its refusal. */
function firstRefusal(user: User, needed: readonly Attributes[], world: StageWorld): Status | undefined {
  const denied = needed.find((one) => !decisionOn(world, user, one).allowed);
  return denied === undefined ? undefined : refusalOf(user, denied);
}

function constrainedRefusal(
  user: User,
  wanted: Wanted,
  mode: Mode,
  info: RequestInfo,
  world: StageWorld,
): Status | undefined {
  const asked = attributesOf(info);
  const on = { ...asked, verb: `impersonate-on:${mode}:${asked.verb}` };
  const refusal = firstRefusal(user, [on], world);
  if (refusal !== undefined) return refusal;
  if (wanted.groups.includes('system:masters'))
    return forbidden(
      { group: AUTHENTICATION, plural: 'groups' },
      'system:masters',
      `User "${user.name}" cannot impersonate:${mode} resource "groups" in API group "${AUTHENTICATION}" at the cluster scope: impersonating the system:masters group is not allowed`,
    );
  return firstRefusal(user, claimsOf(wanted, `impersonate:${mode}`, true), world);
}

/** Whether some rule lets the requestor act as others in the old way. The real server remembers which form worked last, and tries that first. */
function isUsedToOldForm(user: User, world: StageWorld): boolean {
  return rulesFor(world, user, '').some(({ verbs }) => verbs.includes('impersonate'));
}

/** As whom a request acts: the requestor, or whom its headers name. The refusal is that of the first form that was tried. */
export function impersonated(
  user: User,
  headers: NonNullable<HttpRequest['headers']>,
  info: RequestInfo,
  world: StageWorld,
): User | Status {
  const wanted = wantedOf(headers);
  if (wanted === undefined) return user;
  if (wanted.name === '') return namelessRefusal(wanted);
  const mode = modeOf(wanted);
  const first = mode === undefined ? undefined : constrainedRefusal(user, wanted, mode, info, world);
  if (mode !== undefined && first === undefined) return completed(wanted, true);
  const second = firstRefusal(user, claimsOf(wanted, 'impersonate', false), world);
  if (second === undefined) return completed(wanted, false);
  return first === undefined || isUsedToOldForm(user, world) ? second : first;
}
