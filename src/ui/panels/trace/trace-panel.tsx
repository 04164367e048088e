import { useState } from 'react';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { PauseMenu } from './pause-menu.tsx';
import { RequestList } from './request-list.tsx';
import css from './trace-panel.module.css';
import { TraceView } from './trace-view.tsx';

const VIEWS = ['tracks', 'requests'] as const;

/** The Trace tab: the tracks or the list of requests, and the conditions that pause playback. */
export function TracePanel() {
  const t = useText();
  const [view, setView] = useState<(typeof VIEWS)[number]>('tracks');
  return (
    <div className={css.panel}>
      <div className={css.bar}>
        <SegmentedControl
          small
          label={t('panels.trace.title')}
          value={view}
          options={VIEWS.map((id) => ({ id, label: t(`panels.${id}.title`) }))}
          onChange={setView}
        />
        <PauseMenu />
      </div>
      {view === 'tracks' ? <TraceView /> : <RequestList />}
    </div>
  );
}
