/**
 * An interactive session in which each line runs in a new shell, as with `kubectl exec -it`. A script around the
 * line restores the state before it, and prints the state after it.
 */
import { singleQuoted } from './syntax/escapes.ts';
import { needsMoreInput } from './syntax/parser.ts';

export interface LineSession {
  readonly isBash: boolean;
  readonly cwd: string;
  /** What the previous line left. */
  readonly saved?: {
    readonly status: number;
    /** Commands that restore the variables. */
    readonly declarations: string;
    /** Definitions by name. */
    readonly functions: Readonly<Record<string, string>>;
  };
}

const SEPARATOR = '\n--- shell state ---\n';
const FUNCTION_START = /(?<=^|[;&\n]\s*)(?:function\s+([\w-]+)|([\w-]+)\s*\(\))/g;

/** The function definitions in a line, by name. A POSIX shell cannot print its functions. */
function functionsIn(line: string): readonly (readonly [string, string])[] {
  return [...line.matchAll(FUNCTION_START)].flatMap(({ 1: named, 2: name = named ?? '', index }) => {
    if (needsMoreInput(line.slice(0, index), 'bash')) return [];
    for (let end = line.indexOf('}', index); end >= 0; end = line.indexOf('}', end + 1)) {
      const source = line.slice(index, end + 1);
      if (!needsMoreInput(source, 'bash')) return [[name, source] as const];
    }
    return [];
  });
}

export function setupOf({ cwd, saved }: LineSession): string {
  return [
    `cd ${singleQuoted(cwd)} 2>/dev/null`,
    ...Object.values(saved?.functions ?? {}),
    saved?.declarations ?? '',
  ].join('\n');
}

export function scriptAround(line: string, session: LineSession): string {
  const declarations = session.isBash
    ? 'declare -p; echo shopt -s expand_aliases; alias'
    : `set; export -p; alias | while read -r one; do printf 'alias %s\\n' "$one"; done`;
  return [
    setupOf(session),
    `(exit ${session.saved?.status ?? 0}); eval ${singleQuoted(line)}`,
    `printf '%s%s\\n' ${singleQuoted(SEPARATOR)} $?; pwd; ${declarations}`,
  ].join('\n');
}

/** Splits what `scriptAround` printed. `next` is undefined if the line ended the shell. */
export function afterLine<Session extends LineSession>(
  session: Session,
  line: string,
  { stdout, code }: { readonly stdout: string; readonly code: number },
): { readonly output: string; readonly next: Session | undefined } {
  const end = stdout.lastIndexOf(SEPARATOR);
  // A syntax error ends a script, but not an interactive shell.
  if (end < 0)
    return { output: stdout, next: code === 2 && !/\bex(?:it|ec)\b/.test(line) ? session : undefined };
  const [status, cwd = '/', ...declarations] = stdout.slice(end + SEPARATOR.length).split('\n');
  const functions = {
    ...session.saved?.functions,
    ...(status === '2' ? {} : Object.fromEntries(functionsIn(line))),
  };
  const saved = { status: Number(status), declarations: declarations.join('\n'), functions };
  return { output: stdout.slice(0, end), next: { ...session, cwd, saved } };
}
