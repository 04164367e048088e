/** kube-apiserver: a bar that every trail passes through, or opened to show a request at its gates. */
import { type Box, column, row } from '../../../diagram/box.ts';
import type { Item } from '../../../diagram/frame.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { ChainLink, Component, Gate, Passage, Tone } from '../pose.ts';
import type { Pose } from '../step-pose.ts';
import {
  bold,
  centred,
  code,
  failureMark,
  faultBox,
  GROUND,
  icon,
  INK,
  inkOf,
  LARGE,
  LINE,
  panelSurface,
  paragraph,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from './basics.ts';
import { targetOf, titleBox } from './component.ts';
import { limitsBox } from './limits.ts';

export const GATES = ['authentication', 'authorization', 'admission'] as const;

export const gateId = (id: Gate['id']): string => `gate:${id}`;

/** Wires pass behind the gates, so these are painted with the labels. */
export const isGate = ({ id }: Item): boolean => id.startsWith('gate:');

export function gateBox(id: Gate['id'], tone: Tone, size: number): Box {
  const colour = tone === 'plain' ? QUIET : TONES[tone];
  return centred(
    {
      id: gateId(id),
      width: size * 1.5,
      height: size * 1.75,
      paint: surface(tint(colour, 0.14), {
        stroke: tone === 'plain' ? LINE : colour,
        strokeWidth: 1.5,
        radius: size / 4,
      }),
    },
    icon(id, size, colour),
  );
}

/** It is placed after the trails, wherever they leave room. */
export const apiserverTitle = ({ name, fault }: Component, scale: Scale): Box =>
  row(
    { id: 'apiserver-title', gap: 6 },
    scale !== SMALL && icon('apiserver', scale.label, INK),
    bold(name, scale.label),
    fault !== undefined && failureMark(14),
  );

function chainBox(chain: readonly ChainLink[], scale: Scale): Box {
  const isRow = scale !== SMALL;
  const boxes = chain.flatMap(({ kind, name, isMissing }, i) => {
    const colour = isMissing ? TONES.bad : 'var(--w-http)';
    const isBroken = isMissing || chain[i - 1]?.isMissing;
    return [
      i > 0 && icon(isBroken ? 'cross' : 'plain', scale.subject, isBroken ? TONES.bad : TONES.good),
      (isRow ? column : row)(
        {
          padding: isRow ? scale.padding : [2, 12],
          gap: 4,
          paint: {
            kind: i === 0 || i === chain.length - 1 ? 'rect' : 'paper',
            radius: 8,
            fill: isMissing ? GROUND : tint(colour),
            stroke: colour,
            strokeWidth: 2,
            isDashed: isMissing,
          },
        },
        word(kind, scale.label, 'var(--t2)'),
        code(elide(name, 20), scale.subject, inkOf(colour)),
      ),
    ];
  });
  return isRow ? row({ gap: scale.gap }, ...boxes) : centred({}, ...boxes);
}

function passageBoxes({ gates, chain, message, budget }: Passage, scale: Scale): readonly (Box | false)[] {
  const { subject, label } = scale;
  const stations = gates.map(({ id, name, result, tone }, i) =>
    centred(
      { grow: 1, gap: scale.gap },
      bold(name, subject, tone === 'plain' ? QUIET : INK),
      centred(
        { gap: scale.gap, cue: 0.36 + i * 0.08 },
        word(elide(result, scale === SMALL ? 14 : 26), label, inkOf(TONES[tone])),
        gateBox(id, tone, subject * 1.6),
      ),
    ),
  );
  const reason = budget
    ? { ...limitsBox(budget, scale), ...(scale === LARGE && { width: 560 }) }
    : chain.length > 0
      ? chainBox(chain, scale)
      : message !== '' && paragraph(message, subject, subject * (scale === SMALL ? 22 : 32), INK);
  return [
    row({ grow: 1, gap: scale.gap }, ...stations),
    // The refusal's way back.
    row({ id: 'response-lane', height: subject * 1.8 }),
    reason &&
      centred(
        { grow: 1, cue: 0.6, padding: scale.padding, paint: surface(tint(QUIET, 0.07), { radius: 10 }) },
        reason,
      ),
  ];
}

export function apiserverBox({ apiserver, passage }: Pose, scale: Scale): Box {
  const own = {
    id: 'apiserver',
    grow: 1,
    paint: panelSurface(true, apiserver.fault !== undefined),
    target: targetOf(apiserver),
  };
  if (passage !== undefined)
    return column(
      { ...own, padding: scale.padding, gap: scale.gap },
      row(
        { gap: 12 },
        titleBox('apiserver', apiserver.name, true, scale),
        faultBox(apiserver.fault, scale.label),
      ),
      ...passageBoxes(passage, scale),
    );
  const gates = scale === SMALL ? [] : GATES.map((id) => gateBox(id, 'plain', 14));
  return column(
    { ...own, padding: [4, 8], width: apiserverTitle(apiserver, scale).width + 70 },
    row({ height: scale.label * 1.25 + 2 }),
    row({}, row({ id: 'gates', gap: 3, height: 16 }, ...gates)),
  );
}
