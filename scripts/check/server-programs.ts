/** Finds the real control plane programs for `npm run test:full`. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const CACHE = join(import.meta.dirname, '../../node_modules/.cache');
const PREFIX = join(CACHE, 'control-plane');
const PACKAGES = ['kubernetes-server=1.34', 'etcd'];
const INSTALL_MAX_IN_MS = 300_000;

export type ServerProgram = 'kube-scheduler' | 'kube-apiserver' | 'etcd';

const runs = (program: string): boolean => spawnSync(program, ['--version']).status === 0;

/** Returns micromamba's errors. Two test files may install at once, so each uses its own directory first. */
function install(): string {
  mkdirSync(CACHE, { recursive: true });
  const own = `${PREFIX}-${crypto.randomUUID()}`;
  const words = ['create', '-qy', '-p', own, '--override-channels', '-c', 'conda-forge', ...PACKAGES];
  const { status, stderr, error } = spawnSync('micromamba', words, {
    encoding: 'utf8',
    timeout: INSTALL_MAX_IN_MS,
  });
  if (status === 0 && !existsSync(PREFIX)) renameSync(own, PREFIX);
  rmSync(own, { recursive: true, force: true });
  return error?.message ?? stderr;
}

/** From a variable such as `$KUBE_SCHEDULER`, the `PATH`, or conda-forge's build, which micromamba installs once. */
export function findServerProgram(name: ServerProgram): string {
  const variable = name.toUpperCase().replace('-', '_');
  const named = process.env[variable];
  if (named !== undefined) {
    if (!runs(named)) throw new Error(`${variable} is "${named}", which does not run.`);
    return named;
  }
  const installed = join(PREFIX, 'bin', name);
  const found = [name, installed].find(runs);
  if (found !== undefined) return found;
  const errors = install();
  if (runs(installed)) return installed;
  throw new Error(
    `${name} was not found. Put it on the PATH, set ${variable}, or install micromamba, which downloads it.\n${errors}`,
  );
}
