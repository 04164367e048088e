/**
 * The work from a click on Replay to its first frame, without a page. The click comes as soon as the command has
 * answered. The goal is 0.3 s, and 1 s with the simulation that looks ahead.
 */
import { DEFAULT_WORLD } from '../src/protocol/default-world.ts';
import type { NoteEvent } from '../src/protocol/trace.ts';
import { translatorFor } from '../src/ui/kit/i18n.ts';
import type { StoryStep } from '../src/ui/narration/story-step.ts';
import { openStoryHarness, type StoryHarness } from '../src/ui/narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../src/ui/pictures/cluster/layout/form-places.ts';
import { replayFrameOf } from '../src/ui/pictures/replay/layout.ts';
import { motionFrames } from '../src/ui/pictures/replay/motion-frames.ts';
import { actionStory } from '../src/ui/replay/action-story.ts';
import { storyEndOf } from '../src/ui/replay/story-end.ts';
import { isDrawnStep, isStageStep } from '../src/ui/story/stage-step.ts';
import { runningPrompt } from '../src/ui/trace/terminal-commands.ts';
import { medianOf } from './statistics.ts';

const ROUNDS = 3;
const AREA = { width: 1280, height: 514 };
const SECOND_IN_US = 1_000_000;
/** As in `ui/session/look-ahead.ts`, the spans double up to this. */
const SPAN_MAX_IN_US = 10 * SECOND_IN_US;
const APPS = ['web', 'cart', 'search', 'mail'];

const CASES: Readonly<Record<string, (replicas: number) => string>> = {
  read: () => 'kubectl get pods',
  stream: () => 'kubectl logs deployment/web',
  deployment: (replicas) => `kubectl create deployment shop --image=nginx:1.27 --replicas=${replicas}`,
  cronjob: () => `kubectl create cronjob report --image=busybox:1.36 --schedule='* * * * *' -- date`,
  'failing-probe': (replicas) => `kubectl apply -f - <<EOF
{apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {replicas: ${replicas}, selector: {matchLabels: {app: shop}},
  template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: nginx, image: "nginx:1.27",
  livenessProbe: {httpGet: {path: /healthz, port: 80}}}]}}}}
EOF`,
};

function cpuInMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function layOut(step: StoryStep | undefined): unknown {
  if (isStageStep(step)) return motionFrames(step, (pose) => replayFrameOf(pose, AREA))(0);
  if (isDrawnStep(step)) return drawingFrameOf(step.draw, AREA);
  throw new Error('The first step has no picture of its own.');
}

/** Runs the line at `startUs` until it has answered. That drops the previous round and its caches. */
function type({ trace, act, runTo }: StoryHarness, line: string, startUs: number): NoteEvent {
  act({ kind: 'kubectl', session: 't1', line }, startUs);
  do runTo(trace.frontierUs + SECOND_IN_US / 10);
  while (runningPrompt(trace, 't1', trace.frontierUs));
  return trace.notes.findLast(({ code }) => code === 'root.action') as NoteEvent;
}

/** The same calls as `replayAction`, which builds the story before and after it looks ahead. */
function timeOpening({ trace, runTo }: StoryHarness, action: NoteEvent): Readonly<Record<string, number>> {
  const spent = { look_ahead_cpu_ms: 0, end_cpu_ms: 0, story_cpu_ms: 0, layout_cpu_ms: 0 };
  function timed<T>(part: keyof typeof spent, work: () => T): T {
    const beforeInMs = cpuInMs();
    const result = work();
    spent[part] += cpuInMs() - beforeInMs;
    return result;
  }
  const [fromUs, startInMs, startCpuInMs] = [trace.frontierUs, performance.now(), cpuInMs()];
  const story = () => timed('story_cpu_ms', () => actionStory(trace, action, translatorFor('en')));
  const isKnown = () => timed('end_cpu_ms', () => storyEndOf(trace, action)) <= trace.frontierUs;
  story();
  for (let spanInUs = SECOND_IN_US; !isKnown(); spanInUs = Math.min(SPAN_MAX_IN_US, spanInUs * 2))
    timed('look_ahead_cpu_ms', () => runTo(trace.frontierUs + spanInUs));
  const [first] = story();
  timed('layout_cpu_ms', () => layOut(first));
  return {
    open_ms: performance.now() - startInMs,
    open_cpu_ms: cpuInMs() - startCpuInMs,
    ...spent,
    ahead_s: (trace.frontierUs - fromUs) / SECOND_IN_US,
  };
}

export function run(): void {
  for (const replicas of [3, 30]) {
    const harness = openStoryHarness(DEFAULT_WORLD.seed, DEFAULT_WORLD.preset);
    const apps = APPS.map(
      (app) => `kubectl create deployment ${app} --image=nginx:1.27 --replicas=${replicas}`,
    );
    harness.act({ kind: 'kubectl', session: 't1', line: apps.join('; ') });
    harness.runTo(harness.trace.frontierUs + 30 * SECOND_IN_US);
    // Each round starts just before the previous one, because an action at the same instant would stay.
    let startUs = harness.trace.frontierUs;
    for (const [name, lineOf] of Object.entries(CASES)) {
      const rounds = Array.from({ length: ROUNDS }, () => {
        startUs -= 1;
        return timeOpening(harness, type(harness, lineOf(replicas), startUs));
      });
      const medians = Object.keys(rounds[0] ?? {}).map((key) => [
        key,
        Math.round(medianOf(rounds.map((round) => round[key] ?? 0))),
      ]);
      const row = { case: name, pods: APPS.length * replicas, ...Object.fromEntries(medians) };
      const firstInMs = Math.round(rounds[0]?.['open_cpu_ms'] ?? 0);
      process.stdout.write(`${JSON.stringify({ bench: 'replay', ...row, first_cpu_ms: firstInMs })}\n`);
    }
  }
}
