/** Models pkg/registry/apps/daemonset/strategy.go: how often the template has changed, kept as an annotation since apps/v1. */
import type { DaemonSet } from '../../types/workload.ts';
import { jsonEqual, type KubeObject } from '../../json/value.ts';
import type { Strategy } from './kind-strategy.ts';

export const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation';

function withGeneration(object: KubeObject, generation: string): KubeObject {
  const { metadata } = object;
  if (metadata.annotations?.[TEMPLATE_GENERATION] === generation) return object;
  const annotations = { ...metadata.annotations, [TEMPLATE_GENERATION]: generation };
  return { ...object, metadata: { ...metadata, annotations } };
}

export const daemonSetStrategy: Strategy = {
  prepareForCreate: (object) =>
    withGeneration(
      object,
      String(Math.max(1, Number(object.metadata.annotations?.[TEMPLATE_GENERATION] ?? 1))),
    ),
  prepareForUpdate: (next, old) => {
    const before = Number(old.metadata.annotations?.[TEMPLATE_GENERATION] ?? 1);
    const isSame = jsonEqual((next as DaemonSet).spec.template, (old as DaemonSet).spec.template);
    return withGeneration(next, String(isSame ? before : before + 1));
  },
};
