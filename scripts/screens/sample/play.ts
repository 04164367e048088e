/** Runs a course's command in a new cluster, after its setup. */
import type { NoteEvent } from '../../../src/protocol/trace.ts';
import {
  openStoryHarness,
  type StoryHarness,
} from '../../../src/ui/narration/story/testing/story-harness.ts';
import { CASE_SEED, perform } from '../../../src/ui/scene/testing/cases.ts';
import { commandsIn, runningPrompt, type TerminalCommand } from '../../../src/ui/trace/terminal-commands.ts';
import { type CourseCommand, type Line, lineCreating } from './course.ts';

export interface Played extends StoryHarness {
  readonly action: NoteEvent;
  /** The setup, and then the command. */
  readonly typed: readonly TerminalCommand[];
}

const SECOND_IN_US = 1_000_000;
/** Deleting a Pod can take its whole grace period of 30 s. */
const LINE_MAX_IN_US = 35 * SECOND_IN_US;
const PAUSE_IN_US = 2 * SECOND_IN_US;
/** Pods start, and metrics-server scrapes them. */
const SETTLE_IN_US = 15 * SECOND_IN_US;
/** A missing Service may be created from a Deployment, which is missing too. */
const ATTEMPTS_MAX = 3;

const GENERATED_POD_NAME = /\b([a-z][a-z\d-]*)-[a-z\d]{8,10}-[a-z\d]{5}\b/g;

/** Replaces the names of the author's nodes and generated Pods by ours, as a reader would. */
function withOwnNames(text: string, { trace }: StoryHarness): string {
  const pods = trace.objectsAt(trace.frontierUs, 'pods/').map(({ key }) => key.split('/')[2] ?? '');
  return text
    .replaceAll(/(?<=[ /])(?:(?:k8s-)?node([1-3])|k8s-master|mynode)(?= |$)/g, (_, n = '3') => `node-${n}`)
    .replaceAll(GENERATED_POD_NAME, (name, owner: string) => {
      const index = pods.findIndex((pod) => pod.replace(GENERATED_POD_NAME, '$1') === owner && pod !== owner);
      return index < 0 || !/\d/.test(name.slice(owner.length)) ? name : pods.splice(index, 1).join('');
    });
}

function play(setup: readonly Line[], command: Line, preset: string): Played {
  const harness = openStoryHarness(CASE_SEED, preset);
  const { trace, act, runTo } = harness;
  for (const { text, files } of setup) {
    const untilUs = trace.frontierUs + LINE_MAX_IN_US;
    act({ kind: 'kubectl', session: 't1', line: withOwnNames(text, harness), files: files() });
    do runTo(trace.frontierUs + PAUSE_IN_US);
    while (runningPrompt(trace, 't1', trace.frontierUs) && trace.frontierUs < untilUs);
    act({ kind: 'interrupt', session: 't1' });
  }
  runTo(trace.frontierUs + (setup.length > 0 ? SETTLE_IN_US : 1));
  const action = perform(harness, withOwnNames(command.text, harness), command.files());
  return { ...harness, action, typed: commandsIn(trace.logsOf('t1', trace.frontierUs)) };
}

/** A chapter often builds on the objects of an earlier one. If a line misses any, the run starts again with them. */
export function playCommand(command: CourseCommand, preset: string): Played {
  let { setup } = command;
  for (let attempt = 1; ; attempt += 1) {
    const played = play(setup, command, preset);
    const missing = played.typed
      .flatMap(({ output }) => output)
      .flatMap(({ text }) => [...text.matchAll(/([a-z]+)[\w.]* "([\w.-]+)" not found/g)])
      .flatMap(([, resource = '', name = '']) => lineCreating(command, resource, name) ?? []);
    const added = new Map(missing.map((line) => [line.text, line]));
    for (const { text } of [...setup, command]) added.delete(text);
    if (added.size === 0 || attempt === ATTEMPTS_MAX) return played;
    setup = [...added.values(), ...setup];
  }
}
