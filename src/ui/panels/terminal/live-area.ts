/** Formats what is below the scrollback: the running command's status, queued commands and the input line. */
import { sanitizeTerminalText } from '../../../base/encoding/terminal-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { CommandStatus } from './command-status.ts';
import type { LiveArea } from './screen.ts';
import type { InputState } from '../../widgets/terminal-input/terminal-input.ts';
import { CONTINUATION_SIGN, dim, formatInput } from '../../widgets/terminal-input/transcript.ts';
import { searchPrompt } from '../../widgets/terminal-input/history-search.ts';

const QUEUED_SHOWN_MAX = 3;
const SKIP_COLUMNS = 22;
const WHY_COLUMNS = 9;

function queuedLines(t: Translate, queue: readonly string[]): readonly string[] {
  const more = queue.length - QUEUED_SHOWN_MAX;
  const shown = queue
    .slice(0, QUEUED_SHOWN_MAX)
    .map((command) => formatInput(`${t('terminal.queued')} `, command.replace(/\n.*/s, ' …')));
  return more > 0 ? [...shown, dim(t('terminal.queued.more', { n: more }))] : shown;
}

/** Control keys appear as in a real terminal: `^[` for Escape. */
const echoOf = (keys: readonly string[]): string =>
  sanitizeTerminalText(
    keys.join('').replaceAll(/\p{Cc}/gu, (key) => `^${String.fromCharCode(key.charCodeAt(0) ^ 64)}`),
  );

/** A status that names Ctrl+C has a variant that names the Stop button. */
function statusText(t: Translate, { text }: CommandStatus, isTouch: boolean): string {
  const code = `${text.code}.touch`;
  return t.say(isTouch && t.has(code) ? { ...text, code } : text);
}

/** `sign` is the prompt, or null while a command runs. */
export function liveAreaOf(
  t: Translate,
  {
    line,
    earlierLines,
    queue,
    search,
    heldKeys,
  }: Pick<InputState, 'line' | 'earlierLines' | 'queue' | 'search' | 'heldKeys'>,
  sign: string | null,
  status: CommandStatus | null,
  isTouch = false,
): LiveArea {
  const format = (text: string, index: number) => {
    if (index > 0) return formatInput(CONTINUATION_SIGN, text);
    if (search !== null) return formatInput(searchPrompt(search), sanitizeTerminalText(text));
    if (heldKeys?.length) return dim(echoOf(heldKeys));
    return sign === null && line.text === '' && earlierLines.length === 0
      ? ''
      : formatInput(sign ?? '', text);
  };
  return {
    status: status && {
      text: dim(statusText(t, status, isTouch)),
      room: (status.canSkip ? SKIP_COLUMNS : 0) + (status.isStuck ? WHY_COLUMNS : 0),
    },
    above: [...queuedLines(t, queue), ...earlierLines.map(format)],
    input: format(line.text, earlierLines.length),
    beforeCursor: format(line.text.slice(0, line.cursor), earlierLines.length),
  };
}
