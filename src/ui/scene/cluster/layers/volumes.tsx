/** A node's PersistentVolumes: disks beside its Pods, with a line to each Pod that mounts them. */
import { bottomOf, centreOf, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { MONO_ADVANCE_IN_EM } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { Label, mix } from '../../shapes/basics.tsx';
import { WELL } from '../../shapes/block.tsx';
import type { Tile } from '../model/tiles.ts';
import type { SceneVolume } from '../model/volumes.ts';
import { Target } from './target.tsx';

export const VOLUMES_WIDTH = 132;
const GAP = 14;
const RIM = 8;

interface VolumesProps {
  readonly volumes: readonly [SceneVolume, ...SceneVolume[]];
  /** The node's area for Pods and volumes. */
  readonly area: Rect;
  readonly tiles: readonly Tile[];
  readonly nameSize: number;
}

/** Several volumes are one stack, which names the first. */
export function Volumes({ volumes, area, tiles, nameSize }: VolumesProps) {
  const t = useText();
  const colours = useAppColours();
  const [{ name, size, phase, keys }] = volumes;
  const box = rect(
    rightOf(area) - VOLUMES_WIDTH + GAP,
    area.y,
    VOLUMES_WIDTH - GAP,
    Math.min(84, area.height),
  );
  const mounting = tiles.filter((tile) =>
    tile.pods.some(({ key }) => volumes.some(({ pods }) => pods.includes(key))),
  );
  const colour = mounting[0] ? colours(mounting[0].pods[0].app) : 'var(--t2)';
  const [{ x, y }, radius, top] = [centreOf(box), box.width / 2, box.y + RIM];
  const note = [phase === 'Bound' ? size : phase, ...(volumes.length > 1 ? [`+${volumes.length - 1}`] : [])];
  const isTall = box.height > 60;
  return (
    <>
      {mounting.map(({ id, box: tile }) => (
        <path
          key={id}
          d={`M${centreOf(tile).x} ${bottomOf(tile)}V${Math.min(bottomOf(tile) + 14, bottomOf(box) - RIM)}H${box.x}`}
          stroke={colour}
          strokeWidth={2.5}
        />
      ))}
      <Target
        box={box}
        label={t('clusterScene.volume', { name, size, phase, n: volumes.length - 1 })}
        selection={{ kind: 'object', id: keys[0] ?? '' }}
        keys={volumes.flatMap((volume) => volume.keys)}
      >
        <g fill={mix(WELL, colour, 0.16)} stroke={colour} strokeWidth={1.6}>
          <path d={`M${box.x} ${top}V${bottomOf(box) - RIM}a${radius} ${RIM} 0 0 0 ${box.width} 0V${top}`} />
          <ellipse cx={x} cy={top} rx={radius} ry={RIM} />
        </g>
        <Label
          x={x}
          y={isTall ? y - 4 : y + 6}
          size={nameSize}
          weight={700}
          anchor="middle"
          fill="var(--t1)"
          isMono
        >
          {shortName(name, Math.floor((box.width - 6) / (nameSize * MONO_ADVANCE_IN_EM)))}
        </Label>
        {isTall && (
          <Label x={x} y={y + 22} size={16} anchor="middle" fill="var(--t2)">
            {note.join(' ')}
          </Label>
        )}
      </Target>
    </>
  );
}
