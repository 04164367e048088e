/** Formats times and sizes as the clients of containerd do. Models github.com/docker/go-units. */
import { microTimeText } from '../../../kube/notation/time.ts';
import { alignColumns } from '../../../kube/printers/print-table.ts';

const US = 1_000_000;

/** `5 minutes ago` from an instant to another, both virtual. */
export function agoText(sinceUs: number, nowUs: number): string {
  const seconds = Math.floor((nowUs - sinceUs) / US);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.round(seconds / 3600);
  const age =
    seconds < 1
      ? 'Less than a second'
      : seconds === 1
        ? '1 second'
        : seconds < 60
          ? `${seconds} seconds`
          : minutes === 1
            ? 'About a minute'
            : minutes < 60
              ? `${minutes} minutes`
              : hours === 1
                ? 'About an hour'
                : hours < 48
                  ? `${hours} hours`
                  : `${Math.floor(hours / 24)} days`;
  return `${age} ago`;
}

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'];

/** `59.8MB`: so many digits, decimal units. */
export function sizeText(bytes: number, digits = 3): string {
  let [value, unit] = [bytes, 0];
  for (; value >= 1000 && unit < UNITS.length - 1; unit += 1) value /= 1000;
  return `${Number(value.toPrecision(digits))}${UNITS[unit]}`;
}

/** Columns as crictl sets them: at least twenty characters, three of them free. */
export const wideColumns = (lines: readonly (readonly string[])[]): string => alignColumns(lines, 3, 20);

/** An instant in RFC 3339; one that never was is Go's year 1. */
export const instantText = (atUs: number, epochSeconds: number): string =>
  atUs <= 0 ? '0001-01-01T00:00:00Z' : microTimeText(atUs, epochSeconds);
