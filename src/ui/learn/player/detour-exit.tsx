/** The way back from What if: in the top bar, or in Present over the canvas, unless the command line has it. */
import { createPortal } from 'react-dom';
import { useSlot } from '../../kit/slot.tsx';
import { DetourBackButton } from '../../lesson-state/detour-back-button.tsx';
import { useSessionState } from '../../session/hooks.ts';
import { showsPrompt } from '../../session/open-terminal.ts';
import css from './player.module.css';

export function DetourExit() {
  const inTopBar = useSlot('title');
  const isInPrompt = useSessionState((state) => state.presenting !== null && showsPrompt(state));
  if (isInPrompt) return null;
  if (inTopBar) return createPortal(<DetourBackButton />, inTopBar);
  return (
    <div className={css.detourExit}>
      <DetourBackButton />
    </div>
  );
}
