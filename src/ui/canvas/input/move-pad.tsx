import { ArrowDown, ArrowLeft, ArrowRight, ArrowUp, X } from 'lucide-react';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { hasMoves } from '../../storage/card-arrangement.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './move-pad.module.css';

const WAYS = [
  ['left', ArrowLeft],
  ['up', ArrowUp],
  ['down', ArrowDown],
  ['right', ArrowRight],
] as const;

/** Moves the selected card by clicks alone, for who can neither drag nor hold two keys. The map stays within reach meanwhile. */
export function MovePad() {
  const t = useText();
  const session = useSession();
  const hasCard = useSessionState(
    ({ selection }) =>
      selection?.kind === 'part' || selection?.kind === 'pod' || selection?.kind === 'object',
  );
  const isMoved = useSessionState((state) => hasMoves(state.arrangement));
  return (
    <div className={css.pad} role="group" aria-label={t('canvas.arrange')}>
      <p>{t('canvas.arrange.how')}</p>
      {WAYS.map(([way, icon]) => (
        <IconButton
          key={way}
          icon={icon}
          look="plain"
          label={t(`canvas.arrange.${way}`)}
          disabled={!hasCard}
          onClick={() => session.view(`move-${way}`)}
        />
      ))}
      <Button look="quiet" disabled={!isMoved} onClick={() => session.arrange({})}>
        {t('canvas.arrange.given')}
      </Button>
      <IconButton
        icon={X}
        label={t('shell.close')}
        keyName="Esc"
        onClick={() => session.set({ overlay: null })}
      />
    </div>
  );
}
