import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useViewState } from '../../session/hooks.ts';
import { useXrayView, XrayViewSwitch } from '../frame/view-switch.tsx';
import { GenericXray } from '../generic/generic-xray.tsx';
import { Fitted } from '../stages/fitted.tsx';
import css from './request.module.css';
import { RequestView } from './request-view.tsx';
import './texts.ts';
import { WatchesView } from './watches-view.tsx';

const VIEWS = ['request', 'watches', 'details'] as const;

/** kube-apiserver from inside: one request through its stages, or the watches on one resource. */
export function ApiserverXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const view = useXrayView(VIEWS);
  const isStopped = useViewState(part)?.status === 'stopped';
  return (
    <>
      <XrayViewSwitch
        views={VIEWS}
        labelOf={(id) => t(id === 'details' ? 'xray.frame.details' : `xray.api.view.${id}`)}
      />
      {view === 'details' ? (
        <GenericXray part={part} />
      ) : (
        <Fitted>
          {isStopped && (
            <p className={css.stopped} data-subject="stopped">
              {t('xray.api.stopped')}
            </p>
          )}
          {view === 'request' ? <RequestView /> : <WatchesView part={part} />}
        </Fitted>
      )}
    </>
  );
}
