import { expect, test } from 'vitest';
import { rightOf } from '../../diagram/geometry.ts';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { isDrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';

await loadCatalog('zh-CN');

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1';

const policy = (name: string, rules: string) =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}},
    spec: {podSelector: {matchLabels: {app: web}}, ${rules}}}`;

const REQUEST = `-----BEGIN CERTIFICATE REQUEST-----
MIIBTTCBtwIBADAOMQwwCgYDVQQDDANhbm4wgZ8wDQYJKoZIhvcNAQEBBQADgY0A
MIGJAoGBAN6K0MQGsgYiGBHCITOrEyBKRzgPM0qRKq8olkYu0Aqd1unOMH94x07j
nSewoIC5JNOlIV/EZJsGpnLRhpGU5dmSEINXHyY1IBsRN9/ct59xN3v4gR8jtYxI
Htcm6Pa0YkdvKj1d3dObCLjPwvKzQXFEDKdo+uBE/laYLGE2Z9bRAgMBAAGgADAN
BgkqhkiG9w0BAQsFAAOBgQBsoedd7miItcAWcbuSG5rqssbc6BFA0Eeg4V0K+RR3
4XWRV+x+Lr++Q1muH4rgYvdDIin9/wz6JAf8yoCS1g7yVwVPThEmHTiKAT6A2U73
d93xON8yh1dY16pC6JDNYPtRd+UW90yhCQ3AlzZ7kuuJnPi5N1XwCowEsERv+htD
Xg==
-----END CERTIFICATE REQUEST-----
`;

const FILES = {
  'till.yaml': `{apiVersion: v1, kind: Pod, metadata: {name: till}, spec: {containers: [{name: till, image: "nginx:1.27",
    env: [{name: PRICE, valueFrom: {configMapKeyRef: {name: settings, key: price}}}]}]}}`,
  'access.yaml': [
    '{apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}',
    `{${RBAC}, kind: ClusterRole, metadata: {name: reader}, rules: [{apiGroups: [""], resources: [pods], resourceNames: [till], verbs: [get]}]}`,
    `{${RBAC}, kind: ClusterRoleBinding, metadata: {name: reads}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader},
      subjects: [{kind: ServiceAccount, name: robot, namespace: default}]}`,
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: theme}, data: {site.conf: "a b\\n  c d\\n"}}',
  ].join('\n---\n'),
  'token.yaml': [
    '{apiVersion: v1, kind: ServiceAccount, metadata: {name: admin}}',
    `{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
      metadata: {name: admin-token, annotations: {kubernetes.io/service-account.name: admin}}}`,
    `{${RBAC}, kind: ClusterRoleBinding, metadata: {name: admins}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin},
      subjects: [{kind: ServiceAccount, name: admin, namespace: default}]}`,
  ].join('\n---\n'),
  'limits.yaml': `{apiVersion: v1, kind: LimitRange, metadata: {name: bounds, namespace: kube-public},
    spec: {limits: [{type: Container, max: {cpu: 2}}, {type: Pod, max: {cpu: 4}}]}}`,
  'csr.yaml': `{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: ann},
    spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], request: ${btoa(REQUEST)}}}`,
  'deny.yaml': `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny},
    spec: {podSelector: {matchLabels: {tier: front}}}}`,
  'wall.yaml': policy('wall', ''),
  'door.yaml': policy(
    'door',
    'ingress: [{from: [{podSelector: {matchLabels: {run: curl}}}], ports: [{port: 80}]}]',
  ),
  'near.yaml': policy('near', 'ingress: [{from: [{podSelector: {}}]}]'),
  'out.yaml': policy('door', 'policyTypes: [Egress], egress: [{to: [{ipBlock: {cidr: 10.0.0.0/24}}]}]'),
  'peers.yaml': `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: peers}, spec: {podSelector: {matchLabels: {a: b}},
    ingress: [{from: [{namespaceSelector: {}}], ports: [{port: 80, endPort: 90}]}, {}],
    egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}]},
      {to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]}]}}`,
  'hook.yaml': `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: hook},
    webhooks: [{name: hook.a.io, admissionReviewVersions: [v1], sideEffects: None, objectSelector: {matchLabels: {a: b}},
    clientConfig: {service: {name: guard, namespace: default}},
    rules: [{operations: ["*"], apiGroups: [b.io], apiVersions: ["*"], resources: ["*"]}]}]}`,
  'crd.yaml': `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: teas.a.io},
    spec: {group: a.io, scope: Namespaced, names: {kind: Tea, plural: teas}, versions: [{name: v1, served: true, storage: true,
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`,
  'tea.yaml':
    '{apiVersion: a.io/v1, kind: Tea, metadata: {name: sencha}, spec: {selector: 5, toppings: [lemon, mint]}}',
};

/** The steps by the last word of their captions' codes, and what the first and the last one draw. */
type Case = readonly [line: string, steps: string, first: RegExp, last: RegExp];

const CASES: readonly Case[] = [
  [
    'kubectl create configmap settings --from-literal=price=5',
    'create unused',
    /--from-literal=price=5.*settings created.*price 5.*no controller reacts.*201 Created/,
    /No Pod uses it env or volume.*kubelet/,
  ],
  ['kubectl apply -f till.yaml', '', /./, /till is Running/],
  [
    `kubectl patch configmap settings -p '{"data":{"price":"7"}}'`,
    'update copies used',
    /price 5 7/,
    /Pod till.*env ConfigMap/,
  ],
  [
    'kubectl delete configmap settings',
    'delete dangling',
    /settings deleted/,
    /till.*cannot start a new.*But Pod till/,
  ],
  [
    'kubectl create secret generic db --from-literal=login.txt=hunter2',
    'create unused',
    /^(?!.*(?:hunter2|aHVu|\*)).*hello.*reversible.*aGVsbG8=.*login.txt •+ base64/,
    /No Pod uses it/,
  ],
  [
    'kubectl create role lister --verb=get,list --resource=pods',
    'create unused',
    /pods get, list/,
    /No user has this role bound by No binding refers to it grants Role/,
  ],
  [
    'kubectl create rolebinding lists --role=lister --user=ann',
    'create binding',
    /User ann/,
    /ann.*bound by.*applies in namespace default grants Role lister pods get, list/,
  ],
  [
    'kubectl create rolebinding typo --role=listr --group=support',
    'create broken',
    /listr/,
    /Role listr not found.*allows nothing.*Role listr, which does not exist/,
  ],
  [
    'kubectl create clusterrolebinding all --clusterrole=edit --user=ann',
    'create binding',
    /edit/,
    /all namespaces/,
  ],
  [
    'kubectl apply -f access.yaml',
    'create binding',
    /create ×4/,
    /ConfigMap theme.*robot.*reads.*pods "till" get/,
  ],
  [
    `kubectl patch sa robot -p 'imagePullSecrets: [name: hub]'`,
    'update broken',
    /hub added/,
    /hub not found.*But Secret hub does not exist/,
  ],
  [
    'kubectl delete -f access.yaml',
    'delete gone',
    /delete ×4/,
    /robot deleted.*reads deleted.*reader deleted/,
  ],
  [
    'kubectl label pods -l app=web stage=test',
    'labels label',
    /stage=test added app=web matches -l/,
    /No selector uses the label stage.*still selects/,
  ],
  ['kubectl apply -f deny.yaml', 'create policy', /ingress none allowed/, /No Pod matches/],
  [
    'kubectl label pod till tier=front',
    'labels selectors',
    /tier=front added/,
    /deny selector tier=front now selects/,
  ],
  [
    'kubectl label pod till tier=back --overwrite',
    'labels selectors',
    /tier=front tier=back/,
    /no longer selects/,
  ],
  [
    'kubectl apply -f wall.yaml',
    'create closed',
    /wall/,
    /Before No policy.*Now.*wall.*allowed isolates[a-z, ]+plugin blocked$/,
  ],
  [
    'kubectl apply -f door.yaml',
    'create opened',
    /door/,
    /run=curl.*blocked blocked now allows allowed blocked$/,
  ],
  [
    'kubectl apply -f near.yaml',
    'create opened',
    /near.*ingress.from Pods in namespace default/,
    /Other Pods.*plugin blocked allowed blocked now allows allowed allowed blocked$/,
  ],
  // Another policy still allows what the deleted one did.
  [
    'kubectl delete netpol door',
    'delete same',
    /door deleted/,
    /(?: isolates.*plugin allowed allowed blocked){2}$/,
  ],
  ['kubectl apply -f out.yaml', 'create closed', /door/, /10.0.0.0\/24.*Other outgoing.*allowed blocked$/],
  [
    'kubectl delete netpol --all',
    'delete opened',
    /delete ×4/,
    /Now No policy.*Also deleted: NetworkPolicy deny.*(?: allowed){4}$/,
  ],
  [
    'kubectl label node node-1 disk=ssd',
    'labels opened',
    /disk=ssd added/,
    /nodeSelector disk=ssd.*Labels do not match.*Now.*disk=ssd added/,
  ],
  [
    'kubectl label ns default pod-security.kubernetes.io/warn=baseline',
    'labels security',
    /baseline/,
    /Admission checks each new Pod/,
  ],
  ['kubectl annotate deployment web team=a', 'annotations', /annotations.team a added/, /web is updated/],
  [
    'kubectl taint node node-1 a.io/gpu=true:NoSchedule',
    'taints closed',
    /gpu=true:NoSchedule added/,
    /Now.*node-1 a.io\/gpu=true:NoSchedule added Untolerated taint.*stay.*allowed allowed kept off allowed$/,
  ],
  // The taint still keeps Pods off.
  [
    'kubectl label node node-1 disk=hdd --overwrite',
    'labels still',
    /disk=hdd/,
    /disk=hdd added.*disk=ssd removed.*(?: kept off){4}$/,
  ],
  [
    'kubectl taint node node-1 a.io/gpu-',
    'taints opened',
    /gpu=true:NoSchedule removed/,
    /NoSchedule removed.*kept off allowed allowed allowed$/,
  ],
  ['kubectl label node node-1 disk-', 'labels closed', /disk=hdd removed/, /Now.*Labels do not match/],
  ['kubectl taint node node-1 spot:PreferNoSchedule', 'taints avoided', /spot/, /Now.*lower score/],
  ['kubectl taint node node-1 spot-', 'taints unavoided', /spot/, /lower score.*Now/],
  [
    'kubectl cordon node-2',
    'update closed',
    /unschedulable true.*no Pod starts/,
    /unschedulable added Cordoned.*allowed kept off$/,
  ],
  [
    'kubectl uncordon node-2',
    'update opened',
    /unschedulable/,
    /Cordoned.*Now.*unschedulable removed.*kept off allowed$/,
  ],
  [
    'kubectl taint node --all example.com/reserved-for-a-long-running-batch-job=true:NoSchedule',
    'taints closedSeveral',
    /reserved/,
    /Also changed: Node/,
  ],
  [
    'kubectl create rolebinding nobody --role=lister',
    'create unbound',
    /lister/,
    /No subjects.*allows nothing/,
  ],
  [
    'kubectl create rolebinding half --role=lister --serviceaccount=default:default --serviceaccount=default:ghost',
    'create binding',
    /ghost/,
    /ghost not found.*ServiceAccount ghost, which does not exist/,
  ],
  [
    'kubectl apply -f hook.yaml',
    'create broken',
    /hook/,
    /write any resource.*may match.*But Service guard does not exist/,
  ],
  [
    'kubectl apply -f peers.yaml',
    'create policy',
    /\[0\].from (?:Pods )?in all namespaces.*\[0\].ports TCP 80-90.*\[1\].from anywhere.*10.0.0.0\/8 except 10.1.0.0\/16.*in namespace kube-system/,
    /No Pod matches/,
  ],
  [
    'kubectl create ingress shop --rule=shop.test/=web:80 --rule=shop.test/api=api:80',
    'create ingress',
    /host shop.test.*path \/api api:80/,
    /shop.test\/ Service web selects app=web Pod ×2.*api not found.*not installed/,
  ],
  [
    'kubectl create quota team --hard=pods=90,services=80,secrets=70,configmaps=60',
    'create quota',
    /pods 90/,
    /Used in namespace default pods 3 of 90/,
  ],
  ['kubectl create priorityclass high --value=1000', 'create unused', /value 1000/, /No Pod uses it/],
  [
    'kubectl create pdb web --selector=app=web --min-available=1',
    'create budget',
    /minAvailable 1/,
    /Pod ×2.*Eviction/,
  ],
  [
    'kubectl apply -f crd.yaml',
    'create definition',
    /\/apis\/a.io\/v1\/namespaces\/\*\/teas/,
    /No Tea exists/,
  ],
  ['kubectl apply -f tea.yaml', 'create unwatched custom', /toppings lemon, mint/, /teas.a.io.*defines Tea/],
  ['kubectl label tea sencha hot=yes', 'labels label', /hot=yes added/, /hot=yes/],
  [
    'kubectl apply -f token.yaml',
    'create token token',
    /type kubernetes.io\/ ?service- ?account- ?token/,
    /admin-token.*type.*token for ServiceAccount.*bound by.*admins.*grants.*all verbs on all resources/,
  ],
  ['kubectl apply -f limits.yaml', 'create limits', /Container max cpu 2.*Pod max cpu 4/, /Admission/],
  ['kubectl apply -f csr.yaml', 'create signing', /condition Pending/, /No certificate is issued/],
  ['kubectl certificate approve ann', 'update issued', /condition Pending Approved/, /status.certificate/],
];

const harness = openStoryHarness(42, 'standard+dns');
perform(
  harness,
  'kubectl create deployment web --image=nginx:1.27 --replicas=2; kubectl expose deploy web --port=80',
);

test.each(CASES)('%s', (line, expected, first, last) => {
  const action = perform(harness, line, FILES);
  const [en, zhCN] = [translatorFor('en'), translatorFor('zh-CN')];
  const steps = actionStory(harness.trace, action, en);
  const names = steps.map(({ what }) => what.code.split('.').at(-2)).join(' ');
  const texts = steps
    .filter(isDrawnStep)
    .map(({ draw }) => textsOf(drawingFrameOf(draw, AREAS.wide, true)).join(' '));
  // A command with consequences keeps its motions.
  if (expected === '') expect(steps.filter(({ what }) => what.code.startsWith('replay.stored.'))).toEqual([]);
  else expect(names).toBe(expected);
  expect([texts[0], texts.at(-1)]).toEqual([expect.stringMatching(first), expect.stringMatching(last)]);
  expect(steps.filter(({ ending }) => ending)).toEqual(steps.slice(-1));
  expect(storyProblems(steps, en)).toEqual([]);
  expect(storyProblems(actionStory(harness.trace, action, zhCN), zhCN)).toEqual([]);
});

test('a user stands outside etcd', () => {
  const action = perform(harness, 'kubectl create rolebinding views --clusterrole=view --user=bob');
  const step = actionStory(harness.trace, action, translatorFor('en')).findLast(isDrawnStep);
  const { items } = drawingFrameOf(step!.draw, AREAS.wide, true);
  const [user, etcd] = ['outside:left.0', 'etcd'].map((id) => items.find((item) => item.id === id)!.rect);
  expect(rightOf(user!)).toBeLessThan(etcd!.x);
});

test('records that get different labels do not share a caption', () => {
  perform(harness, 'kubectl create namespace east; kubectl create namespace west');
  const action = perform(harness, 'kubectl label namespace east zone=a; kubectl label namespace west zone=b');
  const t = translatorFor('en');
  const captions = actionStory(harness.trace, action, t).map(({ what }) => t.say(what));
  expect(captions.at(-1)).toMatch(/^Namespace east gets the label zone=a/);
});
