/* oxlint-disable import/default -- the linter reads a ?raw import of a .js file as a module */
import './texts.ts';
import { createElement, Fragment } from 'react';
import { listsOrWildcard } from '../../../../kube/api/webhook-rules.ts';
import type { ExtensionView, Trial } from '../extension-view.ts';
import { deploy } from '../plugin/examples.ts';
import imagePolicy from './examples/image-policy.js?raw';
import sidecarInjector from './examples/sidecar-injector.js?raw';
import starter from './examples/starter.js?raw';
import { Results } from './results.tsx';
import { useAnnotations } from './reviews.ts';
import { RuleWarnings } from './rule-warnings.tsx';

const API = [
  ['export function mutate(request, { deny, warn })', 'mutate'],
  ['export function validate(request, { deny, warn })', 'validate'],
  ['deny(message)', 'deny'],
  ['warn(message)', 'warn'],
  ['request.object', 'object'],
  ['request.oldObject', 'oldObject'],
  ['request.operation', 'operation'],
  ['request.namespace', 'namespace'],
  ['request.name', 'name'],
  ['request.kind.kind', 'kind'],
  ['request.userInfo.username', 'user'],
  ['request.dryRun', 'dryRun'],
  ['export const rules', 'rules'],
  ['export const namespaceSelector', 'namespaceSelector'],
  ['export const objectSelector', 'objectSelector'],
  ['export const matchConditions', 'matchConditions'],
  ['export const failurePolicy', 'failurePolicy'],
  ['export const timeoutSeconds', 'timeoutSeconds'],
  ['export const reinvocationPolicy', 'reinvocationPolicy'],
] as const;

/** With a generated name, each press creates a new Pod and cannot touch one of the user's. */
const createPod = (image: string, labels = 'app: demo-pod'): Pick<Trial, 'line' | 'files'> => ({
  line: 'kubectl create -f demo-pod.yaml',
  files: {
    'demo-pod.yaml': `apiVersion: v1
kind: Pod
metadata:
  generateName: demo-
  labels: { ${labels} }
spec:
  containers:
    - name: nginx
      image: ${image}
`,
  },
});

/** Kind, API group and command. */
const CREATIONS = [
  ['Pod', '', createPod('nginx:1.27')],
  ['Deployment', 'apps', { line: 'kubectl create deployment demo-$RANDOM --image=nginx:1.27' }],
  ['Service', '', { line: 'kubectl create service clusterip demo-$RANDOM --tcp=80' }],
  ['ConfigMap', '', { line: 'kubectl create configmap demo-$RANDOM --from-literal=key=value' }],
  ['Secret', '', { line: 'kubectl create secret generic demo-$RANDOM --from-literal=key=value' }],
  ['Namespace', '', { line: 'kubectl create namespace demo-$RANDOM' }],
  ['Job', 'batch', { line: 'kubectl create job demo-$RANDOM --image=busybox -- true' }],
] as const;

/** Offers only requests that the webhook's rules match. */
const trialsFor: ExtensionView['trialsFor'] = (_, example, { rules }) => {
  const matched = CREATIONS.filter(([kind, group]) =>
    rules?.some(
      ({ operations, apiGroups, resources }) =>
        listsOrWildcard(operations, 'CREATE') &&
        listsOrWildcard(apiGroups, group) &&
        listsOrWildcard(resources, `${kind.toLowerCase()}s`),
    ),
  );
  if (example !== undefined && (rules === undefined || matched[0]?.[0] === 'Pod')) return example.trials;
  return matched.map(([kind, , command]) => ({ label: 'webhook.try.create', kind, ...command }));
};

export const webhookView: ExtensionView = {
  examples: [
    {
      name: 'sidecar-injector',
      title: 'webhook.example.sidecar',
      source: sidecarInjector,
      trials: [
        { label: 'webhook.try.pod', ...createPod('nginx:1.27') },
        { label: 'webhook.try.optOut', ...createPod('nginx:1.27', 'sidecar: "off"') },
        { label: 'webhook.try.deployment', ...deploy('demo-app', 2, '100m') },
      ],
    },
    {
      name: 'image-policy',
      title: 'webhook.example.policy',
      source: imagePolicy,
      trials: [
        { label: 'webhook.try.latest', ...createPod('nginx') },
        { label: 'webhook.try.pinned', ...createPod('nginx:1.27') },
      ],
    },
  ],
  starter,
  trialsFor,
  api: API.map(([signature, name]) => ({ signature, text: `webhook.api.${name}` })),
  objectKinds: { 'request.object': 'Pod', 'request.oldObject': 'Pod' },
  useAnnotations,
  Results: (props) =>
    createElement(Fragment, null, createElement(RuleWarnings, props), createElement(Results, props)),
};
