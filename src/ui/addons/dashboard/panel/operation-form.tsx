/** The form for a dashboard operation's parameters, with the equivalent kubectl command. */
import { type FormEvent, useState } from 'react';
import type { DashboardView } from '../../../../protocol/addons/dashboard.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../../kit/literal-input.ts';
import css from './dashboard.module.css';
import { ForbiddenNotice } from './forbidden.tsx';
import { KubectlCommand } from './kubectl-command.tsx';
import { kubectlEquivalent } from './kubectl-equivalents.ts';
import { useDashboardClick } from './use-dashboard.ts';

type Operation = 'scale' | 'delete' | 'logs' | 'exec';

interface Known {
  readonly spec?: {
    readonly replicas?: number;
    readonly containers?: readonly { readonly name?: string }[];
  };
}

interface OperationFormProps {
  readonly deed: Operation;
  readonly view: Pick<DashboardView, 'on' | 'object' | 'access'>;
  /** Closes it when it was sent; a shell stays for the next line. */
  readonly onDone: (() => void) | undefined;
}

export function OperationForm({ deed, view, onDone }: OperationFormProps) {
  const t = useText();
  const click = useDashboardClick();
  const { spec } = (view.object ?? {}) as Known;
  const containers = spec?.containers?.map(({ name = '' }) => name) ?? [];
  const [replicas, setReplicas] = useState(String(spec?.replicas ?? 1));
  const [container, setContainer] = useState(containers[0] ?? '');
  const [line, setLine] = useState('ls /');
  const value = { scale: replicas, delete: '', logs: container, exec: `${container} ${line}` }[deed];
  const isForbidden = view.access.some((one) => one.deed === deed && one.isAllowed === false);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    click(deed, view.on, value);
    onDone?.();
  };
  return (
    <form className={css.form} onSubmit={submit}>
      <div className={css.row}>
        {deed === 'delete' && (
          <span>{t('dashboard.delete.sure', { name: view.on.split('/').at(-1) ?? '' })}</span>
        )}
        {deed === 'scale' && (
          <label>
            {t('dashboard.replicas')}{' '}
            <input
              className={css.number}
              type="number"
              min={0}
              max={1000}
              required
              value={replicas}
              onChange={(event) => setReplicas(event.target.value)}
            />
          </label>
        )}
        {(deed === 'logs' || deed === 'exec') && (
          <label>
            {t('dashboard.container')}{' '}
            <select
              className={css.input}
              value={container}
              onChange={(event) => setContainer(event.target.value)}
            >
              {containers.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
        )}
        {deed === 'exec' && (
          <input
            className={css.input}
            aria-label={t('dashboard.line')}
            value={line}
            {...LITERAL_INPUT}
            required
            onChange={(event) => setLine(event.target.value)}
          />
        )}
        <Button size="small" type="submit">
          {isForbidden
            ? t('dashboard.try')
            : deed === 'exec'
              ? t('dashboard.run')
              : t(`dashboard.do.${deed}`)}
        </Button>
      </div>
      <KubectlCommand line={kubectlEquivalent({ do: deed, on: view.on, value })} />
      <ForbiddenNotice view={view} deed={deed} />
    </form>
  );
}
