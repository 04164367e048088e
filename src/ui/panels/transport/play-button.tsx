import { Pause, Play, StepForward } from 'lucide-react';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './transport.module.css';

const ICONS = { pause: Pause, play: Play, stepForward: StepForward } as const;

/** Plays and pauses. In Step, it goes one step forward. */
export function PlayButton() {
  const t = useText();
  const { playhead } = useSession();
  const action = useSessionState(({ playing, pace }) => {
    if (playing) return 'pause';
    return pace === 'step' ? 'stepForward' : 'play';
  });
  const Icon = ICONS[action];
  return (
    <button
      type="button"
      className={css.play}
      aria-label={t(`transport.${action}`)}
      aria-keyshortcuts="Space"
      onClick={() => playhead.toggle()}
    >
      <Icon size={20} strokeWidth={1.75} aria-hidden />
    </button>
  );
}
