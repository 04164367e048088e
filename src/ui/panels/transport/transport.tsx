import { lazy, Suspense, useLayoutEffect, useRef } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useTimeAttribute, useSessionState } from '../../session/hooks.ts';
import { BranchMenu, useHasBranches } from './branch-menu.tsx';
import { Clock } from './clock.tsx';
import { LiveButton } from './live-button.tsx';
import { Timeline } from './timeline.tsx';
import css from './transport.module.css';

const ReplayControls = lazy(async () => ({
  default: (await import('./replay-controls.tsx')).ReplayControls,
}));

/** The player's row for the pace, the clock and the timeline. A replay's row takes its place, so that nothing on the page moves. */
export function Transport() {
  const t = useText();
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  const replay = useSessionState((state) => state.replay);
  const isReplaying = replay !== null;
  useLayoutEffect(() => (isReplaying ? restoreFocusLater() : undefined), [isReplaying]);
  return (
    <section
      ref={box}
      id="transport"
      className={css.bar}
      aria-label={t(replay === null ? 'transport.label' : 'transport.replay')}
      tabIndex={-1}
    >
      {replay === null ? (
        <Controls />
      ) : (
        <Suspense fallback={null}>
          <ReplayControls replay={replay} />
        </Suspense>
      )}
    </section>
  );
}

/** Unless the user has moved the focus elsewhere, it returns to where it was before the replay. */
function restoreFocusLater(): () => void {
  const before = document.activeElement;
  const restore = () => {
    if (!document.activeElement?.matches('body, #transport')) return;
    const isThere = before instanceof HTMLElement && before.isConnected && before !== document.body;
    (isThere ? before : document.querySelector<HTMLElement>('#transport'))?.focus({ preventScroll: true });
  };
  return () => void requestAnimationFrame(restore);
}

function Controls() {
  const hasBranches = useHasBranches();
  return (
    <>
      <LiveButton />
      <Clock />
      <div className={css.line}>
        <Timeline />
      </div>
      {hasBranches && (
        <div className={css.menus}>
          <BranchMenu />
        </div>
      )}
    </>
  );
}
