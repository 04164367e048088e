import '../texts.ts';
import {
  readClick,
  type DashboardClick,
  type DashboardPage,
  type DashboardView,
} from '../../../../protocol/addons/dashboard.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useSessionState } from '../../../session/hooks.ts';
import css from './dashboard.module.css';
import { KubectlCommand } from './kubectl-command.tsx';
import { kubectlEquivalent } from './kubectl-equivalents.ts';
import { ResourceListView } from './list-view.tsx';
import { DashboardObjectView } from './object-view.tsx';
import { NavigationBar } from './navigation-bar.tsx';
import { RequestError } from './request-error.tsx';
import { SignIn } from './sign-in.tsx';
import { useDashboardPage } from './use-dashboard.ts';

/** The world's dashboard as it stood in the browser at the playhead. */
export function DashboardPanel() {
  const t = useText();
  const us = useSessionState((state) => state.playheadUs);
  const page = useDashboardPage();
  return (
    <section className={css.pane} aria-label={t('dashboard.title')} data-t={us}>
      {page === undefined ? (
        <p className={css.nothing}>{t('shell.loading')}</p>
      ) : (
        <>
          {page.user === '' ? <SignIn page={page} /> : <SignedIn page={page} />}
          <Requests page={page} />
        </>
      )}
    </section>
  );
}

/** The newest click that one could have typed: a change, or what is shown. */
function clickOf({ view }: DashboardPage): DashboardClick {
  const on = view?.on ?? '';
  const isOne = view !== null && isObject(view);
  return { do: isOne ? 'open' : 'list', on, value: '' };
}

/** Buttons belong to objects alone. */
const isObject = (view: DashboardView): boolean => view.access.length > 0;

function SignedIn({ page }: { readonly page: DashboardPage }) {
  const t = useText();
  const { view, outcome, url } = page;
  const done = outcome === null ? undefined : readClick(outcome.click);
  return (
    <>
      <NavigationBar page={page}>
        <KubectlCommand line={kubectlEquivalent(clickOf(page))} />
      </NavigationBar>
      {outcome !== null &&
        (outcome.refusal === null ? (
          <div className={css.row}>
            <StatusGlyph status="ready" word={t('dashboard.done')} />
            {done !== undefined && done.do !== 'edit' && <KubectlCommand line={kubectlEquivalent(done)} />}
          </div>
        ) : (
          <RequestError refusal={outcome.refusal} url={url} />
        ))}
      {view !== null && <Shown view={view} url={url} />}
    </>
  );
}

function Shown({ view, url }: { readonly view: DashboardView; readonly url: string }) {
  const t = useText();
  const { refusal, isLoading, isWatched, rowCount, object } = view;
  const hasOld = rowCount > 0 || object !== null;
  return (
    <>
      {refusal !== null && <RequestError refusal={refusal} url={url} />}
      {refusal === null && !isLoading && !isWatched && <p className={css.note}>{t('dashboard.unwatched')}</p>}
      {isLoading && <p className={css.nothing}>{t('dashboard.loading')}</p>}
      {!isLoading &&
        (refusal === null || hasOld) &&
        (isObject(view) ? (
          <DashboardObjectView key={view.on} view={view} />
        ) : (
          <ResourceListView view={view} />
        ))}
    </>
  );
}

/** What kube-apiserver was asked: the same that kubectl asks. */
function Requests({ page }: { readonly page: DashboardPage }) {
  const t = useText();
  if (page.requests.length === 0) return null;
  return (
    <details className={css.requests}>
      <summary>{t('dashboard.requests')}</summary>
      <ul>
        {page.requests.map(({ method, uri, end }, i) => (
          <li key={`${i} ${uri}`}>
            <b>{method}</b> <bdi>{uri}</bdi> {end === 0 ? '…' : end}
          </li>
        ))}
      </ul>
    </details>
  );
}
