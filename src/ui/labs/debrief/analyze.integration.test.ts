import { expect, test } from 'vitest';
import { recordOf } from '../../../labs/attempt.ts';
import { loadLabSource } from '../../../labs/catalog.ts';
import type { Lab, LabSource } from '../../../labs/format/lab.ts';
import { readLab } from '../../../labs/format/read-lab.ts';
import { type Action, stepsOf } from '../../../protocol/action.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { Session } from '../../session/session.ts';
import { realEngine } from '../../session/testing/real-engine.ts';
import { whenReady } from '../../session/when-ready.ts';
import { memoryJournal } from '../../storage/journal.ts';
import { solutionLines } from '../hints/findings.ts';
import { analyzeAttempt } from './analyze.ts';
import { outcomeText } from './outcome-text.ts';
import { plantingCommands } from './replay.ts';
import './texts.ts';

const source = (await loadLabSource('service-unreachable')) as LabSource;

function variantWith(fault: string) {
  const labs = [0, 1, 2].map((seed) => readLab(source, seed).lab as Lab);
  const lab = labs.find(({ problems }) => problems[0]?.id === fault) as Lab;
  const [, ns = '', app = ''] = /`(\w+)`.*`http:\/\/(\w+)`/.exec(JSON.stringify(lab.task.en)) ?? [];
  return { lab, ns, app, solution: lab.problems.flatMap(solutionLines) };
}

/** Takes one action a second up to `lastSecond`, submits, and returns the session with a line for each command. */
async function debrief(lab: Lab, steps: readonly (string | Action)[], passed = false, lastSecond = Infinity) {
  const actions = steps.map((step, i) => ({
    atUs: lab.startUs + Math.min(i + 1, lastSecond) * 1_000_000,
    action: typeof step === 'string' ? ({ kind: 'kubectl', session: 't1', line: step } as const) : step,
  }));
  const endUs = lab.startUs + (steps.length + 1) * 1_000_000;
  const frames = { nowInMs: () => 0, request: () => () => undefined };
  const session = new Session({ port: realEngine(), frames, journal: memoryJournal(), ...lab.world });
  const place = { ...lab.world, playheadUs: endUs, playedTo: {}, bookmarks: [] };
  await session.start({ saved: { steps: stepsOf(recordOf(lab, actions)), place }, view: {} });
  await whenReady(session.store);
  const { commands, problems } = await analyzeAttempt(session, lab, { actions, endUs }, passed);
  const lines = commands.map(({ label, outcome, changes }) =>
    `${label.text}: ${outcome} ${changes.map(({ name }) => name).join(' ')}`.trim(),
  );
  const notes = commands.map((one) => outcomeText(translatorFor('en'), one, { lab, stillFails: false }));
  return { session, lines, notes, isFixed: problems[0]?.isFixed };
}

test('the fix gets the credit, although its rollout ends after later changes', async () => {
  const { lab, ns, app, solution } = variantWith('probe');
  const { session, lines } = await debrief(lab, [
    `kubectl -n ${ns} get pods`,
    `kubectl -n ${ns} logs missing`,
    `kubectl -n ${ns} label pod client a=b`,
    `kubectl -n ${ns} label pod client a=b --overwrite`,
    `kubectl -n ${ns} get events`,
    ...solution,
    `kubectl -n ${ns} label pod client c=d`,
  ]);
  expect(lines).toEqual([
    'get pods: read',
    'logs: failed',
    'label pod: changed pods/client',
    'label pod: no-effect',
    'get events: revealed',
    `patch deployment: fixed deployments/${app}`,
    'label pod: changed pods/client',
  ]);
  expect((await plantingCommands(session, lab)).map(({ text }) => text)).toEqual([
    'kubectl apply -f app.yaml',
  ]);
});

test('a command is named after what ran: behind an alias, with --help, or where the line failed', async () => {
  const { lab, ns } = variantWith('probe');
  const { lines } = await debrief(lab, [
    `alias kn='kubectl -n ${ns}' kgp='kubectl get pods'`,
    'kn label pod client a=b',
    'kn get pods | grep client',
    'kgp > pods.txt',
    'kubectl create ingress -h | head',
    'kn create role --help',
    `kubectl -n ${ns} set env pod/client --list`,
    'kubectl describe nodes | grep cpu; kubectl logs missing; kubectl get nodes',
    'kubectl get nodes; cat missing',
    "echo 'kubectl get nodes' > check.sh; chmod +x check.sh",
    './check.sh',
  ]);
  expect(lines).toEqual([
    'alias: read',
    'label: changed pods/client',
    'get: read',
    'get: ran',
    'create ingress -h: read',
    'create role -h: read',
    'set env --list: read',
    'logs: failed',
    'cat: failed',
    'echo, chmod: ran',
    './check.sh: ran',
  ]);
});

