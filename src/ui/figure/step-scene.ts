/** What the scene draws for a story step, without a page. */
import type { RosterEntry } from '../../protocol/update.ts';
import { topologyOf } from '../cluster-model/components/topology.ts';
import { type StepCards, type StoryFrame, storyReader } from '../cluster-model/steps/story-frame.ts';
import type { Frame } from '../diagram/frame.ts';
import type { Size } from '../diagram/geometry.ts';
import type { Translate } from '../kit/i18n.ts';
import { asLessonStep, type StoryStep } from '../narration/story-step.ts';
import { arrangementOf } from '../pictures/cluster/layout/cluster-places.ts';
import { clusterReader } from '../pictures/cluster/pose/cluster-reader.ts';
import { DEFAULT_VIEWING, type Viewing } from '../pictures/cluster/pose/moment.ts';
import { stagedStep } from '../story/lesson-close-ups.ts';
import type { StageStep } from '../story/stage-step.ts';
import { type DrawnCluster, drawCluster } from './drawn-cluster.ts';
import type { HeadlessRun } from './headless-run.ts';

export type TracedRun = Pick<HeadlessRun, 'trace' | 'roster'>;

export interface StepScene {
  /** Set if the step has poses of its own. Any other is drawn as the whole cluster, or as a form in its place. */
  readonly staged: StageStep | undefined;
  readonly clusterAt: (us: number, area: Size) => DrawnCluster;
  /** The cluster as the previous step left it. */
  readonly frameBefore: (area: Size) => Frame;
  readonly storyAt: (us: number) => StoryFrame | undefined;
}

/** About what a lesson's evidence leaves of a wide canvas. */
const BESIDE_EVIDENCE = 0.52;

/** The card of a user's controller stays while it is down. */
function rosterAt({ trace, roster }: TracedRun, steps: readonly StoryStep[]): readonly RosterEntry[] {
  const controllers = steps
    .flatMap(({ standUs }) => trace.dynamicComponents.presentAt(standUs))
    .filter(({ kind }) => kind === 'js-controller');
  return [...roster, ...new Map(controllers.map((entry) => [entry.id, entry])).values()];
}

export function stepSceneOf(
  run: TracedRun,
  steps: readonly StoryStep[],
  step: StoryStep,
  t: Translate,
): StepScene {
  const { trace } = run;
  const topology = topologyOf(rosterAt(run, steps.slice(0, steps.indexOf(step) + 1)), []);
  const [read, poseAt] = [storyReader({ trace, topology }), clusterReader(trace, topology, t)];
  const viewing: Viewing = {
    ...DEFAULT_VIEWING,
    isLive: false,
    systemPods: step.kind === 'lesson' ? 'always' : 'folded',
  };
  function draw(focus: StepCards | undefined, us: number, area: Size): DrawnCluster {
    const isBeside = asLessonStep(focus?.step)?.hasEvidence && arrangementOf(area) !== 'stacked';
    const canvas = { ...area, width: area.width * (isBeside ? BESIDE_EVIDENCE : 1) };
    return drawCluster(poseAt(us, viewing, focus), topology, canvas, focus);
  }
  const { current, previous } = read(steps, step.standUs) ?? {};
  return {
    staged: stagedStep(trace, t, current, previous?.step),
    clusterAt: (us, area) => draw(current, us, area),
    frameBefore: (area) => draw(previous, step.atUs, area).frame,
    storyAt: (us) => read(steps, us),
  };
}
