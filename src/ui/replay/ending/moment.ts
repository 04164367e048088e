/** What the rules for "is anything still due?" look at. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

export interface Moment {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly horizonUs: number;
  /** The story's writes so far. */
  readonly writes: readonly Write[];
}

/** An object that the story has touched. */
export interface Touched<Kind extends KubeObject = KubeObject> {
  /** As it is at the moment. */
  readonly object: Kind;
  readonly writes: readonly [Write, ...Write[]];
}

/** A wait without a deadline counts as stuck after this long without a write. The narrator says so after 20 s. */
const STUCK_AFTER_IN_US = 22 * SECOND_IN_US;
/** Components act a little after their deadlines. */
const SLACK_IN_US = 3 * SECOND_IN_US;

export const lastWriteUs = ({ writes }: Pick<Moment, 'writes'>): number => writes.at(-1)?.event.atUs ?? 0;

/** `delayInSeconds` is a pause that the object's spec asks for. */
export const isMoving = (moment: Moment, delayInSeconds = 0): boolean =>
  moment.us < lastWriteUs(moment) + STUCK_AFTER_IN_US + delayInSeconds * SECOND_IN_US;

/** Nothing is gained by waiting for a deadline beyond the horizon. */
export const isAhead = ({ us, horizonUs }: Moment, deadlineUs: number | undefined): boolean =>
  deadlineUs !== undefined && us < deadlineUs + SLACK_IN_US && deadlineUs + SLACK_IN_US <= horizonUs;
