import type { TextParams } from '../../../base/template.ts';
import type { Container } from '../../../kube/types/pod.ts';
import type { RootCause } from '../../chain.ts';
import { causeAt } from '../../findings.ts';
import { type PodCase, specField } from '../../pod-rule.ts';
import { text, type TextCode } from '../../texts.ts';

/** A root cause in a field of the Pod spec. Its text can also use `node`. */
export function blameSpec(
  { source, object }: PodCase,
  code: TextCode,
  field: string,
  value: string | number,
  more: TextParams = {},
): RootCause {
  const params = { ...specField(source, field, value), node: object.spec.nodeName ?? '', ...more };
  return causeAt(source.key, text(code, params));
}

/** The app and init containers, each with its path in the Pod spec. */
export function containersOf({
  object,
}: PodCase): readonly { readonly path: string; readonly container: Container }[] {
  return (['containers', 'initContainers'] as const).flatMap((list) =>
    (object.spec[list] ?? []).map((container, i) => ({ path: `${list}[${i}]`, container })),
  );
}
