/** A Pod on its node, drawn as a block. */
import { type Box, type BoxOptions, column, row, SPACER } from '../../../diagram/box.ts';
import type { Surface } from '../../../diagram/frame.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { MOVED_AT } from '../../../diagram/tween.ts';
import type { PodInside, PodView } from '../pose.ts';
import {
  bold,
  centred,
  code,
  countdownBox,
  GROUND,
  INK,
  icon,
  inkOf,
  LARGE,
  LINE,
  noteBox,
  QUIET,
  type Scale,
  SMALL,
  surface,
  TONES,
  tint,
  word,
} from './basics.ts';
import { valueBox } from './record.ts';

export type PodForm = 'block' | 'tile' | 'dot';

export function blockLook(
  { state, isOutdated }: Pick<PodView, 'state' | 'isOutdated'>,
  colour: string,
): { readonly paint: Surface; readonly ink: string } {
  const outlined = (stroke: string, more: Partial<Surface>) => ({
    paint: surface(tint(stroke), { stroke, strokeWidth: 1.8, ...more }),
    ink: inkOf(stroke),
  });
  switch (state) {
    case 'ready':
      return isOutdated
        ? { paint: surface(tint(colour, 0.36)), ink: INK }
        : { paint: surface(inkOf(colour)), ink: GROUND };
    case 'starting':
      return outlined(colour, { isDashed: true });
    case 'failing':
      return outlined(TONES.bad, { isDashed: true });
    case 'terminating':
      return outlined(colour, { hatch: tint(colour, 0.24) });
    case 'off':
      return outlined(QUIET, { isDashed: true });
    case 'finished':
      return outlined(TONES.plain, {});
  }
}

export const appTile = (app: string, colour: string, options: BoxOptions): Box =>
  centred(
    { width: 26, height: 22, paint: surface(tint(colour, 0.3), { radius: 4 }), ...options },
    code(app.slice(0, 1).toUpperCase() + app.slice(1, 2), SMALL.label),
  );

/** The runtime and the image are on the node, outside the Pod. */
function startupBox(
  { call, sandbox, image, container }: Extract<PodInside, { kind: 'startup' }>,
  colour: string,
  scale: Scale,
  inPod: (content: Box) => Box,
): Box {
  const { subject, label, gap, padding } = scale;
  const layers = [2, 1, 0].map((i) =>
    row({
      width: subject * 4,
      height: subject * 0.65,
      cue: 0.45 + i * 0.15,
      paint: surface(tint(colour, 0.9 - i * 0.2), { radius: 2 }),
    }),
  );
  return column(
    { grow: 1, cue: MOVED_AT, gap: gap * 1.5, width: subject * (scale === LARGE ? 22 : 15) },
    noteBox(call, subject),
    inPod(
      column(
        {
          id: 'sandbox',
          gap,
          padding,
          paint: surface(GROUND, { stroke: colour, strokeWidth: 2, radius: 10 }),
        },
        row(
          { gap },
          word(sandbox.name, label, 'var(--t2)'),
          SPACER,
          sandbox.value !== '' && valueBox(sandbox, colour, scale),
        ),
        row(
          {
            id: 'container',
            height: subject * 3.2,
            gap,
            padding: [0, gap],
            justify: 'centre',
            paint: container ? surface(inkOf(colour)) : surface(GROUND, { stroke: LINE, isDashed: true }),
          },
          ...(container
            ? [
                icon('container', subject, GROUND),
                word(container.name, label, GROUND),
                code(elide(container.value, 14), subject, GROUND),
              ]
            : []),
        ),
      ),
    ),
    image &&
      row(
        { id: 'image', gap: gap * 2 },
        image.tone !== 'bad' && column({ gap: 2 }, ...layers),
        column({ align: 'start' }, word(image.name, label, 'var(--t2)'), valueBox(image, colour, scale)),
      ),
  );
}

function insideBox(inside: Exclude<PodInside, { kind: 'startup' }>, colour: string, scale: Scale): Box {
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

export function podBox(pod: PodView, form: PodForm, scale: Scale, cue: number): Box {
  const { key, inside, state, colour } = pod;
  const own: BoxOptions = {
    id: `pod:${key}`,
    target: { kind: 'pod', id: key, label: `Pod ${key.split('/').at(-1)}, ${pod.status}` },
    ...(pod.role === 'subject' && { cue }),
  };
  if (form === 'dot' || form === 'tile') return smallPod(pod, form === 'tile', own);
  const { paint, ink } = blockLook(pod, colour);
  const name = row(
    { gap: 5, justify: 'centre' },
    state === 'finished' && icon('good', scale.label, TONES.good),
    state === 'failing' && icon('bad', scale.label, ink),
    code(elide(pod.name, scale === SMALL ? 10 : 14), scale.subject, ink),
  );
  const inPod = (content: Box) =>
    column({ ...own, paint, grow: 1, padding: scale.gap, gap: scale.gap }, name, content);
  if (inside?.kind === 'startup') return startupBox(inside, colour, scale, inPod);
  if (inside)
    return inPod(column({ padding: scale.gap, paint: surface(GROUND) }, insideBox(inside, colour, scale)));
  return centred(
    { ...own, paint, grow: 1, padding: [scale.gap - 1, scale.gap] },
    name,
    state === 'failing' && scale !== SMALL && bold(elide(pod.status, 20), SMALL.label, ink),
  );
}
