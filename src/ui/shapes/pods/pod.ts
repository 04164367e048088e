/** A Pod on its node, drawn as a block. */
import { type Box, type BoxOptions, column, firstFitting, row, SPACER, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { fittedCode } from '../fitted-code.ts';
import type { PodInside, PodView } from '../poses/pose.ts';
import { blockLook, closedPod, openPodShape, podId, podInk, podTarget } from '../things/pod.ts';
import {
  bold,
  centred,
  clipped,
  code,
  countdownBox,
  GROUND,
  icon,
  inkOf,
  LARGE,
  LINE,
  noteBox,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../basics.ts';
import { valueBox } from '../records/record.ts';
import { volumeBox } from './volume.ts';

export type PodForm = 'block' | 'tile' | 'dot';

const CONTAINERS_MAX = 3;
/** A long status breaks between its words: CreateContainer, ConfigError. */
const STATUS_LINE = /.{1,20}(?=[A-Z][a-z]|$)|.{1,20}/g;

export const appTile = (app: string, colour: string, options: BoxOptions): Box =>
  centred(
    { width: 26, height: 22, paint: surface(tint(colour, 0.3), { radius: 4 }), ...options },
    code(app.slice(0, 1).toUpperCase() + app.slice(1, 2), SMALL.label),
  );

function insideBox(inside: PodInside, colour: string, scale: Scale): Box {
  if (inside.kind === 'countdown') return countdownBox(inside, scale, scale === SMALL);

  const copies = inside.copies.map(({ title, field, note }) =>
    column(
      { gap: scale.gap / 2, padding: scale.gap, paint: surface(GROUND, { stroke: LINE }) },
      row({ gap: scale.gap }, word(title, scale.label, 'var(--t2)'), SPACER, noteBox(note, scale.label)),
      row(
        { gap: scale.gap },
        code(elide(field.name, 18), scale.subject),
        SPACER,
        valueBox(field, colour, {
          ...scale,
          lettersMax: 12,
          subject: scale.subject * (field.value.length < 6 ? 1.6 : 1),
        }),
      ),
    ),
  );
  return column({ gap: scale.gap, width: scale.subject * (scale === LARGE ? 18 : 0) }, ...copies);
}

export function smallPod(pod: PodView, isTile: boolean, own: BoxOptions): Box {
  const size = isTile ? { width: 26, height: 22 } : { width: 12, height: 12 };
  if (pod.state === 'failing')
    return centred(
      { ...own, ...size, paint: surface(TONES.bad, { radius: 3 }) },
      icon('cross', size.height - 2, GROUND),
    );
  if (pod.role !== 'other' || pod.state === 'off' || (pod.state === 'starting' && !isTile))
    return row({ ...own, ...size, paint: { ...blockLook(pod, pod.colour).paint, radius: 3 } });
  return isTile
    ? appTile(pod.app, pod.colour, own)
    : row({ ...own, ...size, paint: surface(tint(pod.colour, 0.4), { radius: 3 }) });
}

function withDisk(block: Box, { disks: [name] = [], colour }: PodView, scale: Scale): Box {
  if (name === undefined || scale === SMALL) return block;
  return column(
    { grow: 1 },
    block,
    centred(
      { ...(block.cue !== undefined && { cue: block.cue }) },
      row({ width: 3, height: 8, paint: surface(colour, { radius: 0 }) }),
      volumeBox(
        {
          id: `volume:${name}`,
          name,
          note: '',
          colour,
          target: { kind: 'image', id: name, label: name },
          isSubject: true,
          pods: [],
        },
        true,
        { ...scale, subject: scale.label },
      ),
    ),
  );
}

const optionsOf = ({ key, status, role, evidence }: PodView, cue: number): BoxOptions => ({
  id: podId(key),
  evidence,
  target: podTarget(key, status),
  ...(role === 'subject' && { cue }),
});

/** A generated suffix has its app before or above it. */
export function podLabel(
  { name, prefix }: Pick<PodView, 'name' | 'prefix'>,
  scale: Scale,
  width: number,
  ink: string,
): Box {
  const own = { ...fittedCode(name, scale.subject, width, ink), field: 'metadata.name' };
  if (prefix === undefined) return own;
  const app = (one: number) => word(prefix, one, ink);
  const forms = [row({ gap: 6 }, app(scale.label), own), centred({}, app(SMALL.label), own), own];
  return firstFitting(forms, { width }, (form) => form);
}

/** A Pod that the step is not about. */
export function podChip(pod: PodView, cue: number, width: number): Box {
  const look = { ...pod, isMuted: pod.role === 'other' };
  return closedPod(
    pod.key,
    look,
    { ...optionsOf(pod, cue), padding: [2, 6] },
    wrapped(
      width - 12,
      0,
      pod.app.split(/(?<=-)/).map((part) => word(part, SMALL.label, podInk(look))),
    ),
  );
}

/** A Pod as a frame around its containers. */
export function openPodBox(pod: PodView, scale: Scale, cue: number, width: number): Box {
  const { colour, state, grace, containers = [] } = pod;
  const [room, size] = [width - 10, scale.label];
  const outline = state === 'off' ? QUIET : state === 'failing' ? TONES.bad : colour;
  const blocks = containers.slice(0, CONTAINERS_MAX).map(({ name, note, state: own }) => {
    const { paint, ink } = blockLook({ state: own }, colour);
    const [symbol, text] = [icon('container', size, ink), (own === 'terminating' && grace) || note];
    const forms = [
      [symbol, { ...code(name, size, ink), field: `spec.containers[${name}].name` }, word(text, size, ink)],
      [symbol, word(text, size, ink)],
      [word(text, size, ink)],
      [word(text, SMALL.label, ink)],
      [clipped(text.split(/[,，] ?/).at(-1) ?? text, SMALL.label, room - 10, ink)],
    ];
    return firstFitting(forms, { width: room }, (form) =>
      row(
        { grow: 1, gap: 5, padding: [2, 5], justify: 'centre', ...(own !== 'starting' && { paint }) },
        ...form,
      ),
    );
  });
  const frame = column(
    {
      ...openPodShape(pod, outline, state === 'ready' || state === 'terminating'),
      ...optionsOf(pod, cue),
      grow: 1,
      width,
      padding: 5,
      gap: 2,
    },
    row({ justify: 'centre' }, podLabel(pod, scale, room, inkOf(outline))),
    ...blocks,
    containers.length > CONTAINERS_MAX && word(`+${containers.length - CONTAINERS_MAX}`, SMALL.label),
  );
  return withDisk(frame, pod, scale);
}

/** With a `width`, a block also names its app. */
export function podBox(pod: PodView, form: PodForm, scale: Scale, cue: number, width?: number): Box {
  const { key, inside, state, colour } = pod;
  const own = optionsOf(pod, cue);
  if (form === 'dot' || form === 'tile') return smallPod(pod, form === 'tile', own);
  const ink = podInk(pod);
  const tag = pod.tag !== undefined && noteBox({ text: pod.tag, tone: 'good' }, SMALL.label);
  const marks = (state === 'ready' ? 0 : scale.label + 5) + (tag ? tag.width + 5 : 0);
  const name = row(
    { gap: 5, justify: 'centre' },
    state === 'finished' && icon('good', scale.label, TONES.good),
    state === 'failing' && icon('bad', scale.label, ink),
    width === undefined
      ? code(elide(pod.name, scale === SMALL ? 10 : 14), scale.subject, ink)
      : podLabel(pod, scale, width - 2 * scale.gap - marks, ink),
    tag,
  );
  const inPod = (content: Box) =>
    closedPod(
      key,
      pod,
      { ...own, align: 'stretch', justify: 'start', grow: 1, padding: scale.gap, gap: scale.gap },
      name,
      content,
    );

  if (inside)
    return inPod(
      column(
        { grow: 1, justify: 'centre', padding: scale.gap, paint: surface(GROUND) },
        insideBox(inside, colour, scale),
      ),
    );
  const note = state === 'failing' ? pod.status : pod.grace;
  const block = closedPod(
    key,
    pod,
    { ...own, grow: 1, padding: [scale.gap - 1, scale.gap] },
    name,
    ...(scale === SMALL ? [] : (note?.match(STATUS_LINE) ?? [])).map((line) => bold(line, SMALL.label, ink)),
  );
  return withDisk(block, pod, scale);
}
