import { CircleHelp } from 'lucide-react';
import type { LogEvent } from '../../../protocol/trace.ts';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { useDiagnosisOf } from '../../widgets/diagnosis/use-diagnosis.ts';
import css from './terminal.module.css';

/** Opens the diagnosis of a command that failed or hangs. Absent if there is none, as after a typo. */
export function WhyButton({ prompt }: { readonly prompt: LogEvent }) {
  const t = useText();
  const session = useSession();
  const [chain] = useDiagnosisOf(`commands/${prompt.id}`);
  const subject = chain?.links.find((link) => !link.subject.startsWith('commands/'))?.subject;
  if (subject === undefined) return null;
  const open = () => {
    const isComponent = session.state.roster.some(({ id }) => id === subject);
    session.select({
      kind: isComponent ? 'part' : subject.startsWith('pods/') ? 'pod' : 'object',
      id: subject,
    });
    session.set({ inspectorTab: 'diagnosis' });
  };
  return (
    <button
      type="button"
      className={css.rowButton}
      aria-label={`${t('terminal.why')} ${prompt.text}`}
      onClick={open}
    >
      <CircleHelp size={12} strokeWidth={1.75} aria-hidden />
      {t('terminal.why')}
    </button>
  );
}
