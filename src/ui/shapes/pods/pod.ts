/** A Pod on its node, drawn as a block. */
import { type Box, type BoxOptions, column, row, SPACER } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { PodInside, PodView } from '../poses/pose.ts';
import { blockLook, closedPod, podId, podInk, podTarget } from '../things/pod.ts';
import {
  bold,
  centred,
  code,
  countdownBox,
  GROUND,
  icon,
  LARGE,
  LINE,
  noteBox,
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
  if (pod.role !== 'other' || pod.state === 'off')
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

export function podBox(pod: PodView, form: PodForm, scale: Scale, cue: number): Box {
  const { key, inside, state, colour } = pod;
  const own: BoxOptions = {
    id: podId(key),
    target: podTarget(key, pod.status),
    ...(pod.role === 'subject' && { cue }),
  };
  if (form === 'dot' || form === 'tile') return smallPod(pod, form === 'tile', own);
  const ink = podInk(pod);
  const name = row(
    { gap: 5, justify: 'centre' },
    state === 'finished' && icon('good', scale.label, TONES.good),
    state === 'failing' && icon('bad', scale.label, ink),
    code(elide(pod.name, scale === SMALL ? 10 : 14), scale.subject, ink),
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
    return inPod(column({ padding: scale.gap, paint: surface(GROUND) }, insideBox(inside, colour, scale)));
  const note = state === 'failing' ? pod.status : pod.grace;
  const block = closedPod(
    key,
    pod,
    { ...own, grow: 1, padding: [scale.gap - 1, scale.gap] },
    name,
    note !== undefined && scale !== SMALL && bold(elide(note, 20), SMALL.label, ink),
  );
  return withDisk(block, pod, scale);
}
