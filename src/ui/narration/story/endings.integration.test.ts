import { storyOf } from '../story.ts';
import { expect, test } from 'vitest';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { actionFromLine, openStoryHarness } from './testing/story-harness.ts';

await loadCatalog('zh-CN');

const WEB = 'name: web, image: "nginx:1.27"';
const init = (rest: string) => `containers: [{${WEB}}], initContainers: [{name: prep, ${rest}}]`;
const shell = (script: string) => `image: "busybox:1.36", command: [sh, -c, "${script}"]`;
const probed = (probe: string) =>
  `containers: [{${WEB}, ${probe}: {httpGet: {path: /nope, port: 80}, failureThreshold: 99}}]`;

const POD = (spec: string) => `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {${spec}}}`;
const DEPLOYMENT = (spec: string) =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {${spec}}}}}`;

/** The sentences of the last of some lines, in English; in Chinese none may have a gap. */
function toldOf(lines: readonly string[], manifest = ''): readonly string[] {
  const play = openStoryHarness();
  const all = lines.map((line) => play.tell(actionFromLine(line, play.roster, { 'it.yaml': manifest }), 1));
  const storySteps = all.at(-1) ?? [];
  const inLanguage = (locale: 'en' | 'zh-CN') => {
    const t = translatorFor(locale);
    return storySteps.map(
      ({ what, why, ending }) => `${t.say(what)} ${why ? t.say(why) : ''} [${ending ?? ''}]`,
    );
  };
  expect(inLanguage('zh-CN').join('\n')).not.toMatch(/[{}]|captions\./);
  return inLanguage('en');
}

const told = (manifest: string) => toldOf(['kubectl apply -f it.yaml'], manifest);

test.each([
  ['cannot get the image busybox:nope', init('image: "busybox:nope"')],
  ['cannot get the image busybox:nope', `containers: [{${WEB}}, {name: two, image: "busybox:nope"}]`],
  ['The container prep of Pod web does not stay up', init(shell('exit 1'))],
  ['waits for its init container prep', init(shell('sleep 9999'))],
  [
    'cannot start the container prep of Pod web: CreateContainerConfigError. configmap "nope" not found',
    init(`${shell('true')}, envFrom: [{configMapRef: {name: nope}}]`),
  ],
  [
    'configmap "nope" not found',
    `containers: [{${WEB}, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, configMap: {name: nope}}]`,
  ],
  ['Its readinessProbe has not passed', probed('readinessProbe')],
  ['Its startupProbe has not passed', probed('startupProbe')],
  [
    'readiness gate example.com/lb',
    `containers: [{${WEB}}], readinessGates: [{conditionType: example.com/lb}]`,
  ],
  [
    'scheduling gate example.com/quota',
    `containers: [{${WEB}}], schedulingGates: [{name: example.com/quota}]`,
  ],
  [
    'persistentvolumeclaim "nope" not found',
    `containers: [{${WEB}}], volumes: [{name: v, persistentVolumeClaim: {claimName: nope}}]`,
  ],
  ['waits for the scheduler mine', `containers: [{${WEB}}], schedulerName: mine`],
  ['names the node node-9, which does not exist', `containers: [{${WEB}}], nodeName: node-9`],
])('the story of a Pod that gets no further ends with its reason: %s', (reason, spec) => {
  const last = told(POD(spec)).at(-1);
  expect(last).toContain(reason);
  expect(last).toContain('[waits]');
});

test('so does that of a Deployment', () => {
  expect(told(DEPLOYMENT(probed('readinessProbe'))).at(-1)).toContain('Its readinessProbe has not passed');
});

test.each([
  ['init container', init(shell('true'))],
  ['sidecar', init(`${shell('sleep 9999')}, restartPolicy: Always`)],
])("the %s is told apart from the Pod's own container", (role, spec) => {
  expect(told(POD(spec)).slice(-3)).toEqual([
    expect.stringContaining(`starts the ${role} prep of Pod web.`),
    expect.stringContaining('starts the container of Pod web. What had to come first is done.'),
    expect.stringContaining('Pod web is Running.'),
  ]);
});

const SHOP = 'create deployment shop --image=nginx:1.27 --replicas=3';
const RUN = 'run web --image=nginx:1.27';
const KEEP = `-p '{"metadata":{"finalizers":["example.com/keep"]}}'`;
const RESTRICT = 'label ns default pod-security.kubernetes.io/enforce=restricted';

test.each([
  [/refuses a Pod of Deployment shop. exceeded quota: q.*\[waits/, ['create quota q --hard=pods=2', SHOP]],
  [
    /refuses a Pod of Job j. violates PodSecurity "restricted:latest". .*\[waits/,
    [RESTRICT, 'create job j --image=busybox:1.36'],
  ],
  [
    /Deployment shop is paused.*\[waits/,
    [SHOP, 'rollout pause deployment shop', 'set image deployment shop nginx=nginx:1.26'],
  ],
  [/Job j is at work.*\[waits/, ['create job j --image=busybox:1.36 -- sleep 300']],
  [
    /may not be evicted now.*\[waits/,
    [SHOP, 'create pdb b --selector=app=shop --min-available=3', 'drain node-1'],
  ],
  [/Pod web is marked .* example.com\/keep. \[waits/, [RUN, `patch pod web ${KEEP}`, 'delete pod web']],
  [
    /ConfigMap c is marked .*\[waits/,
    ['create configmap c', `patch configmap c ${KEEP}`, 'delete configmap c --wait=false'],
  ],
  [/Deployment shop has all 3 Pods again.*\[done/, [SHOP, 'taint node node-2 a=b:NoExecute']],
  [/Pod web does not come back.*\[done/, [RUN, 'taint node --all a=b:NoExecute']],
  [/Pod web is Running.*\[done/, [RUN, 'set image pod/web web=nginx:1.26']],
  [/Pod c has failed.*\[done/, ['run c --image=busybox:1.36 --restart=Never -- false']],
  [/Deployment shop has all 3 Pods again.*\[done/, [SHOP, 'delete pod --all --force']],
  [
    /Deployment shop is gone, and all that belonged to it.*\[done/,
    [SHOP, 'delete deployment shop --cascade=foreground'],
  ],
  [/CronJob t waits for its time.*\[done/, [`create cronjob t --image=busybox:1.36 --schedule='0 0 1 1 *'`]],
  [/Deployment shop has all 3 Pods again.*\[done/, [SHOP, 'label pod --all app=other --overwrite']],
  [/Deployment shop has all 3 Pods again.*\[done/, [SHOP, 'delete rs --all']],
  [/set the number back. \[done/, [SHOP, 'scale rs --all --replicas=5']],
  [/what it had made stays.*\[done/, [SHOP, 'delete deployment shop --cascade=orphan']],
  [/Service shop selects 3 Pods/, [SHOP, 'expose deployment shop --port=80']],
  [/None in its namespace has the labels app=x/, ['create service clusterip x --tcp=80:80']],
  [/ServiceAccount default is back/, ['delete serviceaccount default']],
  [
    /Pod web is marked .*\[waits/,
    [RUN, `patch pod web ${KEEP}`, 'delete pod web --wait=false', 'delete pod web'],
  ],
  [/Pod web is changed/, [RUN, 'label pod web a=b']],
  [/Pod web is Running/, [`get nodes && kubectl ${RUN}`]],
  [/Pod web does not come back/, [`${RUN}; kubectl delete pod web`]],
  [/dry run/, [RUN, 'delete pod web --dry-run=server']],
  [/dry run/, [`${RUN} --dry-run=server`]],
  [/The answer is no.*\[done/, ['auth can-i create pods --as=jane']],
  [/prints the token/, ['create token default']],
  [/in the container ends with exit code 1/, [RUN, 'exec web -- false']],
  [/what you waited for is not so/, [RUN, 'wait --for=delete pod/web --timeout=5s']],
  [/There is no such log/, [RUN, 'logs web --previous']],
  [/prints each new line of the log/, [RUN, 'logs web -f']],
  [/does not dare to evict/, [RUN, 'drain -l kubernetes.io/os=linux']],
  [/exit code 1. Nothing has reported an error/, ['get pods | grep nope']],
  [/That is all for ResourceQuota q/, ['create quota q --hard=pods=2']],
])('a story ends with %s', (ending, lines) => {
  expect(toldOf(lines.map((line) => `kubectl ${line}`)).at(-1)).toMatch(ending);
});

/** The names of all endings up to an instant, with those of their second sentences where these are others. */
function endingsOf(lines: readonly string[], untilUs: number, manifest = ''): readonly string[] {
  const play = openStoryHarness();
  for (const line of lines)
    play.tell(
      actionFromLine(line.startsWith('crash') ? line : `kubectl ${line}`, play.roster, {
        'it.yaml': manifest,
      }),
      1,
    );
  play.runTo(untilUs);
  return storyOf(play.trace, 1)
    .filter(({ what, ending }) => ending !== undefined || what.code.includes('orphan-pod'))
    .map(({ what, why }) => [...new Set([what, why].map(({ code }) => code.split('.')[2]))].join(' '));
}

const APPLY = 'apply -f it.yaml';
const ONLY = (rest: string) => POD(`containers: [{name: c, ${rest}}]`);
const COUNTS_STARTS = `containers: [{name: c, ${shell('echo >> /v/n; test $(wc -l < /v/n) -gt 2 && sleep 9999')}, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, emptyDir: {}}]`;

test.each([
  [['end-workload', 'wait-orphan', 'orphan-pod', 'end-replaced'], [SHOP, 'delete node node-1'], ''],
  [
    ['end-workload', 'end-autoscaler', 'end-workload'],
    [SHOP, 'autoscale deployment shop --min=4 --max=6'],
    '',
  ],
  [
    ['end-cronjob', 'end-complete'],
    [`create cronjob t --image=busybox:1.36 --schedule='* * * * *' -- true`],
    '',
  ],
  [
    ['wait-job', 'end-job-failed'],
    [
      'create job j --image=busybox:1.36 -- sleep 999',
      `patch job j -p '{"spec":{"activeDeadlineSeconds":5}}'`,
    ],
    '',
  ],
  [['end-pod', 'wait-crash'], [APPLY], ONLY(shell('sleep 5; exit 1'))],
  [['end-pod', 'wait-crash wait-crash-completed'], [APPLY], ONLY('image: "busybox:1.36"')],
  [['end-pod', 'wait-crash', 'end-pod end-stays-up'], [APPLY], POD(COUNTS_STARTS)],
  [
    ['end-pod', 'end-restarted end-restarted-probe', 'wait-crash wait-crash-probe'],
    [APPLY],
    POD(`containers: [{${WEB}, livenessProbe: {httpGet: {path: /nope, port: 80}, periodSeconds: 3}}]`),
  ],
  [['end-pod', 'end-Failed end-by-node'], [APPLY], POD(`activeDeadlineSeconds: 10, containers: [{${WEB}}]`)],
])('what comes of a line later is told to its end, and once: %j', (endings, lines, manifest) => {
  expect(endingsOf(lines, 130_000_000, manifest)).toEqual(endings);
});

test('a silent node is told when it turns NotReady, and its Pods when they are replaced', () => {
  expect(endingsOf([SHOP, 'crash kubelet/node-1'], 400_000_000).slice(2)).toEqual([
    'node-silent node-silent-pods',
    'wait-leaving',
  ]);
});

test('what a dry run prints, and a pipe hands on, is really asked for', () => {
  const story = toldOf([`kubectl ${RUN} --dry-run=client -o yaml | kubectl apply -f -`]).join('\n');
  expect(story).toContain('kubectl asks kube-apiserver to create Pod web.');
  expect(story).not.toContain('would become of');
});

test('a rollout does not give the number of a ReplicaSet as that of its Deployment', () => {
  const story = toldOf([`kubectl ${SHOP}`, 'kubectl rollout restart deployment shop']).join('\n');
  expect(story).toMatch(/asks for a Pod of the new version[^]*lets a Pod of the old version go/);
  expect(story).not.toContain('Deployment shop wants');
});

test('a suspended Job says so', () => {
  const template = `{spec: {restartPolicy: Never, containers: [{name: c, ${shell('true')}}]}}`;
  const job = `{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {suspend: true, template: ${template}}}`;
  expect(told(job).at(-1)).toMatch(/Job j is suspended.*\[waits/);
});
