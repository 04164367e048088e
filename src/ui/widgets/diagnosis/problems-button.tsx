import { ChevronRight } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { useSession } from '../../session/hooks.ts';
import { CodeText } from './code-text.tsx';
import { openDiagnosis } from './open-diagnosis.ts';
import css from './problems-button.module.css';
import { useDiagnosis } from './use-diagnosis.ts';

/** Counts the cluster's problems, and opens the newest. As a bar below the scene, it also names its cause. */
export function ProblemsButton({ isBar = false }: { readonly isBar?: boolean }) {
  const t = useText();
  const session = useSession();
  const chains = useDiagnosis().filter(({ rank }) => rank !== undefined);
  const chain = chains.find(({ rank }) => rank === 0);
  const symptom = chain?.links[0];
  if (chain === undefined || symptom === undefined) return null;
  return (
    <Button
      className={isBar ? css.bar : css.problems}
      onClick={() => openDiagnosis(session, symptom.subject)}
    >
      <StatusShape status="failed" />
      <span>{t('shell.problems', { n: chains.length })}</span>
      {isBar && (
        <>
          <span className={css.claim}>
            <CodeText text={chain.rootCause.isUnknown ? symptom.claim : chain.rootCause.text} />
          </span>
          <span className={css.action}>{t('shell.diagnose')}</span>
          <ChevronRight size={16} aria-hidden />
        </>
      )}
    </Button>
  );
}
