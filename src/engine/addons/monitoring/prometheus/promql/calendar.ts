/** What a calendar says of a Unix time, in UTC. Models the date functions of promql/functions.go of Prometheus. */
import { civilFromDays, daysFromCivil } from '../../../../../kube/notation/time.ts';

const SECONDS_IN_DAY = 86_400;

interface Moment {
  readonly day: number;
  readonly secondOfDay: number;
}

function momentOf(seconds: number): Moment {
  const whole = Math.trunc(seconds);
  const day = Math.floor(whole / SECONDS_IN_DAY);
  return { day, secondOfDay: whole - day * SECONDS_IN_DAY };
}

function daysInMonth({ day }: Moment): number {
  const { year, month } = civilFromDays(day);
  const next = month === 12 ? daysFromCivil(year + 1, 1, 1) : daysFromCivil(year, month + 1, 1);
  return next - daysFromCivil(year, month, 1);
}

const READINGS: Readonly<Record<string, (moment: Moment) => number>> = {
  days_in_month: daysInMonth,
  day_of_month: ({ day }) => civilFromDays(day).day,
  // 1970-01-01 was a Thursday.
  day_of_week: ({ day }) => (((day + 4) % 7) + 7) % 7,
  day_of_year: ({ day }) => day - daysFromCivil(civilFromDays(day).year, 1, 1) + 1,
  hour: ({ secondOfDay }) => Math.floor(secondOfDay / 3600),
  minute: ({ secondOfDay }) => Math.floor(secondOfDay / 60) % 60,
  month: ({ day }) => civilFromDays(day).month,
  year: ({ day }) => civilFromDays(day).year,
};

/** By the name of the function: what it says of a time in seconds. */
export const CALENDAR: Readonly<Record<string, (seconds: number) => number>> = Object.fromEntries(
  Object.entries(READINGS).map(([name, read]) => [
    name,
    // Go turns what is no number into the smallest one that it has.
    (seconds: number) => read(momentOf(Number.isFinite(seconds) ? seconds : -(2 ** 63))),
  ]),
);
