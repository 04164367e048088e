/** Type checks for the values in a scenario file. Each failure names the value's path and the cause. */
import { closestName } from '../../../base/edit-distance.ts';
import { parseDuration, toMicroseconds } from '../../../base/go/duration.ts';

export interface ScenarioProblem {
  readonly line: number;
  readonly message: string;
}

export class ScenarioError extends Error {
  readonly problems: readonly ScenarioProblem[];

  constructor(problems: readonly ScenarioProblem[]) {
    super(problems.map(({ line, message }) => `line ${line}: ${message}`).join('\n'));
    this.problems = problems;
  }
}

/** Ends the reading of one step. The reader turns the path into a line and continues with the next step. */
export class FieldError extends Error {
  readonly path: string;

  constructor(path: string, message: string) {
    super(message);
    this.path = path;
  }
}

export interface Field {
  readonly value: unknown;
  /** Such as `steps[2].fault.part`; empty for the whole file. */
  readonly path: string;
}

const SHOWN_MAX = 60;

export const quoted = (text: string): string =>
  JSON.stringify(text.length > SHOWN_MAX ? `${text.slice(0, SHOWN_MAX)}…` : text);

export const isMapping = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

function describe(value: unknown): string {
  if (value === undefined) return 'missing';
  if (value === null || value === '') return 'empty';
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  return Array.isArray(value) ? 'a list' : 'a mapping';
}

export function reject({ value, path }: Field, expected: string, hint = ''): never {
  throw new FieldError(path, `${path || 'the scenario'} is ${describe(value)}; expected ${expected}${hint}`);
}

/** A sentence to append to a message, or nothing if no candidate is close. */
export function suggestion(name: string, candidates: Iterable<string>): string {
  const closest = name.length > 4 * SHOWN_MAX ? undefined : closestName(name, candidates);
  return closest === undefined ? '' : `. Did you mean "${closest}"?`;
}

export function fieldOf({ value, path }: Field, key: string): Field {
  return {
    value: isMapping(value) && Object.hasOwn(value, key) ? value[key] : undefined,
    path: key.includes('.') ? `${path}[${key}]` : `${path}${path === '' ? '' : '.'}${key}`,
  };
}

export function keysOf(field: Field, expected: string): readonly string[] {
  return isMapping(field.value) ? Object.keys(field.value) : reject(field, expected);
}

export function expectKnownKey(field: Field, key: string, known: readonly string[]): void {
  if (known.includes(key)) return;
  const hint = suggestion(key, known) || `; expected ${known.join(', ')}`;
  const place = field.path === '' ? '' : ` in ${field.path}`;
  throw new FieldError(fieldOf(field, key).path, `unknown key ${quoted(key)}${place}${hint}`);
}

export function itemsOf(field: Field, expected: string): readonly Field[] {
  if (!Array.isArray(field.value)) reject(field, expected);
  return field.value.map((value: unknown, i) => ({ value, path: `${field.path}[${i}]` }));
}

export function textOf(field: Field, expected: string): string {
  const { value } = field;
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' && value.trim() !== '' ? value : reject(field, expected);
}

export function numberOf(field: Field, expected: string, isAllowed: (value: number) => boolean): number {
  const { value } = field;
  return typeof value === 'number' && Number.isFinite(value) && isAllowed(value)
    ? value
    : reject(field, expected);
}

export function durationOf(field: Field): number {
  const expected = 'a time such as 1500ms, 2s or 1m30s';
  const us = parseDurationInUs(textOf(field, expected));
  return Number.isFinite(us) && us >= 0 ? us : reject(field, expected);
}

/** A time in a scenario is an unsigned Go duration or a bare number of microseconds. NaN if it is invalid. */
export function parseDurationInUs(text: string): number {
  if (text !== '' && Number.isFinite(Number(text))) return Math.round(Number(text));
  const parsed = parseDuration(text.trim(), { isUnbounded: true });
  return 'error' in parsed || /[+-]/.test(text) ? Number.NaN : toMicroseconds(parsed.nanoseconds);
}
