/**
 * Tokens of service accounts: JSON Web Tokens with the claims of the real ones. The model has no private key: a token is sealed with a digest that only needs the uid of
 * the cluster's kube-system namespace. Models pkg/serviceaccount claims.go and registry/core/serviceaccount/storage/token.go.
 */
import { base64Url, fromBase64Url } from '../../../base/encoding/base64.ts';
import { sha256 } from '../../../base/hashing/sha256.ts';
import { utf8Bytes } from '../../../base/encoding/utf8.ts';
import { type FieldError, invalidValue } from '../../../kube/api/field-error.ts';
import { randomUid } from '../../../kube/notation/names.ts';
import { badRequest, conflict, invalid, notFound, type Status } from '../../../kube/api/status.ts';
import { timeText } from '../../../kube/notation/time.ts';
import { cannotHandleText, decodeReport } from '../../../kube/schema/validation/decode.ts';
import { isObject, type JsonObject, type KubeObject } from '../../../kube/json/value.ts';
import type { RequestFacts } from '../../../protocol/request-facts.ts';
import type { Call, StageWorld, User } from './types.ts';

const HOUR_IN_SECONDS = 3600;
const LIFE_MIN_IN_SECONDS = 600;
const LIFE_MAX_IN_SECONDS = 2 ** 32;
const KIND = { group: 'authentication.k8s.io', kind: 'TokenRequest' };

/** Whom a token of this server is for, unless its request says otherwise. */
export const SERVER_AUDIENCES = ['https://kubernetes.default.svc.cluster.local'];

interface ObjectRef {
  readonly name: string;
  readonly uid: string;
}

interface Claims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly serviceaccount: ObjectRef;
    readonly pod?: ObjectRef;
    readonly node?: ObjectRef;
    readonly secret?: ObjectRef;
  };
  readonly nbf: number;
  readonly sub: string;
}

/** ASCII only: anything else as an escape. */
function bytesOf(value: object): Uint8Array {
  const escaped = (char: string) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return utf8Bytes(JSON.stringify(value).replaceAll(/[^\0-\x7f]/g, escaped));
}

const HEADER = base64Url(bytesOf({ alg: 'RS256', kid: 'kube-orrery' }));

function seal(body: string, world: StageWorld): string {
  const secret = world.cached('namespaces', 'kube-system')?.metadata.uid ?? '';
  return base64Url(sha256(`${secret}.${HEADER}.${body}`));
}

/** By so much the clock of who made a token may be ahead (go-jose DefaultLeeway). */
const LEEWAY_IN_SECONDS = 60;

const nowInSeconds = (world: StageWorld) => world.epochSeconds + Math.floor(world.nowUs / 1_000_000);

function claimsOf(token: string, world: StageWorld): Claims | undefined {
  const [header, body = '', signature] = token.split('.');
  if (header !== HEADER || signature !== seal(body, world)) return undefined;
  return decodeClaims(body);
}

const decodeClaims = (body: string) =>
  JSON.parse(String.fromCharCode(...(fromBase64Url(body) ?? []))) as Claims;

/** The ServiceAccount that a token names, without checking its signature. Null if it is malformed. */
export function claimedAccountOf(token: string): RequestFacts['tokenAccount'] {
  try {
    const { namespace, serviceaccount } = decodeClaims(token.split('.')[1] ?? '')['kubernetes.io'];
    const { name, uid } = serviceaccount;
    return typeof uid === 'string' ? { key: `serviceaccounts/${namespace}/${name}`, uid } : null;
  } catch {
    return null;
  }
}

/** What a token proves: who it is and for which of the wanted audiences, or why it proves nothing. */
export type TokenAuthentication =
  | { readonly user: User; readonly audiences: readonly string[] }
  | { readonly error: string };

const BAD = 'invalid bearer token';
const because = (why: string): TokenAuthentication => ({ error: `[${BAD}, ${why}]` });
const listText = (words: readonly string[]) => `[${words.map((word) => JSON.stringify(word)).join(' ')}]`;

/** Etcd prefixes of what a token can be bound to. */
const BOUND = { pod: 'pods', node: 'minions', secret: 'secrets' } as const;

