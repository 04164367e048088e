import { expect, test } from 'vitest';
import { terminal } from '../../world/testing/terminal.ts';

const cluster = terminal('nodes-1');
cluster.type('kubectl create namespace shop; kubectl -n shop create deployment web --image=nginx:1.27', 10);

function openFile() {
  const { simulator } = cluster.timeline;
  const index = simulator.indexOf('kubectl');
  const { detail } = simulator.partAt(index).viewState(simulator.states[index], simulator.nowUs);
  return detail.kind === 'kubectl' ? detail.sessions[0]?.editor : undefined;
}

function open(line: string): void {
  cluster.act({ kind: 'kubectl', session: 't1', line, hasEditor: true });
  cluster.wait(1);
}

/** Saves and closes the editor, and returns what the command prints then. */
function save(change: (text: string) => string): string {
  const { trace } = cluster.timeline.simulator;
  const from = trace.size;
  const { path = '', text = '' } = openFile() ?? {};
  cluster.act({ kind: 'editor', session: 't1', save: { path, text: change(text) }, closes: true });
  cluster.wait(1);
  return trace
    .events(from)
    .flatMap((event) => (event.kind === 'log' && event.source === 't1' ? [event.text] : []))
    .join('\n');
}

const replicas = () => cluster.type('kubectl -n shop get deploy web -o jsonpath={.spec.replicas}');

test('an edit is patched in, and an unchanged or empty file cancels it', () => {
  open('k -n shop edit deploy web');
  expect(save((text) => text.replace('replicas: 1', 'replicas: 2'))).toBe('deployment.apps/web edited\n0');
  expect(replicas()).toBe('2');
  open('kubectl -n shop edit deploy/web');
  expect(save((text) => `# note\n${text}`)).toBe('Edit cancelled, no changes made.\n0');
  open('KUBE_EDITOR=nano kubectl -n shop edit deploy/web');
  expect(openFile()?.keys).toBe('nano');
  expect(save(() => '')).toBe('Edit cancelled, saved file was empty.\n0');
});

test('the editor reopens with the reason until the object is valid', () => {
  open('kubectl -n shop edit deploy web');
  save((text) => text.replace(/replicas: \d/, 'replicas: [3'));
  expect(openFile()?.text).toContain('# The edited file had a syntax error');
  save((text) => text.replace('replicas: [3', 'replicas: 3\n  typo: 1'));
  expect(openFile()?.text).toContain('unknown field "spec.typo"');
  expect(save((text) => text.replace('\n  typo: 1', ''))).toContain('edited');
  expect(replicas()).toBe('3');
});

test('a change that cannot be saved is kept in a file, for kubectl replace --force', () => {
  cluster.type('kubectl run db --image=nginx:1.27', 10);
  open('kubectl edit pod db');
  expect(save((text) => text.replace('restartPolicy: Always', 'restartPolicy: Never'))).toContain(
    'is invalid',
  );
  expect(save((text) => text)).toMatch(
    /stored to "\/tmp\/kubectl-edit-\d+\.yaml"\n.*no valid changes were saved.\n1/,
  );
  expect(cluster.type('kubectl replace --force -f /tmp/kubectl-edit-*.yaml', 40)).toContain(
    'pod/db replaced',
  );
  open('kubectl edit pod db');
  expect(save((text) => text.replace('\n  name: db', '\n  name: other'))).toContain('name was changed');
});
