/** A node's Pods and volumes in a given room. The least relevant Pods fold first. */

import { type Box, column, firstFitting, row, wrapped } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import type { MachineView, NamedPod, VolumeView } from '../poses/cluster-pose.ts';
import { type Scale, surface } from '../basics.ts';
import { type NamedForm, namedPodBox, podDots, stacked } from './named-pod.ts';
import { enlarged } from '../records/record.ts';
import { diskBox, volumeBox } from './volume.ts';

/** In a `pile` and a `stack`, replicas share a large block or a chip. */
type Form = NamedForm | 'huge' | 'pile' | 'stack' | 'dot';
type Fold = readonly [subject: Form, related: Form, other: Form];

const FOLDS: readonly Fold[] = [
  ['huge', 'large', 'large'],
  ['large', 'large', 'large'],
  ['large', 'block', 'block'],
  ['large', 'block', 'chip'],
  ['large', 'chip', 'chip'],
  ['large', 'block', 'stack'],
  ['large', 'block', 'tile'],
  ['large', 'chip', 'tile'],
  ['pile', 'stack', 'stack'],
  ['line', 'stack', 'tile'],
  ['pile', 'tile', 'tile'],
  ['line', 'tile', 'tile'],
  ['pile', 'stack', 'dot'],
  ['stack', 'tile', 'tile'],
  ['stack', 'dot', 'dot'],
  ['tile', 'dot', 'dot'],
  ['dot', 'dot', 'dot'],
];

const GAP = 5;
/** No Pod with a box of its own needs less. */
const POD_AREA_MIN = 26 * 22;

const rankOf = ({ role, state }: NamedPod): 0 | 1 | 2 =>
  role === 'subject' ? 0 : role === 'related' || state === 'failing' ? 1 : 2;

/** A disk is joined to the Pods that mount it. */
function withVolumes(
  pods: readonly Box[],
  volumes: readonly VolumeView[],
  [subject, related]: Fold,
  scale: Scale,
): readonly Box[] {
  let groups = pods.map((box) => ({ box, keys: box.target?.keys ?? [] }));
  for (const volume of volumes) {
    const [first, second] = groups.filter(({ keys }) => keys.some((key) => volume.pods.includes(key)));
    const line = row({
      width: subject === 'huge' ? 32 : 12,
      height: 3,
      paint: surface(volume.colour, { radius: 0 }),
    });
    const joined = {
      keys: first?.keys ?? [],
      box: row(
        {},
        first?.box,
        first && line,
        related === 'large'
          ? diskBox(volume, subject === 'huge' && volume.isSubject ? enlarged(scale) : scale)
          : volumeBox(volume, related === 'block', scale),
        second && line,
        second?.box,
      ),
    };
    groups = first
      ? groups.filter((one) => one !== second).map((one) => (one === first ? joined : one))
      : [...groups, joined];
  }
  return groups.map(({ box }) => row({ align: 'start' }, box));
}

export function podTray({ pods, volumes, isSparse }: MachineView, room: Size, scale: Scale): Box {
  const ranks = ([0, 1, 2] as const).map((rank) => pods.filter((pod) => rankOf(pod) === rank));
  // A failure never folds away.
  const failing = pods.find(({ state }) => state === 'failing');
  const order = new Map(pods.map(({ key }, i) => [key, i]));
  return firstFitting(FOLDS.slice(isSparse ? 0 : 1), room, (fold) => {
    const shown = fold.flatMap((form, rank): (readonly [NamedPod, NamedForm])[] => {
      const own = ranks[rank] ?? [];
      if (form === 'pile' || form === 'stack')
        return stacked(own).map((pod) => [pod, form === 'pile' ? 'large' : 'chip']);
      return form === 'dot'
        ? own.filter((pod) => pod === failing).map((pod) => [pod, 'tile'])
        : own.map((pod) => [
            pod,
            pod.state === 'failing' && fold[2] === 'chip' && rank > 0
              ? 'block'
              : form === 'huge'
                ? 'large'
                : form,
          ]);
    });
    if (shown.length > 1 && shown.length * POD_AREA_MIN > room.width * room.height) return undefined;
    const boxes = shown
      .sort(([a], [b]) => (order.get(a.key) ?? 0) - (order.get(b.key) ?? 0))
      .map(([pod, form]) =>
        fold[0] === 'huge' && pod.role === 'subject'
          ? namedPodBox(pod, form, enlarged(scale), Number.POSITIVE_INFINITY)
          : namedPodBox(pod, form, scale, room.width),
      );
    const named = wrapped(room.width, GAP, withVolumes(boxes, fold[0] === 'dot' ? [] : volumes, fold, scale));
    const rest = pods.filter((pod) => fold[rankOf(pod)] === 'dot' && pod !== failing);
    const isRow = named.width < room.width / 3;
    const dots =
      rest.length > 0 &&
      podDots(
        rest,
        isRow
          ? { ...room, width: room.width - named.width - 3 }
          : { ...room, height: room.height - named.height - 3 },
      );
    return (isRow ? row : column)({ gap: 3, align: 'start' }, named.height > 0 && named, dots);
  });
}
