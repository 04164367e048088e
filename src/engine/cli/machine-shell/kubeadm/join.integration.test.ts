import { beforeAll, describe, expect, test } from 'vitest';
import { terminal } from '../../../world/testing/terminal.ts';

const TOKEN = 'abcdef.0123456789abcdef';
const CA_HASH =
  "cat /etc/kubernetes/pki/ca.crt | openssl x509 -pubkey | openssl rsa -pubin -outform der 2>/dev/null | openssl dgst -sha256 -hex | sed 's/^.* //'";

describe('joining a worker', () => {
  let cluster: ReturnType<typeof terminal>;
  let join = '';
  beforeAll(() => {
    cluster = terminal('kubeadm-1+single-cp');
    cluster.wait(20);
    join = `ssh node-1 ${cluster.type(`ssh cp-1 kubeadm token create ${TOKEN} --print-join-command`)}`;
  });

  test('a token is a Secret that authenticates a bootstrapper', () => {
    const { type } = cluster;
    expect(type('kubectl -n kube-system get secrets')).toMatch(
      /bootstrap-token-abcdef +bootstrap.kubernetes.io\/token/,
    );
    expect(type('ssh cp-1 kubeadm token list')).toMatch(
      /abcdef.0123456789abcdef +23h .* authentication,signing/,
    );
    expect(type(`kubectl --token ${TOKEN} auth whoami`)).toMatch(/Username +system:bootstrap:abcdef/);
    expect(type('kubectl --token abcdef.0000000000000000 auth whoami')).toContain('Unauthorized');
    expect(type(`ssh cp-1 kubeadm token create ${TOKEN}`)).toContain(
      'a token with id "abcdef" already exists',
    );
    expect(type('ssh node-1 kubeadm token create')).toContain(
      'open /etc/kubernetes/admin.conf: no such file',
    );
  });

  test('the documented openssl pipeline gives the hash in the join command', () => {
    const hash = cluster.type(`ssh cp-1 "${CA_HASH}"`);
    expect(join).toBe(
      `ssh node-1 kubeadm join 192.0.2.1:6443 --token ${TOKEN} --discovery-token-ca-cert-hash sha256:${hash}`,
    );
  });

  test('a node that has joined fails the preflight checks', () => {
    expect(cluster.type(join)).toMatch(
      /kubelet.conf already exists\n.*Port 10250 is in use\n.*ca.crt already exists/,
    );
  });

  test('reset asks first, then stops the Pods and removes the files, but leaves the Node', () => {
    const { type } = cluster;
    type('kubectl run web --image=nginx', 15);
    expect(type('ssh node-1 kubeadm reset')).toContain('Are you sure you want to proceed? [y/N]');
    expect(type('n')).toContain("won't proceed");
    expect(type('ssh node-1 crictl ps')).toContain('web');
    type('ssh node-1 kubeadm reset');
    expect(type('y', 5)).toContain('[reset] Deleting files');
    expect(type('ssh node-1 crictl ps -a')).not.toContain('web');
    expect(type('ssh node-1 "systemctl start kubelet; journalctl -u kubelet"', 2)).toContain(
      'config.yaml: no such file',
    );
    expect(type(join, 3)).toContain('a Node with name "node-1" and status "Ready" already exists');
    type('kubectl delete node node-1');
  });

  test.each([
    [
      'abcdef.',
      'zzzzzz.',
      'could not find a JWS signature in the cluster-info ConfigMap for token ID "zzzzzz"',
    ],
    ['.0123', '.9999', 'failed to verify JWS signature'],
    [/sha256:..../, 'sha256:0000', 'none of the public keys'],
    [/sha256:..../, 'sha256:', 'expected a 32 byte SHA-256 hash, found 30 bytes'],
    [/ --discovery.*/, '', 'using token-based discovery without caCertHashes can be unsafe'],
    [':6443', ':443', 'dial tcp 192.0.2.1:443: connect: connection refused'],
    ['join', 'join --control-plane', "kubeadm's --control-plane is not simulated"],
  ])('with %s replaced by "%s" the join fails', (right, wrong, error) => {
    expect(cluster.type(join.replace(right, wrong), 12)).toContain(error);
    expect(cluster.type('kubectl get nodes')).not.toContain('node-1');
  });

  test('an expired token is deleted and no longer signs cluster-info', () => {
    const { type } = cluster;
    const short = type('ssh cp-1 kubeadm token create --ttl 5s --print-join-command', 8);
    expect(type('ssh cp-1 kubeadm token list').split('\n')).toHaveLength(2);
    expect(type(`ssh node-1 ${short}`, 12)).toContain('could not find a JWS signature');
  });

  test('the node needs a running container runtime', () => {
    expect(cluster.type(`ssh node-1 systemctl stop containerd; ${join}`, 3)).toContain('[ERROR CRI]');
    cluster.type('ssh node-1 systemctl start containerd');
  });

  test('without the RBAC rule for automatic approval, the join waits for an administrator', () => {
    const { type, act } = cluster;
    type(
      'kubectl get clusterrolebinding kubeadm:node-autoapprove-bootstrap -o yaml | grep -v resourceVersion > rule.yaml; kubectl delete -f rule.yaml',
    );
    act({ kind: 'kubectl', session: 't2', line: join });
    cluster.wait(10);
    expect(type('kubectl get csr')).toMatch(/system:bootstrap:abcdef .* Pending/);
    expect(type('kubectl certificate approve $(kubectl get csr -o name)', 5)).toContain(
      'This node has joined',
    );
    type(
      'ssh node-1 kubeadm reset -f; kubectl delete node node-1; kubectl delete csr --all; kubectl create -f rule.yaml',
      5,
    );
  });

  test('the node gets a certificate, registers with its Pod range, and runs Pods', () => {
    const { type } = cluster;
    expect(type(join, 6)).toContain('This node has joined the cluster');
    expect(type('kubectl get csr')).toMatch(/system:bootstrap:abcdef .* Approved,Issued/);
    expect(type('kubectl get node node-1 -o jsonpath={.spec.podCIDR}')).toBe('10.244.1.0/24');
    type('kubectl run again --image=nginx', 20);
    expect(type('kubectl get pod again -o wide')).toMatch(/1\/1 +Running .* node-1/);
    expect(type('ssh node-1 kubeadm upgrade node')).toContain('successfully upgraded');
    expect(type('ssh cp-1 kubeadm token delete abcdef')).toBe('bootstrap token "abcdef" deleted');
    expect(type(`kubectl --token ${TOKEN} auth whoami`)).toContain('Unauthorized');
  });
});

test('other clusters say that kubeadm is not simulated', () => {
  expect(terminal().type('ssh node-1 kubeadm version')).toContain('simulated only in a kubeadm cluster');
});
