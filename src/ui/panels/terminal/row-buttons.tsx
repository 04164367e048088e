/** The buttons over the terminal's rows. Only the visible rows have any, however long the scrollback is. */
import { FastForward, MousePointerClick, Play } from 'lucide-react';
import { useContext, useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import type { LogEvent } from '../../../protocol/trace.ts';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { formatDuration } from '../../kit/template.ts';
import { isGestureAt } from '../../session/gesture.ts';
import { usePermits, useSession } from '../../session/hooks.ts';
import { skipToResult } from '../../session/skip.ts';
import type { TerminalCommand } from '../../trace/terminal-commands.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { CommandMarks } from './command-marks.ts';
import type { CommandStatus } from './command-status.ts';
import type { TerminalScreen } from './screen.ts';
import { endOf, hasFailed, isCompact, roomForCommand, withRoom } from './screen-layout.ts';
import { preloadStoryReader } from '../../session/player/load-chapter.ts';
import css from './terminal.module.css';
import { WhyButton } from './why-button.tsx';

const DURATION_COLUMNS = 9;

interface RowButtonsProps {
  readonly screen: TerminalScreen;
  readonly running: LogEvent | null;
  readonly status: CommandStatus | null;
}

/** When kubectl last sent a request that is not a read, up to an instant. */
const latestWriteUs = ({ foreground }: TraceWindow, untilUs: number): number =>
  foreground.findLast(
    (event) =>
      event.atUs <= untilUs &&
      event.kind === 'hop' &&
      event.from === 'kubectl' &&
      /^(?:POST|PUT|PATCH|DELETE)$/.test(event.verb),
  )?.atUs ?? -1;

export function RowButtons({ screen, running, status }: RowButtonsProps) {
  const t = useText();
  const session = useSession();
  const { commands, status: statusRow, columns, cell } = useStore(screen.anchors);
  const marks = useContext(CommandMarks);
  const canReplay = usePermits('rewind');
  const canAskWhy = usePermits('diagnosis');
  const lastExitUs = commands.findLast(({ line }) => line.command?.exit)?.line.command?.exit?.atUs ?? 0;
  const changedAtUs = useMemo(() => latestWriteUs(session.trace, lastExitUs), [session, lastExitUs]);
  const placeOf = (row: number) => ({ top: row * cell.height, height: cell.height });
  const skip = (prompt: LogEvent) => {
    void skipToResult(session, prompt);
    // The button is about to disappear.
    screen.xterm.focus();
  };
  return (
    <div className={css.rows} style={{ width: columns * cell.width }}>
      {commands.map(({ row, line }) => {
        const { command, isPrompt, text } = line;
        if (command === undefined || !isPrompt) return null;
        const count =
          Math.min(row, endOf(withRoom(text, roomForCommand(line, columns), columns), columns).row) + 1;
        const isGesture = isGestureAt(session, command.prompt.atUs);
        return (
          <div
            key={`band ${command.prompt.id}`}
            className={css.band}
            style={{ ...placeOf(row + 1 - count), height: count * cell.height }}
            data-gesture={isGesture}
          >
            {isGesture && <MousePointerClick size={14} aria-hidden />}
          </div>
        );
      })}
      {commands.map(({ row, line: { command }, freeColumns }) => {
        if (command === undefined || command.exit === null) return null;
        const mark = marks.get(command.prompt.atUs);
        if (mark !== undefined)
          return (
            <div key={command.prompt.id} className={css.row} style={placeOf(row)}>
              <span className={css.mark} title={mark}>
                <StatusShape status="ready" size={13} />
                <span className={freeColumns < mark.length ? 'unseen' : undefined}>{mark}</span>
              </span>
              {canReplay && <ReplayButton command={command} isIconOnly />}
            </div>
          );
        if (!canReplay) return null;
        const durationInUs = command.exit.atUs - command.prompt.atUs;
        const isLatestChange =
          durationInUs > 0 && command.prompt.atUs <= changedAtUs && changedAtUs <= command.exit.atUs;
        const isQuiet = !(isLatestChange || hasFailed({ command }));
        return (
          <div key={command.prompt.id} className={css.row} style={placeOf(row)} data-quiet={isQuiet}>
            <span
              className={`${css.duration} numbers`}
              title={t('terminal.duration')}
              data-covers={freeColumns < DURATION_COLUMNS}
            >
              {durationInUs > 0 && formatDuration(durationInUs)}
            </span>
            {canAskWhy && hasFailed({ command }) && <WhyButton prompt={command.prompt} />}
            <ReplayButton command={command} isIconOnly={isCompact(columns)} />
          </div>
        );
      })}
      {running !== null && status !== null && statusRow !== null && (
        <div
          className={css.statusRow}
          style={{ ...placeOf(statusRow.row), left: (statusRow.used + 1) * cell.width }}
        >
          {status.isStuck && canAskWhy && <WhyButton prompt={running} />}
          {status.canSkip && (
            <button type="button" className={css.rowButton} onClick={() => skip(running)}>
              <FastForward size={12} strokeWidth={1.75} aria-hidden />
              {t('terminal.skip')}
            </button>
          )}
        </div>
      )}
    </div>
  );
}

interface ReplayButtonProps {
  readonly command: TerminalCommand;
  readonly isIconOnly: boolean;
}

function ReplayButton({ command: { prompt }, isIconOnly }: ReplayButtonProps) {
  const t = useText();
  const session = useSession();
  const label = t('terminal.replay');
  // Replay's pictures are most of a megabyte, which the prompt must not wait for.
  useEffect(() => void preloadStoryReader(), []);
  return (
    <button
      type="button"
      className={css.rowButton}
      aria-label={`${label}: ${prompt.text.split('\n', 1).join('')}`}
      title={isIconOnly ? label : undefined}
      onClick={() => void session.player.play([prompt])}
    >
      <Play size={12} strokeWidth={1.75} aria-hidden />
      {!isIconOnly && label}
    </button>
  );
}
