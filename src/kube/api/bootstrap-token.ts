/** Bootstrap tokens: Secrets in kube-system with which a new node authenticates. Models cluster-bootstrap. */
import { base64Url, textOfBase64 } from '../../base/encoding/base64.ts';
import { utf8Bytes } from '../../base/encoding/utf8.ts';
import { sha256 } from '../../base/hashing/sha256.ts';
import type { KubeObject } from '../json/value.ts';
import { parseSeconds } from '../notation/time.ts';

export const BOOTSTRAP_TOKEN_TYPE = 'bootstrap.kubernetes.io/token';
/** The prefix of the keys in the cluster-info ConfigMap that hold a signature. A token's id follows. */
export const SIGNATURE_PREFIX = 'jws-kubeconfig-';

export interface BootstrapToken {
  readonly id: string;
  /** `ID.SECRET` */
  readonly token: string;
  /** In Unix seconds. Infinite for a token that never expires. */
  readonly expiresAt: number;
  readonly usages: readonly string[];
  readonly groups: readonly string[];
  readonly description: string;
}

export const tokenSecretName = (id: string): string => `bootstrap-token-${id}`;

export function parseBootstrapToken(
  token: string,
): { readonly id: string; readonly secret: string } | undefined {
  const [, id, secret] = /^([a-z0-9]{6})\.([a-z0-9]{16})$/.exec(token) ?? [];
  return id === undefined || secret === undefined ? undefined : { id, secret };
}

/** Undefined unless the Secret holds a well-formed token. An unreadable expiration counts as past. */
export function bootstrapTokenIn(secret: KubeObject): BootstrapToken | undefined {
  if (secret['type'] !== BOOTSTRAP_TOKEN_TYPE) return undefined;
  const data = (secret['data'] ?? {}) as Readonly<Record<string, string>>;
  const field = (key: string) => textOfBase64(data[key] ?? '');
  const id = field('token-id');
  const token = `${id}.${field('token-secret')}`;
  if (!parseBootstrapToken(token) || secret.metadata.name !== tokenSecretName(id)) return undefined;
  const expiration = field('expiration');
  return {
    id,
    token,
    expiresAt: expiration === '' ? Number.POSITIVE_INFINITY : (parseSeconds(expiration) ?? 0),
    usages: ['authentication', 'signing'].filter((usage) => field(`usage-bootstrap-${usage}`) === 'true'),
    groups: field('auth-extra-groups').split(',').filter(Boolean),
    description: field('description'),
  };
}

export const isUsableFor = (usage: string, { usages, expiresAt }: BootstrapToken, now: number): boolean =>
  usages.includes(usage) && now < expiresAt;

/** The detached JWS that proves to a token's holder that the cluster knows the token. */
export function signatureFor(content: string, token: string): string {
  const header = base64Url(utf8Bytes(JSON.stringify({ alg: 'HS256', kid: token.split('.')[0] })));
  return `${header}..${base64Url(sha256(`${token}.${content}`))}`;
}
