import { ChevronLeft } from 'lucide-react';
import { type CSSProperties, useCallback, useMemo, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { showForm } from '../../narration/direction.ts';
import { closeOnCanvas, setInside } from '../../session/change-canvas.ts';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { useIsPresenting, XrayBody, XrayFrame } from '../frame/frame.tsx';
import { InScene } from '../frame/in-scene.tsx';
import { useXrayView } from '../frame/view-switch.tsx';
import '../frame/texts.ts';
import { BundleView } from './bundle-view.tsx';
import { callLogOf, CRI_METHODS } from './call-log.ts';
import { Containers } from './containers.tsx';
import { DaemonRestarts } from './daemon-restarts.tsx';
import { type CallSnapshot, callSnapshotAt } from './call-snapshot.ts';
import { type RuntimeChain, runtimeChainsOf } from './runtime-chains.ts';
import css from './runtimes.module.css';
import { lastCallMidpoint } from './call-midpoint.ts';

const VIEWS = ['chains', 'bundle', 'details'] as const;
const LATEST = 'latest';

/** The same call on the way from each node's kubelet to its container: one column a node, at the playhead. */
export function Runtimes() {
  const t = useText();
  const session = useSession();
  const roster = useSessionState((state) => state.roster);
  const roads = useMemo(() => runtimeChainsOf(roster), [roster]);
  const [chosen, setChosen] = useState<string>(LATEST);
  const isPresenting = useIsPresenting();
  const view = useXrayView(VIEWS);
  const read = useCallback(
    (trace: Parameters<typeof callSnapshotAt>[0], us: number): CallSnapshot =>
      callSnapshotAt(trace, roads, us),
    [roads],
  );
  const picture = useThrottledAtPlayhead(read);
  const choose = (next: string) => {
    setChosen(next);
    const atUs =
      next === LATEST ? null : lastCallMidpoint(callLogOf(session.trace).calls, session.trace, roads, next);
    if (atUs === null) return;
    session.playhead.pause();
    session.playhead.seek(atUs);
  };
  const options = [
    { id: LATEST, label: t('xray.roads.latest') },
    ...CRI_METHODS.map((id) => ({ id: id as string, label: id })),
  ];
  return (
    <XrayFrame id="runtimes" label={t('xray.roads.title')}>
      <header className={css.head}>
        <ToMap />
        {!isPresenting && (
          <>
            <h2 className="type-xray">{t('xray.roads.title')}</h2>
            {view === 'chains' && (
              <span className={css.hint}>{t('xray.roads.hint', { n: roads.length })}</span>
            )}
          </>
        )}
        <div className={css.bar} data-inline={isPresenting}>
          <SegmentedControl
            small
            label={t('xray.frame.views')}
            value={view}
            onChange={(next) => setInside(session, { view: next })}
            options={VIEWS.map((id) => ({
              id,
              label: t(id === 'details' ? 'xray.frame.details' : `xray.bundle.view.${id}`),
            }))}
          />
          {view === 'chains' && (
            <SegmentedControl
              small
              label={t('xray.roads.call')}
              value={chosen}
              onChange={choose}
              options={options}
            />
          )}
        </div>
      </header>
      <XrayBody>
        {view === 'bundle' ? (
          <BundleView chains={roads} />
        ) : (
          <InScene
            pictures={view === 'chains' && picture.method !== '' ? [showForm('runtimes', 'nodes')] : []}
          >
            <Grid roads={roads} picture={picture} />
          </InScene>
        )}
      </XrayBody>
    </XrayFrame>
  );
}

interface GridProps {
  readonly roads: readonly RuntimeChain[];
  readonly picture: CallSnapshot;
}

function Grid({ roads, picture }: GridProps) {
  const columns = { '--columns': roads.length } as CSSProperties;
  return (
    <div className={css.sheet} style={columns} data-verdicts={picture.deed !== null}>
      <div className={css.roads}>
        {roads.map(({ node, stations }) => (
          <h3 key={node} className={css.title}>
            {node}
            <small>{stations.map(({ name }) => name).join(' → ')}</small>
          </h3>
        ))}
      </div>
      <Containers roads={roads} picture={picture} />
      <DaemonRestarts roads={roads} picture={picture} />
    </div>
  );
}

function ToMap() {
  const t = useText();
  const session = useSession();
  return (
    <Button icon={ChevronLeft} look="fill" onClick={() => closeOnCanvas(session, 'inside')}>
      {t('xray.map')}
    </Button>
  );
}
