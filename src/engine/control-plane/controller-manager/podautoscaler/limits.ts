/** From what the metrics ask for to what is done: stabilized, no faster than allowed, within minimum and maximum. Models normalizeDesiredReplicas and its …WithBehaviors. */
import type { ScalingRules } from '../../../../kube/types/autoscaling.ts';
import type { ConditionSpec } from './conditions.ts';
import { downLimit, upLimit } from './rates.ts';
import { stabilize, stabilizeDown } from './stabilization.ts';
import type { Autoscaler, History, Settings } from './types.ts';

export interface Normalized {
  readonly replicas: number;
  readonly conditions: readonly ConditionSpec[];
  readonly history: History;
}

/** Without a `behavior` it may double, or reach four. */
const UP_FACTOR = 2;
const UP_MIN = 4;

const TOO_FAST = {
  reason: 'ScaleUpLimit',
  message: 'the desired replica count is increasing faster than the maximum scale rate',
};
const TOO_FAST_DOWN = {
  reason: 'ScaleDownLimit',
  message: 'the desired replica count is decreasing faster than the maximum scale rate',
};
const TOO_MANY = {
  reason: 'TooManyReplicas',
  message: 'the desired replica count is more than the maximum replica count',
};
const TOO_FEW = {
  reason: 'TooFewReplicas',
  message: 'the desired replica count is less than the minimum replica count',
};
const IN_RANGE = {
  reason: 'DesiredWithinRange',
  message: 'the desired count is within the acceptable range',
};

const HELD_UP = {
  reason: 'ScaleUpStabilized',
  message: 'recent recommendations were lower than current one, applying the lowest recent recommendation',
};
const HELD_DOWN = {
  reason: 'ScaleDownStabilized',
  message: 'recent recommendations were higher than current one, applying the highest recent recommendation',
};
const READY = { reason: 'ReadyForNewScale', message: 'recommended size matches current size' };

type Why = Pick<ConditionSpec, 'reason' | 'message'>;

interface Limited {
  readonly replicas: number;
  readonly why: Why;
}

function above(limit: number, maximum: number, wanted: number): Limited | undefined {
  const isFast = maximum > limit;
  const most = isFast ? limit : maximum;
  return wanted > most ? { replicas: most, why: isFast ? TOO_FAST : TOO_MANY } : undefined;
}

function below(limit: number, minimum: number, wanted: number): Limited | undefined {
  const isFast = minimum < limit;
  const least = isFast ? limit : minimum;
  return wanted < least ? { replicas: least, why: isFast ? TOO_FAST_DOWN : TOO_FEW } : undefined;
}

function conditionsOf(stabilized: Why, wanted: number, { replicas, why }: Limited): readonly ConditionSpec[] {
  return [
    { type: 'AbleToScale', status: 'True', ...stabilized },
    { type: 'ScalingLimited', status: replicas === wanted ? 'False' : 'True', ...why },
  ];
}

interface Wanted {
  /** What the metrics ask for. */
  readonly wanted: number;
  readonly current: number;
  readonly minimum: number;
  readonly nowUs: number;
}

function simply(
  { spec }: Autoscaler,
  { wanted, current, minimum, nowUs }: Wanted,
  history: History,
  { downscaleStabilizationInSeconds }: Settings,
): Normalized {
  const { replicas, recommendations } = stabilizeDown(
    history.recommendations,
    wanted,
    downscaleStabilizationInSeconds,
    nowUs,
  );
  const limited = (replicas < minimum ? { replicas: minimum, why: TOO_FEW } : undefined) ??
    above(Math.max(UP_FACTOR * current, UP_MIN), spec.maxReplicas ?? 0, replicas) ?? {
      replicas,
      why: IN_RANGE,
    };
  return {
    replicas: limited.replicas,
    conditions: conditionsOf(replicas === wanted ? READY : HELD_DOWN, replicas, limited),
    history: { ...history, recommendations },
  };
}

function byBehavior(
  { spec }: Autoscaler,
  { wanted, current, minimum, nowUs }: Wanted,
  history: History,
  { downscaleStabilizationInSeconds }: Settings,
): Normalized {
  const {
    scaleUp = {},
    scaleDown = {},
  }: { readonly scaleUp?: ScalingRules; readonly scaleDown?: ScalingRules } = spec.behavior ?? {};
  const windows = {
    upInSeconds: scaleUp.stabilizationWindowSeconds ?? 0,
    downInSeconds: scaleDown.stabilizationWindowSeconds ?? downscaleStabilizationInSeconds,
  };
  const { replicas, recommendations } = stabilize(history.recommendations, current, wanted, windows, nowUs);
  const limited = (replicas > current
    ? above(upLimit(scaleUp, current, history, nowUs), spec.maxReplicas ?? 0, replicas)
    : replicas < current
      ? below(downLimit(scaleDown, current, history, nowUs), minimum, replicas)
      : undefined) ?? { replicas, why: IN_RANGE };
  const held = wanted >= current ? HELD_UP : HELD_DOWN;
  return {
    replicas: limited.replicas,
    conditions: conditionsOf(replicas === wanted ? READY : held, replicas, limited),
    history: { ...history, recommendations },
  };
}

export function normalize(hpa: Autoscaler, wanted: Wanted, history: History, settings: Settings): Normalized {
  return (hpa.spec.behavior === undefined ? simply : byBehavior)(hpa, wanted, history, settings);
}
