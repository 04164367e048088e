import { X } from 'lucide-react';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../kit/literal-input.ts';
import { changeDraft, type CommandCheck, include, NO_COMMAND, useDraft } from './draft-store.ts';
import css from './lab-maker.module.css';
import type { CheckRole } from './recording.ts';
import type { SuggestedCheck } from './suggest-checks.ts';

export interface OfferedCheck extends SuggestedCheck {
  readonly role: CheckRole;
  readonly isChosen: boolean;
  /** The command, if the teacher added this check. */
  readonly own?: CommandCheck;
}

const ROLES = ['goal', 'guard', 'fails'] as const;

const without = (commands: readonly CommandCheck[], { line, prints }: CommandCheck) =>
  commands.filter((other) => other.line !== line || other.prints !== prints);

/** Returns the check to an empty form, where it can be corrected or added again. */
const remove = (command: CommandCheck): void =>
  changeDraft(({ commands, typed }) => ({
    commands: without(commands, command),
    typed: typed?.line || typed?.prints ? typed : command,
  }));

function CheckRow({ check: { key, label, role, isChosen, plan, own } }: { readonly check: OfferedCheck }) {
  const t = useText();
  const rename = (text: string) => changeDraft(({ labels }) => ({ labels: { ...labels, [key]: text } }));
  return (
    <li className={css.check}>
      <input
        type="checkbox"
        aria-label={label}
        checked={isChosen}
        disabled={role === 'fails'}
        onChange={({ currentTarget }) => include(key, currentTarget.checked)}
      />
      <textarea
        rows={1}
        aria-label={t('lab-maker.label')}
        value={label}
        onChange={({ currentTarget }) => rename(currentTarget.value)}
      />
      {own !== undefined && (
        <IconButton size="small" icon={X} label={t('lab-maker.command.remove')} onClick={() => remove(own)} />
      )}
      {'experiment' in plan && <small>{t('lab-maker.on-submit')}</small>}
    </li>
  );
}

function CommandForm() {
  const t = useText();
  const { typed: command = NO_COMMAND } = useDraft();
  const setCommand = (typed: CommandCheck) => changeDraft(() => ({ typed }));
  const add = () => {
    const added = { line: command.line.trim(), prints: command.prints.trim() };
    changeDraft(({ commands }) => ({ commands: [...without(commands, added), added], typed: NO_COMMAND }));
  };
  return (
    <form
      className={css.command}
      onSubmit={(event) => {
        event.preventDefault();
        add();
      }}
    >
      <h4>{t('lab-maker.command')}</h4>
      {(['line', 'prints'] as const).map((name) => (
        <label key={name} className={css.field}>
          {t(`lab-maker.command.${name}`)}
          <input
            className="mono"
            {...LITERAL_INPUT}
            placeholder={name === 'line' ? 'kubectl exec client -- curl -s web' : ''}
            value={command[name]}
            onChange={({ currentTarget }) => setCommand({ ...command, [name]: currentTarget.value })}
          />
        </label>
      ))}
      <Button type="submit" disabled={command.line.trim() === ''}>
        {t('lab-maker.command.add')}
      </Button>
    </form>
  );
}

/** `checks` is undefined while they are being evaluated. */
export function CheckList({ checks }: { readonly checks: readonly OfferedCheck[] | undefined }) {
  const t = useText();
  return (
    <section className={css.column}>
      <h3>{t('lab-maker.checks')}</h3>
      {checks === undefined && <p>{t('shell.loading')}</p>}
      {ROLES.map((role) => {
        const list = checks?.filter((check) => check.role === role) ?? [];
        if (checks === undefined || (list.length === 0 && role !== 'goal')) return null;
        return (
          <div key={role}>
            <h4>{t(`lab-maker.role.${role}`)}</h4>
            {list.length === 0 && <p>{t('lab-maker.no-goal')}</p>}
            <ul>
              {list.map((check) => (
                <CheckRow key={check.key} check={check} />
              ))}
            </ul>
          </div>
        );
      })}
      <CommandForm />
    </section>
  );
}
