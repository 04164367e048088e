import { describe, expect, it } from 'vitest';
import { student, WELCOME } from './student.ts';

describe('a README that was written for one minikube node', () => {
  const { run, deployWeb, act } = student();
  const applying = (...manifests: readonly string[]) =>
    run(`kubectl apply -f - <<'EOF'\n${manifests.join('\n---\n')}\nEOF`);
  const policy = (name: string) =>
    `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}}, spec: {podSelector: {matchLabels: {app: none}}}}`;
  const claimSpec = (more = '') =>
    `{${more} accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`;
  const claim = (name: string, more = '') =>
    `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: ${claimSpec(more)}}`;
  const pod = (name: string, container: string, more = '') =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${more} containers: [{name: main, ${container}}]}}`;

  it('lists what several nodes change', () => {
    expect(run('minikube start --nodes=3 --cni=calico')).not.toContain('hostPath');
    expect(applying(policy('with-calico'))).not.toContain('Warning');
    expect(run('minikube start')).toMatch(/node name node-1 instead of minikube\.\n.*hostPath.*DaemonSet/);
  });

  it('says once that policies are enforced, and that claims wait for a Pod', () => {
    expect(applying(policy('a'), policy('b')).match(/enforces NetworkPolicies/g)).toHaveLength(1);
    const explicit = 'storageClassName: standard,';
    expect(applying(claim('a', explicit), claim('b', explicit)).match(/Pending until a Pod/g)).toHaveLength(
      1,
    );
  });

  it('mentions a volume without a class only to claims that chose none', () => {
    const volume =
      '{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}}';
    expect(applying(volume, claim('c', 'storageClassName: standard,'))).not.toContain('Warning');
    const statefulSet = (name: string, more = '') =>
      `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: ${name}}, spec: {replicas: 0, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: redis}]}}, volumeClaimTemplates: [{metadata: {name: data}, spec: ${claimSpec(more)}}]}}`;
    expect(applying(statefulSet('a', 'storageClassName: standard,'))).not.toContain('Warning');
    expect(applying(statefulSet('b'))).toMatch(/claims from the template "data".*recreate the StatefulSet/);
  });

  it('does not let a redirection hide a difference that is reported once', () => {
    run('minikube start');
    const quietly = `echo '${policy('quiet')}' | kubectl apply -f - >/dev/null 2>&1`;
    expect(run(quietly)).toMatch(/^kube-orrery: this cluster enforces NetworkPolicies/);
  });

  it('reaches a Service with externalTrafficPolicy: Local, wherever its Pod runs', () => {
    const moveTo = (node: string) =>
      run(
        `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeName":"${node}"}}}}' && kubectl rollout status deployment web && sleep 8`,
      );
    deployWeb();
    run(`kubectl patch service web -p '{"spec":{"type":"LoadBalancer","externalTrafficPolicy":"Local"}}'`);
    moveTo('node-2');
    expect(run('curl -sm 3 $(minikube service web --url)')).toContain(WELCOME);
    run('minikube tunnel', { session: 't2', seconds: 4 });
    expect(run('curl -sm 3 localhost')).toContain(WELCOME);
    moveTo('node-3');
    expect(run('curl -sm 3 localhost')).toContain(WELCOME);
    act({ kind: 'interrupt', session: 't2' });
  });

  it('warns of initialization scripts in a volume or in the image', () => {
    const mount = 'volumeMounts: [{name: init, mountPath: /docker-entrypoint-initdb.d}]';
    const volumes = 'nodeName: none, volumes: [{name: init, emptyDir: {}}],';
    const warning = 'skips /docker-entrypoint-initdb.d';
    expect(applying(pod('db', `image: postgres, ${mount}`, volumes))).toContain(warning);
    expect(applying(pod('client', `image: postgres, command: [psql], ${mount}`, volumes))).not.toContain(
      warning,
    );
    run(
      "mkdir db; touch db/up.sql; printf 'FROM postgres\\nCOPY up.sql /docker-entrypoint-initdb.d/' > db/Dockerfile",
    );
    run('docker build -t db:1 db');
    expect(applying(pod('built', 'image: "db:1"', 'nodeName: none,'))).toContain(warning);
    expect(applying(pod('plain', 'image: postgres', 'nodeName: none,'))).not.toContain(warning);
  });

  it("reports a container's user, and logs a missing kubectl once", () => {
    const context = 'securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000},';
    const loop =
      'image: acme/watcher, command: [sh, -c, "while true; do kubectl get pods || echo again; sleep 1; done"]';
    applying(pod('watcher', loop, context));
    run('kubectl wait pod/watcher --for=condition=Ready; sleep 4');
    const user = run("kubectl get pod watcher -o jsonpath='{.status.containerStatuses[0].user.linux}'");
    expect(JSON.parse(user)).toEqual({ uid: 1000, gid: 3000, supplementalGroups: [2000, 3000] });
    const log = run('kubectl logs watcher');
    expect(log).toContain('again\nagain');
    expect(log.match(/kubectl inside a container/g)).toHaveLength(1);
  });

  it('warns of a stand-in behind a shell, and once in a line', () => {
    const behindShell = (line: string) =>
      run(`kubectl run store --image=acme/store --dry-run=server -- bash -c '${line}'`);
    expect(behindShell('store serve /data')).toContain('runs a stand-in');
    for (const line of ['sleep 99', 'exec sleep 99', 'exit 1'])
      expect(behindShell(line)).not.toContain('stand-in');
    const status = 'kubectl rollout status deployment api';
    expect(
      run(`kubectl create deployment api --image=acme/api && ${status}`).match(/runs a stand-in/g),
    ).toHaveLength(1);
    expect(run(status)).toContain('runs a stand-in');
  });

  it('gives advice that works for a missing tool or kubeconfig', () => {
    const follow = (line: string) => run(/create it: (.*)/.exec(run(line))?.[1] ?? 'false');
    follow('mkdir tools; tools/kubectl get nodes');
    expect(run('tools/kubectl get node node-1 -o name')).toBe('node/node-1');
    follow('KUBECONFIG=own kubectl get nodes');
    expect(run('KUBECONFIG=own kubectl get node node-1 -o name')).toBe('node/node-1');
  });

  it('skips the check of the certificate with --insecure-skip-tls-verify', () => {
    run('sed /certificate-authority/d ~/.kube/config > no-ca');
    const get = 'kubectl --kubeconfig no-ca get node node-1 -o name';
    expect(run(get)).toContain('x509');
    expect(run(`${get} --insecure-skip-tls-verify`)).toBe('node/node-1');
    expect(run('kubectl --insecure-skip-tls-verify get node node-1 -o name')).toBe('node/node-1');
  });

  it("shows a make target's commands", () => {
    expect(run('make')).toContain('Open the Makefile');
    const Makefile =
      'TAG ?= 1\n.PHONY: all\nall: build\n\t@kubectl apply -f k8s\nbuild:\n\tdocker build -t web:$(TAG) $$PWD\n';
    expect(run('make', { files: { Makefile } })).toMatch(
      /instead:\n {2}make build\n {2}kubectl apply -f k8s\nexit 1$/,
    );
    expect(run('make build')).toContain('docker build -t web:1 $PWD');
    expect(run('make build TAG=2')).toContain('web:2');
    expect(run('make nothing')).toContain('targets are: all, build');
  });

  it.each([
    ['curl -LO https://kind.sigs.k8s.io/dl/latest/kind-linux-amd64', /kind is built in, so you can skip/],
    ['scp own root@192.168.24.135:/root', /No route to host\n.*node-1 \(192\.0\.2\.10\).*\nexit 255$/],
    ['hey -n 100 http://localhost', /hey is not simulated.*while true; do wget/],
    ['pnpm install', /pnpm is not simulated.*skip it/],
    ['./mvnw package', /mvnw is not simulated.*skip it.*\nexit 127$/],
    ['Copy-Item a b', /runs bash, not PowerShell.*Try: cp .*\nexit 127$/],
    ['echo a | findstr a', /Try: grep/],
    ['$env:TAG="1"', /Try: export TAG=VALUE/],
    ['$env:TAG = "1"', /Try: export TAG=VALUE/],
    [':wq', /^bash: :wq: command not found\nexit 127$/],
    [':41', /^bash: :41: command not found\nexit 127$/],
    ['& minikube docker-env | Invoke-Expression', /try: eval "\$\(COMMAND\)"/],
    ['.\\deploy.ps1', /runs bash.*Open the script/],
    ['kubectl apply -f .\\k8s', /runs bash.*Write paths with \//],
    ['kubectl run a --image=1.dkr.ecr.eu-west-1.amazonaws.com/a --dry-run=server', /needs credentials/],
    ['nosuch', /^bash: nosuch: command not found\nexit 127$/],
  ])('%s', (line, output) => {
    expect(run(line)).toMatch(output);
  });
});

