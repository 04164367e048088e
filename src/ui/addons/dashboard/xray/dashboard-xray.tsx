import '../texts.ts';
import type { ReactNode } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { showForm } from '../../../narration/direction.ts';
import { useSessionState } from '../../../session/hooks.ts';
import { FlowCanvas } from '../../../widgets/flow/flow.tsx';
import { InScene } from '../../../inside/frame/in-scene.tsx';
import { useXrayView, XrayViewSwitch } from '../../../inside/frame/view-switch.tsx';
import { GenericXray } from '../../../inside/generic/generic-xray.tsx';
import { BrowserWindow } from '../panel/browser-window.tsx';
import { useDashboardPage } from '../panel/use-dashboard.ts';
import css from './dashboard-xray.module.css';
import { RequestTable } from './request-table.tsx';

const VIEWS = ['request', 'page', 'details'] as const;

/** The request behind the latest click: its path in the scene, or its facts beside the web page. */
export function DashboardXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const view = useXrayView(VIEWS);
  const page = useDashboardPage();
  const hasBrowser = useSessionState((state) => state.roster.some(({ kind }) => kind === 'browser'));
  return (
    <>
      <XrayViewSwitch views={VIEWS} labelOf={(id) => t(`dashboard.view.${id}`)} />
      {view === 'details' && <GenericXray part={part} />}
      {view !== 'details' && (
        <InScene pictures={view === 'request' ? [showForm('dashboard', 'browser')] : []}>
          {page === undefined ? (
            <p>{t(hasBrowser ? 'shell.loading' : 'dashboard.noBrowser')}</p>
          ) : (
            <FlowCanvas className={css.canvas}>
              <div className={css.window}>
                <BrowserWindow page={page} />
              </div>
              <RequestTable />
            </FlowCanvas>
          )}
        </InScene>
      )}
    </>
  );
}
