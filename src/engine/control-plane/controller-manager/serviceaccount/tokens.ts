/**
 * The token controller fills Secrets of type kubernetes.io/service-account-token, and deletes those whose
 * ServiceAccount does not exist. Models pkg/controller/serviceaccount/tokens_controller.go.
 */
import { prefixEnd } from '../../../../base/collections/sorted-map.ts';
import { encodeBase64 } from '../../../../base/encoding/base64.ts';
import { CLUSTER_CA } from '../../../../kube/api/cluster-ca.ts';
import { LEGACY_ISSUER, signToken, TOKEN_SECRET_TYPE } from '../../../../kube/api/service-account-token.ts';
import { jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import {
  type Action,
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { listReason, missingReason } from '../../../client-go/reasons.ts';

const ACCOUNT_NAME = 'kubernetes.io/service-account.name';
const ACCOUNT_UID = 'kubernetes.io/service-account.uid';

interface Secret extends KubeObject {
  readonly type?: string;
  readonly data?: Readonly<Record<string, string>>;
}

const accountKeyOf = ({ metadata }: Secret): string =>
  `${metadata.namespace ?? ''}/${metadata.annotations?.[ACCOUNT_NAME] ?? ''}`;

function belongsTo(secret: Secret, account: KubeObject | undefined): account is KubeObject {
  const uid = secret.metadata.annotations?.[ACCOUNT_UID];
  return account !== undefined && (!uid || uid === account.metadata.uid);
}

function request(method: Action['method'], plural: string, key: string, body?: unknown): Action {
  const path = `/api/v1/namespaces/${key.replace('/', `/${plural}/`)}`;
  return { method, path, body, subject: `${plural}/${key}`, ignore: ['NotFound', 'Conflict'] };
}

function fill(key: string, secret: Secret, account: KubeObject, view: View<null>): Plan {
  const { name = '', namespace = '', uid = '' } = account.metadata;
  const newToken = () =>
    signToken(
      {
        iss: LEGACY_ISSUER,
        'kubernetes.io/serviceaccount/namespace': namespace,
        'kubernetes.io/serviceaccount/secret.name': secret.metadata.name ?? '',
        'kubernetes.io/serviceaccount/service-account.name': name,
        'kubernetes.io/serviceaccount/service-account.uid': uid,
        sub: `system:serviceaccount:${namespace}:${name}`,
      },
      cacheOf(view, 'namespaces').get('kube-system')?.metadata.uid ?? '',
    );
  const data = {
    ...secret.data,
    'ca.crt': encodeBase64(CLUSTER_CA),
    namespace: secret.data?.['namespace'] || encodeBase64(namespace),
    token: secret.data?.['token'] || encodeBase64(newToken()),
  };
  if (jsonEqual(data, secret.data)) return NOTHING_TO_DO;
  const metadata = {
    ...secret.metadata,
    annotations: { ...secret.metadata.annotations, [ACCOUNT_UID]: uid },
  };
  const actions = [request('PUT', 'secrets', key, { ...secret, metadata, data })];
  return {
    batches: [{ actions }],
    saw: ['token, ca.crt or namespace is missing'],
    reason: missingReason(secret, 'data.token'),
  };
}

function reconcile(key: string, view: View<null>): Plan {
  const secret = cacheOf<Secret>(view, 'secrets').get(key);
  if (secret?.type !== TOKEN_SECRET_TYPE) return NOTHING_TO_DO;
  const account = cacheOf(view, 'serviceaccounts').get(accountKeyOf(secret));
  if (belongsTo(secret, account)) return fill(key, secret, account, view);
  // The cache may be behind, so only the API server's answer justifies a deletion.
  const actions = [request('GET', 'serviceaccounts', accountKeyOf(secret))];
  return { batches: [{ actions }], saw: ['its ServiceAccount is not in the cache'], then: secret };
}

function proceed(key: string, view: View<null>, then: unknown, [answer]: readonly Answer[]): Plan {
  const secret = then as Secret;
  const account = answer?.code === 200 ? (answer.body as KubeObject) : undefined;
  if (belongsTo(secret, account)) return fill(key, secret, account, view);
  const options = { kind: 'DeleteOptions', apiVersion: 'v1', preconditions: { uid: secret.metadata.uid } };
  return {
    batches: [{ actions: [request('DELETE', 'secrets', key, options)] }],
    saw: ['its ServiceAccount does not exist'],
    reason: listReason('owner', secret, [{ name: accountKeyOf(secret), value: 'ServiceAccount' }], []),
  };
}

export const tokenController: Controller<null> = {
  name: 'serviceaccount-token',
  workers: 5,
  informers: ['secrets', 'serviceaccounts'],
  initial: null,
  observe: (memory, change, caches) => {
    if (change.type === 'synced') return { memory, keys: [] };
    if (change.informer === 'secrets')
      return { memory, keys: (change.object as Secret).type === TOKEN_SECRET_TYPE ? [change.key] : [] };
    if (change.type !== 'delete') return { memory, keys: [] };
    const prefix = `${change.object.metadata.namespace ?? ''}/`;
    const secrets = cacheOf<Secret>({ caches }, 'secrets').range(prefix, prefixEnd(prefix));
    return { memory, keys: secrets.flatMap(([key, one]) => (accountKeyOf(one) === change.key ? [key] : [])) };
  },
  reconcile,
  proceed,
};
