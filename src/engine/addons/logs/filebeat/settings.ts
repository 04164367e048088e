/** Values of filebeat.yml, and what is wrong with them. */
import { regexpError } from '../../../../base/go/regexp.ts';

export class ConfigProblem extends Error {}

export function listOf(value: unknown, at: string): readonly unknown[] {
  if (value === undefined || value === null) return [];
  if (!Array.isArray(value))
    throw new ConfigProblem(`required 'array', but found another value in field '${at}'`);
  return value as readonly unknown[];
}

/** A list of texts; one alone stands for a list of one. */
export function stringListOf(
  value: unknown,
  at: string,
  kind: 'text' | 'regexp' = 'text',
): readonly string[] {
  const list = typeof value === 'string' ? [value] : listOf(value, at);
  return list.map((one, i) => {
    if (typeof one !== 'string' && typeof one !== 'number')
      throw new ConfigProblem(`can not convert 'object' into 'string' accessing '${at}.${i}'`);
    const error = kind === 'regexp' ? regexpError(String(one)) : undefined;
    if (error !== undefined) throw new ConfigProblem(`${error} accessing '${at}.${i}'`);
    return String(one);
  });
}
