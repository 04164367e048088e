/** Go's time.Time and time.Duration, as values of a template. */
import { formatDuration } from '../../../../../base/go/duration.ts';
import { GoStringer } from '../../../../../base/go/value.ts';
import { formatSeconds } from '../../../../../kube/notation/time.ts';

/** A time in UTC, to the millisecond. */
export class GoTime extends GoStringer {
  readonly type = '*time.Time';
  readonly unixMs: number;

  constructor(unixMs: number) {
    super();
    this.unixMs = unixMs;
  }

  /** `2026-05-01 12:00:00.25 +0000 UTC` */
  override toString(): string {
    const seconds = Math.floor(this.unixMs / 1000);
    const part = String(this.unixMs - seconds * 1000)
      .padStart(3, '0')
      .replace(/0+$/, '');
    const [day, time] = formatSeconds(seconds).slice(0, -1).split('T');
    return `${day} ${time}${part === '' ? '' : `.${part}`} +0000 UTC`;
  }
}

export class GoDuration extends GoStringer {
  readonly type = '*time.Duration';
  readonly nanoseconds: number;

  constructor(nanoseconds: number) {
    super();
    this.nanoseconds = nanoseconds;
  }

  override toString(): string {
    // Converting NaN or an infinity to int64 gives the smallest value on amd64.
    return formatDuration(
      Number.isFinite(this.nanoseconds) ? BigInt(Math.trunc(this.nanoseconds)) : -(2n ** 63n),
    );
  }
}
