/** Test helper: finds false or incomplete captions in a story. */
import { isReady } from '../../../../kube/api/ready-condition.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { translatorFor } from '../../../kit/i18n.ts';
import type { StoryStep } from '../../story-step.ts';
import { objectName } from '../../captions/caption-names.ts';
import { storyOf } from '../../story.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { numberAt } from '../../fields.ts';
import { actionFromLine, openStoryHarness } from './story-harness.ts';
import { FILES } from './random-commands.ts';

type Claim = (trace: TraceWindow, storyStep: StoryStep) => boolean;

/** The object that a sentence names, when it is said. */
function namedIn(trace: TraceWindow, { what, atUs }: StoryStep): unknown {
  return trace.objectsAt(atUs).find(({ key }) => objectName(key) === what.params?.['object'])?.object;
}

const isThere: Claim = (trace, storyStep) => namedIn(trace, storyStep) !== undefined;
const isGone: Claim = (trace, { subject, atUs }) => trace.objectAt(subject, atUs) === undefined;
const isJustWritten: Claim = (trace, { subject, atUs }) =>
  trace.objectHistory(subject).some((version) => version.atUs <= atUs && version.atUs > atUs - 50_000);

const wants: Claim = (trace, storyStep) => {
  const object = namedIn(trace, storyStep);
  const replicas = numberAt(object, 'spec', 'replicas') || numberAt(object, 'spec', 'parallelism');
  return replicas === storyStep.what.params?.['wanted'] && replicas !== storyStep.what.params['have'];
};

const hasAll: Claim = (trace, storyStep) => {
  const object = namedIn(trace, storyStep);
  const ready = numberAt(object, 'status', 'readyReplicas') || numberAt(object, 'status', 'numberReady');
  return ready === storyStep.what.params?.['n'];
};

/** What has to be so when a sentence is said, by its name. */
const CLAIMS: Readonly<Record<string, Claim>> = {
  stored: isJustWritten,
  kept: isJustWritten,
  changed: isJustWritten,
  marked: isThere,
  removed: isGone,
  'make-pod': wants,
  'drop-pod': wants,
  'replace-pod': wants,
  'collect-pod': isGone,
  'end-pod': (trace, storyStep) => isReady(namedIn(trace, storyStep) as Pod | undefined),
  'end-workload': hasAll,
  'end-replaced': hasAll,
  'end-stored': isThere,
  'end-unmoved': isThere,
  'end-gone': isGone,
  'end-deleted': isGone,
  'end-collected': isGone,
};

/** Long enough for what comes by a controller's own clock. */
const AFTERMATH_IN_US = 80_000_000;

/** The sentences of some lines that are false or have a gap, and the last one if it is no end. */
export function findStoryErrors(lines: readonly string[], seed: number): readonly string[] {
  const play = openStoryHarness(seed);
  const t = translatorFor('en');
  for (const line of lines) play.tell(actionFromLine(line, play.roster, FILES), 1);
  play.runTo(play.trace.frontierUs + AFTERMATH_IN_US);
  const storySteps = storyOf(play.trace, 1);
  return storySteps.flatMap((storyStep, i) => {
    const sentence = `${t.say(storyStep.what)} ${t.say(storyStep.why)}`;
    const place = `at ${(storyStep.atUs / 1_000_000).toFixed(1)} s: ${sentence}`;
    const claim = CLAIMS[storyStep.what.code.split('.')[2] ?? ''];
    if (/^ | [ .,]|[{}]|captions\./.test(sentence)) return [`a gap ${place}`];
    const isVague = /\.wait-(long|answer|deleting)\./.test(storyStep.what.code);
    if (isVague && play.read(storyStep).startsWith(sentence)) return [`no reason ${place}`];
    if (claim?.(play.trace, storyStep) === false) return [`false ${place}`];
    return i === storySteps.length - 1 && storyStep.ending === undefined ? [`no end ${place}`] : [];
  });
}
