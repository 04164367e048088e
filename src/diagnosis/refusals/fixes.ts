/** The commands that apply a refused file again. */
import { flagIn, parseCommands } from '../../kube/cli/parse-command.ts';
import { HOME } from '../../protocol/terminal.ts';
import type { Text } from '../../protocol/text.ts';
import type { Fix } from '../chain.ts';
import { run } from '../objects.ts';
import type { Snapshot } from '../snapshot.ts';
import { text } from '../texts.ts';
import { type KeptRefusal, terminalIn } from './kept-refusals.ts';
import type { Advice } from './unknown-fields.ts';

const PLAIN_WORD = /^[\w./-]+$/;

/** As the first terminal, which runs a chain's commands, would name it now. */
function argumentFor(path: string, snapshot: Snapshot): string {
  const cwd = terminalIn(snapshot)?.sessions.find(({ id }) => id === 't1')?.cwd || HOME;
  const name = path.startsWith(`${cwd}/`) ? path.slice(cwd.length + 1) || '.' : path;
  return PLAIN_WORD.test(name) ? name : `'${name.replaceAll("'", "'\\''")}'`;
}

/** Undefined if there is no file to apply. */
export function applyCommandOf(refusal: KeptRefusal, snapshot: Snapshot): string | undefined {
  const { path, version, reason, file, command } = refusal;
  if (path === undefined || file === 'gone') return undefined;
  const flag = version === undefined && reason !== 'subdirectories' ? '-k' : '-f';
  const [parsed] = parseCommands(command);
  const namespace = parsed && flagIn(parsed, 'namespace');
  return `kubectl apply ${flag} ${argumentFor(path, snapshot)}${namespace === undefined ? '' : ` -n ${namespace}`}`;
}

/** Runs the `first` commands, and then applies the refusals' files. */
export function applyFix(
  title: Text,
  refusals: readonly KeptRefusal[],
  snapshot: Snapshot,
  first: readonly string[] = [],
): { readonly fix?: Fix } {
  const commands = refusals.map((refusal) => {
    const command = applyCommandOf(refusal, snapshot);
    return command && refusal.reason === 'subdirectories' ? `${command} -R` : command;
  });
  const known = commands.filter((command) => command !== undefined);
  if (known.length < commands.length) return {};
  return { fix: { title, actions: [...first, ...new Set(known)].map((line) => run(line)) } };
}

export function correctionFix(
  refusal: KeptRefusal,
  { correction }: Advice,
  snapshot: Snapshot,
): { readonly fix?: Fix } {
  const { path, range } = refusal;
  if (correction === undefined || path === undefined || range === undefined) return {};
  const { from, to } = correction;
  if (!PLAIN_WORD.test(from) || !PLAIN_WORD.test(to)) return {};
  const script = ['s', from, to, ''].join((from + to).includes('/') ? '|' : '/');
  const edit = `sed -i '${range.line}${script}' ${argumentFor(path, snapshot)}`;
  return applyFix(text('refusal.fix.correct', { from, to, line: range.line }), [refusal], snapshot, [edit]);
}
