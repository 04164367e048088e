import { goJson } from '../../../kube/json/go-json.ts';
import type { KubeObject } from '../../../kube/json/value.ts';

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** The object with itself as it was written in an annotation, which the next `kubectl apply` compares with. Models kubectl pkg/util/apply.go. */
export function withLastApplied(object: KubeObject): KubeObject {
  const { annotations = {}, ...metadata } = object.metadata;
  const { [LAST_APPLIED]: _, ...others } = annotations ?? {};
  const plain = { ...object, metadata: { ...metadata, annotations: others } };
  return {
    ...plain,
    metadata: { ...plain.metadata, annotations: { ...others, [LAST_APPLIED]: `${goJson(plain)}\n` } },
  };
}
