import { describe, expect, it } from 'vitest';
import { cluster } from './testing/cluster.ts';

/** What real kubectl v1.36.3 printed for the same lines before the same objects. */
const OBJECTS = [
  'kubectl run web --image=nginx:1.27',
  'kubectl create deployment shop --image=nginx:1.27 --replicas=2',
  'kubectl create configmap cfg --from-literal=my-key=1',
];

describe('commands that change objects', () => {
  const { type } = cluster();
  for (const line of OBJECTS) type(line);

  it.each([
    ['label pod web x=y', 'pod/web labeled'],
    ['label pod web x=y', 'pod/web not labeled'],
    ['label pod web x=z', "error: 'x' already has a value (y), and --overwrite is false"],
    ['label pod web x=z --overwrite', 'pod/web labeled'],
    ['label pod web a=b x-', 'pod/web modified'],
    ['label pod web x-', 'label "x" not found.\npod/web not labeled'],
    ['label pod web --list', 'a=b\nrun=web'],
    ['label pod web a=b=c', 'error: invalid label spec: a=b=c'],
    ['label pods a=b', 'error: resource(s) were provided, but no name was specified'],
    ['annotate pod web d=1', 'pod/web annotated'],
    [
      'annotate pod web d=2',
      "error: --overwrite is false but found the following declared annotation(s): 'd' already has a value (1)",
    ],
    [`patch pod web -p '{"metadata":{"labels":{"q":"1"}}}'`, 'pod/web patched'],
    [`patch pod web -p 'metadata: {labels: {q: "1"}}'`, 'pod/web patched (no change)'],
    [
      `patch pod web --type=json -p '[{"op":"replace","path":"/metadata/labels/q","value":"2"}]'`,
      'pod/web patched',
    ],
    [
      `patch pod web --type=json -p '{"op":"test"}'`,
      'Error from server (BadRequest): error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp',
    ],
    [
      "patch pod web -p '{“spec”:{}}'",
      "Error from server (BadRequest): invalid character 'â' looking for beginning of object key string",
    ],
    [
      "patch pod web --type=json -p '{spec:{}}'",
      "Error from server (BadRequest): error decoding patch: invalid character 's' looking for beginning of object key string",
    ],
    [
      'patch pod web --type=merge -p foo',
      'Error from server (BadRequest): error decoding patch: json: cannot unmarshal string into Go value of type map[string]interface {}',
    ],
    ["patch pod web --type=foo -p '{}'", 'error: --type must be one of [json merge strategic], not "foo"'],
    [
      `patch deploy shop --subresource=scale --type=merge -p '{"spec":{"replicas":3}}'`,
      'scale.autoscaling/shop patched',
    ],
    ['set image deploy/shop nginx=nginx:1.28', 'deployment.apps/shop image updated'],
    ['set image deploy/shop nginx=nginx:1.28', ''],
    [
      'set image deploy/shop foo=x bar=y',
      'error: unable to find container named "foo"\nerror: unable to find container named "bar"',
    ],
    ['set env deploy/shop A=b C=d', 'deployment.apps/shop env updated'],
    [
      'set env deploy/shop C=e --overwrite=false',
      "error: deployments/shop 'C' already has a value (d), and --overwrite is false",
    ],
    [
      'set env deploy/shop --from=configmap/cfg A-',
      'Warning: key my-key transferred to MY_KEY\ndeployment.apps/shop env updated',
    ],
    [
      'set env deploy/shop --list',
      '# Deployment shop, container nginx\nC=d\n# MY_KEY from configmap cfg, key my-key',
    ],
    ['set env deploy/shop MY_KEY=literal', 'deployment.apps/shop env updated'],
    [
      "get deploy shop -o 'jsonpath={.spec.template.spec.containers[0].env[1]}'",
      '{"name":"MY_KEY","value":"literal"}',
    ],
    ['set resources deploy shop --limits=cpu=200m', 'deployment.apps/shop resource requirements updated'],
    ['rollout pause deploy/shop', 'deployment.apps/shop paused'],
    ['rollout pause deploy/shop', 'error: deployments.apps "shop" is already paused'],
    [
      'rollout restart deploy/shop',
      'error: deployments.apps "shop" can\'t restart paused deployment (run rollout resume first)',
    ],
    ['rollout resume deploy/shop', 'deployment.apps/shop resumed'],
    ['rollout restart deploy/shop', 'deployment.apps/shop restarted'],
    ['rollout restart pod/web', 'error: pods "web" restarting is not supported'],
    ['rollout undo deploy/shop', 'error: no rollout history found for deployment "shop"'],
    ['rollout history pod/web', 'error: no history viewer has been implemented for "Pod"'],
    [
      'wait --for=condition=Foo pod/web --timeout=1s',
      'error: timed out waiting for the condition on pods/web',
    ],
    ['wait --for=jsonpath={.metadata.name}=web pod/web', 'pod/web condition met'],
    ['wait --for=create pod/nope --timeout=1s', 'error: timed out waiting for the condition'],
    ['wait pod/web', 'error: unrecognized condition: []'],
    ['wait --for=delete pod/nope', ''],
    ['expose pod web --port=80', 'service/web exposed'],
    ['expose deploy shop', "error: couldn't find port via --port flag or introspection"],
    ['expose node node-1 --port=80', 'error: cannot expose a Node'],
    [
      'autoscale deploy shop --min=2 --max=5 --cpu=80%',
      'horizontalpodautoscaler.autoscaling/shop autoscaled',
    ],
    ['autoscale deploy shop', 'error: required flag(s) "max" not set'],
    ['get pod web -o jsonpath={.metadata.labels.run}', 'web'],
    [
      'get pods -o custom-columns=NAME:.metadata.name,IMG:.spec.containers[*].image,X:.foo',
      'NAME   IMG          X\nweb    nginx:1.27   <none>',
    ],
    ['get pods -o jsonpath={.items[0', 'error: error parsing jsonpath {.items[0, unterminated array'],
    [
      'get pod nope nope2',
      'Error from server (NotFound): pods "nope" not found\nError from server (NotFound): pods "nope2" not found',
    ],
  ])('kubectl %s', (line, printed) => {
    const { out, err } = type(`kubectl ${line}`);
    expect([err, out].filter((text) => text !== '').join('\n')).toBe(printed);
  });
});

