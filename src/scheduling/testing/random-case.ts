/** A random cluster with workloads that tend to stay Pending, as steps for a test to run. */
import { HOSTNAME, ZONE } from '../framework/node-info.ts';
import { REQUIRED } from '../node-requirements.ts';

export interface RandomCase {
  readonly preset: string;
  /** A command, or manifests to apply. */
  readonly steps: readonly (string | readonly object[])[];
}

interface Dice {
  readonly chance: (probability: number) => boolean;
  readonly pick: <T>(...values: readonly T[]) => T;
}

function diceOf(seed: number): Dice {
  let state = Math.imul(seed, 0x9e3779b1);
  const next = () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return (Math.imul(state ^ (state >>> 15), 0x85ebca6b) >>> 0) / 2 ** 32;
  };
  return {
    chance: (probability) => next() < probability,
    pick: <T>(...values: readonly T[]) => values[Math.floor(next() * values.length)] as T,
  };
}

function podSpecOf({ chance, pick }: Dice, app: string, strictness: number): object {
  const maybe = (probability: number, fields: object) => (chance(probability * strictness) ? fields : {});
  const term = (name: string) => ({
    topologyKey: pick(HOSTNAME, HOSTNAME, ZONE),
    labelSelector: { matchLabels: { app: name } },
    ...maybe(0.2, { matchLabelKeys: ['pod-template-hash'] }),
  });
  const container = (name: string) => ({
    name,
    image: 'registry.k8s.io/pause:3.10',
    resources: {
      [pick('requests', 'requests', 'limits')]: {
        cpu: pick('100m', '700m', '1500m', '2', '3'),
        memory: pick('64Mi', '1Gi', '3Gi', '5Gi'),
      },
    },
  });
  const inZone = {
    matchExpressions: [{ key: ZONE, operator: pick('In', 'NotIn'), values: [pick('a', 'c')] }],
  };
  return {
    terminationGracePeriodSeconds: 1,
    containers: [
      {
        ...container('main'),
        ...maybe(0.15, { ports: [{ containerPort: 80, hostPort: 8080 }] }),
        ...maybe(0.05, { resources: { limits: { 'example.com/gpu': 1 } } }),
      },
      ...(chance(0.15 * strictness) ? [container('second')] : []),
    ],
    affinity: {
      ...maybe(0.15, { nodeAffinity: { [REQUIRED]: { nodeSelectorTerms: [inZone] } } }),
      ...maybe(0.15, { podAffinity: { [REQUIRED]: [term(pick('db', 'cache'))] } }),
      ...maybe(0.3, { podAntiAffinity: { [REQUIRED]: [term(pick('web', 'db'))] } }),
    },
    ...maybe(0.1, { initContainers: [{ ...container('init'), image: 'busybox', command: ['true'] }] }),
    ...maybe(0.25, { nodeSelector: { disk: pick('ssd', 'sdd', 'nvme') } }),
    ...maybe(0.15, { tolerations: [{ key: 'team', operator: 'Exists' }] }),
    ...maybe(0.25, {
      topologySpreadConstraints: [
        { ...term(app), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...maybe(0.2, { minDomains: 5 }) },
      ],
    }),
    ...maybe(0.15, { priorityClassName: 'polite' }),
    ...maybe(0.04, { schedulingGates: [{ name: 'example.com/wait' }] }),
    ...maybe(0.04, { schedulerName: 'other' }),
  };
}

function workloadOf(
  { pick, chance }: Dice,
  kind: string,
  name: string,
  namespace: string,
  spec: object,
): object {
  const labels = { app: name };
  const metadata = { name, namespace, labels };
  if (kind === 'Pod') return { apiVersion: 'v1', kind, metadata, spec };
  const replicas = pick(1, 2, 3, 4, 6);
  const template = {
    metadata: { labels },
    spec: { ...spec, restartPolicy: kind === 'Job' ? 'Never' : 'Always' },
  };
  if (kind === 'Job')
    return { apiVersion: 'batch/v1', kind, metadata, spec: { parallelism: pick(1, 2), template } };
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  const more = {
    ...(kind !== 'DaemonSet' && { replicas }),
    ...(kind === 'Deployment' && chance(0.15) && { strategy: { type: 'Recreate' } }),
    ...(kind === 'StatefulSet' && {
      podManagementPolicy: pick('OrderedReady', 'Parallel'),
      volumeClaimTemplates: pick([], [claim]),
    }),
  };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata,
    spec: { selector: { matchLabels: labels }, template, ...more },
  };
}

export function randomCase(seed: number): RandomCase {
  const dice = diceOf(seed);
  const { chance, pick } = dice;
  const nodes = Array.from({ length: pick(2, 3, 4) }, (_, i) => `node-${i + 1}`);
  const onNodes = (probability: number, command: (node: string) => string) =>
    nodes.filter(() => chance(probability)).map(command);
  const namespace = pick('default', 'default', 'shop');
  const kind = pick(
    'Pod',
    'Pod',
    'Deployment',
    'Deployment',
    'Deployment',
    'StatefulSet',
    'Job',
    'ReplicaSet',
    'DaemonSet',
  );
  const setup = [
    'kubectl create namespace shop',
    'kubectl create priorityclass polite --value=100 --preemption-policy=Never',
    ...onNodes(0.85, (node) => `kubectl label node ${node} ${ZONE}=${pick('a', 'b')}`),
    ...onNodes(0.3, (node) => `kubectl label node ${node} disk=ssd`),
    ...onNodes(
      0.25,
      (node) => `kubectl taint node ${node} ${pick('team=ml', 'gpu')}:${pick('NoSchedule', 'NoExecute')}`,
    ),
  ];
  return {
    preset: chance(0.15) ? `kubeadm-${nodes.length}+single-cp` : `nodes-${nodes.length}`,
    steps: [
      setup.join('; '),
      [workloadOf(dice, pick('Pod', 'Deployment'), 'db', 'default', podSpecOf(dice, 'db', 0.3))],
      ...onNodes(0.15, (node) => `kubectl cordon ${node}`),
      [workloadOf(dice, kind, 'web', namespace, podSpecOf(dice, 'web', pick(0.5, 1, 1.5)))],
      ...(kind === 'Deployment' && chance(0.4)
        ? [`kubectl rollout restart deployment web -n ${namespace}`]
        : []),
    ],
  };
}
