import { useText } from '../../kit/i18n.ts';
import css from './terminal.module.css';

const FIRST_COMMANDS = [
  'kubectl get nodes',
  'kubectl create deployment shop --image=nginx',
  'kubectl get pods -A',
];

/** Commands to start with, for an empty terminal in the Playground. */
export function FirstCommands({ onRun }: { readonly onRun: (command: string) => void }) {
  const t = useText();
  return (
    <div className={`${css.candidates} ${css.firstCommands}`} role="group" aria-label={t('terminal.first')}>
      <p>{t('terminal.first.hint')}</p>
      {FIRST_COMMANDS.map((command) => (
        <button key={command} type="button" className={css.candidate} onClick={() => onRun(command)}>
          {command}
        </button>
      ))}
    </div>
  );
}
