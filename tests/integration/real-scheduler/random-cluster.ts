/** Seeded clusters that are small and crowded, so that every filter and preemption get their turn. */
import { type RandomStream, streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';
import type { KubeObject } from '../../../src/kube/json/value.ts';

const ZONE = 'topology.kubernetes.io/zone';
const HOST = 'kubernetes.io/hostname';
const DRIVER = 'csi.example.com';
const GPU = 'example.com/gpu';
const ZONES = ['a', 'b', 'c'];
const APPS = ['web', 'db', 'cache'];
const DISKS = ['ssd', 'hdd'];
const SHARED_CLAIMS = ['data-1', 'data-2', 'data-3', 'data-4'];
const PODS = 20;

export const PRIORITIES = {
  medium: { value: 10 },
  high: { value: 100 },
  patient: { value: 100, preemptionPolicy: 'Never' },
};

export const PROFILES = `profiles:
- schedulerName: default-scheduler
- schedulerName: packing
  plugins:
    multiPoint: {enabled: [{name: NodeAffinity, weight: 5}]}
    score: {disabled: [{name: NodeResourcesBalancedAllocation}], enabled: [{name: NodeResourcesFit, weight: 3}]}
  pluginConfig:
  - {name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}
  - {name: PodTopologySpread, args: {defaultingType: List}}
- schedulerName: reordered
  plugins:
    multiPoint: {disabled: [{name: DefaultPreemption}, {name: NodePorts}]}
    filter: {enabled: [{name: NodeResourcesFit}], disabled: [{name: TaintToleration}]}
  pluginConfig:
  - name: NodeResourcesFit
    args:
      ignoredResourceGroups: [example.com]
      scoringStrategy:
        type: RequestedToCapacityRatio
        requestedToCapacityRatio: {shape: [{score: 2}, {utilization: 60, score: 10}, {utilization: 100}]}`;

const object = (kind: string, name: string, fields: object, metadata: object = {}): KubeObject =>
  ({ kind, metadata: { name, ...metadata }, ...fields }) as KubeObject;

class Generator {
  readonly objects: KubeObject[] = [];
  readonly #random: RandomStream;

  constructor(random: RandomStream) {
    this.#random = random;
  }

  #pick<T>(...items: readonly T[]): T {
    return this.#random.pick(items);
  }

  #maybe<T>(chance: number, value: T): T | undefined {
    return this.#random.next() < chance ? value : undefined;
  }

  #zoneTerm(): object {
    return {
      matchExpressions: [{ key: ZONE, operator: this.#pick('In', 'NotIn'), values: [this.#pick(...ZONES)] }],
    };
  }

  #podTerm(): object {
    return {
      topologyKey: this.#pick(ZONE, HOST),
      labelSelector: { matchLabels: { app: this.#pick(...APPS) } },
    };
  }

  addNode(name: string): void {
    const labels = {
      [HOST]: name,
      [ZONE]: this.#maybe(0.9, this.#pick(...ZONES)),
      disk: this.#pick(...DISKS),
    };
    const taint = {
      key: 'dedicated',
      value: this.#pick(...APPS),
      effect: this.#pick('NoSchedule', 'NoExecute', 'PreferNoSchedule'),
    };
    const capacity = {
      cpu: this.#pick('2', '4'),
      memory: this.#pick('4Gi', '8Gi'),
      pods: this.#pick('3', '110'),
      [GPU]: this.#maybe(0.3, '1'),
    };
    const images = this.#maybe(0.4, [{ names: [`${this.#pick(...APPS)}:1`], sizeBytes: 600_000_000 }]);
    const spec = { taints: this.#maybe(0.25, [taint]), unschedulable: this.#maybe(0.1, true) };
    const drivers = [{ name: DRIVER, nodeID: name, allocatable: { count: this.#pick(1, 1, 8) } }];
    this.objects.push(
      object('Node', name, { spec, status: { capacity, images } }, { labels }),
      object('CSINode', name, { spec: { drivers } }),
    );
  }

  #addVolume(name: string, fields: object, phase: string): void {
    const spec = {
      capacity: { storage: this.#pick('1Gi', '5Gi') },
      csi: { driver: DRIVER, volumeHandle: name },
      nodeAffinity: this.#maybe(0.5, { required: { nodeSelectorTerms: [this.#zoneTerm()] } }),
      ...fields,
    };
    this.objects.push(
      object(
        'PersistentVolume',
        name,
        { spec, status: { phase } },
        { labels: this.#maybe(0.3, { [ZONE]: this.#pick(...ZONES) }) },
      ),
    );
  }

  #addClaim(name: string, fields: object, annotations?: object): void {
    const spec = { resources: { requests: { storage: this.#pick('1Gi', '2Gi') } }, ...fields };
    this.objects.push(object('PersistentVolumeClaim', name, { spec }, { annotations }));
  }

  addBoundClaim(name: string): void {
    const accessModes = [this.#pick('ReadWriteOnce', 'ReadWriteOncePod')];
    this.#addVolume(name, { accessModes, claimRef: { namespace: 'default', name } }, 'Bound');
    this.#addClaim(name, { accessModes, volumeName: name }, { 'pv.kubernetes.io/bind-completed': 'yes' });
  }

  /** It has a class of its own, because no controller completes the binding for later Pods to see. */
  #addUnboundClaim(name: string): string {
    const common = { accessModes: ['ReadWriteOnce'], storageClassName: name };
    const fields = {
      provisioner: this.#pick(DRIVER, 'kubernetes.io/no-provisioner'),
      volumeBindingMode: this.#maybe(0.85, 'WaitForFirstConsumer'),
      allowedTopologies: this.#maybe(0.5, [
        { matchLabelExpressions: [{ key: ZONE, values: [this.#pick(...ZONES)] }] },
      ]),
    };
    this.objects.push(object('StorageClass', name, fields));
    if (this.#maybe(0.7, true)) this.#addVolume(name, common, 'Available');
    this.#addClaim(name, common);
    return name;
  }

  #affinity(chance: number, required: object, preferred: object): object {
    return {
      requiredDuringSchedulingIgnoredDuringExecution: this.#maybe(chance, required),
      preferredDuringSchedulingIgnoredDuringExecution: this.#maybe(0.2, [
        { weight: this.#random.between(1, 100), ...preferred },
      ]),
    };
  }

  pod(name: string, priorityChance: number): KubeObject {
    const app = this.#pick(...APPS);
    const claims = [
      this.#maybe(0.25, this.#pick(...SHARED_CLAIMS)),
      this.#maybe(0.02, 'missing'),
      this.#maybe(0.15, true) && this.#addUnboundClaim(name),
    ];
    const requests = {
      cpu: this.#pick('100m', '500m', '1', '1500m', '3'),
      memory: this.#pick('256Mi', '1Gi', '3Gi'),
    };
    const resources = this.#maybe(0.9, { requests, limits: this.#maybe(0.1, { [GPU]: '1' }) });
    const spread = {
      ...this.#podTerm(),
      maxSkew: 1,
      whenUnsatisfiable: this.#pick('DoNotSchedule', 'ScheduleAnyway'),
      nodeTaintsPolicy: this.#maybe(0.3, 'Honor'),
      nodeAffinityPolicy: this.#maybe(0.3, 'Ignore'),
    };
    const spec = {
      schedulerName: this.#maybe(0.3, this.#pick('packing', 'reordered')),
      priorityClassName: this.#maybe(priorityChance, this.#pick(...Object.keys(PRIORITIES))),
      containers: [
        {
          name: app,
          image: `${app}:1`,
          resources,
          ports: this.#maybe(0.2, [{ containerPort: 80, hostPort: 80 }]),
        },
      ],
      initContainers: this.#maybe(0.1, [
        {
          name: 'init',
          image: 'init:1',
          resources: { requests: { cpu: '1' } },
          restartPolicy: this.#maybe(0.5, 'Always'),
        },
      ]),
      nodeSelector: this.#maybe(0.15, { disk: this.#pick(...DISKS) }),
      tolerations: this.#maybe(0.3, [
        this.#pick<object>({ key: 'dedicated', value: app }, { operator: 'Exists' }),
      ]),
      topologySpreadConstraints: this.#maybe(0.3, [spread]),
      affinity: {
        nodeAffinity: this.#affinity(
          0.15,
          { nodeSelectorTerms: [this.#zoneTerm()] },
          { preference: this.#zoneTerm() },
        ),
        podAffinity: this.#affinity(0.1, [this.#podTerm()], { podAffinityTerm: this.#podTerm() }),
        podAntiAffinity: this.#affinity(0.15, [this.#podTerm()], { podAffinityTerm: this.#podTerm() }),
      },
      volumes: claims
        .filter(Boolean)
        .map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } })),
    };
    return object('Pod', name, { spec }, { labels: { app } });
  }
}

/** `pods` are to be scheduled in order. */
export function randomCluster(seed: number): Readonly<Record<'objects' | 'pods', readonly KubeObject[]>> {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'cluster')), 0);
  const generator = new Generator(random);
  for (let n = random.pick([3, 3, 4, 5, 6, 8, 12]); n > 0; n -= 1) generator.addNode(`node-${n}`);
  for (const name of SHARED_CLAIMS) generator.addBoundClaim(name);
  // Later Pods more often have a priority, so that they find victims.
  const pods = Array.from({ length: PODS }, (_, i) => generator.pod(`pod-${i + 1}`, (1.3 * i) / PODS));
  const objects = [
    ...generator.objects,
    object('Service', 'web', { spec: { selector: { app: 'web' }, clusterIP: 'None' } }),
    object('PodDisruptionBudget', 'db', {
      spec: { selector: { matchLabels: { app: 'db' } }, maxUnavailable: 0 },
    }),
  ];
  return { objects, pods };
}
