import { X } from 'lucide-react';
import { useCallback } from 'react';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { StatusShape } from '../../../kit/status-glyph.tsx';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { clientsAt } from '../../../trace/traffic/responses.ts';
import { BranchChart } from '../../../widgets/lost-requests/branch-chart.tsx';
import { BranchTable } from '../../../widgets/lost-requests/branch-table.tsx';
import { outcomeCaption } from '../../../widgets/lost-requests/captions.ts';
import css from '../../../widgets/lost-requests/lost-requests.module.css';
import {
  collapseLanes,
  raceOutcomeAt,
  requestCountAt,
} from '../../../widgets/lost-requests/request-analysis.ts';
import { terminationAt } from '../../../widgets/lost-requests/single-termination.ts';

const LANES_MAX = 3;
const NODES_MAX = 3;
/** The text is up to 26 px here, against 12 px in the comparison. */
const LABEL_SCALE = 2.2;

/** One Pod's termination on the current branch, and the requests around it. `xrayAbout` names the Pod. */
export function TerminationView() {
  const t = useText();
  const session = useSession();
  const about = useSessionState((state) => state.xrayAbout);
  const us = useSessionState((state) => state.playheadUs);
  const shown = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, now: number) => terminationAt(trace, now, about), [about]),
  );
  const title = t('compare.lost.title');
  const close = <IconButton icon={X} label={t('xray.close')} onClick={() => session.set({ xray: null })} />;
  if (shown === null)
    return (
      <section className={css.single} aria-label={title}>
        <header>
          <h2>{t('compare.lost.nobody')}</h2>
          {close}
        </header>
      </section>
    );
  const { analysis, axis } = shown;
  const { chains, zeroUs } = analysis;
  const count = requestCountAt(shown.lanes, us);
  const lanes = collapseLanes(shown.lanes, LANES_MAX);
  const status = count.lost > 0 ? 'failed' : 'ready';
  const summary = { letter: '', chains, outcome: raceOutcomeAt(chains, us) };
  return (
    <section className={css.single} aria-label={title}>
      <header>
        <h2>{t.say(outcomeCaption([summary], [count, count], us))}</h2>
        <span className={css.count} style={{ color: `var(--st-${status})` }} data-subject="lost-count">
          <StatusShape status={status} size={16} />
          {t(shown.isSample ? 'compare.lost.count.sample' : 'compare.lost.count', { ...count })}
        </span>
        {close}
      </header>
      <BranchChart
        {...{ analysis, lanes, axis, us }}
        perSecond={clientsAt(session.trace, zeroUs)?.perSecond ?? 0}
        act=""
        nodesMax={NODES_MAX}
        isLarge={false}
        labelScale={LABEL_SCALE}
      />
      <BranchTable {...{ title, analysis, lanes, us }} />
    </section>
  );
}
