/**
 * The server's own controllers for definitions: who gets which names, when a kind is served, and that its objects go with it. They ask the server like any client, as
 * the real ones do over its loopback. Models pkg/controller/{status,establish,finalizer}.
 */
import type { Definition } from '../../../../kube/schema/custom-resources/definition.ts';
import { nextStatus } from '../../../../kube/schema/custom-resources/names-controller.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { EtcdResponse } from '../../../wires/etcd.ts';
import { cacheFor } from '../caches.ts';
import { sendLoopbackRequest } from '../loopback.ts';
import type { Env } from '../types.ts';
import { DEFINITIONS } from './definitions.ts';

export const CLEANUP = 'customresourcecleanup.apiextensions.k8s.io';
export const CLEANUP_TIMER = 'definitions';
const CLEANUP_IN_US = 1_000_000;
const ROOT = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

/** Those that an answer of etcd is about: all when the cache was filled, else what changed and who waits for a name in its group. */
function concerned(all: readonly Definition[], answer: EtcdResponse): readonly Definition[] {
  if (answer.kind !== 'watch-events') return all;
  const names = new Set(answer.events.map(({ kv }) => kv.key.slice(kv.key.lastIndexOf('/') + 1)));
  const groups = new Set([...names].map((name) => name.slice(name.indexOf('.') + 1)));
  return all.filter(
    ({ metadata, spec, status }) =>
      names.has(metadata.name ?? '') ||
      (groups.has(spec.group) &&
        status?.conditions?.some(({ type, status: is }) => type === 'NamesAccepted' && is === 'False')),
  );
}

/** Deletes what is left of a kind, and lets its definition go when nothing is. */
function cleanUp(env: Env, definition: Definition): void {
  const { group, names, versions } = definition.spec;
  const { name = '', finalizers = [] } = definition.metadata;
  const cache = cacheFor(env, `${group}/${names.plural}`);
  env.context.timer({ name: CLEANUP_TIMER, afterInUs: CLEANUP_IN_US });
  if (cache.phase !== 'ready') return;
  if (cache.objects.size === 0) {
    const kept = finalizers.filter((one) => one !== CLEANUP);
    const metadata = { ...definition.metadata, finalizers: kept };
    return sendLoopbackRequest(env, 'PUT', `${ROOT}/${name}`, { ...definition, metadata });
  }
  const version = versions.find(({ served }) => served)?.name ?? '';
  const namespaces = new Set([...cache.objects.values()].map(({ metadata }) => metadata.namespace ?? ''));
  for (const namespace of namespaces) {
    const scope = namespace === '' ? '' : `/namespaces/${namespace}`;
    sendLoopbackRequest(env, 'DELETE', `/apis/${group}/${version}${scope}/${names.plural}`, null);
  }
}

const isTerminating = ({ metadata }: Definition): boolean =>
  Boolean(metadata.deletionTimestamp) && metadata.finalizers?.includes(CLEANUP) === true;

/** What etcd said about definitions was taken into the cache. */
export function reconcileDefinitions(env: Env, answer: EtcdResponse): void {
  const { context, draft } = env;
  const all = [
    ...(draft.caches.get(DEFINITIONS)?.objects.values() ?? []),
  ] as readonly KubeObject[] as readonly Definition[];
  const now = timeText(context.nowUs, context.epochSeconds);
  for (const definition of concerned(all, answer)) {
    if (isTerminating(definition)) {
      context.timer({ name: CLEANUP_TIMER, afterInUs: 1 });
      continue;
    }
    const status = nextStatus(definition, all, now);
    if (status !== undefined)
      sendLoopbackRequest(env, 'PUT', `${ROOT}/${definition.metadata.name ?? ''}/status`, {
        ...definition,
        status,
      });
  }
}

/** Looks after definitions that are to go. */
export function cleanUpDefinitions(env: Env): void {
  for (const object of env.draft.caches.get(DEFINITIONS)?.objects.values() ?? [])
    if (isTerminating(object as Definition)) cleanUp(env, object as Definition);
}
