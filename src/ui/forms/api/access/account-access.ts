/** A ServiceAccount's token, its latest request from the dashboard, and what RBAC allows it. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { type ClickHops, clickHopsOf } from '../click-hops.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { type Evidence, inferred, observedAll } from '../../../../protocol/evidence.ts';
import type { Grant } from '../../../trace/api-requests/authorization.ts';
import { type ProxiedClick, proxiedClickAt } from '../../../trace/api-requests/dashboard-click.ts';
import { decisionOf, type Scope, scopeOf } from '../request-scope.ts';
import type { Reading } from './declaration.ts';
import { lastWriteOf } from '../exchange.ts';

export const VERBS = ['list', 'create', 'delete'] as const;
const VERB_OF_METHOD: Readonly<Record<string, string>> = { GET: 'list', POST: 'create', DELETE: 'delete' };
const UID_LETTERS = 4;

export interface Access {
  readonly name: string;
  /** The start of a UID. Empty if there is no account, or no token. */
  readonly accountUid: string;
  readonly tokenUid: string;
  /** The request for the token. */
  readonly issue: Evidence | undefined;
  readonly request: (ProxiedClick & Scope & { readonly verb: string; readonly hops: ClickHops }) | undefined;
  /** What `rows` follow from. */
  readonly permissions: Evidence;
  readonly rows: readonly (Scope & { readonly allowed: readonly boolean[] })[];
  /** The binding that lets the account list Pods, or else the first that names it. */
  readonly grant: Grant | undefined;
}

/** A request from before the last change to one of the records says nothing about them now. */
function requestOf(reading: Reading, user: string, records: readonly string[]): Access['request'] {
  const { trace, us } = reading;
  const click = reading.has('hide:request') ? null : proxiedClickAt(trace, us);
  if (click?.user !== user || click.code === 0) return undefined;
  const changes = records.flatMap((key) => trace.objectHistory(key));
  if (changes.some(({ atUs }) => atUs > click.atUs && atUs <= us)) return undefined;
  return {
    ...click,
    hops: clickHopsOf(reading, click),
    ...scopeOf(click.uri),
    verb: VERB_OF_METHOD[click.method] ?? click.method.toLowerCase(),
  };
}

export function accessOf(reading: Reading): Access {
  const { trace, us, key } = reading;
  const [, namespace = '', name = ''] = key.split('/');
  const user = `system:serviceaccount:${namespace}:${name}`;
  const uidAt = (atUs: number) =>
    (trace.objectAt(key, atUs)?.object as KubeObject | undefined)?.metadata.uid?.slice(0, UID_LETTERS) ?? '';
  const issued = lastWriteOf(reading, ({ label }) =>
    label.includes(`/namespaces/${namespace}/serviceaccounts/${name}/token`),
  );
  const pods = decisionOf(reading, user, 'list', { group: '', resource: 'pods', namespace });
  const grant = pods.by === 'rbac' ? pods.grant : pods.by === 'nobody' ? pods.checked[0] : undefined;
  const request = requestOf(reading, user, [key, grant?.binding.key ?? '']);
  const { group = '', resource = 'pods' } = request ?? {};
  const groups = ['system:authenticated', 'system:serviceaccounts', `system:serviceaccounts:${namespace}`];
  const rows = [
    { group, resource, namespace: '' },
    { group, resource, namespace: request?.namespace || namespace },
    { group: '', resource: resource === 'secrets' ? 'pods' : 'secrets', namespace },
  ].map((scope) => ({
    ...scope,
    allowed: VERBS.map((verb) => decisionOf(reading, user, verb, scope, groups).by === 'rbac'),
  }));
  const sources = [key, ...(grant ? [grant.binding.key, grant.role.key] : [])];
  return {
    name,
    accountUid: uidAt(us),
    tokenUid: issued ? uidAt(issued.dueAtUs) : '',
    issue: observedAll([issued]),
    request,
    permissions: inferred(
      'authorization',
      sources.map((one) => evidenceAt(trace, one, us)),
      `kubectl auth can-i --list --as=${user}`,
    ),
    rows,
    grant,
  };
}
