/** The inside of a node in the Playground: its CPU as a track, and what keeps new Pods out. */
import { SPACER, column, row, type Box } from '../../diagram/box.ts';
import { clamp, type Size } from '../../diagram/geometry.ts';
import { measureText } from '../../diagram/measure-text.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import type { Track, TrackBlock } from '../poses/close-up-pose.ts';
import type { Capacity, MachineView, NamedPod } from '../poses/cluster-pose.ts';
import type { Note } from '../poses/pose.ts';
import { MEDIUM, QUIET, SMALL, TONES, clipped, inkOf, type Scale, word } from '../basics.ts';
import { TRAY_SURFACE } from '../card.ts';
import { POST_WIDTH, barrierPaint, marksBox, postBox } from './marks.ts';
import { podTray } from '../pods/pod-tray.ts';
import { blankBlock, trackBox } from './track.ts';

/** A Pod with a narrower block is named below the track instead. */
const NAMED_WIDTH_MIN = 17.5;
const FOOTER_HEIGHT = 24;
const TRACK_HEIGHT = { min: 20, max: 64 } as const;

function blockOf(pod: NamedPod, share: number, width: number): TrackBlock {
  const { key, app, label, colour, state, words, isMuted, isOutdated, isPreview } = pod;
  const isNamed = width >= NAMED_WIDTH_MIN;
  return {
    evidence: pod.evidence,
    key: isNamed ? key : `unnamed:${key}`,
    name: width < 10 + 8 * Math.min(4, app.length) ? app.slice(0, 1) : app,
    note: words.find((one) => measureText(one, { size: SMALL.label, isBold: true }) <= width - 9) ?? '',
    label: isNamed && !isPreview ? label : '',
    colour,
    share,
    state,
    emphasis: isMuted || isOutdated ? 'muted' : 'normal',
  };
}

function trackOf(
  { pods, evidence }: MachineView,
  { allocatable, largest, hidden }: Capacity,
  width: number,
): Track {
  const blocks = pods
    .filter(({ milliCpu }) => milliCpu)
    .map((pod) => {
      const share = (pod.milliCpu ?? 0) / largest;
      return blockOf(pod, share, share * width);
    });
  return {
    length: allocatable / largest,
    unit: 1000 / largest,
    request: 0,
    blocks: [blankBlock('hidden', hidden / largest, QUIET, evidence), ...blocks],
  };
}

/** A block has too little room for the reason. */
function failureOf(pods: readonly NamedPod[]): Note | undefined {
  const pod = pods.find(({ state, milliCpu }) => state === 'failing' && milliCpu);
  return pod && { text: `${pod.app}: ${pod.status}`, tone: 'bad' };
}

function footerBox(
  pods: readonly NamedPod[],
  { marks, taint, remark = failureOf(pods) }: Capacity,
  width: number,
): Box {
  const barriers = marksBox(
    marks.filter(({ kind }) => kind !== 'label'),
    MEDIUM.label,
    width,
  );
  const kind =
    marks.find((mark) => mark.kind !== 'label')?.kind === 'taint' &&
    word(taint, MEDIUM.label, inkOf(TONES.warning));
  if (!remark)
    return kind && kind.width + barriers.width + 70 <= width && pods.every(({ milliCpu }) => milliCpu)
      ? row({ gap: 6 }, kind, barriers)
      : barriers;
  // A remark passes, and the fence or the rope stays in sight meanwhile.
  const note = clipped(remark.text, MEDIUM.label, width, inkOf(TONES[remark.tone]), true);
  if (note.width + 8 + barriers.width <= width) return row({ gap: 8 }, note, barriers);
  return marks.some(({ state }) => state === 'preview') ? barriers : note;
}

/** Without requests, width means nothing: the Pods keep their tray, and the barrier is beside them. */
function trayBox(
  node: MachineView,
  { barrier, barrierOpacity: opacity }: Capacity,
  { width, height }: Size,
  scale: Scale,
): Box {
  const tray = podTray(node, { width: width - (barrier ? POST_WIDTH : 0) - 18, height: height - 8 }, scale);
  const size = Math.min(TRACK_HEIGHT.max, height - 8);
  return row(
    { grow: 1, padding: 4, gap: 4, align: 'start', paint: TRAY_SURFACE },
    tray,
    barrier && row({ grow: 1, height: size, paint: barrierPaint(barrier), opacity }),
    barrier && { ...postBox(barrier, size), opacity },
  );
}

/** Pods that take no visible room in the track, and volumes. */
function smallPodsBox(
  node: MachineView,
  { noRequest, smallRequest }: Capacity,
  room: Size,
  scale: Scale,
): Box {
  const tray = podTray(node, room, scale);
  const label = word(
    node.pods.some(({ milliCpu }) => milliCpu) ? smallRequest : noRequest,
    SMALL.label,
    'var(--t2)',
  );
  const isExplained = node.pods.length > 0 && node.pods.every(({ state }) => state === 'ready');
  return row({ gap: 6 }, isExplained && tray.width + label.width + 6 <= room.width && label, tray);
}

export function capacityBox(node: MachineView, capacity: Capacity, room: Size, scale: Scale): Box {
  const { name, pods, volumes } = node;
  const { barrier, barrierOpacity, largest, isSized } = capacity;
  const [own, footer] = [
    { id: `tray:${name}`, grow: 1, justify: 'centre', gap: 2 } as const,
    footerBox(isSized ? pods : [], capacity, room.width - 6),
  ];
  if (!isSized)
    return column(
      own,
      trayBox(node, capacity, { ...room, height: room.height - footer.height - 2 }, scale),
      row({}, SPACER, footer),
    );
  const width = room.width - POST_WIDTH;
  const small = pods.filter(({ milliCpu = 0 }) => (milliCpu / largest) * width < NAMED_WIDTH_MIN);
  const hasTray = small.length + volumes.length > 0;
  const footerHeight = hasTray || footer.height > 0 || room.height > 78 ? FOOTER_HEIGHT : 0;
  const height = clamp(
    room.height - 7 - (hasTray && room.height > 90 ? 42 : footerHeight),
    TRACK_HEIGHT.min,
    TRACK_HEIGHT.max,
  );
  const rest = {
    width: room.width - footer.width - 12,
    height: Math.max(FOOTER_HEIGHT, room.height - height - 7),
  };
  return column(
    own,
    row(
      { align: 'start' },
      trackBox(
        name,
        { ...trackOf(node, capacity, width), barrier, barrierOpacity },
        { width, height },
        scale,
        MOVED_AT,
      ),
      { ...postBox(barrier, height), opacity: barrierOpacity },
    ),
    row(
      { height: footerHeight },
      row({ width: 6 }),
      hasTray
        ? smallPodsBox({ ...node, pods: small }, capacity, rest, scale)
        : footerHeight > 0 && rest.width > 60 && node.programs.length > 0 && word('kubelet', MEDIUM.label),
      SPACER,
      footer,
    ),
  );
}
