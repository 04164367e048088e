import { describe, expect, it } from 'vitest';
import { runUntil } from '../../sim/testing/harness.ts';
import { parseCommand } from './command-line.ts';
import { cluster } from './testing/cluster.ts';

const S = 1_000_000;

const POD = (name: string, more = '') =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec:\n  nodeName: node-1\n  terminationGracePeriodSeconds: 2\n  containers: [{name: c, image: "busybox:1", command: [sh, -c, "echo hi; sleep 3600"]}]\n${more}`;

describe('kubectl against a real API server', () => {
  it('taints a node, changes the taint, takes it away, and says why not', () => {
    const { type } = cluster();
    const tainted = type('kubectl taint nodes node-1 gpu=yes:NoSchedule');
    expect([tainted.out, tainted.code]).toEqual(['node/node-1 tainted', '0']);
    expect(tainted.requests.slice(-2)).toEqual([
      'GET /api/v1/nodes/node-1',
      'PATCH /api/v1/nodes/node-1?fieldManager=kubectl-taint&fieldValidation=Strict',
    ]);
    expect(type('kubectl taint node node-1 gpu=no:NoSchedule').err).toBe(
      'error: node node-1 already has gpu taint(s) with same effect(s) and --overwrite is false',
    );
    expect(type('kubectl taint node node-1 gpu=no:NoSchedule --overwrite').out).toBe('node/node-1 modified');
    expect(type('kubectl describe node node-1').out).toContain('gpu=no:NoSchedule');
    expect(type('kubectl taint nodes --all gpu-').out).toBe('node/node-1 untainted');
    expect(type('kubectl taint nodes node-1 gpu-').err).toBe('error: taint "gpu" not found');
    expect(type('kubectl get node node-1 -o yaml').out).not.toContain('gpu');
  });

  it.each([
    ['taint nodes node-1', 'error: at least one taint update is required'],
    [
      'taint nodes a=b:NoSchedule',
      "error: at least one resource name must be specified since 'all' parameter is not set",
    ],
    ['taint pods web a=b:NoSchedule', 'error: invalid resource type pods, only node types are supported'],
    [
      'taint nodes node-1 a=b:Never',
      "error: invalid taint effect: Never, unsupported taint effect\nSee 'kubectl taint -h' for help and examples",
    ],
    [
      'taint nodes node-1 a=b',
      "error: invalid taint spec: a=b, name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')\nSee 'kubectl taint -h' for help and examples",
    ],
    [
      'taint nodes node-1 a:NoSchedule a-',
      'error: can not both modify and remove the following taint(s) in the same command: {"a":""}',
    ],
    ['taint nodes node-9 a:NoSchedule', 'Error from server (NotFound): nodes "node-9" not found'],
    ['cordon', "error: USAGE: cordon NODE [flags]\nSee 'kubectl cordon -h' for help and examples"],
    ['cordon node-9', 'Error from server (NotFound): nodes "node-9" not found'],
  ])('refuses kubectl %s in its own words', (line, error) => {
    const said = cluster().type(`kubectl ${line}`);
    expect([said.err, said.code]).toEqual([error, '1']);
  });

  it('cordons a node once, and opens it again', () => {
    const { type } = cluster();
    const closed = type('kubectl cordon node-1');
    expect([closed.out, closed.requests.at(-1)]).toEqual([
      'node/node-1 cordoned',
      'PATCH /api/v1/nodes/node-1',
    ]);
    expect(type('kubectl cordon node-1').out).toBe('node/node-1 already cordoned');
    expect(type('kubectl get nodes').out).toContain('Ready,SchedulingDisabled');
    expect(type('kubectl uncordon node-1').out).toBe('node/node-1 uncordoned');
    expect(type('kubectl get nodes').out).not.toContain('SchedulingDisabled');
  });

  const c = cluster();

  it('runs: discovery once, then the POST', () => {
    const first = c.type('kubectl run web --image=nginx:1.27');
    expect(first).toMatchObject({ out: 'pod/web created', err: '', code: '0' });
    expect(first.requests).toEqual([
      'GET /api?timeout=32s',
      'GET /apis?timeout=32s',
      'POST /api/v1/namespaces/default/pods?fieldManager=kubectl-run',
    ]);
    const again = c.type('kubectl run web --image=nginx:1.27');
    expect(again).toMatchObject({
      out: '',
      err: 'Error from server (AlreadyExists): pods "web" already exists',
      code: '1',
    });
    expect(again.requests).toHaveLength(1);
  });

  it('says configured for a patch that changes nothing, as for any Secret with stringData', () => {
    const files = { 's.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {a: b}' };
    c.type('kubectl apply -f s.yaml', files);
    expect(c.type('kubectl apply -f s.yaml', files).out).toBe('secret/s configured');
  });

  it('applies: created, unchanged, configured', () => {
    const made = c.type('kubectl apply -f pod.yaml', { 'pod.yaml': POD('a') });
    expect(made).toMatchObject({ out: 'pod/a created', err: '', code: '0' });
    expect(made.requests).toEqual([
      'GET /api/v1/namespaces/default/pods/a',
      'POST /api/v1/namespaces/default/pods?fieldManager=kubectl-client-side-apply&fieldValidation=Strict',
    ]);
    const same = c.type('kubectl apply -f pod.yaml', { 'pod.yaml': POD('a') });
    expect(same).toMatchObject({ out: 'pod/a unchanged', code: '0' });
    expect(same.requests).toHaveLength(1);
    const changed = c.type('kubectl apply -f pod.yaml', {
      'pod.yaml': POD('a').replace('{name: a}', '{name: a, labels: {x: z}}'),
    });
    expect(changed.err).toBe('');
    expect(changed).toMatchObject({ out: 'pod/a configured', code: '0' });
    expect(changed.requests[1]).toBe(
      'PATCH /api/v1/namespaces/default/pods/a?fieldManager=kubectl-client-side-apply&fieldValidation=Strict',
    );
  });

  it('applies a container without a name to a live object: an error, not a crash', () => {
    const broken = POD('a').replace('[{name: c, image', '[{image').replace('busybox:1', 'busybox:2');
    expect(c.type('kubectl apply -f pod.yaml', { 'pod.yaml': broken })).toMatchObject({
      err: expect.stringContaining('does not contain declared merge key: name'),
      code: '1',
    });
  });

  it('gets tables, and says which Pods run where', () => {
    const table = c.type('kubectl get pods');
    expect(table.requests).toEqual(['GET /api/v1/namespaces/default/pods?limit=500']);
    expect(table.out).toMatch(
      /^NAME +READY +STATUS +RESTARTS +AGE\na +1\/1 +Running +0 +\d+s\nweb +0\/1 +Pending +0 +\d+s$/,
    );
    expect(c.type('kubectl get pod a -o wide').out).toMatch(/10\.244\.1\.2 +node-1 +<none> +<none>$/);
    expect(c.type('kubectl get pods -o name').out).toBe('pod/a\npod/web');
    expect(c.type('kubectl get pod a -o yaml').out).toMatch(/^apiVersion: v1\nkind: Pod\nmetadata:/);
    expect(c.type('kubectl get nodes').out).toMatch(
      /^NAME +STATUS +ROLES +AGE +VERSION\nnode-1 +Ready +<none> +\d+s +v1\.36\.3$/,
    );
    expect(c.type('kubectl get pods,nodes').out).toMatch(/pod\/a .*\n.*\n\nNAME +STATUS[^]*node\/node-1/);
  });

  it('says what is not there', () => {
    expect(c.type('kubectl get pod nope')).toMatchObject({
      out: '',
      err: 'Error from server (NotFound): pods "nope" not found',
      code: '1',
    });
    expect(c.type('kubectl get deploy')).toMatchObject({
      err: 'No resources found in default namespace.',
      code: '0',
    });
    expect(c.type('kubectl get foo').err).toBe('error: the server doesn\'t have a resource type "foo"');
    expect(c.type('kubectl gte pods').err).toBe(
      'error: unknown command "gte" for "kubectl"\n\nDid you mean this?\n\tget',
    );
    expect(c.type('kubectl get pods --foo').err).toBe(
      "error: unknown flag: --foo\nSee 'kubectl get --help' for usage.",
    );
    expect(c.type('kubectl create secret db --from-literal a=b').err).toBe(
      "error: unknown flag: --from-literal\nSee 'kubectl create secret --help' for usage.",
    );
    expect(c.type('kubectl rollout statsu deploy/web -w').err).toBe(
      "error: unknown shorthand flag: 'w' in -w\nSee 'kubectl rollout --help' for usage.",
    );
    expect(c.type('kubectl create service web -n shop').err).toBe(
      'error: unknown command "web"\nSee \'kubectl create service -h\' for help and examples',
    );
    expect(c.type('kubectl rollout web --help').out).toContain('Available Commands');
    expect(c.type('kubectl get pods --output-watch-events').err).toContain(
      '--output-watch-events of "kubectl get" is not simulated yet',
    );
    expect(c.type('kubectl get ns -v=6').err).toMatch(
      /^I\d{4} \d\d:\d\d:\d\d\.\d{6} +1 round_trippers\.go:632\] "Response" verb="GET" url="https:.*" status="200 OK" milliseconds=\d+$/,
    );
    expect(c.type('kubectl get ns default --v 8').err).toMatch(
      /"Request" verb="GET" url="\S+" headers=<\n\tAccept: .+\n\tKubectl-Command: kubectl get\n\tUser-Agent: kubectl\/v1\.36\.3\n >\n[^]*"Response" status="200 OK" headers=<\n[^]*"Response Body" body=<\n\t\{/,
    );
    expect(c.type('kubectl get ns default -v7').err).not.toContain('Body');
    expect(c.type('kubectl -n x kuberc').err).toBe(
      'kube-orrery: "kubectl kuberc" is not simulated yet.\nNearest: kubectl config view\nWhat is: kubectl help',
    );
    expect(c.type('kubectl auth reconcile -f a').err).toContain(
      '"kubectl auth reconcile" is not simulated yet',
    );
    expect(c.type('kubectl run x --image="bad image"').err).toBe(
      'error: Invalid image name "bad image": invalid reference format',
    );
    expect(c.type('kubectl get pods --field-selector=spec.foo=1').err).toBe(
      'Error from server (BadRequest): Unable to find "/v1, Resource=pods" that match label selector "", field selector "spec.foo=1": field label not supported: spec.foo',
    );
    expect(c.type("kubectl get deploy -l 'a in'").err).toBe(
      `Error from server (BadRequest): Unable to find "apps/v1, Resource=deployments" that match label selector "a in", field selector "": unable to parse requirement: found '' expected: '('`,
    );
    expect(c.type('frobnicate').code).toBe('127');
  });

  it("refuses a manifest in the server's words", () => {
    const bad = (yaml: string) => c.type('kubectl apply -f -', { '-': yaml }).err;
    expect(bad(POD('dup').replace('[{name: c,', '[{name: c, image: x}, {name: c,'))).toBe(
      'The Pod "dup" is invalid: spec.containers[1].name: Duplicate value: "c"',
    );
    expect(bad(POD('unk', '  foo: 1\n'))).toBe(
      'Error from server (BadRequest): error when creating "STDIN": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.foo"',
    );
    expect(bad('kind: Pod\n')).toContain('error validating data: apiVersion not set');
    expect(bad('a: [1\n')).toContain('error converting YAML to JSON');
  });

  it('describes a Pod with its Events', () => {
    const { out, requests } = c.type('kubectl describe pod a');
    expect(requests[0]).toBe('GET /api/v1/namespaces/default/pods/a');
    expect(requests[2]).toContain(
      'GET /api/v1/namespaces/default/events?fieldSelector=involvedObject.name%3Da%2C',
    );
    expect(out).toMatch(/^Name: +a\n/);
    expect(out).toContain('Container started');
  });

  it('reads and follows logs', () => {
    const read = c.type('kubectl logs a');
    expect(read).toMatchObject({ out: 'hi', code: '0' });
    expect(read.requests).toEqual([
      'GET /api/v1/namespaces/default/pods/a',
      'GET /api/v1/namespaces/default/pods/a/log?container=c',
    ]);
    expect(c.type('kubectl logs -l x=z --prefix').out).toBe('[pod/a/c] hi');
    expect(c.type('kubectl logs -l x=z').requests.at(-1)).toContain('tailLines=10');
    expect(c.type('kubectl logs -l x=z --tail=-1').requests.at(-1)).toMatch(/\/log\?container=c$/);
    expect(c.type('kubectl logs nosuch').err).toBe(
      'error: error from server (NotFound): pods "nosuch" not found in namespace "default"',
    );
    const follow = c.type('kubectl logs -f a');
    expect(follow).toMatchObject({ out: 'hi', code: '' });
    const from = c.simulator.trace.size;
    c.simulator.inject({ kind: 'interrupt', session: follow.session });
    runUntil(c.simulator, c.simulator.nowUs + S);
    expect(c.simulator.trace.events(from).flatMap((e) => (e.kind === 'log' ? [e.text] : []))).toEqual([
      '^C',
      '130',
    ]);
  });

  it('deletes and waits until the Pod is gone', () => {
    const gone = c.type('kubectl delete pod a', undefined, 12 * S);
    expect(gone).toMatchObject({ out: 'pod "a" deleted from default namespace', err: '', code: '0' });
    expect(gone.requests.map((r) => r.split('?')[0])).toEqual([
      'DELETE /api/v1/namespaces/default/pods/a',
      'GET /api/v1/namespaces/default/pods/a',
      'GET /api/v1/namespaces/default/pods',
    ]);
    expect(c.type('kubectl get pod a').err).toContain('not found');
    expect(c.type('kubectl delete pod web --wait=false').requests).toHaveLength(1);
    expect(c.type('kubectl delete pod nope').err).toBe('Error from server (NotFound): pods "nope" not found');
  });

  it('forces a deletion at once, with a warning', () => {
    c.type('kubectl create -f p.yaml', { 'p.yaml': POD('b') });
    expect(c.type('kubectl delete pod b --force')).toMatchObject({
      out: 'pod "b" force deleted from default namespace',
      err: expect.stringContaining('Warning: Immediate deletion'),
      code: '0',
    });
  });

  it('creates, scales and watches the rollout of a Deployment', () => {
    expect(c.type('kubectl create deployment shop --image=nginx --replicas=2')).toMatchObject({
      out: 'deployment.apps/shop created',
      code: '0',
    });
    expect(c.type('kubectl create deployment shop --image=nginx').err).toBe(
      'error: failed to create deployment: deployments.apps "shop" already exists',
    );
    const scaled = c.type('kubectl scale deploy/shop --replicas=5');
    expect(scaled).toMatchObject({ out: 'deployment.apps/shop scaled', code: '0' });
    expect(scaled.requests).toEqual([
      'GET /apis/apps/v1/namespaces/default/deployments/shop',
      'PATCH /apis/apps/v1/namespaces/default/deployments/shop/scale',
    ]);
    expect(c.type('kubectl get deploy').out).toMatch(/shop +0\/5/);
    expect(c.type('kubectl rollout status deploy shop')).toMatchObject({
      out: 'Waiting for deployment spec update to be observed...',
      code: '',
    });
    expect(c.type('kubectl rollout status deploy shop --watch=false | tr a-z A-Z')).toMatchObject({
      out: 'WAITING FOR DEPLOYMENT SPEC UPDATE TO BE OBSERVED...',
      code: '0',
    });
  });

  it('watches with columns as wide as they were', () => {
    const watch = c.type('kubectl get pods -w');
    const from = c.simulator.trace.size;
    c.type('kubectl apply -f p.yaml', { 'p.yaml': POD('longer-name') });
    const lines = c.simulator.trace
      .events()
      .slice(from)
      .flatMap((e) => (e.kind === 'log' && e.source === watch.session ? e.text.split('\n') : []));
    expect(lines[0]).toMatch(/^NAME +READY +STATUS/);
    expect(lines.slice(1).map((l) => l.split(/ +/)[2])).toEqual(
      expect.arrayContaining(['Pending', 'ContainerCreating', 'Running']),
    );
  });

  it('prints manifests without asking anyone', () => {
    const dry = c.type(
      'kubectl run x --image=nginx --dry-run=client -o yaml --env=A=b --port=80 --labels=a=b',
    );
    expect(dry.requests).toEqual([]);
    expect(dry.out).toContain('containerPort: 80');
    expect(dry.out).toMatch(/labels:\n {4}a: b/);
  });

  it('tells versions and resources', () => {
    expect(c.type('kubectl version').out).toMatch(
      /^Client Version: v1\.36\.3\nKustomize Version: .*\nServer Version: v1\.36\.3$/,
    );
    expect(c.type('kubectl api-resources').out).toMatch(/\npods +po +v1 +true +Pod\n/);
  });
});

describe('a server that is gone', () => {
  it('is refused in the well-known words; a request under way breaks', () => {
    const c = cluster();
    c.simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'kube-apiserver/cp-1' } });
    runUntil(c.simulator, c.simulator.nowUs + S);
    expect(c.type('kubectl get pods')).toMatchObject({
      err: 'The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?',
      code: '1',
    });
  });
});

describe('the command line', () => {
  it('reads flags in every form', () => {
    const line = parseCommand([
      '-n',
      'x',
      'get',
      'po',
      '-owide',
      '-A',
      '--selector',
      'a=b',
      '-l=c',
      '--watch=false',
      '-wL',
      'y',
    ]);
    expect(line).toMatchObject({ args: ['po'] });
    expect([...(line as unknown as { flags: Map<string, string[]> }).flags]).toEqual([
      ['namespace', ['x']],
      ['output', ['wide']],
      ['all-namespaces', ['true']],
      ['selector', ['a=b', 'c']],
      ['watch', ['false', 'true']],
      ['label-columns', ['y']],
    ]);
    expect(parseCommand(['get', '-o'])).toContain("flag needs an argument: 'o' in -o");
  });
});
