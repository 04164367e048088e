/** Keeps a chain's commands at their objects after the user has given kubectl's context a namespace. */
import { withDefaultNamespace } from '../kube/cli/default-namespace.ts';
import type { Chain, Fix, Link } from './chain.ts';
import type { Finding } from './rule.ts';
import { contextNamespaceIn, type Snapshot } from './snapshot.ts';

type Path = Omit<Chain, 'affected'> & Pick<Finding, 'searchFixes'>;

export function withExplicitNamespaces(path: Path, snapshot: Snapshot): Path {
  const namespace = contextNamespaceIn(snapshot);
  if (namespace === undefined) return path;
  const { links, matches, nextCommand, fix, searchFixes } = path;
  const lineFor = (line: string) => withDefaultNamespace(line, namespace);
  // The user's own line is meant for the context's namespace.
  const isTyped = ({ subject, command }: Link) =>
    snapshot.trace?.commands.some(({ key, line }) => key === subject && line === command);
  const fixFor = (one: Fix): Fix => ({
    ...one,
    actions: one.actions.map((action) =>
      action.kind === 'kubectl' ? { ...action, line: lineFor(action.line) } : action,
    ),
  });
  let fixes: readonly Fix[] | undefined;
  return {
    ...path,
    links: links.map((link) => (isTyped(link) ? link : { ...link, command: lineFor(link.command) })),
    ...(matches && { matches: matches.map((match) => ({ ...match, command: lineFor(match.command) })) }),
    ...(nextCommand !== undefined && { nextCommand: lineFor(nextCommand) }),
    ...(fix && { fix: fixFor(fix) }),
    ...(searchFixes && { searchFixes: () => (fixes ??= searchFixes().map(fixFor)) }),
  };
}
