/**
 * The horizontal Pod autoscaler: every 15 s it reads how many replicas a target has, asks for its metrics, and scales. Models podautoscaler/horizontal.go and
 * rate_limiters.go.
 */
import type { Selector } from '../../../../kube/notation/labels.ts';
import type { MetricSpec } from '../../../../kube/types/autoscaling.ts';
import type { Scale } from '../../../../kube/types/workload.ts';
import {
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { apiError } from './api-error.ts';
import { beginHistory, decideByMetrics, decideWithoutMetrics, SETTINGS, undecided } from './decision.ts';
import {
  type AutoscalerMemory,
  type MemoryUpdate,
  EMPTY_AUTOSCALER_MEMORY,
  observeWith,
  applyMemoryUpdate,
} from './memory.ts';
import type { MetricReading } from './metric.ts';
import { metricRequest, readExternal, readObject, readPods, readResource } from './metric-apis.ts';
import {
  afterScaleUpdate,
  applyDecision,
  onScaleReadFailed,
  SYNC_PERIOD_IN_US,
  type AutoscalerSync,
  replicasOf,
  type ScaleUpdate,
} from './plans.ts';
import { podsOf } from './selected-pods.ts';
import { selectionOf } from './selection.ts';
import { readScale, targetOf } from './target.ts';
import { tolerancesOf } from './tolerance.ts';
import type { Autoscaler } from './types.ts';

type AutoscalerView = View<AutoscalerMemory>;

/** Where a look goes on from. */
type Step =
  | ({ readonly at: 'scale' } & Omit<AutoscalerSync, 'scale'>)
  | ({ readonly at: 'metrics'; readonly selector: Selector } & AutoscalerSync)
  | ScaleUpdate;

function reconcile(key: string, view: AutoscalerView): Plan {
  const hpa = cacheOf<Autoscaler>(view, 'horizontalpodautoscalers').get(key);
  if (hpa === undefined) return NOTHING_TO_DO;
  const target = targetOf(hpa.spec.scaleTargetRef, hpa.metadata.namespace ?? '', view.caches);
  if ('error' in target) return onScaleReadFailed(hpa, target.error, view);
  const then: Step = { at: 'scale', hpa, target };
  return { batches: [{ actions: [readScale(target)] }], saw: [], then, isRoutine: true };
}

function onScale(key: string, look: AutoscalerSync, view: AutoscalerView): Plan {
  const { hpa, scale } = look;
  const current = replicasOf(scale);
  const history = view.memory.histories.get(key) ?? beginHistory(current, view.nowUs);
  const clear = decideWithoutMetrics(hpa, current, history);
  if (clear !== undefined) return applyDecision(look, clear, view);
  const text = scale.status?.selector ?? '';
  const selector = selectionOf(key, text, view);
  if ('event' in selector) return applyDecision(look, undecided(selector, history), view);
  const { metrics = [] } = hpa.spec;
  const { namespace = '' } = hpa.metadata;
  const then: Step = { ...look, at: 'metrics', selector };
  return {
    batches: metrics.map((metric) => ({ actions: [metricRequest(metric, namespace, text)] })),
    saw: [],
    remember: { history, selector } satisfies MemoryUpdate,
    then,
    isRoutine: true,
  };
}

function readingOf(
  { type, resource = {}, containerResource = {} }: MetricSpec,
  answer: Answer,
): MetricReading {
  if (type === 'Pods') return readPods(answer);
  if (type === 'Object') return readObject(answer);
  if (type === 'External') return readExternal(answer);
  return readResource(answer, type === 'ContainerResource' ? containerResource : resource);
}

function onMetrics(
  key: string,
  look: AutoscalerSync & { readonly selector: Selector },
  answers: readonly Answer[],
  view: AutoscalerView,
): Plan {
  const { hpa, scale, selector } = look;
  const { metrics = [] } = hpa.spec;
  const { nowUs, epochSeconds, memory, caches } = view;
  const subject = {
    pods: podsOf(memory.pods, caches, hpa.metadata.namespace ?? '', selector),
    wanted: replicasOf(scale),
    present: scale.status?.replicas ?? 0,
    tolerances: tolerancesOf(hpa, SETTINGS),
    settings: SETTINGS,
    unixUs: epochSeconds * 1_000_000 + nowUs,
  };
  const readings = metrics.map((metric, i) => readingOf(metric, answers[i] as Answer));
  const history = memory.histories.get(key) ?? beginHistory(subject.wanted, nowUs);
  return applyDecision(look, decideByMetrics(hpa, subject, metrics, readings, history, nowUs), view);
}

function proceed(key: string, view: AutoscalerView, then: unknown, answers: readonly Answer[]): Plan {
  const step = then as Step;
  if (step.at === 'metrics') return onMetrics(key, step, answers, view);
  const [answer] = answers as readonly [Answer];
  if (step.at !== 'scale') return afterScaleUpdate(step, answer, view);
  const { hpa, target } = step;
  const error = apiError(answer, `${target.resource} ${target.name}`);
  if (error !== undefined) return onScaleReadFailed(hpa, error, view);
  return onScale(key, { hpa, target, scale: answer.body as Scale }, view);
}

export const podAutoscalerController: Controller<AutoscalerMemory> = {
  name: 'horizontalpodautoscaler',
  workers: 5,
  informers: ['horizontalpodautoscalers', 'pods'],
  backoff: { baseInUs: SYNC_PERIOD_IN_US, maxInUs: SYNC_PERIOD_IN_US },
  looksRegularly: true,
  initial: EMPTY_AUTOSCALER_MEMORY,
  observe: observeWith(SYNC_PERIOD_IN_US),
  reconcile,
  proceed,
  begun: (memory, key, { remember }) =>
    remember === undefined ? memory : applyMemoryUpdate(memory, key, remember as MemoryUpdate),
};
