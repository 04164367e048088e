import { describe, expect, it } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const MOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const API = 'https://kubernetes.default.svc';
const PODS = `${API}/api/v1/namespaces/default/pods`;
const CURL = `curl -sS -m 3 --cacert ${MOUNT}/ca.crt -H "Authorization: Bearer $(cat ${MOUNT}/token)"`;

function clusterOf(preset: string) {
  const cluster = terminal(preset);
  cluster.wait(preset.startsWith('kubeadm') ? 40 : 0);
  cluster.type('kubectl run client --image=curlimages/curl:8.10.1 --command -- sleep 3600');
  cluster.type('kubectl run box --image=busybox:1.36 -- sleep 3600', 20);
  const run = (script: string, pod = 'client') => cluster.type(`kubectl exec ${pod} -- sh -c '${script}'`, 5);
  return { ...cluster, run };
}

describe('the API from inside a Pod', () => {
  const { run, type, apply, act } = clusterOf('standard+dns');

  it('needs TLS, and a CA or -k', () => {
    expect(run(`curl -sS ${API}/version`)).toContain(
      'curl: (60) SSL certificate problem: unable to get local issuer',
    );
    expect(run(`curl -sS --cacert /etc/hosts ${API}/version`)).toContain('curl: (60)');
    expect(run(`cd ${MOUNT}; CURL_CA_BUNDLE=ca.crt curl -sS ${API}/healthz`)).toBe('ok');
    expect(run(`curl -sS --cacert /nowhere ${API}/version`)).toContain('curl: (77)');
    expect(run('curl -sS http://kubernetes.default:443/')).toBe(
      'Client sent an HTTP request to an HTTPS server.',
    );
    expect(run('curl -sSk https://$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT/version')).toContain(
      '"gitVersion": "v1.36',
    );
    expect(run(`wget -qO- ${API}/healthz`, 'box')).toMatch(
      /^ok\n.*validation not implemented|implemented\nok$/,
    );
  });

  it('authenticates the mounted token, and authorizes it with RBAC', () => {
    expect(run(`curl -sSk ${PODS}`)).toContain('User \\"system:anonymous\\" cannot list');
    expect(run(`curl -sSk -H "Authorization: kubernetes-admin" ${PODS}`)).toContain('system:anonymous');
    expect(run(`curl -sSk -H "Authorization: Bearer wrong" ${PODS}`)).toContain('"code": 401');
    expect(run(`${CURL} ${PODS}`)).toContain('system:serviceaccount:default:default\\" cannot list');
    type('kubectl create rolebinding editor --clusterrole=edit --serviceaccount=default:default');
    expect(JSON.parse(run(`${CURL} ${PODS}`))).toMatchObject({ kind: 'PodList', items: [{}, {}] });
  });

  it('creates objects, and says that it cannot watch', () => {
    const post = `${CURL} -H "Content-Type: application/json" -d @/tmp/body ${API}/api/v1/namespaces/default/configmaps`;
    run(`echo "{\\"metadata\\":{\\"name\\":\\"made-in-a-pod\\"}}" > /tmp/body; ${post}`);
    expect(type('kubectl get configmap made-in-a-pod -o name')).toBe('configmap/made-in-a-pod');
    expect(run(`${CURL} "${PODS}?watch=true"`)).toContain('not simulated');
  });

  it('is subject to egress policies, which see the endpoint and not the Service', () => {
    const allow = (cidr: string) =>
      apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: egress},
        spec: {podSelector: {}, policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: ${cidr}}}]}]}}`);
    allow('10.96.0.1/32');
    expect(run('curl -sSk -m 2 https://10.96.0.1/healthz')).toContain('timed out');
    allow('192.0.2.1/32');
    expect(run('curl -sSk -m 2 https://10.96.0.1/healthz')).toBe('ok');
  });

  it('is refused while the API server is down', () => {
    type(
      'kubectl run poller --image=curlimages/curl:8.10.1 --command -- sh -c "while true; do curl -sSk https://10.96.0.1/healthz; echo; sleep 2; done"',
      15,
    );
    act({ kind: 'fault', fault: { kind: 'crash', part: 'kube-apiserver/cp-1' } });
    type('true', 5);
    act({ kind: 'heal-all' });
    type('true', 8);
    expect(type('kubectl logs poller')).toMatch(/ok\n[^]*curl: \(7\)[^]*\nok/);
  });
});

it.each(['ha', 'kubeadm'])('reaches the API in the preset %s', (preset) => {
  const { run } = clusterOf(preset);
  expect(run('for i in 1 2 3 4 5 6; do curl -sSk -m 2 https://10.96.0.1/healthz; done')).toBe('ok'.repeat(6));
});

it('says that kubectl in a container is not simulated', () => {
  const { type } = terminal();
  type('kubectl run job --restart=Never --image=bitnami/kubectl -- get pods', 30);
  expect(type('kubectl logs job')).toContain('kubectl inside a container is not simulated');
  expect(type('kubectl get pod job')).toContain('Error');
  const script = `--command -- sh -c 'kubectl get pods || echo failed'`;
  expect(type(`kubectl run sh -i --restart=Never --image=bitnami/kubectl ${script}`, 15)).toMatch(
    /not simulated[^]*failed/,
  );
});
