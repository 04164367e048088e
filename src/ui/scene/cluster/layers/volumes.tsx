/** A node's PersistentVolumes: disks beside its Pods, with a line to each Pod that mounts them. */
import { useMemo } from 'react';
import { glide } from '../../../diagram/easing.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  lerpRect,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { MONO_ADVANCE_IN_EM } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { useAtPlayhead, useSession } from '../../../session/hooks.ts';
import { useAppColours } from '../../../widgets/objects/app-colour.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { Label, mix } from '../../shapes/basics.tsx';
import { WELL } from '../../shapes/block.tsx';
import { Trail } from '../../shapes/component.tsx';
import type { Story } from '../input/use-story.ts';
import { type Places, podAreaOf } from '../model/anchors.ts';
import type { Tile } from '../model/tiles.ts';
import { cardOfNode } from '../model/topology.ts';
import { type SceneVolume, volumeMovesBetween } from '../model/volumes.ts';
import { Target } from './target.tsx';

export const VOLUMES_WIDTH = 132;
const GAP = 14;
const RIM = 8;
const NAME_SIZE_MIN = 20;

const diskBoxOf = (area: Rect): Rect =>
  rect(rightOf(area) - VOLUMES_WIDTH + GAP, area.y, VOLUMES_WIDTH - GAP, Math.min(84, area.height));

function Disk({ box, colour }: { readonly box: Rect; readonly colour: string }) {
  const [radius, top] = [box.width / 2, box.y + RIM];
  return (
    <g fill={mix(WELL, colour, 0.16)} stroke={colour} strokeWidth={1.6}>
      <path d={`M${box.x} ${top}V${bottomOf(box) - RIM}a${radius} ${RIM} 0 0 0 ${box.width} 0V${top}`} />
      <ellipse cx={box.x + radius} cy={top} rx={radius} ry={RIM} />
    </g>
  );
}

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
  const box = diskBoxOf(area);
  const mounting = tiles.filter((tile) =>
    tile.pods.some(({ key }) => volumes.some(({ pods }) => pods.includes(key))),
  );
  const colour = mounting[0] ? colours(mounting[0].pods[0].app) : 'var(--t2)';
  const { x, y } = centreOf(box);
  const note = [phase === 'Bound' ? size : phase, ...(volumes.length > 1 ? [`+${volumes.length - 1}`] : [])];
  const letterRoom = (box.width - 6) / MONO_ADVANCE_IN_EM;
  const fitted = clamp(letterRoom / name.length, Math.min(nameSize, NAME_SIZE_MIN), nameSize);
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
        <Disk box={box} colour={colour} />
        <Label
          x={x}
          y={isTall ? y - 4 : y + 6}
          size={fitted}
          weight={700}
          anchor="middle"
          fill="var(--t1)"
          isMono
        >
          {shortName(name, Math.floor(letterRoom / fitted + 0.01))}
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

/** In a lesson step, a volume that follows its Pod travels to the new node, and leaves an outline and a trail. */
export function VolumeMoves({ story, places }: { readonly story: Story; readonly places: Places }) {
  const { trace } = useSession();
  const { layout, detail } = places;
  const step = useAtPlayhead(() => (story()?.current.area ? undefined : story()?.current.step));
  const moves = useMemo(
    () => (step?.position ? volumeMovesBetween(trace, step.atUs, step.standUs) : []),
    [trace, step],
  );
  const share = useAtPlayhead(() => (moves.length > 0 ? glide(story()?.progress ?? 0, 0.2, 0.9) : 0));
  return moves.map(({ name, from, to }) => {
    const [old, next] = [from, to].map((node) => layout.cards.get(cardOfNode(node)));
    if (!old || !next || share === 0) return null;
    const [a, b] = [diskBoxOf(podAreaOf(old, detail)), diskBoxOf(podAreaOf(next, detail))];
    const [start, end] = [centreOf(a).y, centreOf(b).y];
    const x = layout.laneX;
    const route = routeThrough(
      [point(rightOf(a), start), point(x, start), point(x, end), point(rightOf(b), end)],
      8,
    );
    return (
      <g key={name}>
        <g strokeDasharray="5 5">
          <Disk box={a} colour="var(--t3)" />
        </g>
        <Trail route={route} share={share} colour="var(--now)" />
        {share < 1 && <Disk box={lerpRect(a, b, share)} colour="var(--now)" />}
      </g>
    );
  });
}
