import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { showForm } from '../../narration/direction.ts';
import { useThrottledAtPlayhead, useViewState } from '../../session/hooks.ts';
import { InScene } from '../frame/in-scene.tsx';
import { useXrayView, XrayViewSwitch } from '../frame/view-switch.tsx';
import { GenericXray } from '../generic/generic-xray.tsx';
import { latestWrittenAt } from '../own-objects.ts';
import css from './request.module.css';
import { RequestView } from './request-view.tsx';
import './texts.ts';

const VIEWS = ['gates', 'watches', 'details'] as const;
/** A phone has no room for the gates. */
const PHONE_VIEWS = ['details', 'gates', 'watches'] as const;

/** kube-apiserver from inside: one request through its stages, or the watches on Pods. */
export function ApiserverXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const views = useIsPhone() ? PHONE_VIEWS : VIEWS;
  const view = useXrayView(views);
  const changed = useThrottledAtPlayhead((trace, us) =>
    latestWrittenAt(trace, us, (key) => key.startsWith('pods/')),
  );
  const isStopped = useViewState(part)?.status === 'stopped';
  return (
    <>
      <XrayViewSwitch
        views={views}
        labelOf={(id) => t(id === 'details' ? 'xray.frame.details' : `xray.api.view.${id}`)}
      />
      {isStopped && <p className={css.stopped}>{t('xray.api.stopped')}</p>}
      {view === 'watches' ? (
        <InScene pictures={[showForm('watches', changed)]} />
      ) : (
        <RequestView isDetails={view === 'details'} />
      )}
      {view === 'details' && <GenericXray part={part} />}
    </>
  );
}
