import { ChevronLeft } from 'lucide-react';
import { useCallback } from 'react';
import { Button } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { showForm } from '../narration/direction.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../session/hooks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import {
  analyzeTermination,
  terminatedPodsOf,
  terminationIndexAt,
} from '../widgets/lost-requests/request-analysis.ts';
import { XrayBody, XrayFrame } from './frame/frame.tsx';
import { InScene } from './frame/in-scene.tsx';
import css from './xray.module.css';

/** The last Pod that lost requests, or else the last that terminated. */
const defaultPodAt = (trace: TraceWindow, us: number): string =>
  analyzeTermination(trace, terminationIndexAt([terminatedPodsOf(trace)], us))?.chains.ending.pod ?? '';

/** The `termination` form, for lessons that open it as the part `lost-requests`. `xrayAbout` names the Pod. */
export function TerminationView() {
  const t = useText();
  const session = useSession();
  const about = useSessionState((state) => state.xrayAbout);
  const pod = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => about || defaultPodAt(trace, us), [about]),
  );
  return (
    <XrayFrame id="lost-requests" label={t('compare.lost.title')}>
      <header className={css.head}>
        <Button icon={ChevronLeft} look="fill" onClick={() => session.set({ xray: null })}>
          {t('xray.map')}
        </Button>
        <h2 className="type-xray">{t('compare.lost.title')}</h2>
      </header>
      <XrayBody>
        <InScene pictures={pod === '' ? [] : [showForm('termination', pod)]}>
          <p>{t('compare.lost.nobody')}</p>
        </InScene>
      </XrayBody>
    </XrayFrame>
  );
}
