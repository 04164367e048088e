/** What the user typed and got in a step of the command's own writes. */
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import type { ProgramCall } from '../../../protocol/program-call.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { TONES } from '../../shapes/basics.ts';
import type { ClientTerminal } from '../../shapes/poses/pose.ts';
import { commandsIn } from '../../trace/terminal-commands.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Episode } from '../episode.ts';

/** A client reports a write as soon as it has the response. */
const REPORT_WITHIN_IN_US = 1_000_000;
const DECISIVE = /^(?:(?:NAME|STATUS|REVISION):|(?:deployment|statefulset|daemonset|job|cronjob|pod)\b)/;

/** The command line that sent a write, or empty. */
export function commandOf(trace: TraceWindow, { request, isOwn }: Write): string {
  const root = trace.causesOf(request.id).at(-1);
  return isOwn && root?.kind === 'note' ? String(root.params['line'] ?? '') : '';
}

/** The terminal's program that sent a write. */
export const programOf = ({ request: { programs } }: Write): ProgramCall | undefined =>
  programs?.calls.find(({ id }) => id === programs.by);

/** A real client reports no program, and is known only by its field manager. */
export const isSentByHelm = (write: Write): boolean =>
  (programOf(write)?.command.split(' ')[0] ?? write.event.manager.toLowerCase()) === 'helm';

/** A line belongs to the command's latest write. Undefined if these writes have none. */
export function terminalOf(
  { trace, action, writes: all }: Episode,
  writes: readonly Write[],
  cluster: Snapshot,
  t: Translate,
): ClientTerminal | undefined {
  const prompt = trace.effectsOf(action.id).find((one) => one.kind === 'log' && one.stream === 'prompt');
  // The command that writes a Secret often has its values.
  const isSecret = writes.every(({ key, after }) => after?.kind === 'Secret' && !isReleaseSecretKey(key));
  if (prompt?.kind !== 'log' || isSecret) return undefined;
  const { output = [] } =
    commandsIn(trace.logsOf(prompt.source, trace.frontierUs)).find((one) => one.prompt.id === prompt.id) ??
    {};
  const own = all.filter(({ isOwn }) => isOwn);
  const lines = output.flatMap(({ text, atUs, stream, programs }) => {
    const write = own.findLast(({ request }) => request.atUs < atUs);
    if (!write || !writes.includes(write) || atUs - write.event.atUs > REPORT_WITHIN_IN_US) return [];
    const { name = '' } = write.object.metadata;
    const isNotice = programs?.pieces.at(-1)?.isNotice === true;
    const colourOf = (line: string) => (line.includes(name) ? cluster.colourOf(write.object) : undefined);
    return text
      .split('\n')
      .filter((line) => line.trim() !== '')
      .map((line) => ({
        text: line,
        colour: stream === 'stderr' ? TONES[isNotice ? 'warning' : 'bad'] : colourOf(line),
        isDecisive: DECISIVE.test(line) || (stream === 'stderr' && !isNotice),
      }));
  });
  const command = prompt.text.replace(/(<<.*)\n[^]*/, '$1').replace(/^(?:kubectl|helm) /, '');
  return lines.length > 0 ? { command, lines, moreText: (n) => t('stage.moreLines', { n }) } : undefined;
}
