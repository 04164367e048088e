/** Extracts the user, the attributes and the changed fields from a phase of the request pipeline. */
import { ownValue } from '../../base/lookup.ts';
import { accountOf, claimsOf } from '../../kube/api/service-account-token.ts';
import { isObject, jsonEqual, type KubeObject } from '../../kube/json/value.ts';
import type { AccessFacts, FieldChange, RequestFacts } from '../../protocol/request-facts.ts';
import { attributesOf } from '../control-plane/apiserver/stages/authorization.ts';
import { isNodeAuthorized } from '../control-plane/apiserver/stages/node-authorizer.ts';
import type { AccessReview } from '../control-plane/apiserver/stages/review-validation.ts';
import { wantedOf } from '../control-plane/apiserver/stages/reviews.ts';
import type { RequestInfo } from '../control-plane/apiserver/types.ts';
import { bearerTokenOf, type HttpRequest } from '../wires/http.ts';

/** What kube-apiserver records with each phase. */
export interface PipelineData {
  readonly user: string;
  readonly groups: readonly string[];
  readonly info: RequestInfo;
  readonly sent: unknown;
  readonly defaulted: KubeObject | undefined;
  readonly mutated: KubeObject | undefined;
}

/** Set by the server on every write, and neither a default nor the work of admission. */
const BOOKKEEPING = /^(apiVersion|kind|status|metadata\.(?!labels|annotations|finalizers))/;

export function accessFactsOf(
  { user, groups, info }: PipelineData,
  attributes = attributesOf(info),
): AccessFacts {
  return {
    user,
    groups,
    attributes,
    isNodeAuthorized: groups.includes('system:nodes') && isNodeAuthorized(user, attributes),
  };
}

/** What a valid SelfSubjectAccessReview asks about. Undefined for any other request. */
export function reviewFactsOf(data: PipelineData): AccessFacts | undefined {
  const { spec } = (data.defaulted ?? data.sent ?? {}) as Partial<AccessReview>;
  return data.info.resource?.kind === 'SelfSubjectAccessReview' && spec
    ? accessFactsOf(data, wantedOf(spec))
    : undefined;
}

export function requestFactsOf(request: HttpRequest, data: PipelineData): RequestFacts {
  const { sent, defaulted, mutated } = data;
  const isWhole = request.method === 'POST' || request.method === 'PUT';
  return {
    credential: credentialKindOf(request.credential),
    tokenAccount: claimedAccountOf(bearerTokenOf(request.credential)),
    ...accessFactsOf(data),
    // Decoding also drops empty and unknown fields, which is not defaulting.
    defaults: isWhole ? changesBetween(sent, defaulted).filter(({ sign }) => sign !== '-') : null,
    mutations: changesBetween(defaulted, mutated),
    sentVersion: shortForm((sent as Partial<KubeObject> | null)?.metadata?.resourceVersion),
  };
}

function claimedAccountOf(token: string): RequestFacts['tokenAccount'] {
  const claims = claimsOf(token);
  if (claims === undefined) return null;
  const { namespace, name, uid } = accountOf(claims);
  return { key: `serviceaccounts/${namespace}/${name}`, uid };
}

function credentialKindOf(credential: string): RequestFacts['credential'] {
  if (credential === '') return 'none';
  return /^(Bearer |system:serviceaccount:)/i.test(credential) ? 'token' : 'certificate';
}

function changesBetween(before: unknown, after: unknown): readonly FieldChange[] {
  if (!isObject(before) || !isObject(after)) return [];
  const depthOf = ({ path }: FieldChange) => path.split('.').length;
  return changesAt('', before, after)
    .filter(({ path, value }) => value !== '' && !BOOKKEEPING.test(path))
    .sort((a, b) => depthOf(a) - depthOf(b));
}

function changesAt(path: string, before: unknown, after: unknown): FieldChange[] {
  if (jsonEqual(before, after)) return [];
  if (after === undefined) return [{ sign: '-', path, value: shortForm(before) }];
  if (isObject(after)) {
    const old = isObject(before) ? before : {};
    return [...new Set([...Object.keys(after), ...Object.keys(old)])].flatMap((name) =>
      changesAt(path === '' ? name : `${path}.${name}`, ownValue(old, name), ownValue(after, name)),
    );
  }
  if (Array.isArray(before) && Array.isArray(after)) {
    const added = shortForm(after.slice(before.length));
    const kept = before.flatMap((item: unknown, i) => changesAt(`${path}[${i}]`, item, after[i]));
    return [...kept, { sign: '+', path, value: added }];
  }
  return [{ sign: before === undefined ? '+' : '~', path, value: shortForm(after) }];
}

/** List items go by their name or key. */
function shortForm(value: unknown): string {
  if (value === undefined || value === null) return '';
  if (Array.isArray(value)) return value.map(shortForm).join(', ');
  const named = isObject(value) ? (value['name'] ?? value['key'] ?? value) : value;
  return typeof named === 'string' ? named : JSON.stringify(named);
}
