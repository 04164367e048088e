import { Eye, House, ShieldAlert } from 'lucide-react';
import { useId, useState } from 'react';
import type { DashboardPage } from '../../../../protocol/addons/dashboard.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { LITERAL_INPUT } from '../../../kit/literal-input.ts';
import { CommandButton } from '../../../widgets/kubectl/command-button.tsx';
import { useSession } from '../../../session/hooks.ts';
import css from './dashboard.module.css';
import { kubectlEquivalent } from './kubectl-equivalents.ts';
import { RequestError } from './request-error.tsx';
import { useDashboardClick } from './use-dashboard.ts';

/** Accounts that come with the add-on, in its namespace. */
const ACCOUNTS = [
  { name: 'viewer', icon: Eye },
  { name: 'guest', icon: House },
  { name: 'headlamp', icon: ShieldAlert },
] as const;
const NAMESPACE = 'headlamp';

const createTokenCommand = (name: string): string =>
  kubectlEquivalent({ do: 'sign-in', on: `${NAMESPACE}/${name}`, value: '' });

/** The sign-in page. For the add-on's own accounts, a button runs `kubectl create token` and pastes the result. */
export function SignIn({ page }: { readonly page: DashboardPage }) {
  const t = useText();
  const session = useSession();
  const click = useDashboardClick();
  const tokenId = useId();
  const [token, setToken] = useState('');
  const use = (name: string) => {
    const on = `${NAMESPACE}/${name}`;
    void session.kubectl(createTokenCommand(name)).then(() => click('sign-in', on));
  };
  const refusal = page.outcome?.refusal ?? null;
  return (
    <div className={css.signIn}>
      <h2 className="type-title">{t('dashboard.signIn')}</h2>
      <p>{t('dashboard.signIn.why')}</p>
      {refusal !== null && <RequestError refusal={refusal} url={page.url} />}
      {page.isSigningIn ? (
        <p className={css.row} aria-live="polite">
          {t('dashboard.signingIn')}{' '}
          <Button onClick={() => click('sign-out')}>{t('dashboard.cancel')}</Button>
        </p>
      ) : (
        <>
          <ul className={css.accounts}>
            {ACCOUNTS.map(({ name, icon }) => (
              <li key={name}>
                <Button icon={icon} onClick={() => use(name)}>
                  {t(`dashboard.account.${name}`)}
                </Button>
                <span>
                  {t(`dashboard.account.${name}.why`)}
                  <code>
                    $ {createTokenCommand(name)}{' '}
                    <CommandButton size="small" commands={[{ line: createTokenCommand(name) }]} />
                  </code>
                </span>
              </li>
            ))}
          </ul>
          <form
            className={css.row}
            onSubmit={(event) => {
              event.preventDefault();
              if (token.trim() !== '') click('sign-in', '', token.trim());
            }}
          >
            <label htmlFor={tokenId}>{t('dashboard.token')}</label>
            <input
              id={tokenId}
              className={css.input}
              value={token}
              {...LITERAL_INPUT}
              onChange={(event) => setToken(event.target.value)}
            />
            <Button type="submit">{t('dashboard.token.use')}</Button>
          </form>
        </>
      )}
      <p className={css.note}>{t('dashboard.archived')}</p>
    </div>
  );
}
