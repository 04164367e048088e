import { describe, expect, it } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

/** The sign before the next line of the terminal; empty for its own. */
function signOf({ timeline }: ReturnType<typeof terminal>): string {
  const signs = timeline.simulator.trace
    .events(0)
    .flatMap((e) => (e.kind === 'log' && e.stream === 'shell' ? [e.text] : []));
  return signs.at(-1) ?? '';
}

describe('a shell in a container', () => {
  it('keeps its folder, its variables and what it wrote, until exit', () => {
    const t = terminal();
    t.type('kubectl run web --image=nginx:1.27', 10);
    expect(t.type('kubectl exec -it web -- sh')).toBe('');
    expect(signOf(t)).toBe('/ # ');
    t.type('cd /usr/share/nginx/html');
    expect(signOf(t)).toBe('/usr/share/nginx/html # ');
    t.type('WHO=you');
    expect(t.type('echo "hello $WHO" > index.html; hostname')).toBe('web');
    expect(t.type('curl localhost')).toBe('hello you');
    expect(t.type('exit 2')).toBe('command terminated with exit code 2');
    expect(signOf(t)).toBe('');
    expect(t.type('kubectl exec web -- cat /usr/share/nginx/html/index.html')).toBe('hello you');
  });

  it('is left by a line for kubectl, and ends with its container', () => {
    const t = terminal();
    t.type('kubectl run web --image=nginx:1.27', 10);
    t.type('kubectl exec -it web -- bash');
    expect(signOf(t)).toBe('root@web:/# ');
    expect(t.type('kubectl get pods -o name')).toBe('pod/web');
    expect(signOf(t)).toBe('');
    t.type('kubectl exec -it web -- bash');
    t.act({ kind: 'kubectl', session: 't2', line: 'kubectl delete pod web --now' });
    t.wait(10);
    expect(t.type('ls')).toBe('command terminated with exit code 137');
    expect(signOf(t)).toBe('');
  });

  it('is the program of a Pod that kubectl run makes for it, and takes away', () => {
    const t = terminal();
    t.type('kubectl run tmp --rm -it --image=busybox -- sh', 10);
    expect(signOf(t)).toBe('/ # ');
    expect(t.type('echo $HOSTNAME')).toBe('tmp');
    expect(t.type('exit')).toBe(
      'Session ended, resume using \'kubectl attach tmp -c tmp -n default -i -t\' command\npod "tmp" deleted from default namespace',
    );
    t.wait(35);
    expect(t.type('kubectl get pods')).toBe('No resources found in default namespace.');
  });

  it('is not needed for a command: kubectl run shows what it prints, and how it ended', () => {
    const t = terminal();
    const run = (name: string, script: string) =>
      t.type(`kubectl run ${name} --rm -i -q --restart=Never --image=busybox -- sh -c '${script}'`, 15);
    expect(run('a', 'echo 1; sleep 3; echo 2')).toBe('1\n2');
    expect(run('b', 'exit 4')).toBe('pod default/b terminated (Error)');
    expect(t.type('kubectl get pods')).toBe('No resources found in default namespace.');
  });
});
