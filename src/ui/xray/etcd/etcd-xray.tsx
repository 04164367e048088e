import { lazy, Suspense, useState } from 'react';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './etcd-xray.module.css';
import { Members } from './members.tsx';
import './texts.ts';

const WritePath = lazy(async () => ({ default: (await import('./write-path/write-path.tsx')).WritePath }));
const StoreComparison = lazy(async () => ({
  default: (await import('./v2/store-comparison.tsx')).StoreComparison,
}));

const VIEWS = ['members', 'request', 'v2', 'stores', 'v3'] as const;
/** How long a watch may have been away, in seconds. */
const AWAY = [10, 60, 180, 600] as const;

/** etcd from inside: its members, one request on its way through them, and the old store beside the new one. */
export function EtcdXray() {
  const t = useText();
  const session = useSession();
  const view = useSessionState((s) => VIEWS.find((id) => id === s.xrayView) ?? VIEWS[0]);
  const roster = useSessionState((s) => s.roster);
  const [awayInSeconds, setAway] = useState<number>(180);
  const members = roster.filter((part) => part.kind === 'etcd');
  const ids = members.map((member) => member.id);
  const isStores = view !== 'members' && view !== 'request';
  return (
    <div className={css.whole}>
      <div className={css.views}>
        <SegmentedControl
          label={t('xray.etcd.views')}
          options={VIEWS.map((id) => ({ id, label: t(`xray.etcd.view.${id}`) }))}
          value={view}
          onChange={(xrayView) => session.set({ xrayView })}
        />
        {isStores && (
          <>
            <span>{t('xray.etcd.away')}</span>
            <SegmentedControl
              label={t('xray.etcd.away')}
              options={AWAY.map((seconds) => ({
                id: String(seconds),
                label:
                  seconds < 60
                    ? t('xray.etcd.seconds', { count: seconds })
                    : t('xray.etcd.minutes', { count: seconds / 60 }),
              }))}
              value={String(awayInSeconds)}
              onChange={(seconds) => setAway(Number(seconds))}
            />
          </>
        )}
      </div>
      <Suspense fallback={null}>
        {view === 'members' ? (
          <Members members={members} />
        ) : view === 'request' ? (
          <WritePath members={ids} />
        ) : (
          <StoreComparison members={ids} view={view} awayInUs={awayInSeconds * 1_000_000} />
        )}
      </Suspense>
    </div>
  );
}
