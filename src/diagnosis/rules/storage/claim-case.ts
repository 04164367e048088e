import type { TextParams } from '../../../base/template.ts';
import { CLASS_ANNOTATION } from '../../../kube/pods/volumes.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { PersistentVolumeClaim } from '../../../kube/types/storage.ts';
import type { StatefulSet } from '../../../kube/types/workload.ts';
import type { RootCause } from '../../chain.ts';
import { causeAt } from '../../findings.ts';
import { titleOf } from '../../objects.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text, type TextCode } from '../../texts.ts';

/** A claim under examination, with the object that defines its spec: itself, or a StatefulSet. */
export interface ClaimCase extends KeyedObject<PersistentVolumeClaim> {
  readonly source: KeyedObject;
  readonly specPath: string;
  readonly snapshot: Snapshot;
}

export function claimCaseOf(claim: KeyedObject<PersistentVolumeClaim>, snapshot: Snapshot): ClaimCase {
  const { name = '', namespace } = claim.object.metadata;
  for (const set of snapshot.objects.list<StatefulSet>('statefulsets.apps', namespace)) {
    const i = (set.object.spec.volumeClaimTemplates ?? []).findIndex(
      ({ metadata }) => name.replace(/-\d+$/, '') === `${metadata.name}-${set.object.metadata.name}`,
    );
    if (i >= 0) return { ...claim, source: set, specPath: `spec.volumeClaimTemplates[${i}].spec`, snapshot };
  }
  return { ...claim, source: claim, specPath: 'spec', snapshot };
}

/** A root cause in a field of the claim's spec. */
export function blame(
  { object, source, specPath }: ClaimCase,
  code: TextCode,
  field: string,
  value: string,
  more: TextParams = {},
): RootCause {
  const isAnnotated =
    field === 'storageClassName' && object.metadata.annotations?.[CLASS_ANNOTATION] !== undefined;
  const path = isAnnotated
    ? specPath.replace(/spec$/, `metadata.annotations[${CLASS_ANNOTATION}]`)
    : `${specPath}.${field}`;
  return causeAt(source.key, text(code, { object: titleOf(source.object), field: path, value, ...more }));
}
