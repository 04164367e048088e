/** Fetches what a Pod's volumes depend on: claims, PersistentVolumes and the types of host paths. */
import { type ClientEvent, request } from '../../client-go/client.ts';
import type { CriResponse } from '../../wires/cri.ts';
import { call, withPod } from './cri-calls.ts';
import { stateWith } from './draft.ts';
import type { Env, KubeletState, LookupResult, PodWorker } from './types.ts';
import { type Lookup, resolveVolume, usedVolumes } from './volume-plugins.ts';

function start(state: KubeletState, worker: PodWorker, lookup: Lookup, env: Env): KubeletState {
  const { uid, key: pod } = worker;
  const { key } = lookup;
  if ('hostPath' in lookup && !state.agent.runtimeReady) return state;
  const next = withPod(state, { ...worker, lookups: { ...worker.lookups, [key]: null } });
  if ('hostPath' in lookup) {
    const { hostPath: path, create } = lookup;
    const check = { method: 'CheckHostPath' as const, path, ...(create ? { create } : {}) };
    return call(next, check, { for: 'host-path', uid, key }, env, { pod, label: path });
  }
  const client = request(next.client, env.context, {
    method: 'GET',
    path: lookup.apiPath,
    purpose: { for: 'volume', uid, key },
    subject: `pods/${pod}`,
  });
  return stateWith(next, { client });
}

/** Starts the lookups that are needed and not yet under way. */
export function startLookups(state: KubeletState, uid: string, env: Env): KubeletState {
  let next = state;
  for (const volume of usedVolumes((state.pods.get(uid) as PodWorker).pod)) {
    const worker = next.pods.get(uid) as PodWorker;
    const resolved = resolveVolume(worker, volume, state.node, env.config);
    if ('needs' in resolved && worker.lookups[resolved.needs.key] === undefined)
      next = start(next, worker, resolved.needs, env);
  }
  return next;
}

/** Stores a result. A lookup without one is forgotten, so that the next poll repeats it. */
function finish(
  state: KubeletState,
  uid: string,
  key: string,
  result: LookupResult | undefined,
  env: Env,
): KubeletState {
  const worker = state.pods.get(uid);
  if (worker?.step.at !== 'volumes') return state;
  const { [key]: _pending, ...others } = worker.lookups;
  if (result === undefined) return withPod(state, { ...worker, lookups: others });
  return startLookups(withPod(state, { ...worker, lookups: { ...others, [key]: result } }), uid, env);
}

export function onObjectAnswer(
  state: KubeletState,
  uid: string,
  key: string,
  outcome: Exclude<ClientEvent, { kind: 'reset' }> | 'lost',
  env: Env,
): KubeletState {
  if (outcome === 'lost' || outcome.kind !== 'answer')
    return finish(state, uid, key, { error: 'the API server cannot be reached' }, env);
  const { code, body } = outcome.response;
  const error = (body as { readonly message?: string } | null)?.message ?? '';
  return finish(state, uid, key, code < 300 ? { value: body } : { error }, env);
}

export function onHostPathAnswer(
  state: KubeletState,
  { uid, key }: { readonly uid: string; readonly key: string },
  answer: CriResponse | { readonly method: 'lost' },
  env: Env,
): KubeletState {
  return finish(state, uid, key, answer.method === 'CheckHostPath' ? { value: answer.type } : undefined, env);
}
