/** The user's app that a fault's story follows, and how many of its Pods are Ready and running. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodActive, isPodReady } from '../../../kube/pods/pod-status.ts';
import { type App, appOf, isSystemObject } from '../../../kube/relations/app.ts';
import { type Cited, stored } from '../../../protocol/evidence.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { Health } from '../parts/health.ts';
import { type Entry, podsAt, servicesAt } from './node/site.ts';

const SCALED = ['deployments.apps/', 'statefulsets.apps/'] as const;

export interface AppState {
  /** By their records. */
  readonly ready: readonly (Entry & Cited)[];
  /** By the runtime's account, so it includes Pods that are Terminating. */
  readonly running: readonly (Entry & Cited)[];
  /** Its workload's replicas, or else the number of its Pods. */
  readonly desired: Cited & { readonly count: number };
}

/** The app that has most of these Pods. */
export function biggestAppOf(pods: readonly Entry[]): App | undefined {
  const groups = [...groupBy(pods, ({ object }) => appOf(object).id).values()];
  const first = groups.toSorted((a, b) => b.length - a.length)[0]?.[0];
  return first && appOf(first.object);
}

/** Of the running apps, one that a Service leads to comes first. */
export function mainAppOf(trace: TraceWindow, us: number): App | undefined {
  const health = new Health(trace, us);
  const running = podsAt(trace, us).filter(
    ({ key, object }) => !isSystemObject(object) && isPodReady(object) && health.runs(key, object),
  );
  const endpoints = new Set(servicesAt(trace, us).flatMap(({ ready }) => ready));
  return biggestAppOf(running.filter(({ key }) => endpoints.has(key))) ?? biggestAppOf(running);
}

export function appStateOf(trace: TraceWindow, us: number, app: App): AppState {
  const health = new Health(trace, us);
  const pods = podsAt(trace, us)
    .filter(({ object }) => appOf(object).id === app.id)
    .map((entry) => ({ ...entry, evidence: stored(entry.key, entry.object) }));
  const active = pods.filter(({ object }) => isPodActive(object));
  const workload = SCALED.flatMap((prefix) => trace.objectsAt(us, prefix))
    .map(({ key, object }) => ({ key, object: object as KubeObject }))
    .find(({ object }) => appOf(object).id === app.id);
  const replicas = (workload?.object['spec'] as { readonly replicas?: number } | undefined)?.replicas;
  return {
    ready: active.filter(({ object }) => isPodReady(object)),
    running: pods.filter(({ key, object }) => health.runs(key, object)),
    desired: workload
      ? { count: replicas ?? 1, evidence: stored(workload.key, workload.object) }
      : { count: active.length, evidence: { kind: 'all', of: active.map(({ evidence }) => evidence) } },
  };
}
