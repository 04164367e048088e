import { type ReactNode, useCallback, useState } from 'react';
import { useText } from '../../kit/i18n.ts';
import { showForm } from '../../narration/direction.ts';
import { useThrottledAtPlayhead } from '../../session/hooks.ts';
import { parseAbout } from '../../trace/api-requests/about.ts';
import { CONTROLLER_KINDS, formOfReconciled, objectKeyOf } from '../../trace/reconciles/controller-kinds.ts';
import { matchingRuns, pickRun } from '../../trace/reconciles/pick-run.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { InScene } from '../frame/in-scene.tsx';
import { useXrayView, XrayControls, XrayViewSwitch } from '../frame/view-switch.tsx';
import { GenericXray } from '../generic/generic-xray.tsx';
import { isOwnKey } from '../own-objects.ts';
import { Picker } from '../stages/picker.tsx';
import './texts.ts';

const VIEWS = ['compare', 'details'] as const;

/** kube-controller-manager from inside: the form of the object that it reconciled last. */
export function ControllersXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const view = useXrayView(VIEWS);
  return (
    <>
      <XrayViewSwitch
        views={VIEWS}
        labelOf={(id) => t(id === 'details' ? 'xray.frame.details' : 'xray.loop.view')}
      />
      {view === 'details' ? <GenericXray part={part} /> : <LatestReconcile />}
    </>
  );
}

function LatestReconcile(): ReactNode {
  const t = useText();
  const [controller, setController] = useState('');
  const key = useThrottledAtPlayhead(
    useCallback(
      (trace: TraceWindow, us: number) => {
        const about = parseAbout(`controller:${controller}`);
        const runs = matchingRuns(trace, about, us);
        const own = runs.filter(
          (one) => CONTROLLER_KINDS.has(one.controller) && isOwnKey(trace, objectKeyOf(one)),
        );
        const run = pickRun(own.length > 0 ? own : runs, about);
        return run ? objectKeyOf(run) : '';
      },
      [controller],
    ),
  );
  const form = formOfReconciled(key);
  const controllers = [...CONTROLLER_KINDS].map(([value, { title }]) => ({ value, label: title }));
  return (
    <>
      <XrayControls>
        <Picker
          label={t('xray.loop.pickController')}
          value={controller}
          options={[{ value: '', label: t('xray.loop.anyController') }, ...controllers]}
          onChange={setController}
        />
      </XrayControls>
      <InScene pictures={form ? [showForm(form, key)] : []}>
        <p>{t(controller === '' ? 'xray.loop.none' : 'xray.loop.noMatch')}</p>
      </InScene>
    </>
  );
}
