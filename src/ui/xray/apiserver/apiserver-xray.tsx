import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useViewState } from '../../session/hooks.ts';
import { usePictureOrDetails, XrayViewSwitch } from '../frame/view-switch.tsx';
import { Fitted } from '../stages/fitted.tsx';
import { MoreDetails } from '../stages/more-details.tsx';
import { isInGatesView } from './gates-view.tsx';
import css from './request.module.css';
import { RequestView } from './request-view.tsx';
import './texts.ts';
import { WatchesView } from './watches-view.tsx';

const VIEWS = ['gates', 'watches', 'details'] as const;

/** kube-apiserver from inside: one request through its stages, or the watches on one resource. */
export function ApiserverXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const view = usePictureOrDetails(VIEWS, 'request', isInGatesView);
  const isStopped = useViewState(part)?.status === 'stopped';
  return (
    <>
      <XrayViewSwitch
        views={VIEWS}
        shown={view}
        labelOf={(id) => t(id === 'details' ? 'xray.frame.details' : `xray.api.view.${id}`)}
      />
      {isStopped && (
        <p className={css.stopped} data-subject="stopped">
          {t('xray.api.stopped')}
        </p>
      )}
      {view === 'watches' ? (
        <Fitted>
          <WatchesView part={part} />
        </Fitted>
      ) : (
        <RequestView isDetails={view === 'details'} />
      )}
      {view === 'details' && <MoreDetails part={part} />}
    </>
  );
}
