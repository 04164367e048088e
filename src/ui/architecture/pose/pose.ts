/** The map of a cluster at one instant, for each thing that it can be asked to show. */
import { restingLinesOf } from './lines.ts';
import { stateOf } from '../../../protocol/evidence.ts';
import type { ActiveFault } from '../../../protocol/fault.ts';
import type { Translate } from '../../kit/i18n.ts';
import { cachedLayout, type Layout } from '../../pictures/clip.ts';
import { mapFrameOf } from '../../pictures/map/map-frame.ts';
import type { MapPose, StationId } from '../../pictures/map/map-pose.ts';
import type { ArchitectureLayer } from '../../session/state.ts';
import { cardOfPart } from '../../trace/hop-search.ts';
import type { World } from '../model/inventory.ts';
import { outageAt } from '../outage.ts';
import { builtPoseOf, pointedPoseOf, subjectsPoseOf } from './focus.ts';
import { nodesOf } from './nodes.ts';
import { outagePoseOf } from './outage.ts';
import { type PathDirection, pathPoseOf } from './path.ts';
import { Reading } from './reading.ts';
import { stationsOf } from './stations.ts';

export type Direction = {
  /** The node that the user has opened. */
  readonly node?: string | undefined;
} & (
  | { readonly kind: 'overview' }
  | ({ readonly kind: 'path' } & PathDirection)
  | { readonly kind: 'pointed'; readonly id: string; readonly pinned?: readonly string[] | undefined }
  | { readonly kind: 'subjects'; readonly layer: ArchitectureLayer; readonly subjects: readonly string[] }
  | { readonly kind: 'tour'; readonly built: readonly StationId[]; readonly added: readonly StationId[] }
);

/** A stopped add-on has its station wherever it runs, so it opens no node. */
function faultTarget({ fault }: ActiveFault): readonly string[] {
  if ('machine' in fault) return [`nodes/${fault.machine}`];
  return 'part' in fault && cardOfPart(fault.part) === fault.part ? [fault.part] : [];
}

/** The cards that must be on the map. The first one's node is open. */
export function pinnedBy(direction: Direction): readonly string[] {
  const chosen = direction.node === undefined ? [] : [`nodes/${direction.node}`];
  if (direction.kind === 'subjects')
    return [...chosen, ...direction.subjects.flatMap((one) => one.split('~'))];
  if (direction.kind === 'pointed') return direction.pinned ?? chosen;
  return direction.kind === 'path'
    ? [...direction.steps.flatMap(({ pinned = [] }) => pinned), ...chosen]
    : chosen;
}

export function mapPoseOf(world: World, us: number, direction: Direction, t: Translate): MapPose {
  const pinned = [...pinnedBy(direction), ...world.trace.faultsAt(us).flatMap(faultTarget)];
  const isCreation = direction.kind === 'path' && direction.layer === 'control';
  const omitted = isCreation ? direction.steps[direction.stop]?.omitted : undefined;
  const reading = new Reading(world, us, t, pinned, isCreation ? 'back' : 'front', omitted);
  const plane = t('scene.controlPlane');
  const base: MapPose = {
    ...stationsOf(reading),
    planeTitle: world.cluster ? `${world.cluster} · ${plane}` : plane,
    nodes: nodesOf(reading, pinned),
    allNodes: {
      kubelets: reading.inventory.allNodes.map((name) => ({ evidence: stateOf(`kubelet/${name}`) })),
      target: { kind: 'part', id: 'more-nodes', label: '' },
    },
    lineEvidence: restingLinesOf(reading),
    usedLines: reading.usedLines,
    light: undefined,
    corner: { kind: 'key' },
  };
  switch (direction.kind) {
    case 'path':
      return pathPoseOf(reading, base, direction);
    case 'subjects':
      return subjectsPoseOf(reading, base, direction.layer, direction.subjects);
    case 'tour':
      return builtPoseOf(reading, base, direction.built, direction.added);
    case 'pointed': {
      const card = reading.find(direction.id);
      return card ? pointedPoseOf(reading, base, card) : base;
    }
    case 'overview': {
      const outage = outageAt(world.trace, us);
      return outage ? outagePoseOf(reading, base, outage) : base;
    }
  }
}

export const mapLayoutOf = (pose: MapPose, t: Translate): Layout =>
  cachedLayout((canvas) => mapFrameOf(pose, canvas, t));
