/** A host's paths as nginx looks them up. Models internal/ingress/controller/location.go, and buildLocation of template.go. */
import { tryPattern } from '../../../../../base/pattern/pattern.ts';
import type { DraftLocation, DraftServer } from './servers.ts';
import type { Location, Server } from './types.ts';

const isRewritten = ({ path, settings: { rewriteTarget, useRegex } }: DraftLocation) =>
  useRegex || (rewriteTarget !== '' && rewriteTarget !== path);

const descending = (a: string, b: string) => (a > b ? -1 : a < b ? 1 : 0);

/** The longest path first; nginx needs the order for regular expressions only. */
function ordered(locations: readonly DraftLocation[]): readonly DraftLocation[] {
  return [...locations].sort((a, b) => b.path.length - a.path.length || descending(a.path, b.path));
}

/** `/cart` as a prefix is `/cart/` and `/cart` itself, unless an exact path has that already. */
function spread(locations: readonly DraftLocation[]): readonly Location[] {
  const exact = new Set(locations.flatMap(({ type, path }) => (type === 'Exact' ? [path] : [])));
  return locations.flatMap((location) => {
    const { path, type, backend, ingress, settings } = location;
    const own: Location = { path, isExact: type === 'Exact', backend, ingress, settings };
    if (path === '/' || type === 'Exact' || isRewritten(location)) return [own];
    const below = { ...own, path: path.endsWith('/') ? path : `${path}/` };
    return exact.has(path) ? [below] : [below, { ...own, isExact: true }];
  });
}

/** Why nginx would not load the paths, or an empty text. */
function mistakeIn(locations: readonly Location[], isRegex: boolean): string {
  const seen = new Set<string>();
  for (const { path, isExact } of locations) {
    if (isRegex) {
      if (tryPattern(`^${path}`, 'i') === undefined) return `pcre2_compile() failed in "^${path}"`;
      continue;
    }
    const name = `${isExact ? '=' : ''}${path}`;
    if (seen.has(name)) return `duplicate location "${path}"`;
    seen.add(name);
  }
  return '';
}

export interface BuiltServer {
  readonly server: Server;
  readonly mistake: string;
}

export function buildLocations({ host, locations: drafts, certificate }: DraftServer): BuiltServer {
  const inOrder = ordered(drafts);
  const isRegex = inOrder.some(isRewritten);
  const locations = spread(inOrder);
  const indexed = (isExact: boolean) =>
    new Map(
      isRegex
        ? []
        : locations.flatMap((each) => (each.isExact === isExact ? [[each.path, each] as const] : [])),
    );
  const appRoot = locations.find(({ settings }) => settings.appRoot !== '')?.settings.appRoot ?? '';
  return {
    server: {
      host,
      appRoot,
      isRegex,
      locations,
      exact: indexed(true),
      prefixes: indexed(false),
      certificate,
    },
    mistake: mistakeIn(locations, isRegex),
  };
}
