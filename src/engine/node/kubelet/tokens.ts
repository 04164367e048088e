/** Fetches and refreshes the ServiceAccount tokens of projected volumes. Models pkg/kubelet/token. */
import { withFields } from '../../../base/collections/copy.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { request } from '../../client-go/client.ts';
import { draftOfWorker, stateWith } from './draft.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';

/** The lifetime in the default mount. The API server extends such a token to a year, so it is never refreshed here. */
const EXTENDED_IN_SECONDS = 3607;

export interface TokenSource {
  readonly audience?: string;
  readonly expirationSeconds?: number;
  readonly path?: string;
}

interface WantedToken extends TokenSource {
  readonly volume: string;
}

/** Projections with the same audience and lifetime share a token. */
export const tokenKeyOf = ({ audience = '', expirationSeconds = 3600 }: TokenSource): string =>
  `${expirationSeconds} ${audience}`;

export function wantedTokensOf(pod: Pod): readonly WantedToken[] {
  const wanted = new Map<string, WantedToken>();
  for (const { name, projected } of pod.spec.volumes ?? []) {
    const { sources = [] } = (projected ?? {}) as {
      sources?: readonly { serviceAccountToken?: TokenSource }[];
    };
    for (const { serviceAccountToken: source } of sources)
      if (source) wanted.set(tokenKeyOf(source), withFields(source, { volume: name }));
  }
  return [...wanted.values()];
}

/** Stores a token, and schedules its refresh after 80% of its lifetime or after a day. */
export function withToken(
  worker: PodWorker,
  source: TokenSource,
  token: string,
  { context }: Env,
): PodWorker {
  const { audience, expirationSeconds = 3600 } = source;
  const key = tokenKeyOf(source);
  if (audience || expirationSeconds !== EXTENDED_IN_SECONDS) {
    const id = `${worker.uid} ${key}`;
    const afterInUs = Math.min(expirationSeconds * 800_000, 24 * 3_600_000_000);
    context.timer({ name: `token/${id}`, afterInUs, data: id, background: true });
  }
  const next = draftOfWorker(worker);
  next.tokens = { ...worker.tokens, [key]: token };
  return next;
}

export function requestToken(
  state: KubeletState,
  worker: PodWorker,
  source: TokenSource,
  afterInUs: number,
  { context }: Env,
): KubeletState {
  const { namespace, name, uid } = worker.pod.metadata;
  const account = worker.pod.spec.serviceAccountName ?? 'default';
  const body = {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: {},
    spec: {
      audiences: source.audience ? [source.audience] : null,
      expirationSeconds: source.expirationSeconds ?? 3600,
      boundObjectRef: { kind: 'Pod', apiVersion: 'v1', name, uid },
    },
  };
  const client = request(state.client, context, {
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/serviceaccounts/${account}/token`,
    body,
    purpose: { for: 'token', uid: worker.uid, key: tokenKeyOf(source) },
    subject: `pods/${worker.key}`,
    afterInUs: context.work(context.random.jitterInUs(afterInUs, 0.1)),
  });
  return stateWith(state, { client });
}

/** The refresh timer of one token. `id` is the Pod's UID and the token's key, separated by a space. */
export function refreshToken(state: KubeletState, id: string, env: Env): KubeletState {
  const worker = state.pods.get(id.slice(0, id.indexOf(' ')));
  if (!worker || worker.terminated) return state;
  const source = wantedTokensOf(worker.pod).find((one) => `${worker.uid} ${tokenKeyOf(one)}` === id);
  return source === undefined ? state : requestToken(state, worker, source, 0, env);
}
