/** Issues ServiceAccount tokens. Models pkg/registry/core/serviceaccount/storage/token.go. */
import { type BoundClaims, type ObjectRef, signToken } from '../../../kube/api/service-account-token.ts';
import { type FieldError, invalidValue } from '../../../kube/api/field-error.ts';
import { randomUid } from '../../../kube/notation/names.ts';
import { badRequest, conflict, invalid, notFound, type Status } from '../../../kube/api/status.ts';
import { timeText } from '../../../kube/notation/time.ts';
import { cannotHandleText, decodeReport } from '../../../kube/schema/validation/decode.ts';
import { isObject, type JsonObject, type KubeObject } from '../../../kube/json/value.ts';
import { TOKEN_ID_HEADER } from '../../../protocol/external-client.ts';
import { headerOf } from '../../wires/http.ts';
import { unrecognizedBody } from './body-text.ts';
import { decodingCause, withCause } from './refusal-cause.ts';
import { BOUND, nowInSeconds, SERVER_AUDIENCES, signingKeyOf } from './token-authentication.ts';
import type { Call, StageWorld } from './types.ts';

const HOUR_IN_SECONDS = 3600;
const LIFE_MIN_IN_SECONDS = 600;
const LIFE_MAX_IN_SECONDS = 2 ** 32;
const KIND = { group: 'authentication.k8s.io', kind: 'TokenRequest' };

/** A Pod's token with the lifetime of the default mount stays valid for a year, for clients that never reload it. */
const MOUNTED_LIFE_IN_SECONDS = 3607;
const EXTENDED_LIFE_IN_SECONDS = 365 * 24 * HOUR_IN_SECONDS;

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
  if (!isObject(request.body)) return unrecognizedBody(request, KIND.kind);
  const apiVersion = `${KIND.group}/v1`;
  const report = decodeReport(request.body, apiVersion, KIND.kind);
  if (report.error === undefined) return undefined;
  return withCause(badRequest(cannotHandleText(apiVersion, KIND.kind, report.error)), decodingCause(report));
}

const isDefaultMount = (expirationSeconds: number, audiences: readonly string[]): boolean =>
  expirationSeconds === MOUNTED_LIFE_IN_SECONDS && audiences.every((one) => SERVER_AUDIENCES.includes(one));

/** The answer to serviceaccounts/NAME/token. */
export function tokenReply(call: Call, account: KubeObject, world: StageWorld): JsonObject | Status {
  const request: TokenRequest = isObject(call.request.body) ? call.request.body : {};
  const refusal = requestRefusal(request, account);
  if (refusal !== undefined) return refusal;
  const bound = boundClaims(request, account, world);
  if ('status' in bound) return bound;
  const { name = '', namespace = '', uid } = account.metadata;
  const spec = request.spec ?? {};
  const { boundObjectRef = null } = spec;
  const expirationSeconds = spec.expirationSeconds ?? HOUR_IN_SECONDS;
  const audiences = spec.audiences ?? [];
  const iat = nowInSeconds(world);
  const aud = audiences.length === 0 ? SERVER_AUDIENCES : audiences;
  const isExtended = bound.pod !== undefined && isDefaultMount(expirationSeconds, aud);
  const warning = isExtended ? { warnafter: iat + expirationSeconds } : {};
  const claims: BoundClaims = {
    aud,
    exp: iat + (isExtended ? EXTENDED_LIFE_IN_SECONDS : expirationSeconds),
    iat,
    iss: SERVER_AUDIENCES[0] as string,
    jti: headerOf(call.request, TOKEN_ID_HEADER) || randomUid(() => world.next()),
    'kubernetes.io': { namespace, ...bound, serviceaccount: refOf(account), ...warning },
    nbf: iat,
    sub: `system:serviceaccount:${namespace}:${name}`,
  };
  return {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: { name, namespace, uid, creationTimestamp: timeText(world.nowUs, world.epochSeconds) },
    spec: { audiences: claims.aud, expirationSeconds, boundObjectRef },
    status: {
      token: signToken(claims, signingKeyOf(world)),
      expirationTimestamp: timeText(world.nowUs + expirationSeconds * 1_000_000, world.epochSeconds),
    },
  };
}
