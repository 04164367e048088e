/** A Pod while its kubelet starts it. */

import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { MOVED_AT } from '../../../diagram/tween.ts';
import type { PodInside } from '../pose.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LARGE,
  LINE,
  noteBox,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from './basics.ts';
import type { IconName } from './icons.ts';
import { valueBox } from './record.ts';

type Startup = Extract<PodInside, { kind: 'startup' }>;

const CRI = 'var(--w-cri)';

/** The kubelet calls the runtime, which fetches the image's layers from the registry. */
function runtimeBox({ runtime, registry, image, calls }: Startup, colour: string, scale: Scale): Box {
  const { subject, label, gap } = scale;
  const program = (symbol: IconName, name: string) =>
    row(
      { id: `program:${symbol}`, gap: 5, padding: gap, paint: surface('var(--s3)', { stroke: INK }) },
      scale !== SMALL && icon(symbol, subject, INK),
      bold(name, subject),
    );
  const hasFailed = image?.tone === 'bad';
  const layers = [2, 1, 0].map((i) =>
    row({
      width: subject * 4,
      height: subject * 0.6,
      cue: 0.45 + i * 0.15,
      paint: hasFailed
        ? surface(GROUND, { stroke: LINE, isDashed: true, radius: 2 })
        : surface(tint(colour, 0.9 - i * 0.2), { radius: 2 }),
    }),
  );
  return column(
    { gap: gap * 1.5 },
    row(
      { gap },
      program('kubelet', 'kubelet'),
      icon('plain', subject * 1.4, CRI),
      program('container', runtime),
    ),
    row(
      { gap },
      ...calls
        .slice(scale === LARGE ? 0 : -1)
        .map((call) => ({ ...noteBox(call, label), id: `call:${call.text}`, cue: 0.85 })),
    ),
    image &&
      row(
        { id: 'image', gap },
        registry !== undefined &&
          scale === LARGE &&
          row(
            { gap },
            centred({}, icon('registry', subject * 1.5, INK), word(registry, label, INK)),
            icon(hasFailed ? 'cross' : 'plain', subject * 1.4, hasFailed ? TONES.bad : colour),
          ),
        column({ gap: 2 }, ...layers),
        column({ align: 'start' }, word(image.name, label, 'var(--t2)'), valueBox(image, colour, scale)),
      ),
  );
}

/** The runtime and the image are on the node, outside the Pod. */
export function startupBox(
  startup: Startup,
  colour: string,
  scale: Scale,
  inPod: (content: Box) => Box,
): Box {
  const { sandbox, container } = startup;
  const { subject, label, gap, padding } = scale;

  return column(
    { grow: 1, cue: MOVED_AT, gap: gap * 1.5, width: subject * (scale === LARGE ? 23 : 15) },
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
            height: subject * 2.8,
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
    runtimeBox(startup, colour, scale),
  );
}
