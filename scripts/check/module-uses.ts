/** What one module may use when it runs, judging by its source. When in doubt, the answer is more. */
import { posix } from 'node:path';
import { runtimeSpecifiersOf } from './import-graph.ts';

export interface ModuleUses {
  readonly imports: readonly string[];
  /** For each pattern of `import.meta.glob`, the folder before the first wildcard. */
  readonly globs: readonly { readonly folder: string; readonly mayMatchCode: boolean }[];
  readonly readsFiles: boolean;
  /** It starts a process or a build, or loads code in a way that cannot be followed. */
  readonly runsAnything: boolean;
}

const FILE_MODULE = /^(node:)?fs(\/promises)?$/;
const FILE_MATCHER = /\.toMatch(File)?Snapshot\(|\.toThrowErrorMatchingSnapshot\(/;
const RUNNER_MODULE =
  /^((node:)?(child_process|cluster|module|worker_threads)|vite|vitest\/node|tsx\/.*|@playwright\/test)$/;
const LOADER_CALL = /\bvi\.(mock|doMock|importActual|importMock)\b|\bprocess\.getBuiltinModule\b/;

const GLOB_CALL = /\bimport\.meta\.glob(?:<[^;]*?>)?\(\s*(\[[^\]]*\]|'[^']*')?/g;
const DATA_PATTERN = /\.(json|lab|md|svg|txt|yaml)$/;

/** A string that could be a path, up to its first placeholder, or the part of a template after a placeholder. */
const PATH_LITERAL = /(?:['`]|\}\/)([\w.][\w./-]*)(?=['`]|(\$\{|\*))/g;
/** Here a dot is not the working directory. */
const DOT_AS_TEXT = /\.(split|join|startsWith|endsWith|includes|indexOf|lastIndexOf)\('\.'\)/g;

const normalize = (...parts: string[]): string => posix.join(...parts).replace(/\/$/, '');
const resolveFrom = (path: string, specifier: string): string =>
  normalize(specifier.startsWith('/') ? '.' : posix.dirname(path), specifier);

export function usesOf(path: string, source: string): ModuleUses {
  const specifiers = runtimeSpecifiersOf(path, source);
  const known = specifiers.filter((specifier) => specifier !== undefined);
  const patterns = [...source.matchAll(GLOB_CALL)].flatMap(
    ([, list = '']) => list.match(/'[^']*'/g)?.map((quoted) => quoted.slice(1, -1)) ?? ['/**'],
  );
  return {
    imports: known
      .filter((specifier) => /^[./]/.test(specifier))
      .map((specifier) => resolveFrom(path, specifier.replace(/\?.*/, ''))),
    globs: patterns
      .filter((pattern) => !pattern.startsWith('!'))
      .map((pattern) => ({
        folder: resolveFrom(path, /^\.*\/([\w.-]+\/)*/.exec(pattern)?.[0] ?? '/'),
        mayMatchCode: !DATA_PATTERN.test(pattern),
      })),
    readsFiles: known.some((specifier) => FILE_MODULE.test(specifier)) || FILE_MATCHER.test(source),
    runsAnything:
      known.length < specifiers.length ||
      known.some((specifier) => RUNNER_MODULE.test(specifier)) ||
      LOADER_CALL.test(source),
  };
}

/** The files and folders that a module's strings could name, relative to the module or to the root (`.`). */
export function pathsNamedIn(path: string, source: string): readonly string[] {
  const text = source.replaceAll(DOT_AS_TEXT, '').replaceAll('process.cwd()', "'.'");
  const names = [...text.matchAll(PATH_LITERAL)].flatMap(([, name = '', placeholder]) =>
    placeholder === undefined ? name : name.replace(/[^/]*$/, '') || [],
  );
  return [...new Set(names.flatMap((name) => [resolveFrom(path, name), normalize(name)]))];
}
