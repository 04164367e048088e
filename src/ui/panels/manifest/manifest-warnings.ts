import { keyFor } from '../../../diagnosis/objects.ts';
import { kindOf } from '../../../kube/kinds/kinds.ts';
import { positionOf } from '../../../kube/manifest/manifest.ts';
import type { ObjectIndex } from '../../../kube/relations/object-index.ts';
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { manifestFaults } from '../../narration/diagnosis-rules.ts';
import { decodeLikeServer, type ManifestCheck, type ManifestIssue } from './check-manifest.ts';

/** What the API server would accept but would not work in this cluster, at the fields that cause it. */
export function manifestWarnings(
  { issues, objects }: ManifestCheck,
  cluster: ObjectIndex,
): readonly ManifestIssue[] {
  // An object that fails validation is missing from the picture, and would cause false warnings about the others.
  if (issues.length > 0) return [];
  const typed = objects.map(({ object: written, document }) => {
    const decoded = decodeLikeServer(written);
    const { namespace, ...metadata } = decoded.metadata;
    const isNamespaced = kindOf(decoded.apiVersion, decoded.kind)?.namespaced === true;
    const object = applyDefaults({
      ...decoded,
      metadata: isNamespaced ? { ...metadata, namespace: namespace || 'default' } : metadata,
    });
    return { key: keyFor(object.apiVersion, object), object, document };
  });
  return manifestFaults(typed, cluster).flatMap(({ subject, field = '', text }) => {
    const document = typed.find(({ key }) => key === subject)?.document;
    return document === undefined ? [] : [{ position: positionOf(document, field), text }];
  });
}
