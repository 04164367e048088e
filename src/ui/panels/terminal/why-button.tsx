import { CircleHelp } from 'lucide-react';
import type { LogEvent } from '../../../protocol/trace.ts';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { usesDrawer } from '../../session/open-terminal.ts';
import { useDiagnosisOf } from '../../widgets/diagnosis/use-diagnosis.ts';
import css from './terminal.module.css';

/** Opens the diagnosis of a command that failed or hangs. Absent if there is none, as after a typo. */
export function WhyButton({ prompt }: { readonly prompt: LogEvent }) {
  const t = useText();
  const session = useSession();
  const chains = useDiagnosisOf(`commands/${prompt.id}`);
  if (chains.length === 0) return null;
  const open = () => {
    // The views in which the terminal is a drawer have no inspector.
    if (usesDrawer(session.state))
      session.set({ depth: session.state.depth === 1 ? 2 : session.state.depth, xray: null, inside: null });
    session.select({ kind: 'event', id: String(prompt.id) });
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
