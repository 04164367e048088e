import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { showForm } from '../../narration/direction.ts';
import { isGateSubject } from '../../scene/stage/forms/api/gate/passage.ts';
import { useSessionState, useThrottledAtPlayhead, useViewState } from '../../session/hooks.ts';
import { InScene } from '../frame/in-scene.tsx';
import { usePictureOrDetails, XrayViewSwitch } from '../frame/view-switch.tsx';
import { Fitted } from '../stages/fitted.tsx';
import { MoreDetails } from '../stages/more-details.tsx';
import css from './request.module.css';
import { RequestView } from './request-view.tsx';
import './texts.ts';
import { WatchesView } from './watches-view.tsx';

const VIEWS = ['gates', 'watches', 'watchers', 'details'] as const;

/** kube-apiserver from inside: one request through its stages, or the watches on one resource. */
export function ApiserverXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const view = usePictureOrDetails(
    VIEWS,
    'request',
    (subject) => subject === 'client' || isGateSubject(subject),
  );
  const resource = useSessionState(({ xrayAbout }) => xrayAbout || 'pods');
  const changed = useThrottledAtPlayhead(
    (trace, us) =>
      trace.objectWrites.findLast(({ atUs, key }) => atUs <= us && key.startsWith(resource))?.key ?? '',
  );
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
      {view === 'watches' || view === 'watchers' ? (
        <InScene pictures={view === 'watches' ? [showForm('watches', changed)] : []}>
          <Fitted>
            <WatchesView part={part} />
          </Fitted>
        </InScene>
      ) : (
        <RequestView isDetails={view === 'details'} />
      )}
      {view === 'details' && <MoreDetails part={part} />}
    </>
  );
}
