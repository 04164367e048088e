/** The way back from What if: in the top bar, or in Present with the terminal. Without either, it floats over the canvas. */
import { createPortal } from 'react-dom';
import { useSlot } from '../../kit/slot.tsx';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { DetourButton } from '../../lesson-state/detour-button.tsx';
import { useSessionState } from '../../session/hooks.ts';
import { showsPrompt } from '../../session/open-terminal.ts';
import css from './player.module.css';

export function DetourExit() {
  const inTopBar = useSlot('title');
  const inTabRow = useSlot('tab-row');
  const isPhone = useIsPhone();
  const isInPrompt = useSessionState((state) => state.presenting !== null && showsPrompt(state));
  if (isInPrompt) return null;
  if (inTopBar) return createPortal(<DetourButton />, inTopBar);
  if (inTabRow) return createPortal(<DetourButton isIconOnly={isPhone} />, inTabRow);
  return (
    <div className={css.detourExit}>
      <DetourButton />
    </div>
  );
}
