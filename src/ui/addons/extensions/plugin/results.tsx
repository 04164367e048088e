import { StepForward } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { Extension } from '../../../../protocol/addons/extensions.ts';
import type { Decision } from '../../../../protocol/view-state.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { podDisplayName } from '../../../narration/decision/captions.ts';
import { podPathsOf } from '../../../story/pod-path.ts';
import { usePermits, useSession, useSessionState, useStoryStep } from '../../../session/hooks.ts';
import { openDecision } from '../../../session/open-decision.ts';
import { runOf } from './annotations.ts';
import { Compare } from './compare.tsx';
import { useShownDecision } from './shown-decision.ts';
import css from './results.module.css';

/** Opens a decision in the scene, beside the code, and plays its first motion. */
function useStepThrough(): (decision: Decision) => void {
  const session = useSession();
  const isStarting = useRef(false);
  const isSceneOpen = useStoryStep()?.kind === 'motion';
  useEffect(() => {
    if (isSceneOpen && isStarting.current) session.playhead.step(1, 'storyStep');
    isStarting.current = false;
  }, [session, isSceneOpen]);
  return ({ pod, startedAtUs }) => {
    const key = `pods/${pod}`;
    // The story leaves out retries that repeat an earlier attempt.
    const attempt = podPathsOf(session.trace, key)
      .flat()
      .findLast(({ kind, fromUs }) => kind === 'filter' && fromUs <= startedAtUs);
    isStarting.current = true;
    const { drawerOpen } = session.state;
    session.set({ drawerOpen: true });
    openDecision(session, key);
    if (attempt !== undefined) session.playhead.seek(attempt.fromUs);
    const stop = session.store.subscribe(({ canvas }) => {
      if (canvas.kind === 'decision') return;
      stop();
      session.set({ drawerOpen });
    });
  };
}

/** The latest decision of the loaded code, what it printed, and the comparison. */
export function Results({ extension }: { readonly extension: Extension }) {
  const t = useText();
  const stepThrough = useStepThrough();
  const decision = useShownDecision()?.decision;
  const run = runOf(decision, extension);
  const isOpen = useSessionState(({ canvas }) => canvas.kind === 'decision');
  const canReplay = usePermits('rewind');
  return (
    <>
      {decision && run && !isOpen && (
        <div className={css.decision}>
          <p>
            {t(decision.chosen === '' ? 'plugin.latest.pending' : 'plugin.latest', {
              pod: podDisplayName(decision.pod),
              node: decision.chosen,
            })}
          </p>
          {canReplay && (
            <Button size="small" icon={StepForward} onClick={() => stepThrough(decision)}>
              {t('plugin.replay')}
            </Button>
          )}
        </div>
      )}
      <Compare plugin={extension.name} />
      {run !== undefined && run.logs.length > 0 && (
        <details className={css.logs}>
          <summary>{t('plugin.logs', { count: run.logs.length })}</summary>
          <pre>{run.logs.map(({ node, text }) => `${node && `${node}: `}${text}`).join('\n')}</pre>
        </details>
      )}
    </>
  );
}
