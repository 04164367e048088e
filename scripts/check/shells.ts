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
import { requirePosix } from './posix-programs.ts';

export type RealShell = 'bash' | 'busybox' | 'dash';

const CACHE_PATH = join(import.meta.dirname, '../../node_modules/.cache/debian');

/** Unpacks a program's Debian packages, which needs no root. Returns the path of the program. */
function download(name: string, packages = name): string | undefined {
  const root = join(CACHE_PATH, name);
  const program = () => ['bin', 'usr/bin'].map((bin) => join(root, bin, name)).find(existsSync);
  if (existsSync(root)) return program();
  mkdirSync(CACHE_PATH, { recursive: true });
  const folder = mkdtempSync(join(CACHE_PATH, 'fetch-'));
  try {
    const script = `apt-get download ${packages} && for deb in *.deb; do dpkg -x "$deb" .; done`;
    execFileSync('sh', ['-c', script], { cwd: folder, stdio: 'ignore' });
    renameSync(folder, root);
  } catch {
    rmSync(folder, { recursive: true, force: true });
  }
  return program();
}

/** Makes sure that scripts in a real shell find jq. */
export function ensureJq(): void {
  if (onPath(['jq']).some(isProgram)) return;
  const program = download('jq', 'jq libjq1 libonig5');
  if (program === undefined)
    throw new Error(
      'These tests compare the simulated jq with the real one. Install it and put it on the PATH.',
    );
  const root = join(CACHE_PATH, 'jq');
  const wrapper = `#!/bin/sh\nLD_LIBRARY_PATH=$(echo '${root}'/usr/lib/*-linux-*) exec '${program}' "$@"\n`;
  writeFileSync(join(root, 'jq'), wrapper, { mode: 0o755 });
  process.env['PATH'] += `:${root}`;
}

/** Returns REAL_BASH, REAL_BUSYBOX or REAL_DASH if it is set, else the program on the PATH, else a download. */
export function findShell(name: RealShell): string {
  requirePosix('The comparison with a real shell', name);
  const variable = `REAL_${name.toUpperCase()}`;
  const path =
    process.env[variable] || onPath([name]).find(isProgram) || (name === 'busybox' && download(name));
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
