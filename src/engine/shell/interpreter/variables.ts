/** Reads and sets variables, array elements and options. */
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { Dialect } from '../host.ts';
import { checkLength, countBytes, FatalError, isBash, LimitError } from './errors.ts';
import { nextRandom } from './random.ts';
import type { Process, SavedVariables, Scope, Variable } from './state.ts';

const NOTHING = new Map<never, never>();
export const DEFAULT_IFS = ' \t\n';
const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** The scope of a shell that has just started. */
export function newScope(
  dialect: Dialect,
  env: ReadonlyMap<string, string>,
  cwd: string,
  pid: number,
): Scope {
  const variables = new Map<string, Variable>();
  for (const [name, value] of env) variables.set(name, { value, isExported: true });
  if (!env.has('PATH')) variables.set('PATH', { value: DEFAULT_PATH });
  variables.set('PWD', { value: cwd, isExported: env.has('PWD') });
  variables.set('IFS', { value: DEFAULT_IFS });
  variables.set('OPTIND', { value: '1' });
  if (dialect === 'bash') variables.set('BASH_VERSION', { value: '5.2.15(1)-release' });
  return {
    dialect,
    isInteractive: false,
    variables,
    functions: NOTHING,
    aliases: NOTHING,
    options: [],
    traps: NOTHING,
    cwd,
    name: dialect === 'bash' ? 'bash' : 'sh',
    args: [],
    shellPid: pid,
  };
}

export function updateScope(process: Process, changes: Partial<Scope>): void {
  process.scope = { ...process.scope, ...changes };
}

/** A copy of the map with one entry set, or removed if `value` is undefined. */
export function withEntry<Key, Value>(
  map: ReadonlyMap<Key, Value>,
  key: Key,
  value: Value | undefined,
): ReadonlyMap<Key, Value> {
  const copy = new Map(map);
  if (value === undefined) copy.delete(key);
  else copy.set(key, value);
  return copy;
}

export const hasOption = (process: Process, option: string): boolean =>
  process.scope.options.includes(option);

export function setOption(process: Process, option: string, isOn: boolean): void {
  const others = process.scope.options.filter((other) => other !== option);
  updateScope(process, { options: isOn ? [...others, option] : others });
}

export function exportedEnv({ variables }: Scope): ReadonlyMap<string, string> {
  const env = new Map<string, string>();
  for (const [name, { value, isExported }] of variables)
    if (isExported && typeof value === 'string') env.set(name, value);
  return env;
}

function computedValue(process: Process, name: string): string | number | undefined {
  const { machine, scope } = process;
  const { host } = machine;
  if (scope.dialect === 'dash') return undefined;
  if (name === 'RANDOM') return nextRandom(machine) >>> 17;
  if (name === 'LINENO') return process.line;
  if (name === 'HOSTNAME') return host.hostname;
  if (name === 'EPOCHSECONDS') return host.epochSeconds + Math.floor(host.nowUs / 1e6);
  if (!isBash(process)) return undefined;
  if (name === 'SECONDS') return Math.floor((host.nowUs - (scope.startedUs ?? host.nowUs)) / 1e6);
  if (name === 'UID' || name === 'EUID') return host.files.user.uid;
  return name === 'BASHPID' ? process.pid : undefined;
}

export function getVariable(process: Process, name: string): string | undefined {
  const variable = process.scope.variables.get(name);
  if (variable === undefined) return computedValue(process, name)?.toString();
  return typeof variable.value === 'object' ? variable.value.get('0') : variable.value;
}

/** A scalar counts as an array with one element. */
export function elementsOf(process: Process, name: string): ReadonlyMap<string, string> {
  const value = process.scope.variables.get(name)?.value;
  return typeof value === 'string' ? new Map([['0', value]]) : (value ?? NOTHING);
}

/** Replaces or removes a variable, even a read-only one. */
export function putVariable(process: Process, name: string, variable: Variable | undefined): void {
  const { variables } = process.scope;
  if (variables.size >= LIMITS.shellVariables && variable !== undefined && !variables.has(name))
    throw new LimitError(`out of memory: reached ${describeLimit(LIMITS.shellVariables, 'variables')}`);
  countBytes(process.machine, 2 * variables.size);
  updateScope(process, { variables: withEntry(variables, name, variable) });
}

export const readonlyMessage = (process: Process, name: string): string =>
  `${name}: ${isBash(process) ? 'readonly variable' : 'is read only'}`;

function setValue(process: Process, name: string, value: Variable['value']): void {
  const old = process.scope.variables.get(name);
  if (old?.isReadonly) throw new FatalError(readonlyMessage(process, name));
  putVariable(process, name, {
    ...old,
    value,
    isExported: old?.isExported || hasOption(process, 'allexport'),
  });
}

export function setVariable(process: Process, name: string, value: string): void {
  checkLength(value.length);
  if (typeof process.scope.variables.get(name)?.value === 'object') setElement(process, name, '0', value);
  else if (name === 'SECONDS' && isBash(process))
    updateScope(process, { startedUs: process.machine.host.nowUs - (Number(value) || 0) * 1e6 });
  else if (name === 'RANDOM' && process.scope.dialect !== 'dash')
    process.machine.randomState = Number(value) | 0;
  else setValue(process, name, value);
}

export function setElements(process: Process, name: string, elements: ReadonlyMap<string, string>): void {
  const entries = [...elements];
  checkLength(entries.reduce((length, [key, value]) => length + key.length + value.length, 0));
  countBytes(process.machine, 8 * entries.length);
  if (!process.scope.variables.get(name)?.isAssociative) entries.sort(([a], [b]) => Number(a) - Number(b));
  setValue(process, name, new Map(entries));
}

export function setElement(process: Process, name: string, key: string, value: string | undefined): void {
  setElements(process, name, withEntry(elementsOf(process, name), key, value));
}

export function setArray(process: Process, name: string, values: readonly string[]): void {
  setElements(process, name, new Map(values.map((value, i) => [String(i), value])));
}

/** The subscript after the last element of an indexed array. */
export const nextIndexOf = (elements: ReadonlyMap<string, string>): number =>
  Number([...elements.keys()].at(-1) ?? -1) + 1;

export function restoreVariables(process: Process, saved: SavedVariables): void {
  if (saved.length === 0) return;
  const variables = new Map(process.scope.variables);
  for (const [name, variable] of saved.toReversed())
    if (variable === undefined) variables.delete(name);
    else variables.set(name, variable);
  updateScope(process, { variables });
}
