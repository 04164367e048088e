import { describe, expect, it } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const WHOAMI = "auth whoami -o jsonpath='{.status.userInfo.username} {.status.userInfo.groups}'";
const JANE = 'jane ["developers","system:authenticated"]';
const REFUSED = 'The connection to the server localhost:8080 was refused';

function withJane(preset: string) {
  const cluster = terminal(preset);
  const { type } = cluster;
  cluster.wait(10);
  type(
    'openssl genrsa -out jane.key 3072; openssl req -new -key jane.key -out jane.csr -subj /CN=jane/O=developers',
  );
  type(`kubectl apply -f - <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: { name: jane }
spec: { request: $(base64 -w0 jane.csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth] }
EOF`);
  type('kubectl certificate approve jane');
  type("kubectl get csr jane -o jsonpath='{.status.certificate}' | base64 -d > jane.crt");
  return cluster;
}

it('the documented steps give a new user a context in ~/.kube/config', () => {
  const { type } = withJane('nodes-1+single-cp');
  type(
    'kubectl config set-credentials jane --client-key=jane.key --client-certificate=jane.crt --embed-certs=true',
  );
  type('kubectl config set-context jane --cluster=kubernetes --user=jane; cp ~/.kube/config admin.conf');
  type('kubectl config use-context jane');
  expect(type(`kubectl ${WHOAMI}`)).toBe(JANE);
  expect(type('kubectl get pods')).toContain('User "jane" cannot list');
  expect(type('yq .current-context ~/.kube/config')).toBe('jane');
  expect(type(`cp admin.conf ~/.kube/config; kubectl ${WHOAMI}`)).toMatch(/^kubernetes-admin /);
  expect(type('mv ~/.kube/config old; kubectl get pods')).toContain(REFUSED);
});

it('an exported $KUBECONFIG applies to later commands, until it is unset', () => {
  const { type } = terminal('nodes-1+single-cp');
  type('cp ~/.kube/config own; export KUBECONFIG=~/own');
  type('kubectl config set-context --current --namespace=shop');
  expect(type('kubectl get pods')).toContain('in shop namespace');
  type('export KUBECONFIG=/nope');
  expect(type('kubectl get pods')).toContain(REFUSED);
  type('unset KUBECONFIG');
  expect(type('kubectl get pods')).toContain('in default namespace');
});

describe('in a kubeadm cluster', () => {
  const { type } = withJane('kubeadm-1+single-cp');
  const AS_JANE = 'kubectl --kubeconfig jane.conf';
  type(
    'scp cp-1:/etc/kubernetes/pki/ca.crt .; openssl req -x509 -newkey rsa:2048 -nodes -keyout my.key -out my.crt -subj /CN=kubernetes',
  );
  type(`${AS_JANE} config set-cluster lab --server=https://cp-1:6443 --certificate-authority=ca.crt`);
  type(`${AS_JANE} config set-credentials jane --client-key=jane.key --client-certificate=jane.crt`);
  type(`${AS_JANE} config set-context lab --cluster=lab --user=jane; ${AS_JANE} config use-context lab`);
  const edited = (script: string) =>
    `sed '${script}' jane.conf > x.conf; kubectl --kubeconfig=x.conf ${WHOAMI}`;

  it.each([
    [`${AS_JANE} ${WHOAMI}`, JANE],
    [`(cd /tmp; KUBECONFIG=/nope:~/jane.conf:~/.kube/config kubectl ${WHOAMI})`, JANE],
    ['openssl verify -CAfile ca.crt jane.crt', 'jane.crt: OK'],
    [
      `${AS_JANE} config view --flatten > flat; scp flat node-1:; ssh node-1 "kubectl --kubeconfig flat ${WHOAMI}"`,
      JANE,
    ],
    ['kubectl --kubeconfig nope get pods', 'error: stat nope: no such file or directory'],
    ['KUBECONFIG=nope kubectl get pods', REFUSED],
    [edited('s/6443/6553/'), 'The connection to the server cp-1:6553 was refused'],
    [edited('s/cp-1/nope/'), 'Unable to connect to the server: dial tcp: lookup nope'],
    [edited('s/ca.crt/my.crt/'), 'x509: certificate signed by unknown authority'],
    [edited('s/certificate-authority:.*/insecure-skip-tls-verify: true/'), JANE],
    [edited('s/jane.key/my.key/'), 'tls: private key does not match public key'],
    [edited('/client-key/d'), 'client-key-data or client-key must be specified for jane'],
    [edited('s/jane.crt/nope/'), 'unable to read client-cert /root/nope for jane'],
    [edited('s/jane.key/my.key/; s/jane.crt/my.crt/'), 'Unauthorized'],
    [edited('s/^users:/users: [/'), 'error loading config file "/root/x.conf"'],
    ['ssh node-1 kubectl get nodes', REFUSED],
    ['ssh node-1 helm list', 'localhost:8080'],
    ['ssh node-1 kubectl create namespace a --dry-run=client', 'namespace/a created (dry run)'],
    [
      `ssh node-1 "kubectl --kubeconfig /etc/kubernetes/kubelet.conf ${WHOAMI}"`,
      'system:node:node-1 ["system:nodes"',
    ],
    [`ssh cp-1 "kubectl ${WHOAMI}"`, 'kubernetes-admin ["kubeadm:cluster-admins"'],
    ['ssh cp-1 kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes', 'cp-1     Ready'],
  ])('%s', (line, output) => {
    expect(type(line)).toContain(output);
  });

  it("accepts a certificate that openssl has signed with the CA's key, until it expires", () => {
    const sign =
      'ssh cp-1 "cd /etc/kubernetes/pki; openssl x509 -req -CA ca.crt -CAkey ca.key -days $days" < jane.csr > own.crt';
    type(`days=1; ${sign}`);
    expect(type(edited('s/jane.crt/own.crt/'))).toBe(JANE);
    type(`days=0; ${sign}`, 2);
    expect(type(edited('s/jane.crt/own.crt/'))).toContain('Unauthorized');
  });

  it('writes each entry back to its own file', () => {
    const both = 'KUBECONFIG=~/jane.conf:~/.kube/config kubectl config';
    type(`${both} set-context kubernetes-admin@kubernetes --namespace=shop; ${both} set-context new`);
    expect(type("yq -N '.contexts[] | .name' jane.conf")).toBe('lab\nnew');
    expect(type("yq '.contexts[] | .context.namespace' ~/.kube/config")).toBe('shop');
  });
});

it("an old attempt's kubectl is the administrator on every machine", () => {
  const { type, wait } = terminal('kubeadm-1+single-cp+legacy');
  wait(10);
  expect(type(`ssh node-1 "KUBECONFIG=nope kubectl ${WHOAMI}"`)).toMatch(/^kubernetes-admin /);
});
