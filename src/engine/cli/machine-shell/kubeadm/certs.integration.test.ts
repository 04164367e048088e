import { expect, test } from 'vitest';
import { terminal } from '../../../world/testing/terminal.ts';

/** A shell on cp-1. */
function controlPlane() {
  const cluster = terminal('kubeadm-1+single-cp');
  cluster.wait(20);
  cluster.type('ssh cp-1');
  const renew = (name: string, period = '8760h') =>
    cluster.type(
      `printf 'apiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\ncertificateValidityPeriod: ${period}\\n' > c.yaml; kubeadm certs renew ${name} --config c.yaml`,
    );
  const restart = (component: string) =>
    cluster.type(
      `cd /etc/kubernetes; mv manifests/${component}.yaml .; sleep 5; mv ${component}.yaml manifests; cd`,
      25,
    );
  return { ...cluster, renew, restart };
}

test('check-expiration and openssl show what a renewal has changed', () => {
  const { type, renew } = controlPlane();
  const endOf = (name: string) => type(`openssl x509 -noout -enddate -in /etc/kubernetes/pki/${name}.crt`);
  expect(renew('apiserver', '72h')).toBe('certificate for serving the Kubernetes API renewed');
  expect(endOf('apiserver')).toMatch(/^notAfter=Jan {2}8 09:00:\d\d 2026 GMT$/);
  expect(endOf('etcd/server')).toBe('notAfter=Jan  5 08:00:00 2027 GMT');
  expect(type('openssl x509 -noout -text -in /etc/kubernetes/pki/apiserver.crt')).toContain(
    'DNS:kubernetes.default,',
  );
  expect(type('kubeadm certs check-expiration')).toMatch(
    /^admin.conf .* 364d .*\napiserver +Jan 08, 2026 09:00 UTC +2d +ca +no$/m,
  );
  expect(renew('apiserver', 'soon')).toContain('invalid duration');
  expect(type('kubeadm certs renew kubelet')).toContain('invalid subcommand "kubelet"');
  expect(type('rm /etc/kubernetes/pki/ca.key; kubeadm certs renew apiserver')).toContain(
    'Detected external ca',
  );
});

test('an expired serving certificate fails new connections until it is renewed and loaded', () => {
  const { type, wait, renew, restart } = controlPlane();
  renew('apiserver', '60s');
  restart('kube-apiserver');
  expect(type('kubectl get nodes')).toContain('Ready');
  wait(120);
  const error =
    /^Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time \S+ is after 2026-01-05T09:01:\d\dZ$/;
  expect(type('kubectl get nodes')).toMatch(error);
  expect(type('kubeadm certs check-expiration')).toMatch(
    /Falling back to default[^]*\napiserver .* <invalid>/,
  );
  type('kubeadm certs renew apiserver');
  expect(type('kubectl get nodes')).toMatch(error);
  restart('kube-apiserver');
  // The kubelet kept its connection, so its node never became NotReady.
  expect(type('kubectl get events')).not.toContain('NodeNotReady');
  expect(type('kubectl get nodes')).toMatch(/node-1 +Ready/);
});

test('an expired etcd client certificate keeps kube-apiserver from starting', () => {
  const { type, renew, restart } = controlPlane();
  renew('apiserver-etcd-client', '1s');
  restart('kube-apiserver');
  expect(type('kubectl get nodes')).toContain('was refused');
  expect(type('crictl logs $(crictl ps -a -q --name kube-apiserver | head -1)')).toContain(
    'tls: expired certificate',
  );
  type('kubeadm certs renew all', 60);
  expect(type('kubectl get nodes')).toMatch(/node-1 +Ready/);
});

test('the scheduler stops working when the certificate that it loaded expires', () => {
  const { type, wait, renew, restart } = controlPlane();
  renew('scheduler.conf', '60s');
  restart('kube-scheduler');
  type('kubectl run early --image=nginx', 20);
  wait(60);
  type('kubectl run late --image=nginx', 30);
  expect(type('kubectl get pods')).toMatch(/early +1\/1 +Running .*\nlate +0\/1 +Pending/);
  expect(type('kubectl -n kube-system logs kube-scheduler-cp-1')).toContain('Unauthorized');
  renew('scheduler.conf');
  type('crictl stop $(crictl ps -q --name kube-scheduler)', 60);
  expect(type('kubectl get pod late')).toContain('Running');
});

test('an expired admin.conf locks out kubeadm, and kube-controller-manager exits with an expired kubeconfig', () => {
  const { type, renew, restart } = controlPlane();
  renew('admin.conf', '1s');
  renew('controller-manager.conf', '1s');
  restart('kube-controller-manager');
  expect(type('kubeadm token list')).toContain('failed to list bootstrap tokens: Unauthorized');
  expect(type('kubectl -n kube-system get pod kube-controller-manager-cp-1')).toMatch(
    /0\/1 +(CrashLoopBackOff|Error)/,
  );
});
