/** The shapes that the pictures of streams share. */
import { keyOf, type KubeObject } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import { type Evidence, stored } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import {
  bold,
  clipped,
  code,
  failureMark,
  GROUND,
  icon,
  INK,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import { closedPod, podInk, podTarget } from '../../shapes/things/pod.ts';
import { recordName, recordShape } from '../../shapes/things/record.ts';
import { statusTextOf } from '../../story/poses/fields.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import { wrapCode } from '../parts/output.ts';

const GENERATED_LETTERS = 5;

export const SECONDARY = 'var(--t2)';

/** How many letters of code fit into a width. */
export const lettersIn = (width: number, size: number): number =>
  Math.max(5, Math.floor(width / size / MONO_ADVANCE_IN_EM));

export function fittedName(object: KubeObject, width: number, size: number): string {
  const [{ name = '', generateName }, letters] = [object.metadata, lettersIn(width, size)];
  if (name.length <= letters) return name;
  // A generated name is known by its start and its suffix.
  const suffix = name.slice(-GENERATED_LETTERS);
  return generateName === undefined || letters < 2 * GENERATED_LETTERS
    ? elide(name, letters)
    : `${name.slice(0, Math.min(letters - GENERATED_LETTERS - 1, appOf(object).name.length + 1))}…${suffix}`;
}

/** The subject's font size, or a smaller one if that keeps the name whole. */
export const nameSizeOf = (
  { metadata: { name = '' } }: KubeObject,
  width: number,
  { subject, label }: Scale,
): number =>
  [subject, (subject + label) / 2, label].find((size) => name.length <= lettersIn(width, size)) ?? subject;

/** Something that a connection passes through. */
export interface Station {
  readonly id: string;
  readonly symbol: IconName;
  readonly name: string;
  readonly note?: string;
  readonly isBroken?: boolean;
  /** Of a station that is a Pod. */
  readonly evidence?: Evidence;
}

export function stationBox(
  { symbol, name, note, isBroken, evidence }: Station,
  { subject, label }: Scale,
): Box {
  const size = (subject + label) / 2;
  return row(
    {
      evidence,
      gap: 5,
      padding: [3, size * 0.55],
      height: size * 2.1,
      paint: surface(tint(isBroken ? TONES.bad : QUIET), {
        stroke: isBroken ? TONES.bad : SECONDARY,
        strokeWidth: 1.5,
        radius: size,
      }),
    },
    isBroken ? failureMark(size) : icon(symbol, size, INK),
    column({}, bold(name, size), note !== undefined && word(note, Math.max(13, label - 2), SECONDARY)),
  );
}

export interface ShownRecord {
  readonly key: string;
  readonly object: KubeObject;
  /** The field that was read, or else what the record was read for. */
  readonly field: string;
  readonly value?: string;
  /** The value is why the output is empty. */
  readonly isWarning?: boolean;
}

export function smallRecord(
  { key, object, field, value, isWarning }: ShownRecord,
  cluster: Snapshot,
  { label, gap }: Scale,
  width: number,
): Box {
  const [colour, room, size] = [cluster.colourOf(object), width - 2 * (gap + 2), Math.max(13, label - 2)];
  const kind = word(object.kind, size, SECONDARY);
  const isInline = kind.width < room * 0.3;
  const free = isInline ? room - kind.width - 16 : room;
  const nameSize = (object.metadata.name ?? '').length <= lettersIn(free, label) ? label : 13;
  const { name = '', generateName } = object.metadata;
  const lines = generateName
    ? [fittedName(object, free, nameSize)]
    : wrapCode(name, { size: nameSize, isMono: true }, free, 2).map((line) =>
        elide(line, lettersIn(free, nameSize)),
      );
  const start = clipped(field, size, room, SECONDARY);
  return column(
    {
      ...recordShape(key, { colour, role: 'context', evidence: stored(key, object) }),
      target: { kind: 'record', id: key, label: `${object.metadata.name} (${object.kind})` },
      padding: [gap, gap + 2],
      gap: 2,
    },
    (isInline ? row : column)(
      { gap: isInline ? 5 : 0 },
      kind,
      column({}, ...lines.map((line) => recordName({ name: line, colour }, nameSize))),
    ),
    row(
      isWarning
        ? { paint: surface(tint(TONES.warning), { stroke: TONES.warning, radius: 4 }), padding: [0, 2] }
        : {},
      start,
      SPACER,
      value !== undefined &&
        code(
          elide(value, lettersIn(room - start.width - 8, size)),
          size,
          isWarning ? inkOf(TONES.warning) : INK,
        ),
    ),
  );
}

export interface PodBlock extends BoxOptions {
  readonly width: number;
  /** Its second line. By default, a status other than Running. */
  readonly note?: string | undefined;
}

export function podBox(pod: Pod, cluster: Snapshot, scale: Scale, { note, ...options }: PodBlock): Box {
  const [key, state] = [`pods/${keyOf(pod)}`, podStateOf(pod)];
  const [look, room] = [{ colour: cluster.colourOf(pod), state }, options.width - 2 * scale.padding];
  const second = note ?? (state === 'ready' ? undefined : statusTextOf(pod));
  const size = nameSizeOf(pod, room, scale);
  return closedPod(
    key,
    { ...look, ...citePod(pod) },
    { target: podTarget(key), padding: [scale.gap, scale.padding], height: scale.subject * 2.3, ...options },
    code(fittedName(pod, room, size), size, podInk(look)),
    second !== undefined && clipped(second, scale.label, room, podInk(look), true),
  );
}

/** What a connection does not use. */
export const unusedBox = (id: string, { gap, padding }: Scale, ...content: readonly Child[]): Box =>
  column(
    {
      id,
      align: 'centre',
      gap: 3,
      padding: [gap, padding],
      paint: surface(GROUND, { stroke: QUIET, strokeWidth: 1.4, isDashed: true, radius: 16 }),
    },
    ...content,
  );