describe('kubectl create', () => {
  const files = { 'app.conf': 'a: b\n', 'e.env': 'A=1\n# note\nB=x y\n' };
  it.each([
    [
      'secret generic x --from-literal=a=b --from-file=app.conf',
      'apiVersion: v1\ndata:\n  a: Yg==\n  app.conf: YTogYgo=\nkind: Secret\nmetadata:\n  name: x',
    ],
    [
      'configmap x --from-env-file=e.env',
      'apiVersion: v1\ndata:\n  A: "1"\n  B: x y\nkind: ConfigMap\nmetadata:\n  name: x',
    ],
    [
      'quota x --hard=cpu=1000m --scopes=BestEffort',
      'apiVersion: v1\nkind: ResourceQuota\nmetadata:\n  name: x\nspec:\n  hard:\n    cpu: "1"\n  scopes:\n  - BestEffort\nstatus: {}',
    ],
    [
      'role x --verb=get,list --resource=pods/log,deploy',
      'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata:\n  name: x\nrules:\n- apiGroups:\n  - ""\n  resources:\n  - pods/log\n  verbs:\n  - get\n  - list\n- apiGroups:\n  - apps\n  resources:\n  - deployments\n  verbs:\n  - get\n  - list',
    ],
    [
      'svc clusterip x --tcp=80:http',
      'apiVersion: v1\nkind: Service\nmetadata:\n  labels:\n    app: x\n  name: x\nspec:\n  ports:\n  - name: 80-http\n    port: 80\n    protocol: TCP\n    targetPort: http\n  selector:\n    app: x\n  type: ClusterIP\nstatus:\n  loadBalancer: {}',
    ],
    ['role x --verb=get', 'error: at least one resource must be specified'],
    ['cronjob x', 'error: required flag(s) "image", "schedule" not set'],
    ['secret generic x --from-file=nope', 'error: error reading nope: no such file or directory'],
    [
      'ingress x --rule=foo',
      'error: rule foo is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]',
    ],
  ])('%s', (line, printed) => {
    const { out, err } = cluster().type(`kubectl create ${line} --dry-run=client -o yaml`, files);
    expect(out + err).toBe(printed);
  });
});

