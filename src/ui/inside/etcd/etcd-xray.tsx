import { lazy, Suspense, useState } from 'react';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { showForm } from '../../narration/direction.ts';
import { insideAboutOf } from '../../session/canvas.ts';
import { useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { InScene } from '../frame/in-scene.tsx';
import { useXrayView, XrayViewSwitch } from '../frame/view-switch.tsx';
import { latestWrittenAt } from '../own-objects.ts';
import css from './etcd-xray.module.css';
import { Members } from './members.tsx';
import './texts.ts';

const MemberDisk = lazy(async () => ({ default: (await import('./write-path/member-disk.tsx')).MemberDisk }));
const StoreComparison = lazy(async () => ({
  default: (await import('./v2/store-comparison.tsx')).StoreComparison,
}));

const VIEWS = ['members', 'request', 'disk', 'keys', 'v2', 'stores', 'v3', 'details'] as const;
/** How long a watch may have been away, in seconds. */
const AWAY = [10, 60, 180, 600, 900] as const;

/** That of any object that is not written routinely. */
function LatestWrite() {
  const key = useThrottledAtPlayhead((trace, us) =>
    latestWrittenAt(trace, us, (written) => !/^(?:leases|events)\b/.test(written)),
  );
  return <InScene pictures={[showForm('raft', 'layers', { subjects: [key] })]} />;
}

/** etcd from inside: its members, the write path, a member's disk, revisions, and the v2 and v3 stores. */
export function EtcdXray() {
  const t = useText();
  const view = useXrayView(VIEWS);
  const roster = useSessionState((s) => s.roster);
  const about = useSessionState(insideAboutOf);
  // A lesson step sets the gap with `about`; the reader's choice lasts until `about` changes.
  const [chosen, setChosen] = useState({ about: '', seconds: 180 });
  const awayInSeconds =
    chosen.about === about ? chosen.seconds : (AWAY.find((seconds) => String(seconds) === about) ?? 180);
  const members = roster.filter((part) => part.kind === 'etcd');
  const ids = members.map((member) => member.id);
  const isStores = view === 'v2' || view === 'stores' || view === 'v3';
  return (
    <div className={css.whole}>
      <XrayViewSwitch
        views={VIEWS}
        labelOf={(id) => t(id === 'details' ? 'xray.frame.details' : `xray.etcd.view.${id}`)}
      />
      {isStores && (
        <div className={css.views}>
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
            onChange={(seconds) => setChosen({ about, seconds: Number(seconds) })}
          />
        </div>
      )}
      <Suspense fallback={<span hidden aria-busy />}>
        {view === 'members' && (
          <InScene pictures={[showForm('raft', 'quorum', { keys: ['quorum', 'timers'] })]} />
        )}
        {view === 'request' && <LatestWrite />}
        {view === 'details' && <Members members={members} />}
        {view === 'disk' && <MemberDisk members={ids} />}
        {view === 'keys' && <InScene pictures={[showForm('raft', 'v3')]} />}
        {isStores && <StoreComparison members={ids} view={view} awayInUs={awayInSeconds * 1_000_000} />}
      </Suspense>
    </div>
  );
}
