import { lookupTable, ownValue } from '../../../base/lookup.ts';
import { closestName } from '../../../base/edit-distance.ts';
import type { Condition } from '../../../kube/json/value.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { compareQuantities, parseQuantity } from '../../../kube/notation/quantity.ts';
import { conditionOf } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { referencesOf } from '../../../kube/relations/references.ts';
import type {
  HorizontalPodAutoscaler,
  MetricSourceName,
  MetricTarget,
} from '../../../kube/types/autoscaling.ts';
import type { Deployment } from '../../../kube/types/workload.ts';
import type { Link } from '../../chain.ts';
import { after, causeAt, linkAt, linkTo, missingLink } from '../../findings.ts';
import { jsonPatch, quote, secondsSince, SETTLE_IN_SECONDS, titleOf } from '../../objects.ts';
import { specField, templateFix } from '../../pod-rule.ts';
import { podSourceOf } from '../../pod-source.ts';
import { type Finding, objectRule, type Rule } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { endpointsFinding, serviceAt } from '../network/endpoints.ts';

type Autoscaler = KeyedObject<HorizontalPodAutoscaler>;

const SCALABLE = ['deployments.apps', 'statefulsets.apps', 'replicasets.apps', 'replicationcontrollers'];

/** A workload has the target's name, but another kind or API group. */
function mistypedTarget(hpa: Autoscaler, symptom: Link, { objects }: Snapshot): Finding | undefined {
  const { apiVersion = '', kind = '', name } = hpa.object.spec.scaleTargetRef;
  const named = SCALABLE.flatMap(
    (resource) => objects.get(`${resource}/${hpa.object.metadata.namespace}/${name}`) ?? [],
  );
  const meant = named.find((one) => one.kind.toLowerCase() === kind.toLowerCase()) ?? named[0];
  if (meant === undefined || (meant.kind === kind && meant.apiVersion === apiVersion)) return undefined;
  const [field, value, expected] =
    meant.kind === kind ? ['apiVersion', apiVersion, meant.apiVersion] : ['kind', kind, meant.kind];
  const params = {
    object: titleOf(hpa.object),
    field: `spec.scaleTargetRef.${field}`,
    value,
    target: titleOf(meant),
    expected,
  };
  const target = { apiVersion: meant.apiVersion, kind: meant.kind, name };
  return {
    links: [symptom],
    rootCause: causeAt(hpa.key, text('cause.hpa-target-type', params)),
    fix: {
      title: text('fix.set', { field, value: expected }),
      actions: [jsonPatch(hpa.object, [{ op: 'replace', path: '/spec/scaleTargetRef', value: target }])],
    },
  };
}

function missingTarget(hpa: Autoscaler, resource: string, symptom: Link, { objects }: Snapshot): Finding {
  const { namespace } = hpa.object.metadata;
  const { kind = '', name = '' } = hpa.object.spec.scaleTargetRef;
  const value = closestName(
    name,
    objects.list(resource, namespace).map(({ object }) => object.metadata.name ?? ''),
  );
  const link = missingLink(`${resource}/${namespace}/${name}`, { kind, metadata: { name, namespace } });
  const params = { object: titleOf(hpa.object), field: 'spec.scaleTargetRef', value: `${kind}/${name}` };
  const actions = [jsonPatch(hpa.object, [{ op: 'replace', path: '/spec/scaleTargetRef/name', value }])];
  return {
    links: [symptom, link],
    rootCause: causeAt(hpa.key, text('cause.hpa-target', params)),
    ...(value !== undefined && { fix: { title: text('fix.hpa-target', { value }), actions } }),
  };
}

