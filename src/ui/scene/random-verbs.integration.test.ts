/** Replays a random line of every kubectl command. Each starts from the same cluster, so `-t` can run one alone. */
import { expect, test } from 'vitest';
import { groupBy } from '../../base/collections/group-by.ts';
import { testSize } from '../../base/testing/test-size.ts';
import { COMMANDS } from '../../kube/cli/kubectl-grammar.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import { isPodReady } from '../../kube/pods/pod-status.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import { type Write, writesOf } from '../cluster-model/objects/writes.ts';
import { loadCatalog } from '../kit/catalog.ts';
import { translatorFor } from '../kit/i18n.ts';
import { diagnosisAt } from '../narration/diagnosis-at.ts';
import type { StoryStep } from '../narration/story-step.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../pictures/cluster/layout/form-places.ts';
import { actionStory } from '../replay/action-story.ts';
import { TONES } from '../shapes/basics.ts';
import { isDrawnStep, isStageStep } from '../story/stage-step.ts';
import { commandsIn, type TerminalCommand } from '../trace/terminal-commands.ts';
import { CASE_SEED, type Driver, perform } from './testing/cases.ts';
import { randomLine, VERB_FILES, VERB_SETUP, VERBS_WITH_LINES } from './testing/random-verbs.ts';
import { AREAS, storyProblems } from './testing/story-problems.ts';

await loadCatalog('zh-CN');

const SEEDS = Array.from({ length: testSize('VERB_SEEDS', 1, 6) }, (_, i) => i + 1);
/** `create` and `config` have many, and CI takes only the first ones. */
const SUBCOMMANDS_MAX = testSize('VERB_SUBCOMMANDS', 3, COMMANDS.length);
const SECOND_IN_US = 1_000_000;
/** A verdict must still hold this long after its story. */
const AFTERWARDS_IN_US = 5 * SECOND_IN_US;

const [en, zhCN] = [translatorFor('en'), translatorFor('zh-CN')];
const harness = openStoryHarness(CASE_SEED, 'standard+dns+fast-metrics');
const { trace } = harness;

const typed = (): readonly TerminalCommand[] => commandsIn(trace.logsOf('t1', trace.frontierUs));
const outputOf = ({ output }: TerminalCommand): string => output.map(({ text }) => text).join('\n');

for (const line of VERB_SETUP) {
  harness.act({ kind: 'kubectl', session: 't1', line, files: VERB_FILES });
  harness.runTo(trace.frontierUs + 2 * SECOND_IN_US);
}
harness.runTo(trace.frontierUs + 20 * SECOND_IN_US);
const [setup, startUs] = [typed(), trace.frontierUs];

/** An ephemeral container has no part in its Pod's readiness. */
const isWhollyReady = (pod: Pod): boolean =>
  isPodReady(pod) && !pod.status?.ephemeralContainerStatuses?.some(({ state }) => state?.waiting);

/** Judged from the object alone, and without the code that the verdict uses. */
function isUnhealthy(object: KubeObject): boolean {
  const { replicas = 0 } = (object['spec'] ?? {}) as { readonly replicas?: number };
  const { phase, readyReplicas = 0 } = (object['status'] ?? {}) as {
    readonly phase?: string;
    readonly readyReplicas?: number;
  };
  if (object.metadata.deletionTimestamp) return true;
  if (object.kind === 'Pod') return phase !== 'Succeeded' && !isWhollyReady(object as Pod);
  return phase === 'Pending' || readyReplicas < replicas;
}

/** What the API or the diagnosis finds wrong at an instant, by object. */
function troublesAt(us: number): ReadonlyMap<string, string> {
  const unhealthy = trace.objectsAt(us).filter(({ object }) => isUnhealthy(object as KubeObject));
  const links = (diagnosisAt(trace, us)?.chains ?? []).flatMap((chain) => chain.links);
  return new Map([
    ...unhealthy.map(({ key }) => [key, 'the API'] as const),
    ...links.map(({ subject, rule }) => [subject, `the diagnosis (${rule})`] as const),
  ]);
}

const troublesBefore = troublesAt(startUs);

interface Replayed {
  readonly action: NoteEvent;
  readonly command: TerminalCommand;
  readonly steps: readonly StoryStep[];
  /** The command's own writes, and those that follow from them. */
  readonly writes: readonly Write[];
}

/** On the page, `kubectl edit` has an editor. */
const onPage: Driver = {
  ...harness,
  act: (action) => harness.act(action.kind === 'kubectl' ? { ...action, hasEditor: true } : action),
};

function replay(line: string): Replayed {
  // An action in the past drops what the previous line did.
  harness.act({ kind: 'interrupt', session: 't1' }, startUs);
  harness.runTo(startUs + 1000);
  const action = perform(onPage, line, VERB_FILES);
  const [steps, writes] = [actionStory(trace, action, en), writesOf(trace, action, trace.frontierUs)];
  const command = typed().at(-1) as TerminalCommand;
  if (writes.length > 0) harness.runTo(trace.frontierUs + AFTERWARDS_IN_US);
  return { action, command, steps, writes };
}

