import { describe, expect, it } from 'vitest';
import { parseSeconds } from './time.ts';
import { offsetAt, timeZoneOf, UTC } from './time-zone.ts';

describe('schedules of CronJobs', () => {
  it('know when clocks are set forward and back', () => {
    const berlin = timeZoneOf('Europe/Berlin') ?? UTC;
    const at = (time: string) => offsetAt(berlin, parseSeconds(time) ?? 0) / 3600;
    expect([at('2026-03-29T00:59:59Z'), at('2026-03-29T01:00:00Z')]).toEqual([1, 2]);
    expect([at('2026-10-25T00:59:59Z'), at('2026-10-25T01:00:00Z')]).toEqual([2, 1]);
    expect(offsetAt(timeZoneOf('Asia/Kathmandu') ?? UTC, 0)).toBe(20_700);
    expect(timeZoneOf('europe/berlin')).toBeUndefined();
  });
});
