/** The controllers for bootstrap tokens. Models pkg/controller/bootstrap. */
import {
  type BootstrapToken,
  bootstrapTokenIn,
  isUsableFor,
  SIGNATURE_PREFIX,
  signatureFor,
} from '../../../../kube/api/bootstrap-token.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import type { Change } from '../../../client-go/informer.ts';

const CLUSTER_INFO = 'kube-public/cluster-info';
const TOKEN_KEYS = 'kube-system/bootstrap-token-';

const keyOf = (change: Change): string => (change.type === 'synced' ? '' : change.key);
const isToken = (change: Change) => change.informer === 'secrets' && keyOf(change).startsWith(TOKEN_KEYS);
const nowOf = ({ epochSeconds, nowUs }: View<null>) => epochSeconds + nowUs / 1_000_000;

const signingTokens = (view: View<null>): readonly BootstrapToken[] =>
  cacheOf(view, 'secrets')
    .range(TOKEN_KEYS, `${TOKEN_KEYS}~`)
    .flatMap(([, secret]) => bootstrapTokenIn(secret) ?? [])
    .filter((token) => isUsableFor('signing', token, nowOf(view)));

function sign(key: string, view: View<null>): Plan {
  const info = cacheOf<KubeObject & { readonly data?: Record<string, string> }>(view, 'configmaps').get(key);
  const { data: old = {} } = info ?? {};
  const { kubeconfig } = old;
  if (kubeconfig === undefined) return NOTHING_TO_DO;
  const tokens = signingTokens(view);
  const entries = [
    ...tokens.map(({ id, token }) => [SIGNATURE_PREFIX + id, signatureFor(kubeconfig, token)] as const),
    ...Object.entries(old).filter(([name]) => !name.startsWith(SIGNATURE_PREFIX)),
  ];
  if (entries.length === Object.keys(old).length && entries.every(([name, value]) => old[name] === value))
    return NOTHING_TO_DO;
  const body = { ...info, data: Object.fromEntries(entries) };
  const path = '/api/v1/namespaces/kube-public/configmaps/cluster-info';
  return {
    batches: [{ actions: [{ method: 'PUT', path, body, subject: `configmaps/${key}` }] }],
    saw: [`tokens to sign with: ${tokens.length}`],
  };
}

/** Signs the cluster-info ConfigMap with every valid token. */
export const bootstrapSigner: Controller<null> = {
  name: 'bootstrapsigner',
  workers: 1,
  informers: ['configmaps', 'secrets'],
  initial: null,
  observe: (memory, change) => ({
    memory,
    keys: isToken(change) || keyOf(change) === CLUSTER_INFO ? [CLUSTER_INFO] : [],
  }),
  reconcile: sign,
};

function clean(key: string, view: View<null>): Plan {
  const secret = cacheOf(view, 'secrets').get(key);
  const expiresAt = (secret && bootstrapTokenIn(secret))?.expiresAt ?? Number.POSITIVE_INFINITY;
  const leftInUs = Math.ceil((expiresAt - nowOf(view)) * 1_000_000);
  if (leftInUs > 0)
    return Number.isSafeInteger(leftInUs) ? { ...NOTHING_TO_DO, requeueAfterInUs: leftInUs } : NOTHING_TO_DO;
  const path = `/api/v1/namespaces/${key.replace('/', '/secrets/')}`;
  return {
    batches: [{ actions: [{ method: 'DELETE', path, subject: `secrets/${key}`, ignore: ['NotFound'] }] }],
    saw: ['has expired'],
  };
}

/** Deletes expired tokens. */
export const tokenCleaner: Controller<null> = {
  name: 'tokencleaner',
  workers: 1,
  informers: ['secrets'],
  looksRegularly: true,
  initial: null,
  observe: (memory, change) => ({ memory, keys: isToken(change) ? [keyOf(change)] : [] }),
  reconcile: clean,
};
