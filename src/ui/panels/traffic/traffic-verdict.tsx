import { Stethoscope } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { useTrafficDiagnosis } from '../../widgets/diagnosis/use-traffic-diagnosis.ts';
import css from './traffic.module.css';

/** Says that requests fail, and why. */
export function TrafficVerdict() {
  const t = useText();
  const { health, isFailing, chain, showDiagnosis } = useTrafficDiagnosis();
  if (!isFailing) return null;
  return (
    <div className={css.verdict}>
      <StatusGlyph
        status={health === 'failing' ? 'failed' : 'warning'}
        word={t(`traffic.health.${health}`)}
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