describe("minikube's ingress add-on", () => {
  it.each([
    'minikube addons enable ingress',
    'minikube start --addons=ingress',
    'minikube start && minikube addons enable ingress && minikube addons enable ingress',
  ])('after %s, the address is that of minikube ip', (line) => {
    const { run } = student();
    expect(run(line)).not.toContain('external IPs');
    run("kubectl create ingress web --rule='web.test/*=web:80'; sleep 65");
    expect(run('kubectl get service -n ingress-nginx')).toMatch(/NodePort +\S+ +<none>/);
    expect(run("kubectl get ingress web -o jsonpath='{..ip}'")).toBe(run('minikube ip'));
  });

  it('says what differs if a controller is already installed', () => {
    expect(student('nodes-3+single-cp+ingress').run('minikube addons enable ingress')).toContain(
      'external IPs',
    );
  });
});

describe('a deprecated form of --dry-run', () => {
  const { run } = student('nodes-1+single-cp');
  it.each([
    ['--dry-run', '--dry-run is deprecated and can be replaced with --dry-run=client.'],
    [
      '--dry-run=true',
      '--dry-run=true is deprecated (boolean value) and can be replaced with --dry-run=client.',
    ],
    [
      '--dry-run=false',
      '--dry-run=false is deprecated (boolean value) and can be replaced with --dry-run=none.',
    ],
    ['--dry-run=client', ''],
  ])('%s', (flag, warning) => {
    const printed = run(`kubectl create namespace a ${flag} >/dev/null`);
    expect(printed.replace(/^W\d{4} [\d:.]+ +1 helpers.go:\d+\] /, '')).toBe(warning);
  });
});

