import { ChevronDown } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu } from '../../kit/menu.tsx';
import { formatSpeed } from '../../playback/speed.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './transport.module.css';

const STORY_SPEEDS = [0.5, 1, 2, 4];
/** The slowest shows single packets, and the fastest passes a five-minute timeout in seconds. */
const LIVE_SPEEDS = [0.001, 0.1, 0.5, 1, 2, 10, 100];

export function SpeedMenu() {
  const label = useText()('transport.speed');
  const { playhead } = useSession();
  const speed = useSessionState((state) => state.speed);
  const isLive = useSessionState((state) => state.isLive);
  const lines = (isLive ? LIVE_SPEEDS : STORY_SPEEDS).map((each) => ({
    kind: 'item' as const,
    id: String(each),
    label: `${formatSpeed(each)}×`,
    checked: each === speed,
    onSelect: () => playhead.setSpeed(each),
  }));
  return (
    <Menu label={label} lines={lines} side="top" align="end">
      <Button
        look="quiet"
        className={css.speed}
        aria-label={`${label}: ${formatSpeed(speed)}×`}
        title={label}
      >
        {formatSpeed(speed)}×
        <ChevronDown size={14} aria-hidden />
      </Button>
    </Menu>
  );
}
