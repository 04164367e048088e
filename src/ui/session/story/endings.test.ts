import { storyOf } from '../story.ts';
import { expect, test } from 'vitest';
import { readCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { actionOf, openPlay } from './testing/play.ts';

await readCatalog('zh-CN');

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
  const play = openPlay();
  const all = lines.map((line) => play.tell(actionOf(line, play.roster, { 'it.yaml': manifest }), 1));
  const beats = all.at(-1) ?? [];
  const inLanguage = (locale: 'en' | 'zh-CN') => {
    const t = translatorFor(locale);
    return beats.map(({ what, why, ending }) => `${t.say(what)} ${why ? t.say(why) : ''} [${ending ?? ''}]`);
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
  [/All 3 Pods of Deployment shop are Running.*\[done/, [SHOP, 'taint node node-2 a=b:NoExecute']],
  [/Pod web does not come back.*\[done/, [RUN, 'taint node --all a=b:NoExecute']],
  [/Pod web is Running.*\[done/, [RUN, 'set image pod/web web=nginx:1.26']],
  [/Pod c has failed.*\[done/, ['run c --image=busybox:1.36 --restart=Never -- false']],
  [/Deployment shop has all 3 Pods again.*\[done/, [SHOP, 'delete pod --all --force']],
  [
    /Deployment shop is gone, and all that belonged to it.*\[done/,
    [SHOP, 'delete deployment shop --cascade=foreground'],
  ],
  [/CronJob t is stored.*\[done/, [`create cronjob t --image=busybox:1.36 --schedule='0 0 1 1 *'`]],
  [/That is all for ResourceQuota q/, ['create quota q --hard=pods=2']],
])('a story ends with %s', (ending, lines) => {
  expect(toldOf(lines.map((line) => `kubectl ${line}`)).at(-1)).toMatch(ending);
});

test('the Pods of a deleted node go for that, and not for a taint', () => {
  const play = openPlay();
  for (const line of [SHOP, 'delete node node-1']) play.tell(actionOf(`kubectl ${line}`, play.roster), 1);
  play.runTo(120_000_000);
  const codes = storyOf(play.trace, 1).map(({ what }) => what.code);
  expect(codes).toContain('captions.story.orphan-pod.what');
  expect(codes).not.toContain('captions.story.evict-pod.what');
});

test('a suspended Job says so', () => {
  const template = `{spec: {restartPolicy: Never, containers: [{name: c, ${shell('true')}}]}}`;
  const job = `{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {suspend: true, template: ${template}}}`;
  expect(told(job).at(-1)).toMatch(/Job j is suspended.*\[waits/);
});
