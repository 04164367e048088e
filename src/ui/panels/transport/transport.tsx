import { ChevronLeft, ChevronRight, SkipBack, SkipForward } from 'lucide-react';
import { lazy, Suspense, useRef } from 'react';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useTimeAttribute, useSession, useSessionState } from '../../session/hooks.ts';
import { goToLatest } from '../../session/skip.ts';
import { BranchMenu } from './branch-menu.tsx';
import { Clock } from './clock.tsx';
import { PaceControl } from './pace-control.tsx';
import { PlayButton } from './play-button.tsx';
import { Timeline } from './timeline.tsx';
import css from './transport.module.css';

const ReplayControls = lazy(async () => ({
  default: (await import('./replay-controls.tsx')).ReplayControls,
}));
const SkipAheadButton = lazy(async () => ({
  default: (await import('./skip-ahead-button.tsx')).SkipAheadButton,
}));

/** The playback controls. A replay's controls take their place, so that nothing on the page moves. */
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
  const t = useText();
  const session = useSession();
  const { playhead } = session;
  const isLive = useSessionState((state) => state.pace === 'live');
  return (
    <>
      <div className={css.buttons}>
        <IconButton
          icon={SkipBack}
          className={css.wideOnly}
          label={t('transport.toStart')}
          keyName="Home"
          onClick={() => playhead.home()}
        />
        <IconButton
          icon={ChevronLeft}
          label={t('transport.messageBack')}
          keyName="←"
          onClick={() => playhead.step(-1, 'hop')}
        />
        <PlayButton />
        <IconButton
          icon={ChevronRight}
          label={t('transport.messageForward')}
          keyName="→"
          onClick={() => playhead.step(1, 'hop')}
        />
        <IconButton
          icon={SkipForward}
          label={t('transport.toEnd')}
          keyName="End"
          onClick={() => void goToLatest(session)}
        />
      </div>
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
        <PaceControl />
        <BranchMenu />
      </div>
    </>
  );
}
