/** Finds the real shells for the differential tests, and runs scripts in them. */
import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isProgram, onPath } from '../browser/programs.ts';

export type RealShell = 'bash' | 'busybox' | 'dash';

const CACHE_PATH = join(import.meta.dirname, '../../node_modules/.cache/busybox');

/** Unpacks Debian's package, which needs no root. */
function downloadBusybox(): string | undefined {
  const path = join(CACHE_PATH, 'busybox');
  if (existsSync(path)) return path;
  mkdirSync(CACHE_PATH, { recursive: true });
  const folder = mkdtempSync(join(CACHE_PATH, 'fetch-'));
  try {
    execFileSync('sh', ['-c', 'apt-get download busybox && dpkg -x busybox*.deb .'], {
      cwd: folder,
      stdio: 'ignore',
    });
    renameSync(['bin', 'usr/bin'].map((bin) => join(folder, bin, 'busybox')).find(existsSync) ?? '', path);
    return path;
  } catch {
    return undefined;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Returns REAL_BASH, REAL_BUSYBOX or REAL_DASH if it is set, else the program on the PATH, else a download. */
export function findShell(name: RealShell): string {
  const variable = `REAL_${name.toUpperCase()}`;
  const path =
    process.env[variable] || onPath([name]).find(isProgram) || (name === 'busybox' && downloadBusybox());
  if (path) return path;
  throw new Error(
    `These tests compare the simulated shell with ${name}, which is not installed. ` +
      `Install it and put it on the PATH, or set ${variable} to its path.`,
  );
}

export interface RealResult {
  readonly stdout: string;
  readonly exitCode: number;
}

/** Under BusyBox, the PATH holds only its applets. */
function prepare(name: RealShell, folder: string): { readonly shell: string; readonly path: string } {
  const program = findShell(name);
  if (name !== 'busybox') return { shell: program, path: process.env['PATH'] ?? '' };
  const path = join(folder, 'bin');
  mkdirSync(path);
  for (const applet of execFileSync(program, ['--list'], { encoding: 'utf8' }).trim().split('\n'))
    symlinkSync(program, join(path, applet));
  return { shell: join(path, 'sh'), path };
}

const DRIVER = `
i=0
while [ -f "$i.sh" ]; do
  mkdir "$i"
  (cd "$i" && exec "$1" -c "$(cat "../$i.sh")" "$2") > "$i.out" 2> /dev/null < /dev/null
  echo $?
  i=$((i + 1))
done`;

/** Runs each script with `-c` in an empty temporary directory. The scripts must be harmless, and must end. */
export function runInRealShell(
  name: RealShell,
  scripts: readonly string[],
  env: Readonly<Record<string, string>>,
): RealResult[] {
  const folder = mkdtempSync(join(tmpdir(), 'real-shell-'));
  try {
    const { shell, path } = prepare(name, folder);
    for (const [i, script] of scripts.entries()) writeFileSync(join(folder, `${i}.sh`), script);
    const codes = execFileSync(shell, ['-c', DRIVER, 'driver', shell, name === 'bash' ? 'bash' : 'sh'], {
      cwd: folder,
      env: { ...env, PATH: path },
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
      timeout: 300_000,
    }).split('\n');
    return scripts.map((_, i) => ({
      stdout: readFileSync(join(folder, `${i}.out`), 'utf8'),
      exitCode: Number(codes[i]),
    }));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
