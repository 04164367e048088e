/** A Pod in a track or in the queue, with what matters for its placement on its second line. */
import { type Box, type Child, firstFitting, row } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import {
  bold,
  code,
  GROUND,
  icon,
  inkOf,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
} from '../../shapes/basics.ts';
import { markBox } from '../../shapes/nodes/marks.ts';
import { nameIn } from '../../shapes/nodes/track.ts';
import { closedPod, podInk, podTarget } from '../../shapes/things/pod.ts';
import type { PodTile } from './read-placement.ts';

/** A toleration is its taint's ticket, with a key on it. */
export function keyBox(text: string, size: number): Box {
  const ink = inkOf(TONES.warning);
  const { paint } = markBox({ kind: 'taint', text, state: 'set' }, size);
  return row(
    { gap: 4, padding: [2, 8], height: size * 1.25 + 4, ...(paint && { paint }) },
    icon('authorization', size * 1.1, ink),
    text !== '' && code(text, size, ink),
  );
}

export const tagBox = (text: string, size: number): Box =>
  markBox({ kind: 'label', text, state: 'set' }, size);

/** Up to three rising bars. */
export const priorityBars = (level: number, size: number, ink: string): Box =>
  row(
    { gap: 2, align: 'end' },
    ...[1, 2, 3].map((i) =>
      row({
        width: size * 0.4,
        height: (size * (i + 0.4)) / 3,
        paint: surface(i <= Math.ceil(level * 3) ? ink : 'none', { radius: 1, stroke: ink, strokeWidth: 1 }),
      }),
    ),
  );

/** From the most to the least complete. */
function detailsOf(tile: PodTile, size: number, ink: string, t: Translate): readonly (readonly Child[])[] {
  const { fate, priority, selector, toleration, pin, usedMilliCpu, note } = tile;
  const bars = priority && priorityBars(priority.level, size, ink);
  const rank = priority && bold(t('form.placement.priority', { priority: `${priority.value}` }), size, ink);
  const value = priority && bold(`${priority.value}`, size, ink);
  if (fate !== '') {
    const words = bold(fate, size, ink);
    return [[bars, rank, icon('eviction', size, ink), words], [icon('eviction', size, ink), words], [words]];
  }
  if (priority) return [[bars, rank], [bars, value], [value]];
  if (usedMilliCpu !== undefined) {
    const amounts = {
      cpu: t('scene.cpus', { cpu: milliCpuToCores(tile.milliCpu) }),
      used: `${usedMilliCpu / 1000}`,
    };
    return [
      [bold(t('form.placement.usage', amounts), size, ink)],
      [bold(t('form.placement.uses', amounts), size, ink)],
    ];
  }
  if (pin !== '') return [[icon('lock', size, ink), code(pin, size, ink)], [icon('lock', size, ink)]];
  if (selector === '' && toleration === '') return note === '' ? [] : [[code(note, size, ink)]];
  const [tag, hasKey] = [selector !== '' && tagBox(selector, size), toleration !== ''];
  return [
    [hasKey && keyBox(toleration, size), tag],
    [hasKey && keyBox('', size), tag],
    [hasKey && keyBox('', size)],
  ];
}

const usageBar = (share: number, width: number, colour: string): Box =>
  row(
    { width, paint: surface(GROUND, { radius: 3 }), padding: 1 },
    row({
      width: Math.max(5, (width - 2) * Math.min(1, share)),
      height: 9,
      paint: surface(tint(colour, 0.6), { radius: 2 }),
    }),
  );

export function tileBox(tile: PodTile, { width, height }: Size, scale: Scale, t: Translate): Box {
  const { key, name, colour, state, isSubject, usedMilliCpu, milliCpu, fate } = tile;
  const look = { state, colour, evidence: tile.evidence, isOutlined: isSubject && state === 'ready' };
  const ink = podInk(look);
  const bar =
    usedMilliCpu !== undefined &&
    width > 30 &&
    usageBar(usedMilliCpu / Math.max(1, milliCpu), width - 12, colour);
  const room = height - (height > 50 ? 6 : 0) - (bar ? bar.height : 0);
  const details = [scale.label, (scale.label + SMALL.label) / 2, SMALL.label].map((size) =>
    detailsOf(tile, size, ink, t).map((parts) => [
      tile.isNew && markBox({ kind: 'cordon', text: t('form.placement.new'), state: 'set' }, size),
      ...parts,
    ]),
  );
  const detail = firstFitting(
    [...(details[0] ?? []).flatMap((_, i) => details.map((forms) => forms[i] ?? [])), []],
    { width: width - 10, height: Math.max(0, room - SMALL.label * 1.25) },
    (parts) => row({ gap: 5 }, ...parts),
  );
  return closedPod(
    key,
    look,
    { width, height, ...(state !== 'off' && { target: podTarget(key, fate) }) },
    nameIn(name, { width, height: room - detail.height }, scale.subject, ink),
    detail,
    bar,
  );
}
