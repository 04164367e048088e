import { useRef } from 'react';
import { useText } from '../../kit/i18n.ts';
import { formatClock } from '../../kit/template.ts';
import { formatSpeed } from '../../playback/speed.ts';
import { usePlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import type { SessionState } from '../../session/state.ts';
import css from './transport.module.css';

function statusOf(state: SessionState, isInPast: boolean) {
  if (state.engine === 'starting') return 'booting';
  if (state.searching || state.player.status === 'skipping') return 'searching';
  if (state.compare !== null) return 'inStep';
  if (state.isLive) {
    if (isInPast) return state.playing ? 'live.past' : 'live.pausedInPast';
    if (!state.playing) return 'live.paused';
    return state.speed === 1 ? 'live.running' : 'live.faster';
  }
  return state.playing ? 'playing' : 'live.paused';
}

/** Virtual time, and what playback is doing. The time is written in every frame, outside React. */
export function Clock() {
  const t = useText();
  const session = useSession();
  const { playhead } = session;
  const clock = useRef<HTMLOutputElement>(null);
  const status = useSessionState((state) => statusOf(state, playhead.isInPast));
  const speed = useSessionState((state) => formatSpeed(state.speed));
  usePlayhead((us) => {
    const isRunningLive = playhead.playing && playhead.isLive;
    // In slowed Live, the last digits would have a still picture laid out and painted in every frame.
    const exact = formatClock(isRunningLive ? session.state.playheadUs : us);
    const text = `${isRunningLive && playhead.speed >= 1 ? Math.floor(us / 1_000_000) : exact} s`;
    // A new text node would restyle every ancestor that has a `:has()` rule.
    const node = clock.current?.firstChild;
    if (!node) clock.current?.append(text);
    else if (node.nodeValue !== text) node.nodeValue = text;
  });
  return (
    <div className={css.clock}>
      <output ref={clock} className="type-clock" aria-live="off" />
      <div className={css.own}>{t(`transport.${status}`, { speed })}</div>
    </div>
  );
}