test('a workaround that the grader would reject does not get the credit', async () => {
  const { lab, ns, app, solution } = variantWith('probe');
  const patch = `kubectl -n ${ns} patch deployment ${app} --type=json -p`;
  const probe = '/spec/template/spec/containers/0/readinessProbe';
  const { lines } = await debrief(
    lab,
    [
      `${patch} '[{"op":"remove","path":"${probe}"}]'`,
      `kubectl -n ${ns} rollout undo deployment ${app} && ${solution.join('\n')}`,
      `kubectl -n ${ns} label pod client a=b`,
    ],
    true,
  );
  expect(lines.map((line) => /: (\w+)/.exec(line)?.[1])).toEqual(['changed', 'fixed', 'changed']);
});

test('a fix that was undone does not count', async () => {
  const { lab, ns, app, solution } = variantWith('selector');
  expect(await debrief(lab, [...solution, `kubectl -n ${ns} delete service ${app}`])).toMatchObject({
    lines: [`set selector: changed services/${app}`, `delete service: changed services/${app}`],
    isFixed: false,
  });
});

test('the requests of a real kubectl are grouped into commands', async () => {
  const { lab, ns, app } = variantWith('selector');
  const service = `/api/v1/namespaces/${ns}/services/${app}`;
  const requests = [
    ['get', 'GET', `${service}-missing`, ''],
    ['describe', 'GET', '/api', ''],
    ['describe', 'GET', service, ''],
    ['patch', 'GET', service, ''],
    ['patch', 'PATCH', service, JSON.stringify({ spec: { selector: { app } } })],
  ] as const;
  const actions = requests.map(([verb, method, uri, body], i): Action => {
    const headers = Object.entries({
      'kubectl-command': `kubectl ${verb}`,
      'kubectl-session': verb,
      'content-type': 'application/merge-patch+json',
    });
    return { kind: 'http', request: { id: i + 1, method, uri, headers, body } };
  });
  expect((await debrief(lab, actions)).lines).toEqual([
    'get services: failed',
    'describe services: revealed',
    `patch services: fixed services/${app}`,
  ]);
});

test('a save belongs to its editor, although the next command starts at the same instant', async () => {
  const save = { path: '/tmp/notes', text: 'a\n' };
  const vi = { kind: 'kubectl', session: 't1', line: 'vi /tmp/notes', hasEditor: true } as const;
  const steps = [vi, { kind: 'editor', session: 't1', save, closes: true }, 'typo'] as const;
  const { lines } = await debrief(variantWith('probe').lab, steps, false, 2);
  expect(lines.map((line) => line.split(': ')[1])).toEqual(['changed notes', 'failed']);
});

test('a query that answers with its exit code has not failed', async () => {
  const { lab, ns } = variantWith('probe');
  const { lines } = await debrief(lab, [
    `kubectl auth can-i delete pods --as=system:serviceaccount:${ns}:default`,
    'kubectl create configmap new --dry-run=client -o yaml > new.yaml',
    'kubectl diff -f new.yaml',
    'kubectl diff -f missing.yaml',
    'kubectl get nodes; kubectl diff -f new.yaml',
    'kubectl get nodes | grep missing',
    'cat missing | grep a',
    'kubectl get pod missing 2>&1 | cat',
  ]);
  expect(lines.map((line) => line.split(': ')[1]).join(' ')).toBe(
    'read ran read failed read read failed failed',
  );
});

test('systemctl answers with its exit code, and what the cluster then does is not its change', async () => {
  const lab = readLab((await loadLabSource('task-worker-down')) as LabSource, 1).lab as Lab;
  const { notes } = await debrief(lab, [
    'ssh node-1 systemctl status containerd',
    'echo state; ssh node-1 systemctl is-active -q containerd',
    'ssh node-1 systemctl start missing',
    'ssh node-1 systemctl start containerd',
    'ssh cp-1 kubeadm token create abcdef.0123456789abcdef',
  ]);
  expect(notes).toEqual([
    'Read only',
    'Read only',
    'Failed',
    'Ran',
    'Created secrets/bootstrap-token-abcdef',
  ]);
});

test('a command is described by all of its own writes', async () => {
  const { notes } = await debrief(variantWith('probe').lab, [
    'kubectl run a --image=nginx:1.27; kubectl run b --image=nginx:1.27',
    'kubectl expose pod a --port=80',
    'kubectl label pods --all tier=web',
    'kubectl label pod a c=d; kubectl delete pod b --wait=false',
  ]);
  expect(notes).toEqual([
    'Created 2 objects: pods/a, pods/b',
    'Created services/a',
    'Changed 2 objects: pods/a, pods/b',
    'Changed pods/a · Deleted pods/b',
  ]);
});

test.each([
  ['timeouts-between-tiers', 'port', 'kubectl get services -A'],
  ['cross-namespace-call', 'policy', 'kubectl get pods -A --show-labels'],
  ['resource-hog', 'cpu', 'kubectl describe nodes'],
])('in %s with the fault %s, `%s` does not show the cause', async (id, fault, line) => {
  const own = (await loadLabSource(id)) as LabSource;
  const labs = [0, 1, 2].map((seed) => readLab(own, seed).lab as Lab);
  const lab = labs.find(({ problems }) => problems[0]?.id === fault) as Lab;
  const { lines } = await debrief(lab, [line, lab.problems[0]?.clue?.line ?? '']);
  expect(lines.map((one) => one.split(': ')[1])).toEqual(['read', 'revealed']);
});
