import { ScanSearch } from 'lucide-react';
import type { ReactNode } from 'react';
import { type DashboardPage, type DashboardView, readClick } from '../../../../protocol/addons/dashboard.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { setInside } from '../../../session/change-canvas.ts';
import { useSession } from '../../../session/hooks.ts';
import frame from './browser-window.module.css';
import css from './dashboard.module.css';
import { KubectlCommand } from './kubectl-command.tsx';
import { kubectlEquivalent } from './kubectl-equivalents.ts';
import { ResourceListView } from './list-view.tsx';
import { NavigationBar, Sidebar } from './navigation.tsx';
import { DashboardObjectView } from './object-view.tsx';
import { RequestError } from './request-error.tsx';
import { SignIn } from './sign-in.tsx';

interface WindowProps {
  readonly page: DashboardPage;
  /** The panel has no picture of the requests beside it, so it lists them and their kubectl equivalents. */
  readonly isPanel?: boolean;
}

/** Only a single object has access reviews. */
const isObject = (view: DashboardView): boolean => view.access.length > 0;

/** The dashboard in a browser window. Its sizes follow the font size. */
export function BrowserWindow({ page, isPanel = false }: WindowProps): ReactNode {
  const t = useText();
  const session = useSession();
  const isSignedIn = page.user !== '';
  return (
    <div className={frame.window}>
      <div className={frame.chrome}>
        <i aria-hidden />
        <bdi className={frame.address}>
          {page.url}
          {page.view?.on}
        </bdi>
        {isPanel && (
          <Button
            size="small"
            look="quiet"
            icon={ScanSearch}
            onClick={() => setInside(session, { part: 'browser' })}
          >
            {t('dashboard.showRequests')}
          </Button>
        )}
      </div>
      {isSignedIn && <Sidebar page={page} />}
      <div className={frame.content} data-wide={!isSignedIn}>
        {isSignedIn ? <SignedIn page={page} isPanel={isPanel} /> : <SignIn page={page} />}
        {isPanel && <Requests page={page} />}
      </div>
    </div>
  );
}

function SignedIn({ page, isPanel }: Required<WindowProps>) {
  const t = useText();
  const { view, outcome, url } = page;
  const done = outcome === null ? undefined : readClick(outcome.click);
  const shown = {
    do: view !== null && isObject(view) ? 'open' : 'list',
    on: view?.on ?? '',
    value: '',
  } as const;
  return (
    <>
      <NavigationBar page={page}>
        {isPanel && <KubectlCommand line={kubectlEquivalent(shown)} />}
      </NavigationBar>
      {outcome !== null &&
        (outcome.refusal === null ? (
          <div className={css.row}>
            <StatusGlyph status="ready" word={t('dashboard.done')} />
            {isPanel && done !== undefined && done.do !== 'edit' && (
              <KubectlCommand line={kubectlEquivalent(done)} />
            )}
          </div>
        ) : (
          <RequestError refusal={outcome.refusal} url={url} />
        ))}
      {view !== null && <Content view={view} url={url} />}
    </>
  );
}

function Content({ view, url }: { readonly view: DashboardView; readonly url: string }) {
  const t = useText();
  const { refusal, isLoading, isWatched, rowCount, object } = view;
  const hasOld = rowCount > 0 || object !== null;
  const View = isObject(view) ? DashboardObjectView : ResourceListView;
  return (
    <>
      {refusal !== null && <RequestError refusal={refusal} url={url} />}
      {refusal === null && !isLoading && !isWatched && (
        <p className={css.nothing}>{t('dashboard.unwatched')}</p>
      )}
      {isLoading && <p className={css.nothing}>{t('dashboard.loading')}</p>}
      {!isLoading && (refusal === null || hasOld) && <View key={view.on} view={view} />}
    </>
  );
}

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