/** Utilization is a percentage of the request, so every container needs one. */
function missingRequest(
  hpa: Autoscaler,
  target: KeyedObject<Deployment>,
  symptom: Link,
  snapshot: Snapshot,
): readonly Finding[] {
  const source = podSourceOf(target, snapshot);
  const containers = (target.object.spec as Partial<Deployment['spec']>).template?.spec.containers ?? [];
  const message = hpaCondition(hpa, 'ScalingActive')?.message ?? '';
  // A LimitRange may fill the request in; then only the controller's message can tell.
  const hasDefaults = snapshot.objects.list('limitranges', hpa.object.metadata.namespace).length > 0;
  return (hpa.object.spec.metrics ?? []).flatMap(({ resource: metric }) => {
    const resource = metric?.name ?? '';
    const i = containers.findIndex(
      ({ resources }) => !(ownValue(resources?.requests, resource) ?? ownValue(resources?.limits, resource)),
    );
    if (
      metric?.target?.type !== 'Utilization' ||
      i < 0 ||
      (hasDefaults && !message.includes('missing request'))
    )
      return [];
    const { resources, name } = containers[i] ?? { name: '' };
    const params = {
      ...specField(source, `containers[${i}].resources.requests.${resource}`, resource),
      container: name,
      hpa: titleOf(hpa.object),
    };
    const amount = resource === 'cpu' ? '100m' : '128Mi';
    const value = { ...resources, requests: { ...resources?.requests, [resource]: amount } };
    return {
      links: [symptom, linkTo(target, text('hpa.no-request', params))],
      rootCause: causeAt(source.key, text('cause.hpa-request', params)),
      ...templateFix({ source }, text('fix.hpa-request', { resource, amount }), {
        op: 'add',
        path: `/containers/${i}/resources`,
        value,
      }),
    };
  });
}

const METRICS_APIS: Readonly<Record<string, string>> = lookupTable({
  Resource: 'metrics.k8s.io',
  ContainerResource: 'metrics.k8s.io',
  Pods: 'custom.metrics.k8s.io',
  Object: 'custom.metrics.k8s.io',
  External: 'external.metrics.k8s.io',
});

function missingMetrics(hpa: Autoscaler, symptom: Link, snapshot: Snapshot): readonly Finding[] {
  const { objects } = snapshot;
  const groups = new Set(
    (hpa.object.spec.metrics ?? []).flatMap(({ type = '' }) => METRICS_APIS[type] ?? []),
  );
  const resource = 'apiservices.apiregistration.k8s.io';
  return [...groups].flatMap((group): Finding | readonly Finding[] => {
    const api = objects
      .list(resource)
      .find(({ object }) => object.metadata.name?.replace(/^[^.]+\./, '') === group);
    const service = (api?.object['spec'] as { service?: { namespace: string; name: string } } | undefined)
      ?.service;
    if (api !== undefined) {
      if (service === undefined || hpaCondition(hpa, 'ScalingActive')?.status !== 'False') return [];
      const backend = serviceAt(service.namespace, service.name, snapshot);
      const finding = backend && endpointsFinding(backend, snapshot, true);
      const server = `deployments.apps/${service.namespace}/${service.name}`;
      return after([symptom], [finding ?? { links: [], next: [server] }]);
    }
    const params = { object: titleOf(hpa.object), value: group };
    const key = `${resource}/v1beta1.${group}`;
    const link = linkAt(key, text('hpa.no-api', params), 'kubectl get apiservices');
    const code = group === 'metrics.k8s.io' ? 'cause.no-metrics-server' : 'cause.no-metrics-adapter';
    return { links: [symptom, { ...link, isMissing: true }], rootCause: causeAt(key, text(code, params)) };
  });
}

function hpaCondition({ object }: Autoscaler, type: string): Condition | undefined {
  return conditionOf(object['status'] as { conditions?: readonly Condition[] } | undefined, type);
}

