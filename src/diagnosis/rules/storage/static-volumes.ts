/** Why none of the existing PersistentVolumes can be bound to a claim. */
import { formatLabels, formatLabelSelector, matchesLabelSelector } from '../../../kube/notation/labels.ts';
import {
  classNameOf,
  isLargeEnough,
  isVolumeBoundToClaim,
  matchesVolumeMode,
  supportsAccessModes,
} from '../../../kube/pods/volumes.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../kube/types/storage.ts';
import { causeAt, linkTo } from '../../findings.ts';
import { jsonPatch, titleOf } from '../../objects.ts';
import type { Finding } from '../../rule.ts';
import { text } from '../../texts.ts';
import { termsText } from '../scheduling/node-selector.ts';
import { blame, type ClaimCase } from './claim-case.ts';

type Mismatch = readonly [field: string, wanted: string, offered: string];

function mismatchesOf(claim: PersistentVolumeClaim, volume: PersistentVolume): readonly Mismatch[] {
  const [wanted, offered] = [claim.spec, volume.spec];
  const checks: readonly (readonly [boolean, Mismatch])[] = [
    [
      classNameOf(claim) === classNameOf(volume),
      ['storageClassName', classNameOf(claim) || '""', classNameOf(volume) || '""'],
    ],
    [
      isLargeEnough(volume, claim),
      [
        'resources.requests.storage',
        wanted.resources?.requests?.['storage'] ?? '',
        offered.capacity?.['storage'] ?? '',
      ],
    ],
    [
      supportsAccessModes(volume, claim),
      ['accessModes', wanted.accessModes?.join() ?? '', offered.accessModes?.join() ?? ''],
    ],
    [matchesVolumeMode(volume, claim), ['volumeMode', wanted.volumeMode ?? '', offered.volumeMode ?? '']],
    [
      !wanted.selector || matchesLabelSelector(wanted.selector, volume.metadata.labels),
      ['selector', formatLabelSelector(wanted.selector), formatLabels(volume.metadata.labels)],
    ],
  ];
  return checks.flatMap(([isMet, mismatch]) => (isMet ? [] : [mismatch]));
}

/** Explains the volume that comes closest. `volumes` is not empty. */
export function explainNoVolume(
  claim: ClaimCase,
  volumes: readonly KeyedObject<PersistentVolume>[],
): Finding | undefined {
  const isTaken = (volume: PersistentVolume) =>
    volume.spec.claimRef !== undefined && !isVolumeBoundToClaim(volume, claim.object);
  const distanceOf = ({ object }: KeyedObject<PersistentVolume>) =>
    mismatchesOf(claim.object, object).length +
    (isTaken(object) ? (object.status?.phase === 'Bound' ? 10 : 0.5) : 0);
  const closest = volumes.reduce((a, b) => (distanceOf(b) < distanceOf(a) ? b : a));
  const { key, object } = closest;
  const volume = titleOf(object);
  const links = [linkTo(closest, text('volume.unsuitable', { object: volume }))];
  const [mismatch] = mismatchesOf(claim.object, object);
  const owner = `${object.spec.claimRef?.namespace}/${object.spec.claimRef?.name}`;
  const taken = { object: volume, field: 'spec.claimRef', value: owner, claim: titleOf(claim.source.object) };
  if (isTaken(object) && object.status?.phase !== 'Released')
    return { links, rootCause: causeAt(key, text('cause.volume-taken', taken)) };
  if (mismatch !== undefined) {
    const [field, wanted, offered] = mismatch;
    return { links, rootCause: blame(claim, 'cause.mismatch', field, wanted, { volume, offered }) };
  }
  if (isTaken(object)) {
    const actions = [jsonPatch(object, [{ op: 'remove', path: '/spec/claimRef' }])];
    const fix = { title: text('fix.release', { object: volume }), note: text('fix.release-note'), actions };
    return { links, rootCause: causeAt(key, text('cause.volume-released', taken)), fix };
  }
  const nodeSelectorTerms = object.spec.nodeAffinity?.required?.nodeSelectorTerms;
  if (nodeSelectorTerms === undefined || object.spec.claimRef !== undefined) return undefined;
  const params = { ...taken, field: 'spec.nodeAffinity', value: termsText({ nodeSelectorTerms }) };
  return { links, rootCause: causeAt(key, text('cause.volume-unreachable', params)) };
}
