import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { useSession } from '../../session/hooks.ts';
import { openDiagnosis } from './open-diagnosis.ts';
import css from './problems-button.module.css';
import { useDiagnosis } from './use-diagnosis.ts';

/** Counts the cluster's problems on the map, where Live shows no caption, and opens the first one. */
export function ProblemsButton() {
  const t = useText();
  const session = useSession();
  const chains = useDiagnosis();
  const symptom = chains[0]?.links[0];
  if (symptom === undefined) return null;
  return (
    <Button className={css.problems} onClick={() => openDiagnosis(session, symptom.subject)}>
      <StatusShape status="failed" />
      {t('shell.problems', { n: chains.length })}
    </Button>
  );
}
