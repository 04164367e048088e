import { keyFor } from '../../../diagnosis/objects.ts';
import { isObject } from '../../../kube/json/value.ts';
import { kindOf } from '../../../kube/kinds/kinds.ts';
import type { ObjectIndex } from '../../../kube/relations/object-index.ts';
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { withSkeleton } from '../../../kube/schema/defaults/skeleton.ts';
import { manifestFaults } from '../../narration/diagnosis-rules.ts';
import { validationErrorsOf } from '../../objects/preview/model/validation-errors.ts';
import { decodeLikeServer, type ManifestCheck, type ManifestObject, positionIn } from './check-manifest.ts';
import { type ManifestIssue, mistake } from './manifest-issue.ts';

/** A word such as `password` is valid base64 by chance, and decodes to a few bytes that are no text. */
function plainTextInSecret(entry: ManifestObject): readonly ManifestIssue[] {
  const { kind, data } = entry.object;
  return Object.entries(kind === 'Secret' && isObject(data) ? data : {}).flatMap(([field, value]) =>
    typeof value === 'string' && /^[A-Z]?[a-z]{3,19}\d*$/.test(value) && /[^ -~\n]/.test(atob(value))
      ? [{ position: positionIn(entry, ['data', field]), text: mistake('secretWord', { field }) }]
      : [],
  );
}

/** What the API server would accept but would not work in this cluster, at the fields that cause it. The files are applied together. */
export function warningsByFile(
  checks: readonly ManifestCheck[],
  cluster: ObjectIndex,
  contextNamespace = 'default',
): readonly (readonly ManifestIssue[])[] {
  const hasIssues = checks.some(({ issues }) => issues.length > 0);
  const typed = checks
    .flatMap(({ objects }) => objects)
    .filter(({ object }) => kindOf(object.apiVersion, object.kind) !== undefined)
    .map((source) => {
      const decoded = decodeLikeServer(source.object);
      const { namespace, ...metadata } = decoded.metadata;
      const isNamespaced = kindOf(decoded.apiVersion, decoded.kind)?.namespaced === true;
      const object = applyDefaults({
        ...withSkeleton(decoded),
        metadata: isNamespaced ? { ...metadata, namespace: namespace || contextNamespace } : metadata,
      });
      return { key: keyFor(object.apiVersion, object), object, source };
    })
    .filter(({ object }) => !hasIssues || validationErrorsOf(object).length === 0);
  // Of several documents that define one object, the last one counts.
  const lastOf = new Map(typed.map((entry) => [entry.key, entry]));
  const faults = manifestFaults([...lastOf.values()], cluster).flatMap(
    ({ subject, field = '', value, text }) => {
      const source = lastOf.get(subject)?.source;
      // An object that fails validation is left out, which would cause false warnings about links to it.
      if (source === undefined || (hasIssues && field !== 'spec.ingressClassName')) return [];
      // Every Namespace gets this ServiceAccount.
      if (field.startsWith('subjects[') && value === 'default') return [];
      return [{ source, position: positionIn(source, field), text }];
    },
  );
  return checks.map(({ objects }) => [
    ...faults
      .filter(({ source }) => objects.includes(source))
      .map(({ position, text }) => ({ position, text })),
    ...(hasIssues ? [] : objects.flatMap(plainTextInSecret)),
  ]);
}
