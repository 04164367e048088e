/**
 * Nodes simulated by kwok, like those of the recorded cluster: nothing runs there, and statuses report
 * success at once. Models kwok's stages for Nodes and Pods.
 */
import type { Container, Pod } from '../../../kube/types/pod.ts';
import type { Condition } from '../../../kube/json/value.ts';
import type { CriContainerSpec } from '../../wires/cri.ts';
import type { ContainerView } from './types.ts';

/** Nobody asks probes or hooks, and nobody looks for what a container refers to. */
function bare({ name, image, ports, resources, restartPolicy }: Container): Container {
  return {
    name,
    ...(image === undefined ? {} : { image }),
    ...(ports ? { ports } : {}),
    ...(resources ? { resources } : {}),
    ...(restartPolicy ? { restartPolicy } : {}),
  };
}

/** What is left of a Pod for a node that only pretends to run it. */
export function kwokPod(pod: Pod): Pod {
  const {
    volumes: _volumes,
    readinessGates: _gates,
    runtimeClassName: _class,
    imagePullSecrets: _secrets,
    ephemeralContainers: _ephemeral,
    ...spec
  } = pod.spec;
  return {
    ...pod,
    spec: {
      ...spec,
      containers: spec.containers.map(bare),
      ...(spec.initContainers ? { initContainers: spec.initContainers.map(bare) } : {}),
    },
  };
}

/** Init containers and the Pods of Jobs have done their work at once; everything else runs until it is stopped. */
export function kwokContainerMode({ metadata }: Pod, { kind }: ContainerView): CriContainerSpec['pretends'] {
  const isTask = kind === 'init' || metadata.ownerReferences?.some((owner) => owner.kind === 'Job');
  return isTask ? 'to have run' : 'to run';
}

/** A node's conditions in kwok's order. It plays the route controller of a cloud, too. */
export function kwokNodeConditions(conditions: readonly Condition[]): readonly Condition[] {
  const ready = conditions.filter(({ type }) => type === 'Ready');
  const routed = ready.map((condition) => ({
    ...condition,
    type: 'NetworkUnavailable',
    status: 'False',
    reason: 'RouteCreated',
    message: 'RouteController created a route',
  }));
  return [...ready, ...conditions.filter(({ type }) => type !== 'Ready'), ...routed];
}
