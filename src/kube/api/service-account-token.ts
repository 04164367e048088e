/**
 * ServiceAccount tokens: JSON Web Tokens with upstream's claims (pkg/serviceaccount). The model has no private
 * key, so the signature is a digest keyed with the UID of the cluster's kube-system namespace.
 */
import { base64Url, fromBase64Url } from '../../base/encoding/base64.ts';
import { utf8Bytes, utf8Text } from '../../base/encoding/utf8.ts';
import { sha256 } from '../../base/hashing/sha256.ts';

export const TOKEN_SECRET_TYPE = 'kubernetes.io/service-account-token';
export const LEGACY_ISSUER = 'kubernetes/serviceaccount';

export interface ObjectRef {
  readonly name: string;
  readonly uid: string;
}

/** The claims of a token from a TokenRequest. */
export interface BoundClaims {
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
    readonly warnafter?: number;
  };
  readonly nbf: number;
  readonly sub: string;
}

/** The claims of a token in a Secret. It has no audience and never expires. */
export interface LegacyClaims {
  readonly iss: typeof LEGACY_ISSUER;
  readonly 'kubernetes.io/serviceaccount/namespace': string;
  readonly 'kubernetes.io/serviceaccount/secret.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.uid': string;
  readonly sub: string;
}

export type Claims = BoundClaims | LegacyClaims;

const encode = (value: object): string => base64Url(utf8Bytes(JSON.stringify(value)));
const HEADER = encode({ alg: 'RS256', kid: 'kube-orrery' });
const sign = (payload: string, key: string): string =>
  `${HEADER}.${payload}.${base64Url(sha256(`${key}.${HEADER}.${payload}`))}`;

export function signToken(claims: Claims, key: string): string {
  return sign(encode(claims), key);
}

export function isSignedWith(token: string, key: string): boolean {
  return token === sign(token.split('.')[1] ?? '', key);
}

/** The claims of a token, without checking its signature. Undefined if it names no ServiceAccount. */
export function claimsOf(token: string): Claims | undefined {
  try {
    const claims = JSON.parse(utf8Text(fromBase64Url(token.split('.')[1] ?? '') ?? [])) as Claims;
    return typeof accountOf(claims).uid === 'string' ? claims : undefined;
  } catch {
    return undefined;
  }
}

export function accountOf(claims: Claims): ObjectRef & { readonly namespace: string } {
  if ('kubernetes.io' in claims) {
    const { namespace, serviceaccount } = claims['kubernetes.io'];
    return { namespace, name: serviceaccount.name, uid: serviceaccount.uid };
  }
  return {
    namespace: claims['kubernetes.io/serviceaccount/namespace'],
    name: claims['kubernetes.io/serviceaccount/service-account.name'],
    uid: claims['kubernetes.io/serviceaccount/service-account.uid'],
  };
}
