import { lazy, Suspense, useRef } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useTimeAttribute, useSessionState } from '../../session/hooks.ts';
import { BranchMenu } from './branch-menu.tsx';
import { Clock } from './clock.tsx';
import { PaceControl } from './pace-control.tsx';
import { Timeline } from './timeline.tsx';
import css from './transport.module.css';

const ReplayControls = lazy(async () => ({
  default: (await import('./replay-controls.tsx')).ReplayControls,
}));
const SkipAheadButton = lazy(async () => ({
  default: (await import('./skip-ahead-button.tsx')).SkipAheadButton,
}));

/** The player's row for the pace, the clock and the timeline. A replay's row takes its place, so that nothing on the page moves. */
export function Transport() {
  const t = useText();
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  const replay = useSessionState((state) => state.replay);
  return (
    <section
      ref={box}
      id="transport"
      className={replay === null ? css.bar : `${css.bar} ${css.replaying}`}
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

function Controls() {
  const isLive = useSessionState((state) => state.pace === 'live');
  return (
    <>
      <PaceControl />
      <Clock />
      <div className={css.line}>
        <Timeline />
      </div>
      {isLive && (
        <Suspense fallback={null}>
          <SkipAheadButton />
        </Suspense>
      )}
      <div className={css.menus}>
        <BranchMenu />
      </div>
    </>
  );
}