/** `auth can-i` and `diff` give their answer as the exit code 1. */
function hasFailed(command: TerminalCommand): boolean {
  const { prompt, exit } = command;
  const isAnswer =
    exit?.text === '1' &&
    /^kubectl (?:auth can-i|diff) /.test(prompt.text) &&
    /^(?:no\b|diff )/m.test(outputOf(command));
  return exit !== null && exit.text !== '0' && !isAnswer;
}

function exitCodeProblems({ command, steps }: Replayed): readonly string[] {
  const ending = steps.at(-1)?.ending;
  const agrees = hasFailed(command)
    ? ending === 'refused' || ending === 'waits'
    : ending === 'done' || ending === 'waits';
  return agrees ? [] : [`it ends as "${ending}", but the exit code is ${command.exit?.text}`];
}

function stateProblems({ action, steps, writes }: Replayed): readonly string[] {
  const ending = steps.at(-1)?.ending;
  // The story's writes leave out routine ones, which may be the first sign of a problem.
  const written = new Set(trace.objectWrites.flatMap(({ key, atUs }) => (atUs > action.atUs ? key : [])));
  const troubles =
    writes.length > 0 ? [...troublesAt(trace.frontierUs)].filter(([key]) => written.has(key)) : [];
  if (ending === 'waits' && troubles.length === 0)
    return ['it ends as "waits", but nothing that it wrote has a problem'];
  return troubles
    .filter(([key]) => ending === 'done' && !troublesBefore.has(key))
    .map(([key, source]) => `it ends as "done", but ${source} has a problem with ${key}`);
}

function outcomeProblems({ steps, writes }: Replayed): readonly string[] {
  const last = steps.at(-1);
  if (!writes.some(({ isOwn }) => isOwn)) return [];
  const verdict =
    isDrawnStep(last) && drawingFrameOf(last.draw, AREAS.wide, true).items.find(({ id }) => id === 'verdict');
  if (!verdict || verdict.paint?.kind !== 'rect') return ['it writes, but does not end on a verdict'];
  const isGreen = verdict.paint.stroke === TONES.good;
  return isGreen === (last.ending === 'done')
    ? []
    : [`it ends as "${last.ending}", but its verdict is ${isGreen ? '' : 'not '}green`];
}

const frameProblems = ({ action, steps }: Replayed): readonly string[] => [
  ...storyProblems(steps, en),
  ...storyProblems(actionStory(trace, action, zhCN), zhCN),
];

/** The writes that need no Reason, as `SENDER KEY`. */
const WITHOUT_REASON: Readonly<Record<string, RegExp>> = {
  'the scheduler records its whole Decision instead': /^kube-scheduler/,
  'a kubelet only reports the state of its node': /^kubelet\/\S+ nodes\//,
  'the user decides, or kube-apiserver does as part of the request': /^kube(?:ctl|-apiserver)/,
};

const reasonProblems = ({ writes }: Replayed): readonly string[] =>
  writes
    .filter(({ request }) => request.reason === undefined)
    .map(({ request, key, user }) => `${request.from} ${key} (${user})`)
    .filter((write) => !Object.values(WITHOUT_REASON).some((exemption) => exemption.test(write)))
    .map((write) => `${write} has no Reason`);

/** Each returns what is wrong with a replay. */
const CHECKS: readonly ((replayed: Replayed) => readonly string[])[] = [
  ({ steps }) =>
    steps.some((step) => isDrawnStep(step) || isStageStep(step)) ? [] : ['it has no picture of its own'],
  exitCodeProblems,
  stateProblems,
  outcomeProblems,
  reasonProblems,
  frameProblems,
];

test('every kubectl command has random lines', () => {
  expect(VERBS_WITH_LINES.toSorted()).toEqual(COMMANDS.map(({ name }) => name).toSorted());
});

test('the cluster is set up, and only one Pod has a problem', () => {
  expect(setup.filter(({ exit }) => exit?.text !== '0').map(outputOf)).toEqual([]);
  expect([...troublesBefore.keys()]).toEqual(['pods/default/stuck']);
});

const commands = [...groupBy(COMMANDS, ({ name }) => name.split(' ')[0]).values()].flatMap((ofVerb) =>
  ofVerb.slice(0, SUBCOMMANDS_MAX),
);

for (const seed of SEEDS)
  for (const { line, isValid } of commands.map((command) => randomLine(command, seed)))
    test(`${line} (seed ${seed})`, () => {
      const replayed = replay(line);
      if (isValid) expect(hasFailed(replayed.command), outputOf(replayed.command)).toBe(false);
      const problems = CHECKS.flatMap((check) => check(replayed));
      expect(problems).toEqual([]);
    });
