import { ChevronLeft, ChevronRight, Pause, Play } from 'lucide-react';
import type { ComponentProps } from 'react';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './player.module.css';

export function PlayerIconButton(props: ComponentProps<typeof IconButton>) {
  return <IconButton look="fill" className={css.square} {...props} />;
}

/** Next, or the button that takes its place at the start and at the end. */
function MainButton(props: ComponentProps<typeof Button>) {
  return <Button look="primary" className={css.main} {...props} />;
}

export function PlayButton() {
  const t = useText();
  const { playhead } = useSession();
  const isPlaying = useSessionState((state) => state.playing);
  return (
    <PlayerIconButton
      icon={isPlaying ? Pause : Play}
      label={t(isPlaying ? 'transport.pause' : 'transport.play')}
      keyName="Space"
      onClick={() => (isPlaying ? playhead.pause() : playhead.play())}
    />
  );
}

interface StepButtonsProps {
  readonly onStep: (direction: 1 | -1) => void;
  /** Shown in place of Next. */
  readonly instead?: ComponentProps<typeof Button>;
  /** Shown in place of Next for a while. It is the same element, so the focus stays on it. */
  readonly skip?: ComponentProps<typeof Button> | undefined;
  /** Only that button is shown, because there is nothing to play yet. */
  readonly isAlone?: boolean;
  /** Next is not the page's primary button. */
  readonly isQuiet?: boolean;
}

/** Back, Play and Next. Next takes over the first button's focus, but does not pass it on at the end. */
export function StepButtons({ onStep, instead, skip, isAlone = false, isQuiet = false }: StepButtonsProps) {
  const t = useText();
  return (
    <>
      {!isAlone && (
        <>
          <PlayerIconButton
            icon={ChevronLeft}
            label={t('shell.back')}
            keyName="PgUp"
            onClick={() => onStep(-1)}
          />
          <PlayButton />
        </>
      )}
      {(instead ?? skip) ? (
        <MainButton key={isAlone || skip ? 'next' : 'end'} {...(instead ?? skip)} />
      ) : (
        <MainButton key="next" look={isQuiet ? 'fill' : 'primary'} title="PgDn" onClick={() => onStep(1)}>
          {t('shell.next')}
          <ChevronRight aria-hidden />
        </MainButton>
      )}
    </>
  );
}
