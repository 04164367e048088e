import { parseCommands } from './parse-command.ts';

/** These name the namespace already, or their files or URL do. */
const SCOPE_FLAGS = new Set(['namespace', 'all-namespaces', 'filename', 'kustomize', 'raw']);

/** The page's commands leave out `-n default`, which is only right until the user's context sets another namespace. */
export function withDefaultNamespace(line: string, contextNamespace: string | undefined): string {
  if (contextNamespace === undefined) return line;
  return parseCommands(line)
    .filter(({ flags }) => !flags.some(([name]) => SCOPE_FLAGS.has(name)))
    .reduceRight((text, { end }) => `${text.slice(0, end)} -n default${text.slice(end)}`, line);
}