describe('kubectl config', () => {
  it('keeps the namespace of the context for the lines that follow', () => {
    const { type } = cluster();
    expect(type('kubectl config current-context').out).toBe('kubernetes-admin@kubernetes');
    expect(type('kubectl config set-context --current --namespace=kube-system').out).toBe(
      'Context "kubernetes-admin@kubernetes" modified.',
    );
    expect(type('kubectl get pods').requests.at(-1)).toBe(
      'GET /api/v1/namespaces/kube-system/pods?limit=500',
    );
    expect(type('kubectl config use-context x').err).toBe('error: no context exists with the name: "x"');
  });

  it('has no server where the context names no cluster, and no context where it was deleted', () => {
    const { type } = cluster();
    expect(type('kubectl config set-context gce --namespace=foo').out).toBe('Context "gce" created.');
    expect(type('kubectl config use-context gce && kubectl get pods').err).toContain('localhost:8080');
    expect(
      type('kubectl config set-context --current --cluster=kubernetes --user=kubernetes-admin').code,
    ).toBe('0');
    expect(type('kubectl get pods').err).toBe('No resources found in foo namespace.');
    expect(type('kubectl config rename-context gce x').out).toBe('Context "gce" renamed to "x".');
    expect(type('kubectl config delete-context x').out).toBe('deleted context x from /root/.kube/config');
    expect(type('kubectl get pods').err).toBe(
      'Error in configuration: context was not found for specified context: x',
    );
  });
});

describe('kubectl drain', () => {
  it('refuses Pods that nobody would make anew, and evicts them with --force', () => {
    const { type } = cluster();
    type('kubectl apply -f pod.yaml', {
      'pod.yaml':
        'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {nodeName: node-1, terminationGracePeriodSeconds: 1, containers: [{name: c, image: "busybox:1", command: [sleep, "3600"]}]}',
    });
    const refused = type('kubectl drain node-1');
    expect(refused.out).toBe('node/node-1 cordoned');
    expect(refused.err).toMatch(
      /^error: unable to drain node "node-1" due to error: cannot delete Pods that declare no controller/,
    );
    const done = type('kubectl drain node-1 --force', undefined, 20_000_000);
    expect(done.out).toBe(
      'node/node-1 already cordoned\nevicting pod default/a\npod/a evicted\nnode/node-1 drained',
    );
    expect(done.code).toBe('0');
  });
});

describe('kubectl diff and replace', () => {
  const file = (value: string) => ({
    'a.yaml': `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {x: "${value}"}\n`,
  });
  it('shows what an apply would change, and ends with 1', () => {
    const { type } = cluster();
    type('kubectl apply -f a.yaml', file('1'));
    expect(type('kubectl diff -f a.yaml', file('1'))).toMatchObject({ out: '', code: '0' });
    const changed = type('kubectl diff -f a.yaml', file('2'));
    expect(changed.out).toContain('\n-  x: "1"\n+  x: "2"\n');
    expect(changed.code).toBe('1');
    expect(type('kubectl replace -f a.yaml', file('3')).out).toBe('configmap/a replaced');
    expect(type('kubectl get cm a -o jsonpath={.data.x}').out).toBe('3');
  });
});
