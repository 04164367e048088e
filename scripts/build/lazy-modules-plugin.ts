/**
 * Bundler plugin that leaves the modules listed in src/engine/world/lazy-modules.ts out of the worker's first
 * file, however they are imported elsewhere. Stubs replace their exports and get their values once the module
 * is loaded, so the sources use ordinary imports.
 */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const STAND_IN = '?stand-in';
const ARRIVAL = '?arrival';
const NOT_LOADED = normalizePath(join(import.meta.dirname, '../../src/base/not-loaded.ts'));

/** Files that a table loads, with their whole paths. */
function filesOf(table: string): ReadonlySet<string> {
  const found = [...readFileSync(table, 'utf8').matchAll(/\bimport\('(\.[^']+)'\)/g)];
  return new Set(found.map(([, path = '']) => normalizePath(join(dirname(table), path))));
}

/**
 * What others import meanwhile. Each name is the real thing as soon as that is there; who took it before, while modules were being loaded, has one
 * that hands everything on. Used too early, it throws, and says how it is loaded.
 */
function standIn(path: string, names: readonly string[]): string {
  return `
import { NotLoadedError } from ${JSON.stringify(NOT_LOADED)};
let arrived;
const standFor = (name) => {
  const real = () => {
    if (arrived === undefined) throw new NotLoadedError(name, () => import(${JSON.stringify(path + ARRIVAL)}));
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

export function lazyModulesPlugin(table: string): Plugin {
  const later = filesOf(table);
  return {
    name: 'code-later',
    enforce: 'pre',
    resolveId(source, importer) {
      if (importer === undefined || !source.startsWith('.') || importer.includes('?')) return null;
      const path = normalizePath(join(dirname(importer), source));
      if (!later.has(path)) return null;
      return path + (normalizePath(importer) === normalizePath(table) ? ARRIVAL : STAND_IN);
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
