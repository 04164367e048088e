/** Gives a replay's step a form or the time strip, where that shows its point better than a motion. */
import { controllerOf } from '../../kube/api/owner-references.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { citedText } from '../../protocol/cited-text.ts';
import type { Translate } from '../kit/i18n.ts';
import { type Direction, showForm, showTimeStrip } from '../narration/direction.ts';
import type { ReplayStep } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { timeStripOf } from '../cluster-model/history/read-strip.ts';
import { Snapshot } from '../cluster-model/objects/snapshot.ts';
import type { StageStep } from '../story/stage-step.ts';

interface Ending {
  readonly step: ReplayStep;
  readonly cluster: Snapshot;
  readonly t: Translate;
}

const FORM_IN_SECONDS = 3;

/** A container that has never run has no history to show. */
const hasRun = ({ status }: Pod): boolean =>
  [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].some(
    ({ state, lastState }) => state?.terminated ?? lastState?.terminated,
  );

function podPicture({ step: { subject, what }, cluster, t }: Ending): Direction | undefined {
  // The restart count is on the record.
  if (what.code === 'stage.restart.what') return undefined;
  const pod = subject.startsWith('pods/') ? cluster.index.get<Pod>(subject) : undefined;
  if (!pod?.spec.nodeName) return undefined;
  const { spec, status, metadata } = pod;
  const reasons = (status?.containerStatuses ?? []).map(({ state }) => state?.terminated?.reason);
  if (reasons.includes('OOMKilled'))
    return showForm('memory', `nodes/${spec.nodeName}`, { subjects: [subject] });
  const owner = controllerOf(pod);
  const key = owner?.kind === 'Job' ? `jobs.batch/${metadata.namespace}/${owner.name}` : subject;
  const waits = timeStripOf({ trace: cluster.trace, us: cluster.us, t }, key)?.lanes.some(({ spans }) =>
    spans.some(({ kind }) => kind === 'wait'),
  );
  if (waits && hasRun(pod)) return showTimeStrip(key, subject);
  return spec.containers.length + (spec.initContainers?.length ?? 0) > 1
    ? showForm('pod', subject)
    : undefined;
}

/** Without its poses, the step is drawn from its subjects. A time strip plays all the time since `previous`. */
function redrawn(
  step: ReplayStep,
  direction: Partial<Direction>,
  previous: ReplayStep | undefined,
): ReplayStep {
  const { pose: _pose, poseBefore: _poseBefore, opening: _opening, ...rest } = step as StageStep<ReplayStep>;
  const atUs = Math.min(step.atUs, (previous?.standUs ?? step.atUs) + 1);
  return { ...rest, ...direction, atUs, motionInSeconds: FORM_IN_SECONDS };
}

export function withForms(
  trace: TraceWindow,
  steps: readonly ReplayStep[],
  t: Translate,
): readonly ReplayStep[] {
  return steps.map((step, i) => {
    if (step.form ?? step.timeStrip) return redrawn(step, { form: step.form }, steps[i - 1]);
    const leadsToLoop = steps[i + 1]?.what.code === 'stage.loop.what';
    // A stuck rollout has its own picture.
    if (
      (step.ending === undefined && !leadsToLoop) ||
      step.subjects ||
      step.what.code.startsWith('stage.rollout.')
    )
      return step;
    const ending = { step, t, cluster: new Snapshot(trace, step.standUs, [], new Set()) };
    const direction = podPicture(ending);
    // The loop's own step has the time strip.
    if (direction === undefined || (leadsToLoop && direction.form?.name !== 'memory')) return step;
    // The Pod form has neither a kubelet nor its report.
    const isInside = direction.form?.name === 'pod' && step.why.code === 'stage.ready.why';
    const why = isInside ? citedText('stage.ready.shared.why') : step.why;
    return redrawn({ ...step, why }, direction, steps[i - 1]);
  });
}
