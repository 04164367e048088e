import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './transport.module.css';

/** Lit while the cluster runs in real time at its latest moment. Otherwise it leads there, or back to the lesson. */
export function LiveButton() {
  const t = useText();
  const session = useSession();
  const isLive = useSessionState((state) => state.isLive && !session.playhead.isInPast);
  const isInLesson = useSessionState(({ replay }) => replay?.returnUs !== undefined);
  const isChapter = useSessionState(({ replay }) => replay !== null);
  const hint =
    isLive || isInLesson ? undefined : t(isChapter ? 'transport.live.hint' : 'transport.backToLive');
  return (
    <Button
      look="quiet"
      className={css.live}
      data-live={isLive}
      title={hint}
      onClick={() => session.player.leave()}
    >
      <i aria-hidden />
      {t(isInLesson ? 'transport.replay.exit' : 'transport.live')}
    </Button>
  );
}
