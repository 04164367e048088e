/** Hashes everything that can change the result of a test. The hash does not depend on the checkout's path. */
import { type Checkout, hashOf } from './checkout.ts';
import { inputFinder } from './test-inputs.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

export interface Unit {
  readonly name: string;
  /** The modules that it runs, and any folders that it uses whole. */
  readonly entries: readonly string[];
}

export interface InputHash {
  readonly hash: string;
  /** The latest change to any of the files. */
  readonly changedAtMs: number;
}

const VARIABLE_IN_SOURCE = /(?:\bprocess\.env(?:\.|\[')|\btestSize\(\s*')([A-Z]\w*)/g;
/** Variables that Node and Vite read, and those whose name is not next to `process.env`. */
const OTHER_VARIABLE =
  /^(NODE_(ENV|OPTIONS)|TZ|LANG|LC_\w+|VITE_\w+|PORT|REAL_\w+|KUBE_(APISERVER|SCHEDULER)|ETCD)$/;
/** They locate the checkout and the cache. npm adds the checkout to the PATH. */
const LOCATIONS: readonly string[] = ['PATH', 'HOME', 'TEST_CACHE_DIR', 'XDG_CACHE_HOME'];

function variablesOf({ paths, fileAt }: Checkout, env: Environment): readonly string[] {
  const inSources = new Set(
    paths
      .filter((path) => /\.(tsx?|mjs)$/.test(path))
      .flatMap((path) =>
        [...(fileAt(path)?.text ?? '').matchAll(VARIABLE_IN_SOURCE)].map(([, name]) => name),
      ),
  );
  return Object.keys(env)
    .filter((name) => (inSources.has(name) || OTHER_VARIABLE.test(name)) && !LOCATIONS.includes(name))
    .map((name) => `${name}=${env[name]}`)
    .sort();
}

/** They differ from the lock file until `npm install` has run. */
function installedPackages({ fileAt }: Checkout): readonly string[] {
  const { packages = {} } = JSON.parse(fileAt('node_modules/.package-lock.json')?.text ?? '{}') as {
    packages?: Record<string, { version?: string }>;
  };
  return Object.entries(packages)
    .map(([path, { version }]) => `${path}@${version}`)
    .sort();
}

export function inputHasher(checkout: Checkout, env: Environment): (unit: Unit) => InputHash {
  const inputsOf = inputFinder(checkout);
  const { version, platform, arch } = process;
  const machine = hashOf(
    JSON.stringify([version, platform, arch, variablesOf(checkout, env), installedPackages(checkout)]),
  );
  return ({ name, entries }) => {
    const files = inputsOf(entries).map((path) => ({ path, file: checkout.fileAt(path) }));
    return {
      hash: hashOf([name, machine, ...files.map(({ path, file }) => `${path} ${file?.hash}`)].join('\n')),
      changedAtMs: files.reduce((latest, { file }) => Math.max(latest, file?.changedAtMs ?? 0), 0),
    };
  };
}
