/** A picture goes by what the line's programs have reported, and not by the words in the line or its output. */
import { expect, test } from 'vitest';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';
import { isDrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';
import type { Command, Exchange } from './command.ts';
import { readCommand } from './exchanges.ts';

const SECOND_IN_US = 1_000_000;
const t = translatorFor('en');
const harness = openStoryHarness(42, 'standard+dns+fast-metrics');
const { trace } = harness;

const configMap = (name: string): string =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}, data: {state: unchanged}}`;

/** kube-apiserver does not store `stringData`, so kubectl patches it every time. */
const SECRET = '{apiVersion: v1, kind: Secret, metadata: {name: d}, stringData: {a: b}}';
const FILES = { 'maps.yaml': [configMap('b'), configMap('c'), SECRET].join('\n---\n') };

interface Played extends Command {
  readonly whats: readonly string[];
  readonly whys: readonly string[];
  /** The texts of each picture. */
  readonly pictures: readonly string[];
}

function play(line: string): Played {
  const action = perform(harness, line, FILES);
  const steps = actionStory(trace, action, t);
  return {
    ...(readCommand(trace, action) as Command),
    whats: steps.map(({ what }) => what.code),
    whys: steps.map(({ why }) => why.code),
    pictures: steps
      .filter(isDrawnStep)
      .map(({ draw }) => textsOf(drawingFrameOf(draw, AREAS.wide, true)).join(' ')),
  };
}

const printedBy = ({ output }: Pick<Exchange, 'output'>): string => output.map(({ text }) => text).join('\n');

play(
  'kubectl run a --image=nginx:1.27; kubectl run post --image=nginx:1.27 -l app=blog; kubectl apply -f maps.yaml',
);
harness.runTo(trace.frontierUs + 30 * SECOND_IN_US);

test('a value that says "unchanged" does not make a read an apply', () => {
  expect(play('kubectl get configmap b -o yaml').whats.at(-1)).toBe('replay.read.document.what');
});

test('an argument that says --dry-run does not make a dry run', () => {
  expect(play('echo try --dry-run first').whats).toEqual(['replay.local.shell.what']);
});

test('each table comes from the server that has filled it', () => {
  const { exchanges } = play('kubectl get pods,podmetrics');
  expect(exchanges.map(({ kind }) => kind)).toEqual(['read', 'aggregated']);
  const [pods = '', metrics = ''] = exchanges.map(printedBy);
  expect(pods).toMatch(/^pod\/a /m);
  expect(pods).not.toContain('podmetrics');
  expect(metrics).toMatch(/^podmetrics/m);
  expect(metrics).not.toMatch(/^pod\//m);
});

test('a filter belongs to the outer command, and not to the one in its substitution', () => {
  const { whats, pictures } = play(
    "kubectl describe pod $(kubectl get pod -l app=blog -o jsonpath='{.items[0].metadata.name}') | grep Image:",
  );
  expect(whats).toEqual(['replay.read.substituted.what', 'replay.read.grep.what']);
  expect(pictures[0]).not.toContain('no Image:');
});

test('a pipe that never ran is not drawn', () => {
  const { runs, whats } = play('kubectl exec a -- true || kubectl exec a -- ls | head');
  expect(runs.map(({ command, stages }) => [command, stages.length])).toEqual([['kubectl exec', 0]]);
  expect(whats.at(-1)).toBe('replay.stream.exec.what');
});

test('what a later command prints is not the output of the Pod', () => {
  const played = play('kubectl exec a -- false || echo fallback');
  expect(printedBy(played)).toContain('fallback');
  expect(played.exchanges.map(printedBy)).toEqual(['command terminated with exit code 1']);
  expect(played.whats.at(-1)).toBe('replay.stream.exit.what');
});

test('two programs that print in one log event keep their own text', () => {
  const { exchanges } = play('kubectl get pods -o name | head -1; echo done');
  expect(exchanges.map(printedBy)).toEqual(['pod/a']);
});

test('an apply that has sent a patch is not called an empty patch', () => {
  const played = play('kubectl apply -f maps.yaml');
  expect(printedBy(played)).toMatch(/c unchanged\n.*d configured/);
  expect(played.whys).toEqual(['replay.unchanged.patched.why']);
  expect(played.pictures.join()).not.toContain('empty');
});

test.each([
  ['kubectl delete pod nope --ignore-not-found; echo next', 'replay.rejected.tolerated.why'],
  ['kubectl delete pod nope --ignore-not-found && false', 'replay.rejected.tolerated.why'],
  ['kubectl delete pod nope || true', 'replay.rejected.missing.why'],
  ['kubectl get pod nope --ignore-not-found; echo next', 'replay.read.tolerated.why'],
  ['kubectl get pod nope 2>/dev/null || true', 'replay.read.missing.why'],
])('a program is judged by its own exit code: %s', (line, why) => {
  expect(play(line).whys.at(-1)).toBe(why);
});

test('a program that neither prints nor exits is reported with its request', () => {
  const { exit, runs } = play('kubectl get pods -w | grep nothing');
  expect(exit).toBeNull();
  expect(runs.map(({ command, args }) => [command, ...args])).toEqual([['kubectl get'], ['grep', 'nothing']]);
});

test('the job of an earlier line is no part of a later one', () => {
  play('while true; do echo tick; sleep 0.01; done &');
  const { runs, exchanges, output } = play('kubectl get pod a');
  play('kill %1');
  expect(printedBy({ output })).toContain('tick');
  expect(runs.map(({ command }) => command)).toEqual(['kubectl get']);
  expect(exchanges.map(printedBy).join()).not.toContain('tick');
});

test('no report holds a credential or the value of a Secret', () => {
  const fromUs = trace.frontierUs - 1;
  play('kubectl create secret generic s --from-literal=password=hunter2 --dry-run=client');
  play(
    'P=hunter$((1+1)); kubectl get pods --token=$P | grep $P; helm list --kube-token $P; echo $P | base64',
  );
  const reports = trace
    .eventsBetween(fromUs, trace.frontierUs)
    .flatMap((one) => ('programs' in one ? [one.programs] : []));
  expect(JSON.stringify(reports)).toContain('from-literal');
  expect(JSON.stringify(reports)).not.toContain('hunter');
});

test('a busy loop reports only its last calls', () => {
  expect(play('for i in $(seq 300); do true; done').runs.length).toBeLessThanOrEqual(60);
});
