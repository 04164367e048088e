import { expect, test } from 'vitest';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { actionFromLine, openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { isDrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

await loadCatalog('zh-CN');

const [english, chinese] = [translatorFor('en'), translatorFor('zh-CN')];
const { trace, act, runTo, roster } = openStoryHarness(42, 'standard+dns');

function run(line: string, seconds: number): NoteEvent {
  const known = trace.notes.length;
  act(actionFromLine(line, roster));
  runTo(trace.frontierUs + seconds * 1_000_000);
  return trace.notes.slice(known).find(({ code }) => code === 'root.action') as NoteEvent;
}

run(
  [
    'kubectl create deployment web --image=nginx:1.27 --replicas=3',
    'kubectl expose deployment web --port=80',
    'kubectl run db --image=redis:7',
    'helm create shop',
    'helm install shop shop --set replicaCount=0',
    `kubectl run stuck -n kube-public --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`,
    'kubectl create secret generic login --from-literal=password=hunter22',
    'kubectl create service loadbalancer front --tcp=80',
    'kubectl autoscale deployment web --min=3 --max=5 --cpu=50%',
    'kubectl run a-job-with-a-very-long-name -n kube-public --image=busybox:1.36 --restart=Never -- true',
    'kubectl create role reader --verb=list --resource=pods',
    'kubectl create rolebinding bob-reads --role=reader --user=bob --user=eve',
  ].join('; '),
  10,
);

interface Case {
  readonly line: string;
  /** The last step's caption, without `replay.` and `.what`. */
  readonly what: string;
  /** In the last step's frame. */
  readonly shows: RegExp;
  /** In the first step's frame. */
  readonly asks?: RegExp;
  readonly before?: string;
  readonly seconds?: number;
}

const CASES: readonly Case[] = [
  {
    line: 'kubectl get pods',
    what: 'read.rows',
    asks: /default\nsearched\n[^]*db\n[^]*not searched/,
    shows: /no write[^]*1\/1 +Running[^]*no request[^]*rows ×4/,
  },
  {
    line: 'kubectl get pvc,pv',
    what: 'read.noKinds',
    asks: /PersistentVolume\ncluster-scoped/,
    shows: /PersistentVolumeClaim\n(?:namespace\n)?default/,
  },
  {
    line: 'kubectl get pod db -n kube-public',
    what: 'read.missing',
    shows: /not found[^]*default\nnot searched\nPod\ndb/,
  },
  {
    line: 'kubectl get pods -n kube-node-lease',
    what: 'read.none',
    shows: /no Pods\nnamespace\ndefault\nnot searched\ndb/,
  },
  {
    line: 'kubectl get nodes -o custom-columns=NAME:metadata.name,CPU:status.capacity.cpu',
    what: 'read.rows',
    shows: /\.status\.capacity\.cpu\n4[^]*on your computer[^]*3 whole records/,
  },
  {
    line: 'kubectl get nodes -o jsonpath={..allocatable.cpu}',
    what: 'read.picked',
    shows: /\.\.allocatable\.cpu\n4/,
  },
  {
    line: 'kubectl get pods -l app=web',
    what: 'read.selected',
    asks: /3 of 4 match/,
    shows: /app=web[^]*db[^]*no app/,
  },
  { line: 'kubectl get pods -A -o wide', what: 'read.rows', shows: /NAMESPACE[^]*IP +NODE/ },
  {
    line: 'kubectl get pods | grep ^db',
    what: 'read.someRows',
    shows: /on your computer\n\| grep \^db\n[^]*full output[^]*rows ×4/,
  },
  { line: 'kubectl get all', what: 'read.kinds', shows: /not requested[^]*PORT\(S\)[^]*service\/kubernetes/ },
  {
    line: 'kubectl describe svc web',
    what: 'read.combined',
    asks: /etcd\nService\nweb\nEvent[^]*EndpointSlice\nweb-[^]*1\nread ×3\n2\nlist$/m,
    shows: /EndpointSlice[^]*Endpoints: +10\./,
  },
  { line: 'kubectl get secret login -o yaml', what: 'read.document', shows: /password: •••••/ },
  { line: 'kubectl rollout history deploy/web', what: 'read.history', shows: /rev 1/ },
  { line: 'kubectl describe pod nope', what: 'read.missing', shows: /not found\nThese exist:\ndb[^]*404/ },
  { line: 'kubectl exec nope -- ls', what: 'read.missing', shows: /exec: not sent/ },
  {
    line: 'kubectl get svc web',
    what: 'read.rows',
    shows: /ports\n80\/TCP[^]*NAME +TYPE.*PORT\(S\).*\nweb\n/,
  },
  {
    line: 'kubectl get pod db -o jsonpath={.metadata.uid}',
    what: 'read.picked',
    shows: /uid\n[\da-f-]{36}\n/,
  },
  {
    line: 'kubectl get pods -n kube-system',
    what: 'read.rows',
    shows: /^node-\d\ncoredns\n\w{5}\nPod ×\d$/m,
  },
  {
    line: 'kubectl describe node node-1 | grep os=',
    what: 'read.grep',
    shows: /^kubernetes.io\/os\nlinux/m,
  },
  {
    line: 'kubectl get pods -o jsonpath={.spec.nodeName}',
    what: 'read.fields',
    shows: /^(?![^]*\n\.spec\.nodeName\n)/,
  },
  {
    line: 'kubectl get pods; kubectl get pods -n kube-node-lease',
    what: 'read.none',
    shows: /kube-node-lease/,
  },
  { line: 'kubectl get pod db -v6', what: 'read.rows', shows: /1\/1 +Running/ },
  { line: 'kubectl get apiservices', what: 'read.rows', shows: /^v1.apiextensions.k8s.io$[^]*^NAME/m },
  { line: 'kubectl auth whoami', what: 'review.identity', shows: /client certificate[^]*system:masters/ },
  {
    line: 'kubectl get jobs',
    what: 'read.none',
    asks: /etcd\nno Jobs/,
    shows: /no Jobs\nnone in any other[^]*200, empty/,
  },
  { line: 'kubectl get pods -o wide -L colour', what: 'read.rows', shows: /NAME[^]*IP +NODE[^]*COLOUR/ },
  { line: 'kubectl get pods --show-labels', what: 'read.rows', shows: /pod-template-hash=\s*\w+$/m },
  {
    line: 'kubectl get storageclass',
    what: 'read.rows',
    shows: /reclaimPolicy[^]*WaitForFirstConsumer[^]*NAME +PROVISIONER.*…\nlocal-path/,
  },
  {
    line: 'kubectl get deploy web -o yaml',
    what: 'read.document',
    shows: /spec\ndesired state[^]*containers:\n +- image: nginx:1.27\n/,
  },
  { line: 'kubectl get pods -n nowhere', what: 'read.noNamespace', shows: /nowhere\ndoes not exist/ },
  {
    line: 'kubectl describe secret login',
    what: 'read.fields',
    shows: /data.password\n•••••[^]*password: +8 bytes/,
  },
  {
    line: 'kubectl get hpa',
    what: 'read.rows',
    asks: /copies of the HorizontalPodAutoscalers/,
    shows: /scaleTargetRef[^]*minReplicas\n3\nmaxReplicas\n5[^]*^cpu: <unknown>\/50%$/m,
  },
  {
    line: 'kubectl get svc',
    what: 'read.rows',
    shows: /no external IP[^]*CLUSTER-IP +EXTERNAL-IP +PORT[^]*^<pending>$/m,
  },
  { line: 'kubectl get endpoints', what: 'read.rows', shows: /no addresses[^]*3 addresses[^]*^<none>$/m },
  {
    line: 'kubectl get endpoints web',
    what: 'read.rows',
    shows: /3 addresses\n(?:Pod on node-\d\n10\.244\.\d\.\d+:80\n){3}/,
  },
  {
    line: 'kubectl get secret login -o json | jq -r .data.password | base64 -d',
    what: 'read.decodes',
    shows: /\.data\.password\nbase64\(•+\)[^]*\nbase64\(•+\)\n\| base64 -d[^]*plain text/,
  },
  { line: 'kubectl get events', what: 'read.rows', asks: /^(?![^]*Watch cache)/, shows: /Read from etcd/ },
  { line: 'kubectl get events | sort', what: 'read.rows', shows: /\| sort/ },
  { line: 'kubectl get daemonset web', what: 'read.missing', shows: /other kind:\nDeployment\nweb/ },
  { line: 'kubectl describe rolebinding bob-reads', what: 'read.fields', shows: /User\nbob\nUser\neve/ },
  { line: 'helm ls -n kube-public', what: 'read.noRelease', shows: /NAME +NAMESPACE +REVISION/ },
  {
    line: 'kubectl describe pod -n kube-public a-job-with-a-very-long-name',
    what: 'read.combined',
    shows: /phase\nSucceeded\n(?!status)[^]*^node-\d\na-job[\w-]*…[\w-]*name$/m,
  },
  {
    line: 'kubectl get pods -n kube-public -o wide',
    what: 'read.rows',
    shows: /NAME.* STATUS.* NODE/,
  },
  { line: 'kubectl get pods -n kube-public', what: 'read.rows', shows: /^no node\nstuck$/m },
  {
    before: 'kubectl run typo -n kube-public --image=nginx:nope',
    line: 'sleep 4; kubectl get secrets',
    seconds: 4.5,
    what: 'read.rows',
    shows: /1 key[^]*^node-\d\nPod ×\d$/m,
  },
  { line: 'kubectl logs stuck -n kube-public', what: 'read.noNode', shows: /nodeName\nno node/ },
  {
    line: 'helm status shop',
    what: 'read.release',
    shows: /sh.helm.release.v1.shop.v1\n[^]*data.release\nchart, values/,
  },
  { line: 'kubectl api-resources', what: 'catalog.discovery', shows: /not asked[^]*apps\/v1[^]*deployments/ },
  { line: 'kubectl explain pod.spec', what: 'catalog.schema', shows: /PodSpec[^]*containers/ },
  { line: 'kubectl get foo', what: 'catalog.unknown', shows: /API groups\nv1\n[^]*foo\nnot served/ },
  {
    line: 'kubectl api-versions',
    what: 'catalog.discovery',
    shows: /^(?![^]*admissionregistration)[^]*\+(\d+) more API versions[^]*… \1 more lines/,
  },
  { line: 'kubectl get pods | file -', what: 'read.failed', shows: /on your computer\nbash: file/ },
  { line: 'kubectl get pod nope | file -', what: 'read.missing', shows: /on your computer\nbash: file/ },
  ...[
    'upgrade nope shop',
    'uninstall nope',
    'status nope',
    'history nope',
    'rollback nope',
    'get values nope',
  ].map((rest) => ({
    line: `helm ${rest}`,
    what: 'read.missingRelease',
    shows: /Secret\nsh.helm.release.v1.nope.v\*\nrelease nope\nnot found/,
  })),
  {
    before: 'kubectl taint node node-3 gpu=true:PreferNoSchedule',
    line: 'kubectl describe nodes | grep Taints',
    what: 'read.grep',
    shows: /node-1\nno taints[^]*node-3\ngpu=true:PreferNoSchedule/,
  },
  {
    before: `echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | kubectl apply -f -`,
    line: 'kubectl describe pvc data',
    what: 'read.combined',
    shows: /Pod\nnone uses the claim/,
  },
  {
    before:
      'kubectl set image deploy/shop shop=nginx:1.26 --record; kubectl set image deploy/shop shop=nginx:1.28',
    line: 'sleep 1; kubectl rollout history deploy/shop',
    seconds: 1.3,
    what: 'read.history',
    shows: /change-cause\nnot set[^]*nginx:1.28\nchange-cause\nsame as rev 2/,
  },
  {
    line: 'timeout 1 kubectl get replicasets -n kube-public -w',
    seconds: 1.3,
    what: 'watch.closed',
    shows: /no ReplicaSets in namespace kube-public[^]*not searched/,
  },
  {
    line: 'timeout 1 kubectl get events -n kube-node-lease -w',
    seconds: 1.3,
    what: 'watch.closed',
    asks: /^(?![^]*Watch cache)[^]*every change/,
    shows: /^(?![^]*Watch cache)/,
  },
  {
    line: 'kubectl auth can-i list pods --as=bob',
    what: 'review.yes',
    shows: /bob-reads[^]*reader[^]*list pods/,
  },
  { line: 'kubectl auth can-i delete pods --as=bob', what: 'review.no', shows: /No rule for\ndelete pods/ },
  {
    line: 'kubectl auth can-i --list --as=bob',
    what: 'review.rules',
    shows: /Role\nreader[^]*pods +\[list\]/,
  },
  { line: 'kubectl create token default --duration=10m', what: 'review.token', shows: /valid for 10 min/ },
  {
    line: 'kubectl wait --for=condition=Ready pod/db',
    what: 'watch.metAtOnce',
    shows: /condition Ready\nTrue/,
  },
  {
    line: 'kubectl wait --for=condition=Done pod/db --timeout=1s',
    seconds: 1.5,
    what: 'watch.timedOut',
    shows: /condition Done\nnot set[^]*until condition Done is True[^]*True\n≠\nnot set\n1s\ntimed out/,
  },
  {
    before: 'kubectl scale deploy web --replicas=4',
    line: 'kubectl rollout status deploy/web',
    seconds: 5,
    what: 'watch.met',
    shows: /availableReplicas\n3\n4[^]*Watch cache/,
  },
  {
    before:
      'kubectl create deployment zz --image=nginx:1.27; kubectl set resources deploy zz --requests=cpu=99',
    line: 'kubectl get all',
    what: 'read.kinds',
    shows: /pod\/zz-.*\n.*\nPending[^]*deployment.apps\/zz\n.*\n0\/1/,
  },
  {
    line: `echo '{"apiVersion":"a.io/v1","kind":"Cat","metadata":{"name":"a"}} {"apiVersion":"a.io/v1","kind":"Dog","metadata":{"name":"b"}}' | kubectl apply -f -`,
    what: 'catalog.unknownKinds',
    shows: /Cat\nnot served.*\nDog\nnot served/,
  },
  {
    before: 'power-off node-2',
    line: 'kubectl get pods',
    what: 'read.stale',
    shows: /out of date[^]*powered off/,
  },
  {
    before: 'kubectl run late --image=nginx:1.27 --overrides=\'{"spec":{"nodeName":"node-1"}}\'',
    line: 'kubectl get pods -w -o wide',
    seconds: 3,
    what: 'watch.streamed',
    asks: /every change/,
    shows: /late[^]*Running[^]*next change appears here[^]*watch: open/,
  },
];

test.each(CASES)('$line is drawn as $what', ({ line, what, shows, asks = /./, before, seconds = 0.2 }) => {
  if (before !== undefined) run(before, 0.1);
  const action = run(line, seconds);
  const steps = actionStory(trace, action, english);
  expect([
    ...storyProblems(steps, english),
    ...storyProblems(actionStory(trace, action, chinese), chinese),
  ]).toEqual([]);
  const drawn = steps.filter(isDrawnStep);
  expect(drawn.at(-1)?.what.code).toBe(`replay.${what}.what`);
  for (const [step, pattern] of [
    [drawn[0], asks],
    [drawn.at(-1), shows],
  ] as const) {
    const frame = drawingFrameOf(step?.draw ?? (() => {}), AREAS.wide, true);
    expect(textsOf(frame).join('\n').replaceAll('\u00a0', ' ')).toMatch(pattern);
    // The drawing fits at the largest scale.
    expect(frame.items.find(({ id }) => id === 'apiserver "kube-apiserver"')?.paint).toMatchObject({
      size: 20,
    });
  }
});
