import { Stethoscope } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { clientsAt, isSending } from '../../trace/traffic/responses.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { useTrafficDiagnosis } from '../../widgets/diagnosis/use-traffic-diagnosis.ts';
import css from './traffic.module.css';

const isSendingAt = (trace: TraceWindow, us: number): boolean => isSending(clientsAt(trace, us));

/** Says that requests fail, or that the last ones did, and why. */
export function TrafficVerdict() {
  const t = useText();
  const { health, chain, showDiagnosis } = useTrafficDiagnosis();
  const isOngoing = useThrottledAtPlayhead(isSendingAt);
  if (health === 'ok' || health === 'waiting') return null;
  return (
    <div className={css.verdict}>
      <StatusGlyph
        status={health === 'failing' ? 'failed' : 'warning'}
        word={t(isOngoing ? `traffic.health.${health}` : `traffic.stopped.${health}`)}
      />
      {chain !== undefined && (
        <>
          <p>
            <CodeText text={chain.rootCause.text} />
          </p>
          <Button size="small" icon={Stethoscope} onClick={showDiagnosis}>
            {t('traffic.diagnose')}
          </Button>
        </>
      )}
    </div>
  );
}
