/** The forms that belong to an object or a component. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { HorizontalPodAutoscaler } from '../../../../kube/types/autoscaling.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { FormName } from '../../../../protocol/step-view.ts';
import { lookupAt } from '../../../trace/traffic/dns-lookup.ts';
import { claimNameOf } from '../../cluster/model/volumes.ts';
import { Snapshot } from '../story/snapshot.ts';
import type { FormReading } from './form.ts';
import { addonsAt } from './parts/shapes.ts';
import { isolatedPodsOf, policiesOf } from './network/policy/form.ts';
import { FORMS } from './read-form.ts';

export interface RelatedForm {
  readonly name: FormName;
  readonly key: string;
}

type Keys = Partial<Record<FormName, string | false | undefined>>;

const ADD_ON_FORMS: Readonly<Record<string, Keys>> = {
  ingress: { routing: 'ingress' },
  'metrics-server': { usage: 'nodes' },
  dashboard: { dashboard: 'browser' },
};

const formsOfState = (key: string, { metadata, status }: Pod): Keys => ({
  pull: status?.containerStatuses?.some(({ state }) => state?.waiting?.reason?.includes('ImagePull')) && key,
  controller: metadata.namespace === 'orrery-extensions' && key,
});

function formsOfPod(reading: FormReading, pod: Pod): Keys {
  const [{ trace, us, key }, { metadata, spec }] = [reading, pod];
  const owner = metadata.ownerReferences?.find(({ kind }) => kind === 'ReplicaSet');
  const claim = spec.volumes?.map(claimNameOf).find(Boolean);
  const addon = trace.dynamicComponents.at(trace.dynamicComponents.addonInPod(key, us) ?? '', us);
  return {
    pod: spec.nodeName !== undefined && key,
    probes: spec.containers.some((one) => one.readinessProbe ?? one.livenessProbe) && key,
    selector: owner && `replicasets.apps/${metadata.namespace}/${owner.name}`,
    storage: claim && `persistentvolumeclaims/${metadata.namespace}/${claim}`,
    policy: policiesOf(reading, pod).length > 0 && key,
    dns: Boolean(lookupAt(trace, us, key)?.name) && key,
    placement: key,
    processes: key,
    config: key,
    log: addonsAt(reading, 'log-agent').length > 0 && key,
    ...formsOfState(key, pod),
    ...ADD_ON_FORMS[addon?.entry.kind ?? ''],
  };
}

function formsOfWorkload({ cluster }: FormReading, key: string, { kind, metadata }: KubeObject): Keys {
  const autoscaler = cluster.index
    .list<HorizontalPodAutoscaler>('horizontalpodautoscalers.autoscaling', metadata.namespace)
    .find(
      ({ object: { spec } }) =>
        spec.scaleTargetRef.kind === kind && spec.scaleTargetRef.name === metadata.name,
    );
  return {
    rollout: kind === 'Deployment' && key,
    owners: kind === 'Deployment' && key,
    ordinals: kind === 'StatefulSet' && key,
    jobs: /^(?:Cron)?Job$/.test(kind ?? '') && key,
    autoscaler: autoscaler?.key,
  };
}

/** By the start of an object's key or a part's ID. */
const BY_KIND: readonly (readonly [RegExp, (key: string, name: string, reading: FormReading) => Keys])[] = [
  [
    /^(?:nodes|kubelet)\//,
    (_, name) => ({
      memory: `nodes/${name}`,
      static: name,
      runtimes: `nodes/${name}`,
      alert: `kubelet/${name}`,
    }),
  ],
  [/^containerd\//, (_, name) => ({ runtimes: `nodes/${name}` })],
  [/^kube-(?:scheduler|controller-manager)/, (key) => ({ leader: key.split('/')[0] })],
  [
    /^(?:kubectl|kube-apiserver|load-balancer)/,
    () => ({ connection: 'kubectl', balancer: 'kube-apiserver' }),
  ],
  [/^browser$/, (key) => ({ dashboard: key })],
  [/^services\//, (key) => ({ selector: key, endpoints: key, ports: key, probes: key })],
  [/^replicasets\.apps\//, (key) => ({ selector: key })],
  [/^persistentvolumeclaims\//, (key) => ({ storage: key })],
  [/^horizontalpodautoscalers\./, (key) => ({ autoscaler: key })],
  [/^(?:ingresses|httproutes)\./, () => ({ routing: 'ingress' })],
  [/^gateways\./, (key) => ({ gateway: key })],
  [/^poddisruptionbudgets\./, (key) => ({ budget: key })],
  [/^resourcequotas\//, (key) => ({ quota: key })],
  [/^serviceaccounts\//, (key) => ({ access: key })],
  [/^servicemonitors\./, (key) => ({ targets: key })],
  [/^customresourcedefinitions\./, (_, name) => ({ kinds: name })],
  [/^(?:mutating|validating)webhookconfigurations\./, (key) => ({ admission: key })],
  [/^networkpolicies\./, (key, _, reading) => ({ policy: isolatedPodsOf(reading.cluster, key)[0] })],
];

/** Only those that have something to draw. `workloadKey` is the topmost owner of the object, or the object itself. */
export function relatedForms(
  context: Pick<FormReading, 'trace' | 't' | 'topology' | 'us' | 'key'>,
  workloadKey: string,
): readonly RelatedForm[] {
  const { trace, us } = context;
  const cluster = new Snapshot(trace, us, [], new Set());
  const reading = { ...context, cluster, subjects: [], sinceUs: us };
  const [pod, workload] = [cluster.get(context.key), cluster.get(workloadKey)];
  const ofKind = BY_KIND.find(([pattern]) => pattern.test(context.key))?.[1];
  const keys: Keys = {
    ...(workload && formsOfWorkload(reading, workloadKey, workload)),
    ...(pod && context.key.startsWith('pods/') && formsOfPod(reading, pod as Pod)),
    finalizers: Boolean(pod?.metadata.deletionTimestamp && pod.metadata.finalizers?.length) && context.key,
    ...ofKind?.(context.key, context.key.split('/')[1] ?? '', reading),
  };
  return (Object.entries(keys) as [FormName, Keys[FormName]][]).flatMap(([name, key]) =>
    key && FORMS[name]({ ...reading, key }) ? { name, key } : [],
  );
}
