/** A ServiceMonitor's way to its targets. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { useText } from '../../../kit/i18n.ts';
import { useSession, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { Notice, Updating } from '../../../widgets/server-query/query-panel.tsx';
import { SubjectPicker } from '../../../widgets/stages/stages.tsx';
import { useInsideStep } from '../../../xray/frame/picture.tsx';
import { XrayControls } from '../../../xray/frame/view-switch.tsx';
import { selectorChainsAt } from '../panel/monitors/selector-chains.ts';
import { useMetrics } from '../panel/use-metrics.ts';
import { monitorProgressOf } from './monitor-model.ts';
import { MonitorPicture } from './monitor-picture.tsx';

export function MonitorView({ about }: { readonly about: string }) {
  const t = useText();
  const session = useSession();
  const heldUs = useInsideStep()?.standUs;
  const { now: answer, isOutdated } = useMetrics([], 0, 1, heldUs);
  const chains = useThrottledAtPlayhead((trace, us) => selectorChainsAt(trace, heldUs ?? us));
  const stored = useThrottledAtPlayhead((trace, us) => trace.objectsAt(heldUs ?? us, 'secrets/'));
  const progress = monitorProgressOf(
    chains,
    stored.map(({ object }) => object as KubeObject),
    answer,
    about,
  );
  return (
    <>
      <Updating isOutdated={isOutdated} />
      <XrayControls>
        <SubjectPicker
          label="ServiceMonitor"
          value={progress?.chain.monitor ?? ''}
          options={chains.map(({ monitor }) => monitor)}
          onChange={(xrayAbout) => session.set({ xrayAbout })}
        />
      </XrayControls>
      {progress === undefined ? (
        <Notice>{about === '' ? t('monitors.none') : t('prometheus.monitor.missing', { about })}</Notice>
      ) : (
        <MonitorPicture progress={progress} isStopped={answer === null && !isOutdated} />
      )}
    </>
  );
}
