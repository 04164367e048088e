import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import { showForm } from '../../narration/direction.ts';
import type { FormName } from '../../scene/stage/forms/catalog.ts';
import { useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import { InScene } from '../frame/in-scene.tsx';
import { usePictureOrDetails, XrayControls, XrayViewSwitch } from '../frame/view-switch.tsx';
import { useIsGuided } from '../frame/frame.tsx';
import { useInsideStep } from '../frame/use-inside-step.ts';
import { MoreDetails } from '../stages/more-details.tsx';
import { parseAbout } from '../../trace/api-requests/about.ts';
import { nameOfKey } from '../stages/names.ts';
import { Picker, useChoice } from '../stages/picker.tsx';
import { roundPlayhead } from '../time-format.ts';
import { CONTROLLER_KINDS, controllerTitle } from './controller-kinds.ts';
import { Loop } from './loop.tsx';
import { isReconciling, loopModelOf } from './loop-model.ts';
import { matchingRuns, pickRun } from './pick-run.ts';
import { type Run, runsOf } from './runs.ts';
import './texts.ts';

const VIEWS = ['compare', 'details'] as const;
const RUNS_LISTED = 12;
const LOOP_SUBJECT = /^(?:informer-cache|work-queue|echo)$/;

/** The form that shows what a controller keeps in step, by the resource that it reconciles. */
const FORMS: ReadonlyMap<string, FormName> = new Map([
  ['deployments.apps', 'owners'],
  ['replicasets.apps', 'selector'],
  ['statefulsets.apps', 'ordinals'],
  ['jobs.batch', 'jobs'],
  ['cronjobs.batch', 'jobs'],
  ['services', 'endpoints'],
  ['horizontalpodautoscalers.autoscaling', 'autoscaler'],
  ['persistentvolumeclaims', 'storage'],
]);

/** kube-controller-manager from inside: one controller's reconcile loop. */
export function ControllersXray({ part }: { readonly part: string }): ReactNode {
  const t = useText();
  const view = usePictureOrDetails(VIEWS, 'loop', (subject) => !LOOP_SUBJECT.test(subject));
  return (
    <>
      <XrayViewSwitch
        views={VIEWS}
        shown={view}
        labelOf={(id) => t(id === 'details' ? 'xray.frame.details' : 'xray.loop.view')}
      />
      <LoopView isDetails={view === 'details'} />
      {view === 'details' && <MoreDetails part={part} />}
    </>
  );
}

function runLabel({ startUs, key, requests }: Run, us: number): string {
  const first = requests.find(({ verb, atUs }) => verb !== 'GET' && atUs <= us);
  const write = first === undefined ? '' : `: ${first.verb} ${resourceOf(first.label)}`;
  return `${(startUs / 1_000_000).toFixed(3)} s ${nameOfKey(key)}${write}`;
}

function LoopView({ isDetails }: { readonly isDetails: boolean }): ReactNode {
  const t = useText();
  const aboutText = useSessionState((state) => state.xrayAbout);
  const isGuided = useIsGuided();
  const roster = useSessionState((state) => state.roster);
  const [controller, pickController] = useChoice(aboutText);
  const [chosen, choose] = useChoice(`${aboutText} ${controller}`);
  const parts = roster.filter(({ kind }) => kind === 'kube-controller-manager').map(({ id }) => id);
  const about = parseAbout(controller === '' ? aboutText : `controller:${controller}`);
  // A lesson's motion shows the reconcile as it is at the step's hold.
  const heldUs = useInsideStep()?.standUs;
  const { model, names, options, isRunning, nowUs } = useThrottledAtPlayhead((trace, playheadUs) => {
    const us = heldUs ?? playheadUs;
    const runs = matchingRuns(trace, about, us);
    const picked = runs.find(({ id }) => String(id) === chosen);
    const run = picked ?? pickRun(runs, about);
    const listed = new Set([...(picked ? [picked] : []), ...runs.slice(-RUNS_LISTED)]);
    const acted = runsOf(trace).flatMap((one) => (one.startUs <= us ? [one.controller] : []));
    return {
      model: run === undefined ? null : loopModelOf(trace, run, us),
      names: [...new Set([...CONTROLLER_KINDS.keys(), ...acted])],
      options: [...listed].reverse().map((one) => ({ value: String(one.id), label: runLabel(one, us) })),
      isRunning: isReconciling(trace, parts, us),
      nowUs: roundPlayhead(us, 100_000),
    };
  });
  const isFiltered = aboutText + controller !== '';
  const notice = t(isRunning ? (isFiltered ? 'xray.loop.noMatch' : 'xray.loop.none') : 'xray.stopped');
  const form = isDetails ? undefined : FORMS.get(model?.objectKey.split('/')[0] ?? '');
  const controllers = names.map((name) => ({ value: name, label: controllerTitle(name) }));
  return (
    <>
      <XrayControls>
        <Picker
          label={t('xray.loop.pickController')}
          value={controller}
          options={[{ value: '', label: t('xray.loop.anyController') }, ...controllers]}
          onChange={pickController}
        />
        {!isGuided && (
          <Picker
            label={t('xray.loop.pickRun')}
            value={chosen}
            options={[{ value: '', label: t('xray.loop.latestRun') }, ...options]}
            onChange={choose}
          />
        )}
      </XrayControls>
      <InScene pictures={form ? [showForm(form, model?.objectKey ?? '')] : []}>
        <Loop {...{ model, isRunning, notice }} us={nowUs} />
      </InScene>
    </>
  );
}