describe('a README that looks into the cluster', () => {
  const { run } = student();
  const NOT_PODS = 'are not Pods in this cluster';

  it('says once that the control plane has no Pods', () => {
    expect(run('kubectl get pods -A')).not.toContain(NOT_PODS);
    run('minikube start');
    expect(run('kubectl get pods; kubectl get pods -A -l app=web')).not.toContain(NOT_PODS);
    expect(run('kubectl get pods -n kube-system')).toContain(NOT_PODS);
    expect(run('kubectl get pods -A')).not.toContain(NOT_PODS);
  });

  it("explains the name of a local cluster's static Pod", () => {
    expect(run('kubectl delete pod etcd-minikube -n kube-system')).toContain(NOT_PODS);
    expect(run('kubectl get pod etcd-backup')).not.toContain('kube-orrery');
    const kubeadm = student('kubeadm-1+single-cp');
    expect(kubeadm.run('minikube start; kubectl get pods -A')).not.toContain(NOT_PODS);
    expect(kubeadm.run('kubectl logs kube-scheduler-kind-control-plane -n kube-system')).toContain(
      'Use kube-scheduler-cp-1 instead',
    );
  });

  it.each([
    'minikube start --kubernetes-version=v1.20.0',
    'kind create cluster --image kindest/node:v1.21.1',
    'k3d cluster create -i rancher/k3s:v1.21.1-k3s1 --k3s-arg=--disable=traefik@server:0',
  ])('%s names the version that runs', (line) => {
    expect(run(line)).toContain('It runs Kubernetes v1.36.');
  });

  it("lets a stand-in name its Pod, not the Pod's hostname", () => {
    run(`kubectl run api --image=acme/api:1 --overrides='{"spec":{"hostname":"other"}}'; sleep 15`);
    const address = run('kubectl get pod api -o jsonpath={.status.podIP}');
    expect(run(`minikube ssh curl ${address}`)).toContain('stand-in in the Pod api:');
  });

  it('names what the ingress add-on lacks, and passes one Host header through it', () => {
    expect(run('minikube start; minikube addons enable ingress')).toContain('admission Jobs');
    run('kubectl run echo --image=registry.k8s.io/echoserver:1.10 --port=8080 --expose');
    run("kubectl create ingress echo --rule='echo.test/*=echo:8080'; sleep 30");
    expect(run("curl -s -H 'Host: echo.test' $(minikube ip) | grep -c '\\shost='")).toBe('1');
  });
});
