/** Plants a command that throws in each place where commands run. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { setUpLab } from '../../../scripts/check/labs/verify-lab.ts';
import { BUG_NOTICE, setBugHandler } from '../../../src/base/bug.ts';
import { NotLoadedError } from '../../../src/base/not-loaded.ts';
import { PLAIN_TEXT_ERRORS } from '../../../src/engine/control-plane/apiserver/stages/routing.ts';
import type { State } from '../../../src/engine/control-plane/apiserver/types.ts';
import { CLIENTS } from '../../../src/engine/node/process/clients/clients.ts';
import { DATABASE_CLIENTS } from '../../../src/engine/node/runtime/shell/image-programs.ts';
import { TOOLS } from '../../../src/engine/shell/tools/tools.ts';
import { MACHINE_PROGRAMS } from '../../../src/engine/wires/machine.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import { checkLab } from '../../../src/host/grader/grader.ts';
import { COMMANDS, type CommandSpec } from '../../../src/kube/cli/kubectl-grammar.ts';
import { labOf } from '../../../src/labs/testing/lab-of.ts';

const bugs: unknown[] = [];
let thrown = 0;

/** The text differs each time, as it does between JavaScript engines. */
function planted(): never {
  thrown += 1;
  throw new TypeError(`planted ${thrown}`);
}

beforeEach(() => {
  bugs.length = 0;
  setBugHandler((error) => void bugs.push(error));
  // These two are listed without an implementation.
  (COMMANDS as CommandSpec[]).push({ name: 'planted', args: 'none', flags: [] });
  (MACHINE_PROGRAMS as string[]).push('planted');
  vi.spyOn(TOOLS as { rev: () => number }, 'rev').mockImplementation(planted);
  vi.spyOn(CLIENTS, 'get').mockReturnValue(planted);
  vi.spyOn(DATABASE_CLIENTS, 'get').mockImplementation((name) =>
    name === 'planted' ? planted() : undefined,
  );
  vi.spyOn(PLAIN_TEXT_ERRORS, 'has').mockImplementation(
    ({ message }) => /planted/i.test(message ?? '') && planted(),
  );
});

afterEach(() => {
  setBugHandler(undefined);
  (COMMANDS as CommandSpec[]).pop();
  (MACHINE_PROGRAMS as string[]).pop();
  vi.restoreAllMocks();
});

function cluster() {
  const shell = terminal('nodes-1');
  shell.type('kubectl run shell --image=busybox -- sleep infinity', 6);
  return shell;
}

const NEW_POD = 'kubectl run new --image=busybox --restart=Never --attach --quiet --command --';

test.each([
  ['kubectl planted 2>/dev/null', 70],
  ['rev 2>/dev/null', 70],
  ['for i in 1 2; do a=$(echo a | rev); done', 70],
  ['ssh node-1 rev', 70],
  ['ssh node-1 planted', 70],
  ['kubectl exec shell -- rev', 70],
  ['kubectl exec shell -- wget web', 70],
  [`${NEW_POD} rev`, 70],
  [`${NEW_POD} planted`, 70],
  // kube-apiserver throws before it asks etcd, and afterwards.
  ['kubectl create namespace PLANTED', 1],
  ['kubectl get pod planted', 1],
])('%s fails with a notice, and the cluster keeps running', (line, code) => {
  const runs = [cluster(), cluster()].map(({ type, timeline: { simulator } }) => {
    const output = type(line, 5);
    expect(output).toContain(BUG_NOTICE);
    expect(output).not.toMatch(/planted \d|is not a function|undefined/);
    expect(type('echo $?; kubectl exec shell -- echo running')).toBe(`${code}\nrunning`);
    const { seats, flights } = simulator.states[simulator.indexOf('kube-apiserver/cp-1')] as State;
    expect([...seats].reduce((sum, [, count]) => sum + count, 0)).toBe(flights.length);
    return [simulator.trace.hashText(), simulator.stateHash()];
  });
  expect(runs[0]).toEqual(runs[1]);
  expect(bugs).not.toEqual([]);
});

test('without a handler, as in tests and `npm run labs`, the exception propagates', () => {
  setBugHandler(undefined);
  for (const line of ['kubectl planted', 'rev', 'kubectl get pod planted'])
    expect(() => terminal('nodes-1').type(line)).toThrow(TypeError);
});

test('code that is not loaded yet is no bug: the step is rolled back and repeated', () => {
  vi.mocked(TOOLS['rev'] as () => number)
    .mockImplementationOnce(() => {
      throw new NotLoadedError('rev', () => Promise.resolve());
    })
    .mockReturnValue(7);
  const { type, wait } = terminal('nodes-1');
  expect(() => type('rev')).toThrow(NotLoadedError);
  wait(1);
  expect(type('echo $?')).toBe('7');
  expect(bugs).toEqual([]);
});

test('a lab check that expects its command to fail does not pass because of a bug', () => {
  const lab = labOf(
    "world: nodes-1\nsetup: [ls]\nchecks:\n  it: { expect: { run: rev, exit: '> 0' } }\nsolutions: [ls]",
  );
  const { world, timeline, nowUs } = setUpLab(lab);
  const request = { checks: lab.checks, startUs: lab.startUs, atUs: nowUs, isFinal: false };
  expect(checkLab(world, timeline, request)).toMatchObject([{ passed: false, observed: { code: 'bug' } }]);
});
