/** A Pod with its app's name, in forms from large to tiny. */

import { groupBy } from '../../../base/collections/group-by.ts';
import { counted } from '../../../protocol/evidence.ts';
import { type Box, type BoxOptions, type Child, column, row, text, wrapped } from '../../diagram/box.ts';
import { clamp, type Size } from '../../diagram/geometry.ts';
import { elide, LINE_HEIGHT_IN_EM, measureText, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import type { NamedPod, SandboxView } from '../poses/cluster-pose.ts';
import type { PodState } from '../poses/pose.ts';
import { blockLook, closedPod, openPodShape, podId, podInk } from '../things/pod.ts';
import {
  centred,
  clipped,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../basics.ts';
import type { IconName } from '../icons.ts';
import { appTile, smallPod } from './pod.ts';
import { bar } from '../records/record.ts';

/** `large` and `line` have the subject's size. `large` and `block` also say what the Pod is doing. */
export type NamedForm = 'large' | 'line' | 'block' | 'chip' | 'tile';

/** Wide enough for a status, so that a block keeps its size when that changes. */
const BLOCK_WIDTH_MIN_IN_EM = { large: 6.7, block: 7.9 } as const;
const NAME_LETTERS_MAX = 20;

/** The app's name is shortened, never the suffix. */
export function podName({ name, suffix }: NamedPod, size: number, width: number, ink: string): Box {
  const tail =
    suffix !== '' && text(suffix, { size: Math.max(SMALL.label, size * 0.8), colour: ink, isMono: true });
  const letters = Math.floor((width - (tail ? tail.width + 5 : 0)) / (size * MONO_ADVANCE_IN_EM));
  return row(
    { gap: 5, field: 'metadata.name' },
    (letters > 2 || !tail) && code(elide(name, clamp(letters, 3, NAME_LETTERS_MAX)), size, ink),
    tail,
  );
}

export function podNote({ words }: NamedPod, size: number, width: number, ink: string): Child {
  const fitting = words.find((one) => measureText(one, { size, isBold: true }) <= width) ?? words.at(-1);
  return fitting !== undefined && clipped(fitting, size, width, ink, true);
}

function sandboxBox(
  pod: NamedPod,
  { isReady, note, containers }: SandboxView,
  own: BoxOptions,
  scale: Scale,
  width: number,
): Box {
  const { colour } = pod;
  const boxes = containers.map(({ name, note: state, isRunning, pulled }) =>
    centred(
      {
        grow: 1,
        padding: [3, 6],
        gap: 2,
        paint: isRunning ? surface(inkOf(colour)) : surface(GROUND, { stroke: colour, isDashed: true }),
      },
      row(
        { gap: 5 },
        icon('container', SMALL.label, isRunning ? GROUND : INK),
        {
          ...code(elide(name, 14), SMALL.label, isRunning ? GROUND : INK),
          field: `spec.containers[${name}].name`,
        },
        state !== '' && word(state, SMALL.label, INK),
      ),
      pulled !== null && bar(pulled, 100, 5, colour),
    ),
  );
  return column(
    { ...openPodShape(pod, colour, isReady), ...own, padding: 5, gap: 3 },
    wrapped(width - 10, 6, [
      podName(pod, scale.label, width - 10, inkOf(colour)),
      row({}, word(note, SMALL.label, INK)),
    ]),
    boxes.length > 0 && wrapped(width - 10, 3, boxes),
  );
}

export const podOptions = ({ key, label, keys, isPreview, evidence }: NamedPod): BoxOptions => ({
  id: podId(key),
  evidence,
  ...(!isPreview && { target: { kind: 'pod', id: key, label, keys } }),
});

const MARKS: Readonly<Partial<Record<PodState, IconName>>> = {
  failing: 'bad',
  finished: 'good',
  off: 'fault',
};

function blockOf(pod: NamedPod, form: Exclude<NamedForm, 'tile'>, scale: Scale, widthMax: number): Box {
  const ink = podInk(pod);
  const size = form === 'large' || form === 'line' ? scale.subject : SMALL.label;
  const mark = MARKS[pod.state];
  const symbol = mark ?? (pod.isStandIn && 'standIn');
  const name = row(
    { gap: 3 },
    symbol && icon(symbol, SMALL.label, ink),
    podName(pod, size, widthMax - (symbol ? 28 : 12), mark ? inkOf(pod.colour) : ink),
  );
  const own = { ...podOptions(pod), padding: [3, 6] } as const;
  if (form === 'line' || form === 'chip') return closedPod(pod.key, pod, { ...own, height: 24 }, name);
  const width = Math.min(widthMax, Math.max(name.width + size, BLOCK_WIDTH_MIN_IN_EM[form] * size));
  const isSubject = pod.role === 'subject' && form === 'large';
  const noteSize = isSubject ? scale.label : SMALL.label;
  return closedPod(
    pod.key,
    pod,
    { ...own, width, height: (size + noteSize) * LINE_HEIGHT_IN_EM + 6 },
    name,
    podNote(pod, noteSize, (isSubject ? widthMax : width) - 12, ink),
  );
}

export function namedPodBox(pod: NamedPod, form: NamedForm, scale: Scale, widthMax: number): Box {
  if (form === 'tile')
    return pod.state === 'failing'
      ? smallPod(pod, true, podOptions(pod))
      : appTile(pod.app, pod.colour, {
          ...podOptions(pod),
          ...(pod.state !== 'ready' && { paint: blockLook(pod, pod.colour).paint }),
        });
  if (pod.sandbox && form === 'large') return sandboxBox(pod, pod.sandbox, podOptions(pod), scale, widthMax);
  // Beside a subject, the other Pods are small.
  return blockOf(pod, pod.isMuted && form === 'large' ? 'block' : form, scale, widthMax);
}

/** Replicas in the same state share a block. */
export function stacked(pods: readonly NamedPod[]): readonly NamedPod[] {
  return [
    ...groupBy(pods, ({ app, colour, status, state, isOutdated }) =>
      [app, colour, status, state, isOutdated].join(),
    ).values(),
  ].map((same) => {
    const first = same[0] as NamedPod;
    const words = first.words.filter((one) => same.every((pod) => pod.words.includes(one)));
    return same.length === 1
      ? first
      : {
          ...first,
          words,
          name: first.app,
          suffix: `×${same.length}`,
          evidence: counted(same),
          sandbox: undefined,
          label: `${first.label}, +${same.length - 1}`,
          keys: same.flatMap(({ keys }) => keys),
        };
  });
}

const DOT_PITCH = { min: 1, max: 15 } as const;

/** From afar, each Pod is a square. They are one item, because a cluster may have thousands. */
export function podDots(pods: readonly NamedPod[], { width, height }: Size): Box {
  let pitch: number = DOT_PITCH.max;
  const columnsAt = () => Math.max(1, Math.floor(width / pitch));
  while (pitch > DOT_PITCH.min && Math.ceil(pods.length / columnsAt()) * pitch > height) pitch -= 0.5;
  const colours = pods.map(({ state, colour, isMuted }) =>
    state === 'failing' ? TONES.bad : state === 'ready' && !isMuted ? colour : tint(colour, 0.3),
  );
  return row(
    {},
    row({
      evidence: counted(pods),
      width: Math.min(pods.length, columnsAt()) * pitch,
      height: Math.ceil(pods.length / columnsAt()) * pitch,
      paint: { kind: 'dots', pitch, columns: columnsAt(), colours },
    }),
  );
}
