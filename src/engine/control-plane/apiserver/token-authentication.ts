/** Verifies ServiceAccount tokens. Models pkg/serviceaccount: jwt.go, claims.go and legacy.go. */
import { textOfBase64 } from '../../../base/encoding/base64.ts';
import {
  accountOf,
  type BoundClaims,
  claimsOf,
  isSignedWith,
  type LegacyClaims,
  type ObjectRef,
} from '../../../kube/api/service-account-token.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { virtualTimeOf } from '../../../kube/notation/time.ts';
import type { StageWorld, User } from './types.ts';

/** The audience of a token whose request names none, and the only one that the server accepts. */
export const SERVER_AUDIENCES = ['https://kubernetes.default.svc.cluster.local'];

/** The etcd prefixes of the objects that a token can be bound to. */
export const BOUND = { secret: 'secrets', pod: 'pods', node: 'minions' } as const;

/** Allowance for clock skew (go-jose DefaultLeeway). It also applies to deletion timestamps. */
const LEEWAY_IN_SECONDS = 60;
const INVALID = 'invalid bearer token';
const INVALIDATED = 'service account token has been invalidated';

export type TokenAuthentication =
  { readonly user: User; readonly audiences: readonly string[] } | { readonly error: string };

export const nowInSeconds = (world: StageWorld): number =>
  world.epochSeconds + Math.floor(world.nowUs / 1_000_000);

export const signingKeyOf = (world: StageWorld): string =>
  world.classes('namespaces').get('kube-system')?.metadata.uid ?? '';

function isLongDeleted({ metadata }: KubeObject, world: StageWorld): boolean {
  const deletedAtUs = virtualTimeOf(metadata.deletionTimestamp, world.epochSeconds);
  return deletedAtUs !== undefined && deletedAtUs < world.nowUs - LEEWAY_IN_SECONDS * 1_000_000;
}

function boundObjectError(claims: BoundClaims, world: StageWorld): string | undefined {
  const { namespace, ...bound } = claims['kubernetes.io'];
  // The node in a Pod's token is informational.
  const kind = (['secret', 'pod', 'node'] as const).find((one) => bound[one] !== undefined);
  if (kind === undefined) return undefined;
  const { name, uid } = bound[kind] as ObjectRef;
  const object = world.classes(BOUND[kind]).get(kind === 'node' ? name : `${namespace}/${name}`);
  if (object === undefined) return INVALIDATED;
  if (object.metadata.uid !== uid)
    return `${kind} UID (${object.metadata.uid ?? ''}) does not match service account ${kind} ref claim (${uid})`;
  return isLongDeleted(object, world) ? INVALIDATED : undefined;
}

function boundTokenError(claims: BoundClaims, world: StageWorld): string | undefined {
  const now = nowInSeconds(world);
  if (now + LEEWAY_IN_SECONDS < claims.nbf) return 'service account token is not valid yet';
  if (now - LEEWAY_IN_SECONDS > claims.exp) return 'service account token has expired';
  const { namespace, name, uid } = accountOf(claims);
  const account = world.classes('serviceaccounts').get(`${namespace}/${name}`);
  if (account === undefined) return `serviceaccounts "${name}" not found`;
  if (account.metadata.uid !== uid)
    return `service account UID (${account.metadata.uid ?? ''}) does not match claim (${uid})`;
  if (isLongDeleted(account, world)) return `service account ${namespace}/${name} has been deleted`;
  return boundObjectError(claims, world);
}

function legacyTokenError(token: string, claims: LegacyClaims, world: StageWorld): string | undefined {
  const { namespace, name, uid } = accountOf(claims);
  const secretName = claims['kubernetes.io/serviceaccount/secret.name'];
  const secret = world.classes('secrets').get(`${namespace}/${secretName}`);
  if (secret === undefined || secret.metadata.deletionTimestamp) return 'Token has been invalidated';
  const stored = (secret['data'] as { readonly token?: string } | undefined)?.token ?? '';
  if (textOfBase64(stored) !== token) return "Token does not match server's copy";
  const account = world.classes('serviceaccounts').get(`${namespace}/${name}`);
  if (account === undefined) return `serviceaccounts "${name}" not found`;
  if (account.metadata.deletionTimestamp) return `ServiceAccount ${namespace}/${name} has been deleted`;
  if (account.metadata.uid !== uid)
    return `ServiceAccount UID (${account.metadata.uid ?? ''}) does not match claim (${uid})`;
  const label = 'kubernetes.io/legacy-token-invalid-since';
  return secret.metadata.labels?.[label]
    ? `the token in secret ${namespace}/${secretName} for service account ${namespace}/${name} has been marked invalid. Use tokens from the TokenRequest API or manually created secret-based tokens, or remove the '${label}' label from the secret to temporarily allow use of this token`
    : undefined;
}

function extraOf(claims: BoundClaims): NonNullable<User['extra']> {
  const extra: Record<string, readonly string[]> = {
    'authentication.kubernetes.io/credential-id': [`JTI=${claims.jti}`],
  };
  for (const kind of ['node', 'pod'] as const) {
    const ref = claims['kubernetes.io'][kind];
    if (ref === undefined) continue;
    extra[`authentication.kubernetes.io/${kind}-name`] = [ref.name];
    extra[`authentication.kubernetes.io/${kind}-uid`] = [ref.uid];
  }
  return extra;
}

const listText = (words: readonly string[]) => `[${words.map((word) => JSON.stringify(word)).join(' ')}]`;

/** The user of a bearer token and those of the `wanted` audiences that it is valid for, or why it is rejected. */
export function authenticateToken(
  token: string,
  wanted: readonly string[],
  world: StageWorld,
): TokenAuthentication {
  const claims = isSignedWith(token, signingKeyOf(world)) ? claimsOf(token) : undefined;
  if (claims === undefined) return { error: INVALID };
  const isBound = 'kubernetes.io' in claims;
  const own = isBound ? claims.aud : SERVER_AUDIENCES;
  const audiences = wanted.filter((audience) => own.includes(audience));
  if (audiences.length === 0)
    return {
      error: `[${INVALID}, token audiences ${listText(own)} is invalid for the target audiences ${listText(wanted)}]`,
    };
  const error = isBound ? boundTokenError(claims, world) : legacyTokenError(token, claims, world);
  if (error !== undefined) return { error: `[${INVALID}, ${error}]` };
  const { namespace, uid } = accountOf(claims);
  const groups = ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'];
  return {
    user: { name: claims.sub, uid, groups, ...(isBound ? { extra: extraOf(claims) } : {}) },
    audiences,
  };
}
