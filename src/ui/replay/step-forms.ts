/** Gives a replay's step a form or the time strip, where that shows its point better than a motion. */
import { controllerOf } from '../../kube/api/owner-references.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import type { Translate } from '../kit/i18n.ts';
import { type Direction, showForm, showTimeStrip } from '../narration/direction.ts';
import type { StoryStep } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { partFaultOn } from '../cluster-model/components/part-fault.ts';
import { timeStripOf } from '../cluster-model/history/read-strip.ts';
import { Snapshot } from '../cluster-model/objects/snapshot.ts';
import type { StageStep } from '../story/stage-step.ts';

interface Ending {
  readonly action: NoteEvent;
  readonly step: StoryStep;
  readonly cluster: Snapshot;
  readonly t: Translate;
}

const FORM_IN_SECONDS = 3;
/** By then, the clients of a lost API server have moved to another. */
const RECONNECT_IN_US = 1_500_000;
const REPLICA_FORMS = {
  'kube-apiserver': 'balancer',
  'kube-scheduler': 'leader',
  'kube-controller-manager': 'leader',
} as const;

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
  if (waits) return showTimeStrip(key, subject);
  return spec.containers.length + (spec.initContainers?.length ?? 0) > 1
    ? showForm('pod', subject)
    : undefined;
}

/** The fault has hit one of several replicas. */
function replicaPicture({ action: { code, atUs }, cluster: { trace } }: Ending): Direction | undefined {
  const hit = Object.entries(REPLICA_FORMS).find(([kind]) => {
    const parts = trace.parts().filter((part) => part.startsWith(`${kind}/`));
    const isHit = (part: string) => partFaultOn(trace, atUs, part) && !partFaultOn(trace, atUs - 1, part);
    return parts.length > 1 && parts.some(isHit);
  });
  return code === 'root.fault' && hit ? showForm(hit[1], hit[0]) : undefined;
}

/** Without its poses, the step is drawn from its subjects. A time strip plays all the time since `previous`. */
function redrawn(step: StoryStep, direction: Partial<Direction>, previous: StoryStep | undefined): StoryStep {
  const { pose: _pose, poseBefore: _poseBefore, opening: _opening, ...rest } = step as StageStep;
  const atUs = Math.min(step.atUs, (previous?.standUs ?? step.atUs) + 1);
  const standUs = step.standUs + (direction.form?.name === 'balancer' ? RECONNECT_IN_US : 0);
  return { ...rest, ...direction, atUs, standUs, motionInSeconds: FORM_IN_SECONDS };
}

export function withForms(
  trace: TraceWindow,
  action: NoteEvent,
  steps: readonly StoryStep[],
  t: Translate,
): readonly StoryStep[] {
  return steps.map((step, i) => {
    if (step.form ?? step.timeStrip) return redrawn(step, { form: step.form }, steps[i - 1]);
    // A stuck rollout has its own picture.
    if (step.ending === undefined || step.subjects || step.what.code.startsWith('stage.rollout.'))
      return step;
    const ending = { action, step, t, cluster: new Snapshot(trace, step.standUs, [], new Set()) };
    const direction = podPicture(ending) ?? replicaPicture(ending);
    return direction ? redrawn(step, direction, steps[i - 1]) : step;
  });
}