/** Whether the account and what the token is bound to are still there. */
function refusalOfClaims(claims: Claims, world: StageWorld): string | undefined {
  const { namespace, serviceaccount, ...bound } = claims['kubernetes.io'];
  if (nowInSeconds(world) > claims.exp) return 'service account token has expired';
  if (nowInSeconds(world) + LEEWAY_IN_SECONDS < claims.nbf) return 'service account token is not valid yet';
  const account = world.cached('serviceaccounts', `${namespace}/${serviceaccount.name}`);
  if (account === undefined) return `serviceaccounts "${serviceaccount.name}" not found`;
  if (account.metadata.uid !== serviceaccount.uid)
    return `service account UID (${account.metadata.uid ?? ''}) does not match claim (${serviceaccount.uid})`;
  for (const [kind, prefix] of Object.entries(BOUND)) {
    const ref = bound[kind as keyof typeof BOUND];
    if (ref === undefined || (kind === 'node' && bound.pod !== undefined)) continue;
    const object = world.cached(prefix, kind === 'node' ? ref.name : `${namespace}/${ref.name}`);
    if (object?.metadata.uid !== ref.uid) return 'service account token has been invalidated';
  }
  return undefined;
}

/** Reads a bearer token. */
export function authenticateToken(
  token: string,
  wanted: readonly string[],
  world: StageWorld,
): TokenAuthentication {
  const claims = claimsOf(token, world);
  if (claims === undefined) return { error: BAD };
  const audiences = wanted.filter((audience) => claims.aud.includes(audience));
  if (audiences.length === 0)
    return because(
      `token audiences ${listText(claims.aud)} is invalid for the target audiences ${listText(wanted)}`,
    );
  const refusal = refusalOfClaims(claims, world);
  if (refusal !== undefined) return because(refusal);
  const { namespace, serviceaccount, pod, node } = claims['kubernetes.io'];
  const known = (what: string, ref: ObjectRef | undefined) =>
    ref === undefined
      ? {}
      : {
          [`authentication.kubernetes.io/${what}-name`]: [ref.name],
          [`authentication.kubernetes.io/${what}-uid`]: [ref.uid],
        };
  const user: User = {
    name: claims.sub,
    uid: serviceaccount.uid,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'],
    extra: {
      'authentication.kubernetes.io/credential-id': [`JTI=${claims.jti}`],
      ...known('node', node),
      ...known('pod', pod),
    },
  };
  return { user, audiences };
}

interface TokenRequest {
  readonly metadata?: { readonly name?: string; readonly namespace?: string; readonly uid?: string } | null;
  readonly spec?: {
    readonly audiences?: readonly string[] | null;
    readonly expirationSeconds?: number | null;
    readonly boundObjectRef?: {
      readonly apiVersion?: string;
      readonly kind?: string;
      readonly name?: string;
      readonly uid?: string;
    } | null;
  } | null;
}

const refOf = ({ metadata }: KubeObject): ObjectRef => ({
  name: metadata.name ?? '',
  uid: metadata.uid ?? '',
});

const BINDABLE: ReadonlyMap<string, string> = new Map([
  ['Pod', 'pods'],
  ['Node', 'nodes'],
  ['Secret', 'secrets'],
]);

/** What the token is to be bound to, as claims. */
function boundClaims(
  request: TokenRequest,
  account: KubeObject,
  world: StageWorld,
): Partial<Record<keyof typeof BOUND, ObjectRef>> | Status {
  const ref = request.spec?.boundObjectRef;
  if (!ref) return {};
  const { apiVersion = '', kind = '', name = '', uid } = ref;
  const { namespace = '' } = account.metadata;
  const resource = BINDABLE.get(kind);
  if (apiVersion !== 'v1' || resource === undefined)
    return badRequest(
      `cannot bind token to object of type ${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`,
    );
  const claim = kind.toLowerCase() as keyof typeof BOUND;
  const object = world.cached(BOUND[claim], kind === 'Node' ? name : `${namespace}/${name}`);
  if (object === undefined) return notFound({ group: '', plural: resource }, name);
  if (uid && uid !== object.metadata.uid)
    return conflict(
      { group: '', plural: kind },
      name,
      `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`,
    );
  return kind === 'Pod' ? podClaims(object, account, world) : { [claim]: refOf(object) };
}

