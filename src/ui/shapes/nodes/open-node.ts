/** A node from close up: its kubelet calls the runtime, which builds the Pod's sandbox and containers. */

import { stateOf } from '../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { elide, LINE_HEIGHT_IN_EM, measureText } from '../../diagram/measure-text.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import { fittedCode } from '../fitted-code.ts';
import type { CloseUp, RuntimeView, TrackedNode } from '../poses/close-up-pose.ts';
import { nodeTitle } from '../things/node.ts';
import { blockLook, openPodShape } from '../things/pod.ts';
import {
  bold,
  centred,
  clipped,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../basics.ts';
import { fittedNote, nodeOptions } from './node.ts';
import { programBox } from './tracked-node.ts';

export const CRI = 'var(--w-cri)';

/** Neutral, because beside a call's result any hue would read as its status. */
export const CALL = 'var(--now)';

/** When the call has been carried out. */
export const CALLED_AT = 0.74;

function sandboxBox(
  { action, hasFailed, sandbox, host, pause, containers }: RuntimeView,
  pod: CloseUp['pod'],
  runtime: string,
  scale: Scale,
  isStacked: boolean,
): Box {
  const { name, fullName, colour } = pod;
  const { subject, label, gap } = scale;
  const exists = action !== 'sandbox' || !hasFailed;
  const height = subject * 2.6;
  const boxes = containers.map(({ name: own, state, note, limits }, i) => {
    const { paint, ink } = blockLook({ state, isOutdated: false }, colour);
    const hasLimits = limits && state === 'ready' && containers.length === 1 && !isStacked;
    const status = row(
      { gap: gap * 2 },
      note !== '' && bold(note, label, ink),
      Boolean(hasLimits) && word(`limits: ${limits}`, label, ink),
    );
    return centred(
      {
        id: `container:${i}`,
        cue: CALLED_AT,
        grow: 1,
        height,
        padding: [0, gap],
        paint: own === '' ? { ...paint, fill: 'var(--bg)' } : paint,
      },
      own !== '' &&
        (own.length * containers.length > 18
          ? code(elide(own, Math.floor((isStacked ? 21 : 30) / containers.length)), label, ink)
          : code(own, subject * (own.length < 8 ? 1.2 : 1), ink)),
      own === '' ? i === 0 && !isStacked && word(note, label) : status,
    );
  });
  const cue = action === 'sandbox' ? CALLED_AT : MOVED_AT;
  // The API learns the address only with the first status.
  const address = row(
    { cue, gap, evidence: host ?? stateOf(runtime) },
    word(sandbox.name, label, inkOf(colour)),
    code(sandbox.value, label),
  );
  return column(
    {
      ...openPodShape(pod, exists ? colour : TONES.bad, exists),
      cue,
      grow: 1,
      gap: gap / 2,
      padding: gap * 0.8,
    },
    row(
      { gap },
      !isStacked && word('Pod', label, 'var(--t2)'),
      code(isStacked ? name : elide(fullName, 22), label, inkOf(colour)),
      SPACER,
      exists && address,
    ),
    row(
      { gap, height, align: 'stretch' },
      ...(exists
        ? [
            centred(
              { padding: [0, gap], paint: surface(tint(colour, 0.36)) },
              code('pause', label),
              word(pause, Math.max(SMALL.label, label * 0.8), INK),
            ),
            ...boxes,
          ]
        : []),
    ),
  );
}

/** A long name loses its registry, and then its tag gets a line of its own. */
function imageLines(image: RuntimeView['image'], width: number, isStacked: boolean): readonly string[] {
  const { name = '', wholeName = '' } = image ?? {};
  const whole = [wholeName, name].find((one) => one.length * 9 <= width);
  return whole === undefined && !isStacked ? name.split(/(?=[:@])/, 2) : [whole ?? name];
}

function imageBox(
  { image, action, hasFailed, calls }: RuntimeView,
  colour: string,
  { subject, label }: Scale,
  isStacked: boolean,
): Box {
  const width = subject * (isStacked ? 6 : 7);
  const lines = imageLines(image, width, isStacked);
  const below = lines.length * label * LINE_HEIGHT_IN_EM;
  // Arrows point at the middle, where the layers are.
  const above = isStacked ? 0 : below;
  const layerHeight = subject * (isStacked ? 0.5 : 0.75);
  const size = { width, height: layerHeight * 3 + 12 + below + above };
  if (image === undefined) return row(size);
  const isMissing = action === 'pull' && hasFailed;
  // On a phone, the arrow comes from above, so only an unusual note is worth its place.
  const hasNote = !isStacked || isMissing || image.registry === '';
  const noteSize =
    measureText(image.note, { size: label, isBold: isMissing }) > size.width ? label * 0.75 : label;
  const note = clipped(
    image.note,
    Math.max(SMALL.label, noteSize),
    size.width,
    TONES[isMissing ? 'bad' : 'plain'],
    isMissing,
  );
  const layers = [2, 1, 0].map((i) =>
    row({
      width: size.width,
      height: layerHeight,
      cue: action === 'pull' ? 0.4 + i * 0.16 : MOVED_AT,
      paint:
        isMissing || calls.at(-1)?.tone === 'plain'
          ? surface(GROUND, {
              stroke: isMissing ? TONES.bad : colour,
              strokeWidth: 2,
              isDashed: true,
              radius: 3,
            })
          : surface(tint(colour, 0.6 + i * 0.2), { radius: 3, isGrowing: true }),
    }),
  );
  return centred(
    { ...size, id: 'image', gap: 3 },
    centred({ height: above, justify: isStacked ? 'centre' : 'end' }, hasNote && note),
    ...layers,
    centred({}, ...lines.map((line) => fittedCode(line, label, width, isMissing ? inkOf(TONES.bad) : INK))),
  );
}

function callBoxes({ calls, action }: RuntimeView, { label }: Scale): readonly Box[] {
  return calls.map(({ text: name, tone }, i) => {
    const fill = i < calls.length - 1 ? undefined : tone === 'bad' || action === 'probe' ? TONES[tone] : CALL;
    const ink = fill ? 'var(--pill-ink)' : 'var(--t2)';
    return row(
      {
        id: `call:${name}`,
        gap: 6,
        padding: [label * 0.25, label * 0.6],
        paint: surface(fill ?? GROUND, { stroke: fill ?? LINE, radius: label }),
      },
      code(name, label, ink),
      { ...icon(tone, label, fill ? ink : TONES[tone]), ...(fill && { cue: 0.88 }) },
    );
  });
}

export function openNodeBox(
  node: TrackedNode,
  view: RuntimeView,
  pod: CloseUp['pod'],
  scale: Scale,
  isStacked: boolean,
): Box {
  const { subject, label, gap, padding } = scale;
  const { name, runtime } = node;
  const arrow = row({ width: subject * 1.5, height: subject * 1.2, grow: 1 });
  const programs = [
    programBox(`kubelet/${name}`, 'kubelet', subject, true),
    arrow,
    programBox(`${runtime}/${name}`, 'container', subject, view.action !== 'probe'),
  ];
  const [image, calls] = [imageBox(view, pod.colour, scale, isStacked), callBoxes(view, scale)];
  const retry =
    view.retry !== undefined &&
    row({ gap: 5, cue: 0.88 }, icon('controllers', label, INK), bold(view.retry, label));
  return column(
    {
      ...nodeOptions(node, { emphasis: 'subject' }),
      grow: 1,
      padding: [gap, padding],
      gap: gap / 2,
    },
    row({ gap }, nodeTitle(name, subject), node.notes[0] && fittedNote(node.notes[0], subject * 10)),
    // Here its width does not mean CPU, so it has left the track.
    row(
      { padding: [0, isStacked ? 0 : subject * 2.5] },
      sandboxBox(view, pod, `${runtime}/${name}`, scale, isStacked),
    ),
    ...(isStacked
      ? [
          arrow,
          row({}, ...programs),
          arrow,
          row(
            { align: 'start', height: label * 5.25 + 8 },
            column({ gap: 4, align: 'start' }, ...calls),
            SPACER,
            view.image && image,
          ),
        ]
      : [row({ grow: 1 }), row({}, ...programs, arrow, image), row({ gap, grow: 1 }, ...calls, retry)]),
  );
}

export const registryBox = (name: string, { subject, label }: Scale, isLit: boolean): Box =>
  centred(
    { id: 'registry', padding: [0, 4] },
    icon('registry', subject * 1.6, isLit ? INK : QUIET),
    word(name, label, isLit ? INK : QUIET),
  );
