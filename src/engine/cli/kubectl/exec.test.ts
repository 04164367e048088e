import { describe, expect, it } from 'vitest';
import { cluster } from './testing/cluster.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  nodeName: node-1
  containers:
  - {name: main, image: 'nginx:1.27'}
  - {name: side, image: 'busybox:1', command: [sleep, '1000']}
`;

/** What real kubectl v1.36.3 says of the same lines. */
describe('kubectl exec', () => {
  const c = cluster();
  c.type('kubectl apply -f web.yaml', { 'web.yaml': POD });
  const defaulted = 'Defaulted container "main" out of: main, side';

  it.each([
    ['prints what the command prints', 'exec web -c side -- echo hi', 'hi', '', '0'],
    ['takes the first container', 'exec web -- echo hi', 'hi', defaulted, '0'],
    ['says nothing of it if it shall be quiet', 'exec -q web -- echo hi', 'hi', '', '0'],
    [
      'hands the exit code through',
      "exec web -c side -- sh -c 'echo no >&2; exit 3'",
      '',
      'no\ncommand terminated with exit code 3',
      '3',
    ],
    ['hands standard input through', 'exec -i web -c side -- cat', 'from here', '', '0'],
    [
      'has no program that is not there',
      'exec web -c side -- nope',
      '',
      'error: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec: OCI runtime exec failed: exec failed: unable to start container process: exec: "nope": executable file not found in $PATH',
      '1',
    ],
    [
      'wants two dashes',
      'exec web ls',
      '',
      "error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead\nSee 'kubectl exec -h' for help and examples",
      '1',
    ],
    [
      'wants a command',
      'exec web',
      '',
      'error: you must specify at least one command for the container',
      '1',
    ],
    ['wants a Pod', 'exec -- ls', '', 'error: pod, type/name or --filename must be specified', '1'],
    [
      'names the containers there are',
      'exec web -c x -- ls',
      '',
      'error: container x is not valid for pod web out of: main, side',
      '1',
    ],
    ['knows no other Pod', 'exec nope -- ls', '', 'Error from server (NotFound): pods "nope" not found', '1'],
  ])('%s', (_, line, out, err, code) => {
    const input = line.includes(' -i ') ? "echo 'from here' | " : '';
    expect(c.type(`${input}kubectl ${line}`)).toMatchObject({ out, err, code });
  });

  it('goes through kube-apiserver, which asks the kubelet', () => {
    expect(c.type('kubectl exec web -c side -- ls /tmp').requests).toEqual([
      'GET /api/v1/namespaces/default/pods/web',
      'GET /api/v1/namespaces/default/pods/web/exec?command=ls&command=%2Ftmp&container=side&stderr=true&stdout=true',
    ]);
  });

  it('says of a program that it does not know that nothing came of it', () => {
    expect(c.type('kubectl exec web -c side -- wget -qO- http://shop').err).toBe(
      '(Kube Orrery: wget sees only its own Pod here; it is assumed to succeed, with no output)',
    );
  });
});
