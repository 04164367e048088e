import { CircleHelp } from 'lucide-react';
import type { LogEvent } from '../../../protocol/trace.ts';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { COMMAND_PREFIX, openDiagnosis } from '../../widgets/diagnosis/open-diagnosis.ts';
import { useDiagnosisOf } from '../../widgets/diagnosis/use-diagnosis.ts';
import css from './terminal.module.css';

/** Opens the diagnosis of a command that failed or hangs. Absent if there is none, as after a typo. */
export function WhyButton({ prompt }: { readonly prompt: LogEvent }) {
  const t = useText();
  const session = useSession();
  const subject = COMMAND_PREFIX + prompt.id;
  const chains = useDiagnosisOf(subject);
  if (chains.length === 0) return null;
  return (
    <button
      type="button"
      className={css.rowButton}
      aria-label={`${t('terminal.why')} ${prompt.text}`}
      onClick={() => openDiagnosis(session, subject)}
    >
      <CircleHelp size={12} strokeWidth={1.75} aria-hidden />
      {t('terminal.why')}
    </button>
  );
}
