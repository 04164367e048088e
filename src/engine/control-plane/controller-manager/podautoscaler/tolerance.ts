import { parseQuantity } from '../../../../kube/notation/quantity.ts';
import type { Autoscaler, Settings } from './types.ts';

/** How far below and above its target a metric may be before anything is scaled, as a part of the target. */
export interface Tolerances {
  readonly down: number;
  readonly up: number;
}

const numberOf = (text: string) => {
  const { amount, scale } = parseQuantity(text);
  return Number(`${amount}e${scale}`);
};

/** Each direction may have its own. Models tolerancesForHpa. */
export function tolerancesOf({ spec }: Autoscaler, { tolerance }: Settings): Tolerances {
  const { scaleDown, scaleUp } = spec.behavior ?? {};
  return {
    down: scaleDown?.tolerance === undefined ? tolerance : numberOf(scaleDown.tolerance),
    up: scaleUp?.tolerance === undefined ? tolerance : numberOf(scaleUp.tolerance),
  };
}

export function isWithin({ down, up }: Tolerances, ratio: number): boolean {
  return 1 - down <= ratio && ratio <= 1 + up;
}
