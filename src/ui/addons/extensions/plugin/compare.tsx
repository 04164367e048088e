/** The same Pods, placed without and with the plugin. */
import { useCallback, useState } from 'react';
import type {
  ComparedPod,
  Comparison,
  ComparisonQuery,
} from '../../../../protocol/addons/scheduler-plugins.ts';
import { nameFor } from '../../../../protocol/cluster-id.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import {
  useAtPlayhead,
  useSession,
  useSessionState,
  useThrottledAtPlayhead,
} from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import type { QueryAdapter } from '../../../widgets/server-query/query-runner.ts';
import { useServerQuery } from '../../../widgets/server-query/use-server-query.ts';
import { rowsOf, type Side, sideOf } from './comparison.ts';
import css from './results.module.css';
import { schedulerAt } from './shown-decision.ts';

const ADAPTER: QueryAdapter<ComparisonQuery, Comparison> = {
  commandOf: (question) => ({ kind: 'compare-plugin', question }),
  answerIn: (update) => (update.kind === 'plugin-comparison' ? update.answer : undefined),
};

/** Long enough for a write to reach the scheduler. */
const SETTLE_IN_US = 50_000;
const APPS_NAMED_MAX = 4;
const VISIBLE_SHARE_MIN = 0.02;

/** The comparison is computed again only after a write that can change it. */
function lastChangeUs({ objectWrites }: TraceWindow, us: number): number {
  const write = objectWrites.findLast(
    ({ key, atUs }) => atUs + SETTLE_IN_US <= us && /^(pods|nodes|configmaps)\//.test(key),
  );
  return write === undefined ? us : write.atUs + SETTLE_IN_US;
}

interface SideProps {
  readonly comparison: Comparison;
  readonly side: Side;
  readonly colourOf: (pod: ComparedPod) => string;
}

function Tracks({ comparison, side, colourOf }: SideProps) {
  const t = useText();
  const rows = rowsOf(comparison);
  const largest = Math.max(1, ...rows.map(({ milliCpu }) => milliCpu));
  // Pods whose requests are too small to see are equal tiles, and narrower ones beside Pods that are to scale.
  const isToScale = ({ milliCpu }: ComparedPod) => milliCpu >= largest * VISIBLE_SHARE_MIN;
  const tileWidth = comparison.pods.some(isToScale) ? 9 : 16;
  const block = (pod: ComparedPod, i: number, whole: number) => (
    <i
      key={i}
      style={{
        flexBasis: isToScale(pod) ? `${(100 * pod.milliCpu) / whole}%` : tileWidth,
        color: colourOf(pod),
      }}
    />
  );
  const label = (name: string, count: number) => t('plugin.compare.track', { name, count });
  return (
    <div className={css.tracks} data-dense={rows.length > 4}>
      {rows.map(({ name, milliCpu, fixedMilliCpu }) => (
        <div key={name} role="img" aria-label={label(name, side.podsOn(name).length)}>
          <span>{name}</span>
          <div className={css.track} style={{ width: `${(100 * milliCpu) / largest}%` }}>
            {fixedMilliCpu > 0 && <i style={{ flexBasis: `${(100 * fixedMilliCpu) / milliCpu}%` }} />}
            {side.podsOn(name).map((pod, i) => block(pod, i, milliCpu))}
          </div>
        </div>
      ))}
      {side.pending > 0 && (
        <div role="img" aria-label={label('Pending', side.pending)}>
          <span>Pending</span>
          <div className={css.pending}>{side.podsOn('').map((pod, i) => block(pod, i, largest))}</div>
        </div>
      )}
    </div>
  );
}

function Outcome(props: SideProps) {
  const t = useText();
  const { nodesUsed, pending, mostOnOneNode } = props.side;
  return (
    <>
      <div className={css.figures}>
        <p>
          <b>{nodesUsed}</b> {t('plugin.compare.used', { count: nodesUsed })}
        </p>
        <p>
          <b data-pending={pending > 0}>{pending}</b> Pending
        </p>
        <p>
          <b>{mostOnOneNode}</b> {t('plugin.compare.lost', { count: mostOnOneNode })}
        </p>
      </div>
      <Tracks {...props} />
    </>
  );
}

export function Compare({ plugin }: { readonly plugin: string }) {
  const t = useText();
  const [wantsSample, setWantsSample] = useState(false);
  const cluster = useSessionState((state) => state.cluster);
  const scheduler = nameFor(
    cluster,
    useAtPlayhead((trace, us) => schedulerAt(trace, us)?.[0] ?? ''),
  );
  const question = { scheduler, plugin, wantsSample };
  // Stepping through a decision goes back in time, and the comparison should stay as it was.
  const { playhead } = useSession();
  const heldUs = useSessionState(({ canvas }) => (canvas.kind === 'decision' ? playhead.playedToUs : 0));
  const atUs = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => lastChangeUs(trace, Math.max(us, heldUs)), [heldUs]),
  );
  const { now } = useServerQuery(ADAPTER, plugin, question, atUs);
  const colours = useAppColours();
  if (!now)
    return <p className={css.note}>{t(now === null ? 'plugin.compare.absent' : 'plugin.compare.working')}</p>;
  const { pods, nodes, isSample, ownPods, withPlugin, withoutPlugin } = now;
  const apps = [...new Map(pods.map((pod) => [pod.app.id, pod])).values()];
  const colourOf = ({ app }: ComparedPod) =>
    isSample ? `var(--app-${apps.findIndex((one) => one.app.id === app.id) + 1})` : colours(app);
  const shown = rowsOf(now).length;
  return (
    <section className={css.compare} aria-label={t('plugin.compare')}>
      <header>
        <b>{t('plugin.compare')}</b>
        {t(isSample ? 'plugin.compare.sample' : 'plugin.compare.own', { count: pods.length })}
        {apps.slice(0, APPS_NAMED_MAX).map((pod) => (
          <code key={pod.app.id} style={{ color: colourOf(pod) }}>
            {pod.app.name}
          </code>
        ))}
        {ownPods > 0 && (
          <Button size="small" look="quiet" onClick={() => setWantsSample(!isSample)}>
            {t(isSample ? 'plugin.compare.useOwn' : 'plugin.compare.useSample')}
          </Button>
        )}
      </header>
      <div>
        <h3>{t('plugin.compare.without')}</h3>
        <Outcome comparison={now} side={sideOf(now, withoutPlugin)} colourOf={colourOf} />
      </div>
      <div>
        <h3 className={css.own}>{t('plugin.compare.with')}</h3>
        {'message' in withPlugin ? (
          <p className={css.error}>{withPlugin.message || t('plugin.compare.slow')}</p>
        ) : (
          <Outcome comparison={now} side={sideOf(now, withPlugin)} colourOf={colourOf} />
        )}
      </div>
      {shown < nodes.length && (
        <footer>{t('plugin.compare.someNodes', { shown, count: nodes.length })}</footer>
      )}
      {!isSample && pods.length < ownPods && (
        <footer>{t('plugin.compare.somePods', { count: ownPods })}</footer>
      )}
    </section>
  );
}
