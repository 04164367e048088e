import { levelOf } from '../priority-levels.ts';
import type { Stage } from '../types.ts';

/** Puts the request into its priority level. Whether it must wait for a seat is asked afterwards, because waiting is no refusal. */
export const classify: Stage = ({ user, info }, world) => ({ level: levelOf(world, user, info) });