/** An autoscaler measures every Pod that its target's selector matches, whoever owns it. */
function foreignPodsFinding(
  link: Link,
  target: KeyedObject<Deployment>,
  snapshot: Snapshot,
): Finding | undefined {
  const { metadata, spec } = target.object;
  const other = snapshot.objects
    .list('pods', metadata.namespace)
    .filter(({ object }) => matchesLabelSelector(spec.selector, object.metadata.labels))
    .map((pod) => podSourceOf(pod, snapshot))
    .find(({ key }) => key !== target.key);
  if (other === undefined) return undefined;
  const params = { object: titleOf(target.object), field: 'spec.selector', other: other.title };
  return {
    links: [link, linkTo(target, text('hpa.foreign-pods', params))],
    rootCause: causeAt(target.key, text('cause.hpa-foreign-pods', params)),
  };
}

type MetricStatus = Partial<Record<MetricSourceName, { readonly current?: MetricTarget }>>;

const SOURCES = ['resource', 'containerResource', 'pods', 'object', 'external'] as const;
const MEASURES = ['averageUtilization', 'averageValue', 'value'] as const;

function isAboveTarget({ object }: Autoscaler): boolean {
  const { currentMetrics } = (object['status'] ?? {}) as { currentMetrics?: readonly MetricStatus[] | null };
  return (object.spec.metrics ?? []).some((metric, i) =>
    SOURCES.some((source) =>
      MEASURES.some((measure) => {
        const target = metric[source]?.target?.[measure];
        const current = currentMetrics?.[i]?.[source]?.current?.[measure];
        if (target === undefined || current === undefined) return false;
        return compareQuantities(parseQuantity(String(current)), parseQuantity(String(target))) > 0;
      }),
    ),
  );
}

function atMaximum(hpa: Autoscaler, target: KeyedObject<Deployment>, snapshot: Snapshot): readonly Finding[] {
  const limited = hpaCondition(hpa, 'ScalingLimited');
  if (limited?.status !== 'True' || limited.reason !== 'TooManyReplicas') return [];
  // The condition outlasts the load by the stabilization window.
  if (!isAboveTarget(hpa)) return [];
  const params = {
    object: titleOf(hpa.object),
    field: 'spec.maxReplicas',
    value: hpa.object.spec.maxReplicas ?? 0,
  };
  const link = linkTo(hpa, text('hpa.at-max', params), quote(limited));
  const rootCause = causeAt(hpa.key, text('cause.hpa-max', params));
  return [foreignPodsFinding(link, target, snapshot) ?? { links: [link], rootCause }];
}

const autoscaler = objectRule<HorizontalPodAutoscaler>(
  'horizontalpodautoscalers.autoscaling',
  (hpa, snapshot) => {
    const { namespace, creationTimestamp } = hpa.object.metadata;
    // Karmada's API server only stores templates.
    if (
      secondsSince(creationTimestamp, snapshot) < SETTLE_IN_SECONDS ||
      snapshot.objects.list('nodes').length === 0
    )
      return undefined;
    const failure = ['AbleToScale', 'ScalingActive']
      .map((type) => hpaCondition(hpa, type))
      .find((one) => one?.status === 'False');
    const symptom = linkTo(hpa, text('hpa.inactive', { object: titleOf(hpa.object) }), quote(failure));
    const mistyped =
      failure?.reason === 'FailedGetScale' ? mistypedTarget(hpa, symptom, snapshot) : undefined;
    if (mistyped !== undefined) return mistyped;
    const { kind = '', name } = hpa.object.spec.scaleTargetRef;
    const resource = referencesOf(hpa)[0]?.resource;
    const key = `${resource}/${namespace}/${name}`;
    const object = snapshot.objects.get<Deployment>(key);
    if (object === undefined)
      return resource !== undefined || failure?.reason === 'FailedGetScale'
        ? missingTarget(hpa, resource ?? kind.toLowerCase(), symptom, snapshot)
        : undefined;
    return [
      ...missingMetrics(hpa, symptom, snapshot),
      ...missingRequest(hpa, { key, object }, symptom, snapshot),
      ...atMaximum(hpa, { key, object }, snapshot),
    ];
  },
);

export const autoscalerRules: readonly Rule[] = [autoscaler];
