/** A time strip: lanes on one linear axis. Instants are virtual microseconds. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

export interface Span {
  /** A `wait` fills toward its deadline, which may lie in the future. A `gap` is a time of failure, and `absent` did not happen. */
  readonly kind: 'run' | 'wait' | 'gap' | 'absent';
  readonly fromUs: number;
  readonly toUs: number;
  /** The ways to label it, fullest first. */
  readonly texts: readonly string[];
  /** Instead of the strip's. */
  readonly colour?: string;
}

export interface Tick {
  readonly kind: 'beat' | 'missed' | 'failure' | 'success';
  readonly atUs: number;
  readonly text?: string;
}

export interface Lane {
  readonly name: string;
  readonly spans: readonly Span[];
  readonly ticks: readonly Tick[];
  /** Its height, as a multiple of an ordinary lane's. */
  readonly share?: number;
}

/** What has happened to one object, up to an instant. */
export interface History {
  readonly startUs: number;
  /** The axis counts from here. */
  readonly zeroUs: number;
  readonly colour: string;
  readonly lanes: readonly Lane[];
}

export interface Axis {
  readonly gridlines: readonly { readonly atUs: number; readonly text: string }[];
  /** The cursor's label. Without one, there is no cursor. */
  readonly now: string;
}

export interface TimeStrip extends History {
  readonly subject: string;
  readonly label: string;
  readonly endUs: number;
  readonly nowUs: number;
  /** From one gridline to the next. */
  readonly stepInUs: number;
  /** Instead of minutes and seconds at even steps. */
  readonly axis?: Axis;
  /** What happened after this appears in the course of a motion. */
  readonly sinceUs?: number;
}

export interface Reading {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly t: Translate;
}

export const SECOND_IN_US = 1_000_000;

export interface Version<T> {
  readonly atUs: number;
  readonly object: T;
}

/** The stored versions of an object up to the instant, oldest first. */
export const versionsOf = <T extends KubeObject>(
  { trace, us }: Reading,
  key: string,
): readonly Version<T>[] =>
  trace
    .objectHistory(key)
    .flatMap(({ atUs, object }) => (atUs <= us && object ? { atUs, object: object as T } : []));

/** A wait that ends early is only as long as it lasted, but keeps its label. */
export function waitSpan(
  t: Translate,
  name: 'grace' | 'toleration' | 'backoff',
  fromUs: number,
  lengthInUs: number,
  endedUs = Number.POSITIVE_INFINITY,
): Span {
  const seconds = Math.round(lengthInUs / SECOND_IN_US);
  return {
    kind: 'wait',
    fromUs,
    toUs: Math.min(fromUs + lengthInUs, endedUs),
    texts: [t(`stage.time.${name}`, { seconds }), t('stage.seconds', { seconds }), String(seconds)],
  };
}
