/** Models pkg/registry/core/persistentvolumeclaim/strategy.go and pkg/api/persistentvolumeclaim/util.go. */
import { put } from '../defaults/fill.ts';
import type { PersistentVolumeClaim, PersistentVolumeClaimSpec } from '../../types/storage.ts';
import type { Strategy } from './kind-strategy.ts';

type Source = PersistentVolumeClaimSpec['dataSource'];

/** The old field only ever knew claims and snapshots: anything else in it was dropped without a word, and still is. */
function isOldSource(source: Source): boolean {
  const group = source?.apiGroup ?? '';
  return (
    (source?.kind === 'PersistentVolumeClaim' && group === '') ||
    (source?.kind === 'VolumeSnapshot' && group === 'snapshot.storage.k8s.io')
  );
}

/** One source under both of its names. Sources in other namespaces are behind a gate that is off. */
function withSources(
  spec: PersistentVolumeClaimSpec,
  old?: PersistentVolumeClaimSpec,
): PersistentVolumeClaimSpec {
  const isForeign = Boolean(spec.dataSourceRef?.namespace) && old?.dataSourceRef === undefined;
  const ref = isForeign ? undefined : spec.dataSourceRef;
  const hadSource = old?.dataSource !== undefined || old?.dataSourceRef !== undefined;
  const isKept = hadSource || ref !== undefined || isOldSource(spec.dataSource);
  const source = isKept ? spec.dataSource : undefined;
  const out = put(spec, 'dataSource', source ?? (ref?.namespace ? undefined : ref));
  return put(out, 'dataSourceRef', ref ?? source);
}

const hasSource = ({ dataSource, dataSourceRef }: PersistentVolumeClaimSpec) =>
  dataSource !== undefined || dataSourceRef !== undefined;

function shaped(claim: PersistentVolumeClaim, old?: PersistentVolumeClaim): PersistentVolumeClaim {
  return claim.spec !== undefined && hasSource(claim.spec)
    ? { ...claim, spec: withSources(claim.spec, old?.spec) }
    : claim;
}

export const claimStrategy: Strategy = {
  prepareForCreate: (object) => shaped(object as PersistentVolumeClaim),
  prepareForUpdate: (next, old) => shaped(next as PersistentVolumeClaim, old as PersistentVolumeClaim),
};
