/** Reads which source file imports which, by resolved path. Type-only and dynamic imports count. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { parseSync } from 'vite';

/** File → the files it imports. Paths are relative to the root and use forward slashes. */
export type ImportGraph = ReadonlyMap<string, readonly string[]>;

/** The parser's module record lists `import()` calls without their text, and omits `import()` types. */
const IMPORT_CALL = /\bimport\(\s*['"](\.[^'"]+)['"]/g;

export function importsOf(path: string, source: string): readonly string[] {
  const { staticImports, staticExports } = parseSync(path, source).module;
  const specifiers = [
    ...staticImports.map(({ moduleRequest }) => moduleRequest.value),
    ...staticExports.flatMap(({ entries }) => entries.map(({ moduleRequest }) => moduleRequest?.value ?? '')),
    ...[...source.matchAll(IMPORT_CALL)].map(([, specifier = '']) => specifier),
  ];
  const paths = specifiers
    .filter((specifier) => specifier.startsWith('.'))
    .map((specifier) => posix.join(posix.dirname(path), specifier.replace(/\?.*/, '')));
  return [...new Set(paths)];
}

/**
 * The specifiers that a module can load at run time, packages included. `undefined` is an `import()` whose
 * argument is computed. Only `import type` is erased: `import { type A }` still loads its module.
 */
export function runtimeSpecifiersOf(path: string, source: string): readonly (string | undefined)[] {
  const { staticImports, staticExports, dynamicImports } = parseSync(path, source).module;
  const textOf = ({ start, end }: { start: number; end: number }): string => source.slice(start, end);
  const isKept = (statement: { start: number; end: number }): boolean =>
    !/^(import|export) type (?!from )/.test(textOf(statement));
  return [
    ...staticImports.filter(isKept).map(({ moduleRequest }) => moduleRequest.value),
    ...staticExports
      .filter(isKept)
      .flatMap(({ entries }) => entries.flatMap(({ moduleRequest }) => moduleRequest?.value ?? [])),
    ...dynamicImports.map(({ moduleRequest }) => /^['"]([^'"]+)['"]$/.exec(textOf(moduleRequest))?.[1]),
  ];
}

export function readImportGraph(root: string, folders: readonly string[]): ImportGraph {
  const paths = folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map(
        (name) => `${folder}/${name.replaceAll('\\', '/')}`,
      ),
    )
    .filter((path) => /\.(tsx?|mjs)$/.test(path) && !path.startsWith('tests/project/fixtures/'));
  return new Map(paths.sort().map((path) => [path, importsOf(path, readFileSync(join(root, path), 'utf8'))]));
}

/** Finds cycles by depth-first search. Each one starts and ends with the same node. */
export function cyclesIn(graph: ImportGraph): readonly (readonly string[])[] {
  const cycles: string[][] = [];
  const visited = new Set<string>();
  const stack: string[] = [];
  const visit = (node: string): void => {
    if (stack.includes(node)) cycles.push([...stack.slice(stack.indexOf(node)), node]);
    if (visited.has(node)) return;
    visited.add(node);
    stack.push(node);
    for (const next of graph.get(node) ?? []) visit(next);
    stack.pop();
  };
  for (const node of graph.keys()) visit(node);
  return cycles;
}
