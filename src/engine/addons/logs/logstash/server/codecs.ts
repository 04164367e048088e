/** Events as the output to the terminal writes them. Models logstash-codec-rubydebug (awesome_print), -json_lines and -dots. */
import { isObject, type Json } from '../../../../../kube/json/value.ts';
import type { Codec } from '../config/inputs-outputs.ts';
import { type Event, withoutValue } from '../event.ts';

const STEP = 4;

/** Keys end at one column, a hash within a hash four further in. */
function written(value: Json, indent: number, isTime = false): string {
  const inner = ' '.repeat(indent);
  if (Array.isArray(value)) {
    const items = (value as readonly Json[]).map(
      (item, i) => `${inner}${' '.repeat(STEP)}[${i}] ${written(item, indent + STEP)}`,
    );
    return items.length === 0 ? '[]' : `[\n${items.join(',\n')}\n${inner}]`;
  }
  if (isObject(value)) {
    const entries = Object.entries(value as Event);
    const width = Math.max(0, ...entries.map(([key]) => key.length + 2)) + indent + STEP;
    const lines = entries.map(
      ([key, below]) =>
        `${JSON.stringify(key).padStart(width)} => ${written(below, indent + STEP, key === '@timestamp')}`,
    );
    return lines.length === 0 ? '{}' : `{\n${lines.join(',\n')}\n${inner}}`;
  }
  return isTime ? String(value) : value === null ? 'nil' : JSON.stringify(value);
}

/** What is only for the pipeline itself is left out. */
export const withoutMetadata = (event: Event): Event => withoutValue(event, ['@metadata']);

export function encoded(event: Event, codec: Codec): string {
  if (codec === 'dots') return '.';
  const shown = withoutMetadata(event);
  return codec === 'json_lines' ? JSON.stringify(shown) : written(shown, 0);
}
