/**
 * Bundler plugin that keeps lazy modules out of the worker's first bundle. A module is lazy if one of the
 * lists below names it in an `import()`. Static imports of it resolve to a stand-in, so the sources use
 * ordinary imports. See docs/develop/lazy-loading.md.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const STAND_IN = '?stand-in';
const ARRIVAL = '?arrival';
const SOURCES = join(import.meta.dirname, '../../src');
const NOT_LOADED = normalizePath(join(SOURCES, 'base/not-loaded.ts'));

/** The files that list lazy modules: two tables, and the descriptor of each add-on. */
function listFiles(): readonly string[] {
  const addons = join(SOURCES, 'engine/addons');
  return [
    join(SOURCES, 'engine/world/lazy-modules.ts'),
    join(SOURCES, 'host/worker/lazy-modules.ts'),
    ...readdirSync(addons)
      .map((name) => join(addons, name, 'addon.ts'))
      .filter((path) => existsSync(path)),
  ];
}

/** The absolute paths of a file's `import()` calls. */
function dynamicImportsOf(file: string): readonly string[] {
  const calls = [...readFileSync(file, 'utf8').matchAll(/\bimport\(\s*'(\.[^']+)'/g)];
  return calls.map(([, path = '']) => normalizePath(join(dirname(file), path)));
}

/**
 * The source of a stand-in. Each export is a proxy that throws NotLoadedError until the module has loaded.
 * After that the export is the real value, and references to the proxy forward to it.
 */
function standIn(path: string, names: readonly string[]): string {
  return `
import { NotLoadedError } from ${JSON.stringify(NOT_LOADED)};
let arrived;
const load = async () => {
  await import(${JSON.stringify(path + ARRIVAL)});
  // It has arrived in another copy of this module, and asking again would never end.
  if (arrived === undefined) throw new Error('the engine was loaded twice');
};
const standFor = (name) => {
  const real = () => {
    if (arrived === undefined) throw new NotLoadedError(name, load);
    return arrived[name];
  };
  const trap = (key) => [key, (_, ...words) => Reflect[key](real(), ...words)];
  return new Proxy(() => undefined, Object.fromEntries(Object.getOwnPropertyNames(Reflect).map(trap)));
};
${names.map((name) => `export let ${name} = standFor(${JSON.stringify(name)});`).join('\n')}
export const arriveFrom = (real) => {
  arrived = real;
  ${names.map((name) => `${name} = real.${name};`).join('\n  ')}
};
// ${path}`;
}

export function lazyModulesPlugin(): Plugin {
  const lazy = new Set(listFiles().flatMap(dynamicImportsOf));
  return {
    name: 'lazy-modules',
    enforce: 'pre',
    resolveId(source, importer, { kind }) {
      if (importer === undefined || !source.startsWith('.') || importer.includes('?')) return null;
      const path = normalizePath(join(dirname(importer), source));
      if (!lazy.has(path)) return null;
      return path + (kind === 'dynamic-import' ? ARRIVAL : STAND_IN);
    },
    async load(id) {
      const [path = ''] = id.split('?');
      if (id.endsWith(ARRIVAL))
        return `import * as real from ${JSON.stringify(path)};
import { arriveFrom } from ${JSON.stringify(path + STAND_IN)};
arriveFrom(real);`;
      if (!id.endsWith(STAND_IN)) return null;
      const info = await this.load({ id: path });
      return standIn(path, info.exports ?? []);
    },
  };
}
