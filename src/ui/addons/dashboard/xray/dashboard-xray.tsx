import '../texts.ts';
import type { ReactNode } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useSessionState } from '../../../session/hooks.ts';
import { FlowCanvas } from '../../../widgets/flow/flow.tsx';
import { useXrayView, XrayViewSwitch } from '../../../xray/frame/view-switch.tsx';
import { GenericXray } from '../../../xray/generic/generic-xray.tsx';
import { BrowserWindow } from '../panel/browser-window.tsx';
import { useDashboardPage } from '../panel/use-dashboard.ts';
import css from './dashboard-xray.module.css';
import { RequestPath } from './request-path.tsx';

const VIEWS = ['page', 'details'] as const;

/** The web page beside the API request behind its latest click. */
export function DashboardXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const view = useXrayView(VIEWS);
  const page = useDashboardPage();
  const hasBrowser = useSessionState((state) => state.roster.some(({ kind }) => kind === 'browser'));
  return (
    <>
      <XrayViewSwitch views={VIEWS} labelOf={(id) => t(`dashboard.view.${id}`)} />
      {view === 'details' && <GenericXray part={part} />}
      {view === 'page' &&
        (page === undefined ? (
          <p>{t(hasBrowser ? 'shell.loading' : 'dashboard.noBrowser')}</p>
        ) : (
          <FlowCanvas className={css.canvas}>
            <div className={css.window} data-subject="page">
              <BrowserWindow page={page} />
            </div>
            <RequestPath />
          </FlowCanvas>
        ))}
    </>
  );
}
