/** Reads a service's unit file and its drop-ins. Models systemd.unit(5), systemd.service(5) and systemd.exec(5). */
import type { FileSystem } from './files/file-system.ts';
import { orUndefined } from './files/open.ts';

/** In order of precedence. */
const UNIT_DIRECTORIES = ['/etc/systemd/system', '/usr/lib/systemd/system'];

export const packagedUnitPath = (name: string): string => `/usr/lib/systemd/system/${name}.service`;
/** A link here starts the unit at boot. */
export const enablementPath = (name: string): string =>
  `/etc/systemd/system/multi-user.target.wants/${name}.service`;
/** A link to /dev/null here masks the unit. */
export const maskPath = (name: string): string => `/etc/systemd/system/${name}.service`;

export const isEnabled = (files: FileSystem, name: string): boolean =>
  files.lstat(enablementPath(name)) !== undefined;

export const isMasked = (files: FileSystem, name: string): boolean =>
  orUndefined(() => files.readLink(maskPath(name))) === '/dev/null';

export interface UnitFile {
  readonly path: string;
  readonly text: string;
}

/** The unit file, and then its drop-ins by name. Empty if there is no unit file. */
export function unitFilesOf(files: FileSystem, name: string): readonly UnitFile[] {
  const first = (relative: string): readonly UnitFile[] =>
    UNIT_DIRECTORIES.map((directory) => `${directory}/${relative}`)
      .filter((path) => files.stat(path)?.type === 'file')
      .slice(0, 1)
      .map((path) => ({ path, text: files.read(path) }));
  const main = first(`${name}.service`);
  const names = UNIT_DIRECTORIES.flatMap(
    (at) => orUndefined(() => files.list(`${at}/${name}.service.d`)) ?? [],
  );
  const dropIns = [...new Set(names)].filter((file) => file.endsWith('.conf')).sort();
  return main.length === 0 ? [] : [...main, ...dropIns.flatMap((file) => first(`${name}.service.d/${file}`))];
}

/** Whether the unit needs `systemctl daemon-reload`. */
export const hasUnitChanged = (loaded: FileSystem, now: FileSystem, name: string): boolean =>
  JSON.stringify(unitFilesOf(loaded, name)) !== JSON.stringify(unitFilesOf(now, name));

interface Setting {
  /** `Service.ExecStart` */
  readonly key: string;
  readonly value: string;
  readonly file: string;
}

function settingsIn({ path, text }: UnitFile): readonly Setting[] {
  let section = '';
  return text
    .replaceAll('\\\n', ' ')
    .split('\n')
    .flatMap((raw) => {
      const line = raw.trim();
      const equals = line.indexOf('=');
      if (line.startsWith('[')) section = line.slice(1, -1);
      if (equals < 0 || /^[#;[]/.test(line)) return [];
      const key = `${section}.${line.slice(0, equals).trim()}`;
      return [{ key, value: line.slice(equals + 1).trim(), file: path }];
    });
}

export interface Unit {
  readonly files: readonly UnitFile[];
  readonly description: string;
  readonly documentation: string;
  readonly execStart: Setting | undefined;
  readonly environment: readonly string[];
  /** A leading `-` makes a file optional. */
  readonly environmentFiles: readonly string[];
  /** Undefined if the unit is not restarted after a failure. */
  readonly restartInUs: number | undefined;
  /** Why systemd refuses to start it. */
  readonly error: string | undefined;
  /** The keys of `[Service]` that have no effect in the model. */
  readonly ignored: readonly string[];
}

const SIMULATED = new Set(
  'ExecStart Environment EnvironmentFile Restart RestartSec StartLimitInterval'.split(' '),
);
/** A shorter RestartSec would keep the engine busy. */
const RESTART_MIN_IN_S = 1;

/** Splits at white space, except inside quotes, which are removed. */
const wordsOf = (text: string): readonly string[] =>
  (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));

function execStartError(count: number): string | undefined {
  if (count === 0) return 'Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.';
  return count > 1
    ? 'Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.'
    : undefined;
}

export function loadUnit(disk: FileSystem, name: string): Unit | undefined {
  const files = unitFilesOf(disk, name);
  if (files.length === 0) return undefined;
  const settings = files.flatMap(settingsIn);
  // An empty value resets a list.
  const list = (key: string) => {
    const own = settings.filter((setting) => setting.key === key);
    return own.slice(own.findLastIndex(({ value }) => value === '') + 1);
  };
  const last = (key: string) => list(key).at(-1)?.value ?? '';
  const commands = list('Service.ExecStart');
  const delayInS = Math.max(RESTART_MIN_IN_S, Number.parseFloat(last('Service.RestartSec')) || 0);
  const keys = settings.flatMap(({ key }) => (key.startsWith('Service.') ? [key.slice(8)] : []));
  return {
    files,
    description: last('Unit.Description') || `${name}.service`,
    documentation: last('Unit.Documentation'),
    execStart: commands.at(-1),
    environment: list('Service.Environment').flatMap(({ value }) => wordsOf(value)),
    environmentFiles: list('Service.EnvironmentFile').map(({ value }) => value),
    restartInUs: ['always', 'on-failure'].includes(last('Service.Restart'))
      ? Math.round(delayInS * 1_000_000)
      : undefined,
    error: execStartError(commands.length),
    ignored: [...new Set(keys)].filter((key) => !SIMULATED.has(key)),
  };
}

export interface CommandLine {
  readonly argv: readonly string[];
  /** The environment files that were read. Unlike the unit, they are read at every start. */
  readonly files: readonly UnitFile[];
  /** A required environment file that does not exist. */
  readonly missingFile: string | undefined;
}

export function commandLineOf(unit: Unit, disk: FileSystem): CommandLine {
  const files = unit.environmentFiles.flatMap((name) => {
    const path = name.replace(/^-/, '');
    return path.startsWith('/') && disk.stat(path)?.type === 'file' ? [{ path, text: disk.read(path) }] : [];
  });
  const fromFiles = files
    .flatMap(({ text }) => text.split('\n'))
    .filter((line) => /^\s*\w+=/.test(line))
    .map((line) => wordsOf(line).join(' '));
  const variables = new Map(
    [...unit.environment, ...fromFiles].map((pair) => {
      const equals = pair.indexOf('=');
      return [pair.slice(0, equals), pair.slice(equals + 1)] as const;
    }),
  );
  const argv = wordsOf(unit.execStart?.value ?? '').flatMap((word) =>
    /^\$\w+$/.test(word)
      ? wordsOf(variables.get(word.slice(1)) ?? '')
      : [word.replace(/\$\{(\w+)\}/g, (_, name: string) => variables.get(name) ?? '')],
  );
  const missingFile = unit.environmentFiles.find(
    (name) => name.startsWith('/') && !files.some(({ path }) => path === name),
  );
  return { argv, files, missingFile };
}
