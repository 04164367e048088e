import { FastForward } from 'lucide-react';
import { useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu } from '../../kit/menu.tsx';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { useSession } from '../../session/hooks.ts';
import { lookAhead } from '../../session/look-ahead.ts';
import type { Session } from '../../session/session.ts';

const WAITS_IN_SECONDS = [10, 30, 60, 300] as const;

/** Under heavy traffic the engine computes only so far ahead, so this goes in several steps. */
async function skipTime(session: Session, durationInUs: number): Promise<void> {
  const { playhead, trace } = session;
  session.player.leave();
  const untilUs = Math.floor(playhead.playedToUs) + durationInUs;
  while (playhead.playedToUs < untilUs) {
    const fromUs = playhead.playedToUs;
    // A command that is typed meanwhile ends the skip.
    if (!(await lookAhead(session, untilUs, () => false))) return;
    playhead.seek(Math.max(playhead.playedToUs, Math.min(untilUs, trace.frontierUs)));
    if (playhead.playedToUs <= fromUs) return;
  }
}

/** Lets simulated time pass, for example a back-off. The exam clock is not affected. */
export function WaitButton({ isDisabled }: { readonly isDisabled: boolean }) {
  const t = useText();
  const session = useSession();
  const [isSkipping, setSkipping] = useState(false);
  // A phone's tab row has room only for the icon.
  const isPhone = useIsPhone();
  const label = t(isSkipping ? 'lab.wait.running' : 'lab.wait');
  const lines = WAITS_IN_SECONDS.map((seconds) => ({
    kind: 'item' as const,
    id: String(seconds),
    label: seconds < 60 ? t('lab.wait.seconds', { n: seconds }) : t('lab.wait.minutes', { n: seconds / 60 }),
    disabled: isSkipping,
    onSelect: () => {
      setSkipping(true);
      void skipTime(session, seconds * 1_000_000).finally(() => setSkipping(false));
    },
  }));
  return (
    <Menu
      label={t('lab.wait')}
      lines={[{ kind: 'label', id: 'hint', label: t('lab.wait.hint') }, ...lines]}
      align="end"
    >
      <Button
        size="small"
        look="quiet"
        icon={FastForward}
        disabled={isDisabled}
        aria-busy={isSkipping}
        aria-label={label}
      >
        {!isPhone && label}
      </Button>
    </Menu>
  );
}