/** A token for a Pod names its node, too. */
function podClaims(
  pod: KubeObject,
  account: KubeObject,
  world: StageWorld,
): { readonly pod: ObjectRef; readonly node?: ObjectRef } | Status {
  const spec = pod['spec'] as { readonly serviceAccountName?: string; readonly nodeName?: string };
  if (spec.serviceAccountName !== account.metadata.name)
    return badRequest(
      `cannot bind token for serviceaccount "${account.metadata.name ?? ''}" to pod running with different serviceaccount name.`,
    );
  const node = spec.nodeName ? world.cached('minions', spec.nodeName) : undefined;
  return { pod: refOf(pod), ...(node === undefined ? {} : { node: refOf(node) }) };
}

/** What is wrong with the request itself. */
function requestRefusal({ metadata: given, spec }: TokenRequest, account: KubeObject): Status | undefined {
  const metadata = given ?? {};
  const { name = '', namespace = '', uid } = account.metadata;
  const strange = (field: string, value: string, what: string) =>
    invalid(KIND, name, [
      invalidValue(`metadata.${field}`, value, `must match the service account ${what} if specified`),
    ]);
  if (metadata.name && metadata.name !== name) return strange('name', metadata.name, 'name');
  if (metadata.namespace && metadata.namespace !== namespace)
    return strange('namespace', metadata.namespace, 'namespace');
  if (metadata.uid && metadata.uid !== uid)
    return conflict(
      { group: KIND.group, plural: KIND.kind },
      name,
      `the UID in the token request (${metadata.uid}) does not match the UID of the service account (${uid ?? ''})`,
    );
  const life = spec?.expirationSeconds ?? HOUR_IN_SECONDS;
  const errors: FieldError[] = [];
  if (life < LIFE_MIN_IN_SECONDS)
    errors.push(
      invalidValue('spec.expirationSeconds', life, 'may not specify a duration less than 10 minutes'),
    );
  if (life > LIFE_MAX_IN_SECONDS)
    errors.push(
      invalidValue('spec.expirationSeconds', life, 'may not specify a duration larger than 2^32 seconds'),
    );
  return errors.length === 0 ? undefined : invalid(KIND, '', errors);
}

/** Why a body is no TokenRequest. */
export function tokenBodyRefusal({ request }: Call): Status | undefined {
  if (!isObject(request.body)) return badRequest('the body of the request is no TokenRequest');
  const apiVersion = `${KIND.group}/v1`;
  const { error } = decodeReport(request.body, apiVersion, KIND.kind);
  return error === undefined ? undefined : badRequest(cannotHandleText(apiVersion, KIND.kind, error));
}

/** The answer to serviceaccounts/NAME/token. */
export function tokenReply(call: Call, account: KubeObject, world: StageWorld): JsonObject | Status {
  const request: TokenRequest = isObject(call.request.body) ? call.request.body : {};
  const refusal = requestRefusal(request, account);
  if (refusal !== undefined) return refusal;
  const bound = boundClaims(request, account, world);
  if ('status' in bound) return bound;
  const { name = '', namespace = '', uid } = account.metadata;
  const { boundObjectRef = null } = request.spec ?? {};
  const expirationSeconds = request.spec?.expirationSeconds ?? HOUR_IN_SECONDS;
  const audiences = request.spec?.audiences ?? [];
  const iat = nowInSeconds(world);
  const claims: Claims = {
    aud: audiences.length === 0 ? SERVER_AUDIENCES : audiences,
    exp: iat + expirationSeconds,
    iat,
    iss: SERVER_AUDIENCES[0] as string,
    jti: randomUid(() => world.next()),
    'kubernetes.io': { namespace, ...bound, serviceaccount: refOf(account) },
    nbf: iat,
    sub: `system:serviceaccount:${namespace}:${name}`,
  };
  const body = base64Url(bytesOf(claims));
  return {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: { name, namespace, uid, creationTimestamp: timeText(world.nowUs, world.epochSeconds) },
    spec: { audiences: claims.aud, expirationSeconds, boundObjectRef },
    status: {
      token: `${HEADER}.${body}.${seal(body, world)}`,
      expirationTimestamp: timeText(world.nowUs + expirationSeconds * 1_000_000, world.epochSeconds),
    },
  };
}
