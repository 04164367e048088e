/** Offers to recompute the selected range if the page has dropped a part of it. */
import { History } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { LIMITS } from '../../../base/limits.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { loadTrace } from '../../session/load-trace.ts';
import css from './export.module.css';
import type { ExportRun } from './use-export-run.ts';

export function RecomputeButton({ run }: { readonly run: ExportRun }) {
  const t = useText();
  const session = useSession();
  const { trace } = session;
  const frontierUs = useSessionState((state) => state.frontierUs);
  const [isLoading, setLoading] = useState(false);
  const stop = useRef<AbortController | null>(null);
  useEffect(() => () => stop.current?.abort(), []);
  const { span } = run;
  const hasStart = trace.startUs <= span.fromUs;
  if (!isLoading && hasStart && frontierUs >= span.toUs) return null;
  const load = async (): Promise<void> => {
    stop.current = new AbortController();
    setLoading(true);
    await loadTrace(session, span, stop.current.signal);
    setLoading(false);
    run.choose({});
  };
  const isFull = hasStart && trace.events.length >= LIMITS.eventsOnPage;
  const clocks = { from: Math.round(trace.startUs / 1e6), to: Math.round(frontierUs / 1e6) };
  const status = isFull ? 'takeHome.tooLong' : 'takeHome.partial';
  return (
    <div className={css.unended}>
      <p role="status">{t(isLoading ? 'takeHome.recomputing' : status, clocks)}</p>
      {isLoading && <Button onClick={() => stop.current?.abort()}>{t('takeHome.cancel')}</Button>}
      {!isLoading && !isFull && (
        <Button icon={History} onClick={() => void load()}>
          {t('takeHome.recompute')}
        </Button>
      )}
    </div>
  );
}
