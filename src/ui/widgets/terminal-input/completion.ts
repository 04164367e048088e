import { helmCandidates } from '../../../kube/cli/helm-completion.ts';
import { commandOf, complete } from '../../../kube/cli/kubectl-grammar.ts';
import { omitsKubectl, SHELL_COMMANDS } from '../../../kube/cli/shell-commands.ts';
import { HOME } from '../../../protocol/terminal.ts';
import type { InputLine } from './line-editor.ts';
import type { TerminalContext } from './terminal-context.ts';

/** What Tab may put in place of the word at the cursor. */
export interface Completion {
  /** The line with as much as all candidates agree on. */
  readonly line: InputLine;
  readonly candidates: readonly string[];
}

export const BUILT_INS = ['clear', 'help', 'redo', 'reset', 'undo'] as const;
export type BuiltIn = (typeof BUILT_INS)[number];

export function builtInOf(text: string): BuiltIn | undefined {
  return BUILT_INS.find((name) => name === text.trim());
}

/** `get pods` and `k get pods` mean `kubectl get pods`, unless the user has defined such a command. */
export function normalizeKubectlLine(text: string, ownCommands: readonly string[] = []): string {
  const line = text.trim();
  const [first = ''] = line.split(/\s/, 1);
  if (first === 'k') return `kubectl${line.slice(1)}`;
  return omitsKubectl(line) && !ownCommands.includes(first) ? `kubectl ${line}` : line;
}

/** Where the last word starts. A backslash escapes a space. */
export function wordStart(text: string): number {
  let at = text.length;
  while (at > 0 && (!/[\s|;&<>(]/.test(text.charAt(at - 1)) || text[at - 2] === '\\')) at -= 1;
  return at;
}

function directoryOf(typed: string, cwd: string): string {
  const full = typed.replace(/^~(?=\/)/, HOME);
  const parts: string[] = [];
  for (const part of (full.startsWith('/') ? full : `${cwd}/${full}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return ['', ...parts, ''].join('/');
}

function pathsFor(word: string, { cwd, files }: TerminalContext): readonly string[] {
  const typed = word.slice(0, word.lastIndexOf('/') + 1);
  const directory = directoryOf(typed.replaceAll(/\\(.)/g, '$1'), cwd);
  const showsHidden = word[typed.length] === '.';
  return Object.keys(files).flatMap((path) => {
    const name = path.startsWith(directory) ? path.slice(directory.length) : '';
    if (!/^[^/]+\/?$/.test(name) || (name.startsWith('.') && !showsHidden)) return [];
    return [typed + name.replaceAll(/[^\p{L}\p{N}_./,:=@%+-]/gu, String.raw`\$&`)];
  });
}

const FILE_FLAG = /^(?:-f|-k|--(?:filename|kustomize|from-file|from-env-file|patch-file|cert|key))$/;

function kubectlCandidates(
  words: readonly string[],
  word: string,
  objects: readonly string[],
  context: TerminalContext,
): readonly string[] {
  const command = commandOf(words)?.name;
  const value = word.lastIndexOf('=') + 1;
  // For `logs`, -f means --follow.
  const flag =
    value > 0 ? word.slice(0, word.indexOf('=')) : words.includes('logs') ? '' : (words.at(-1) ?? '');
  if (FILE_FLAG.test(flag))
    return pathsFor(word.slice(value), context).map((path) => word.slice(0, value) + path);
  const own = complete(['kubectl', ...words, word].join(' '), objects);
  if (word.startsWith('-') || (command !== 'cp' && command !== 'kustomize')) return own;
  return [...own.map((pod) => `${pod}:`), ...pathsFor(word, context)];
}

/** The words of the command at the cursor, without what only wraps it. */
function commandWords(before: string): readonly string[] {
  const words = (before.split(/[|;&(`]/).at(-1) ?? '').split(/\s+/).filter((word) => word !== '');
  const first = words.findIndex(
    (word) => !/^(?:sudo|watch|xargs|time|do|then|else|if|while|until|\w+=.*)$/.test(word),
  );
  return first < 0 ? [] : words.slice(first);
}

function candidatesFor(
  before: string,
  word: string,
  objects: readonly string[],
  context: TerminalContext,
): readonly string[] {
  const words = commandWords(before);
  const [name, ...args] = words;
  if (/[<>]\s*$/.test(before) || (name === undefined && word.includes('/'))) return pathsFor(word, context);
  const mayOmitKubectl = context.machine === '' && !/[|;&(`]/.test(before);
  if (name === undefined) {
    const programs = word === '' ? [] : [...BUILT_INS, ...SHELL_COMMANDS, ...context.commands];
    return [...programs, ...(mayOmitKubectl ? complete(`kubectl ${word}`, objects) : [])];
  }
  if (name === 'kubectl' || name === 'k') return kubectlCandidates(args, word, objects, context);
  if (mayOmitKubectl && omitsKubectl(before + word)) return kubectlCandidates(words, word, objects, context);
  return argumentCandidates(words, word, objects, context);
}

function argumentCandidates(
  [name, ...args]: readonly string[],
  word: string,
  objects: readonly string[],
  context: TerminalContext,
): readonly string[] {
  if (name === 'helm') return helmCandidates(args, word, objects, (path) => pathsFor(path, context));
  if (name === 'ssh' && args.length === 0)
    return objects.flatMap((key) => /^nodes\/(.+)/.exec(key)?.slice(1) ?? []);
  return pathsFor(word, context).filter((path) => name !== 'cd' || path.endsWith('/'));
}

/** Nothing follows a completion that is likely to go on. */
export const endingOf = (candidate: string): string => (/[=/:]$/.test(candidate) ? '' : ' ');

/** Completes the word that ends at the cursor. `objects` are the keys of the objects at the playhead. */
export function completeLine(
  line: InputLine,
  objects: readonly string[],
  context: TerminalContext,
): Completion {
  const start = wordStart(line.text.slice(0, line.cursor));
  const [before, word] = [line.text.slice(0, start), line.text.slice(start, line.cursor)];
  const names = [...new Set(candidatesFor(before, word, objects, context))]
    .filter((name) => name.startsWith(word))
    .sort();
  if (names.length === 0) return { line, candidates: [] };
  const shared = sharedPrefix(names);
  const isUnique = names.length === 1;
  const completed = before + shared + (isUnique && line.text[line.cursor] !== ' ' ? endingOf(shared) : '');
  return {
    line: { text: completed + line.text.slice(line.cursor), cursor: completed.length },
    candidates: isUnique ? [] : names,
  };
}

function sharedPrefix(names: readonly string[]): string {
  let shared = names[0] ?? '';
  for (const name of names) {
    let at = 0;
    while (at < shared.length && shared[at] === name[at]) at += 1;
    shared = shared.slice(0, at);
  }
  return shared;
}
