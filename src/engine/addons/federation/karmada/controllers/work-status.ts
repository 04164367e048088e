/**
 * The work status controller: it watches in the members what Karmada has put there, notes in each Work how it fares, and puts back what somebody there has
 * changed or deleted. Models pkg/controllers/status/work_status_controller.go.
 */
import { jsonEqual, type KubeObject, parseApiVersion } from '../../../../../kube/json/value.ts';
import { isConditionTrue } from '../../../../../kube/pods/pod-status.ts';
import type { PartId } from '../../../../../protocol/ids.ts';
import {
  type Action,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../../client-go/event-recorder.ts';
import type { Change, InformerConfig, InformerSet } from '../../../../client-go/informer.ts';
import { mergeInto } from '../actions.ts';
import { isHealthy } from '../interpreter/health.ts';
import { reflectedStatus } from '../interpreter/status.ts';
import { toMember, type Members, observedIn } from '../members.ts';
import { clusterOfSpace, WORK_NAME, WORK_NAMESPACE } from '../names.ts';
import { memberInformer, memberOfInformer, resourceRefOfKind, WORKS } from '../resources.ts';
import type { ManifestStatus, Work } from '../types.ts';
import { manifestsOf, writeOf } from './execution.ts';

interface Memory {
  readonly informers: readonly InformerConfig[];
}

/** What Works have brought into members is watched there from then on. */
function watched(memory: Memory, members: Members, work: Work, caches: InformerSet): Memory {
  if (!isConditionTrue(work.status, 'Applied')) return memory;
  const cluster = clusterOfSpace(work.metadata.namespace ?? '');
  const server = members.get(cluster);
  let { informers } = memory;
  for (const { apiVersion, kind } of manifestsOf(work)) {
    const place = resourceRefOfKind(caches, apiVersion, kind);
    if (place === undefined || server === undefined) continue;
    const config = memberInformer(cluster, server, place);
    if (!informers.some(({ name }) => name === config.name)) informers = [...informers, config];
  }
  return informers === memory.informers ? memory : { informers };
}

/** The Work that an object in a member belongs to. */
function workKeyIn({ metadata: { annotations } }: KubeObject): string | undefined {
  const [namespace, name] = [annotations?.[WORK_NAMESPACE], annotations?.[WORK_NAME]];
  return namespace && name ? `${namespace}/${name}` : undefined;
}

function observe(members: Members, memory: Memory, change: Change, caches: InformerSet): Observed<Memory> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === WORKS.plural)
    return {
      memory: change.type === 'delete' ? memory : watched(memory, members, change.object as Work, caches),
      keys: [],
    };
  const cluster = memberOfInformer(change.informer);
  const key = cluster === '' ? undefined : workKeyIn(change.object);
  return { memory, keys: key !== undefined && key.startsWith(`karmada-es-${cluster}/`) ? [key] : [] };
}

function statusOf(manifest: KubeObject, ordinal: number, observed: KubeObject): ManifestStatus {
  const { group, version } = parseApiVersion(manifest.apiVersion);
  const { namespace, name = '' } = manifest.metadata;
  const status = reflectedStatus(observed);
  return {
    identifier: {
      ordinal,
      ...(group === '' ? {} : { group }),
      version,
      kind: manifest.kind,
      resource: '',
      ...(namespace === undefined ? {} : { namespace }),
      name,
    },
    ...(status === undefined ? {} : { status }),
    health: (isHealthy(observed) ?? true) ? 'Healthy' : 'Unhealthy',
  };
}

function eventsOf(work: Work, observed: KubeObject): readonly EventSpec[] {
  const { kind, metadata } = observed;
  const health = isHealthy(observed);
  const title = `object(${kind}/${metadata.namespace ?? ''}/${metadata.name})`;
  const event = (reason: string, message: string): EventSpec => ({
    object: referenceTo(work),
    type: 'Normal',
    reason,
    message,
  });
  return [
    event('ReflectStatusSucceed', `Reflect status for ${title} succeed.`),
    ...(health === undefined
      ? []
      : [
          event(
            'InterpretHealthSucceed',
            `Interpret health of ${title} as ${health ? 'healthy' : 'unhealthy'}.`,
          ),
        ]),
  ];
}

/** One manifest, and the object that the member has of it. */
interface Seen {
  readonly manifest: KubeObject;
  readonly observed: KubeObject | null;
}

/** Null as long as a cache is not filled. */
function seenIn(view: View<Memory>, cluster: string, work: Work): readonly Seen[] | null {
  const seen = manifestsOf(work).map((manifest) => {
    const place = resourceRefOfKind(view.caches, manifest.apiVersion, manifest.kind);
    return {
      manifest,
      observed: place === undefined ? 'unknown' : observedIn(view.caches, cluster, place, manifest),
    };
  });
  return seen.some(({ observed }) => observed === 'unknown') ? null : (seen as readonly Seen[]);
}

/** What somebody in the member has changed or deleted is written again. */
function repairsOf(
  view: View<Memory>,
  cluster: string,
  server: PartId,
  seen: readonly Seen[],
): readonly Action[] {
  return seen.flatMap(({ manifest, observed }) => {
    const action = writeOf(view, cluster, manifest, observed);
    return action === null || typeof action === 'string' ? [] : [toMember(server, action)];
  });
}

function reconcile(members: Members, key: string, view: View<Memory>): Plan {
  const work = cacheOf<Work>(view, WORKS.plural).get(key);
  const cluster = clusterOfSpace(key.slice(0, key.indexOf('/')));
  const server = members.get(cluster);
  if (work === undefined || server === undefined || work.metadata.deletionTimestamp) return NOTHING_TO_DO;
  const seen = seenIn(view, cluster, work);
  if (seen === null) return NOTHING_TO_DO;
  const repairs = work.spec.suspendDispatching ? [] : repairsOf(view, cluster, server, seen);
  const there = seen.flatMap(({ manifest, observed }, i) =>
    observed === null ? [] : [{ manifest, observed, i }],
  );
  const statuses = there.map(({ manifest, observed, i }) => statusOf(manifest, i, observed));
  const isNews = statuses.length > 0 && !jsonEqual(work.status?.manifestStatuses, statuses);
  const write = mergeInto(WORKS, work.metadata, { status: { manifestStatuses: statuses } }, 'status');
  return {
    batches: [{ actions: repairs }, { actions: isNews ? [write] : [] }],
    events: isNews ? there.flatMap(({ observed }) => eventsOf(work, observed)) : [],
    saw: repairs.length === 0 ? [] : ['put back what was changed in the member'],
  };
}

export const workStatusController = (members: Members): Controller<Memory> => ({
  name: 'work-status-controller',
  workers: 5,
  informers: [WORKS.plural],
  hearsAll: true,
  initial: { informers: [] },
  watches: ({ informers }) => informers,
  observe: (memory, change, caches) => observe(members, memory, change, caches),
  reconcile: (key, view) => reconcile(members, key, view),
});
