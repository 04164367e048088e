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

/** The sentences of a manifest's run, in English; in Chinese none may have a gap. */
function told(manifest: string): readonly string[] {
  const play = openPlay();
  const beats = play.tell(actionOf('kubectl apply -f it.yaml', play.roster, { 'it.yaml': manifest }), 1);
  const inLanguage = (locale: 'en' | 'zh-CN') => {
    const t = translatorFor(locale);
    return beats.map(({ what, why, ending }) => `${t.say(what)} ${why ? t.say(why) : ''} [${ending ?? ''}]`);
  };
  expect(inLanguage('zh-CN').join('\n')).not.toMatch(/[{}]|captions\./);
  return inLanguage('en');
}

test.each([
  ['cannot get the image busybox:nope', init('image: "busybox:nope"')],
  ['cannot get the image busybox:nope', `containers: [{${WEB}}, {name: two, image: "busybox:nope"}]`],
  ['The container prep of Pod web does not stay up', init(shell('exit 1'))],
  ['waits for its init container prep', init(shell('sleep 9999'))],
  [
    'cannot start the container prep of Pod web: CreateContainerConfigError',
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
