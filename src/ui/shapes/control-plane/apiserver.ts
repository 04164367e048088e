/** kube-apiserver: a bar or lanes that every trail passes through, or opened to show a request at its gates. */
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import type { Item } from '../../diagram/frame.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Stop } from '../poses/close-up-pose.ts';
import type { ChainLink, Component, Gate, Passage, Tone } from '../poses/pose.ts';
import {
  bold,
  centred,
  code,
  failureMark,
  type Fit,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  paragraph,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../basics.ts';
import { CARGO, copyTarget, paperBox } from '../cargo.ts';
import { card, cardOf, type CloseUpStyle, isCloseUp, panelOptions, type StepStyle } from '../component.ts';
import { enlarged } from '../records/record.ts';

export const GATES = ['authentication', 'authorization', 'admission'] as const;

export const gateId = (id: Gate['id']): string => `gate:${id}`;

/** Wires pass behind the gates, so these are painted with the labels. */
export const isGate = ({ id }: Item): boolean => id.startsWith('gate:');

export const stopId = (stop: Stop): string => `stop:${stop}`;

/** How far the nth trail's lane is from kube-apiserver's right edge. */
export function laneInset(index: number, count: number, { scale, isRoomy }: Fit): number {
  const pitch = scale.subject * (isRoomy ? 3 : 2);
  return (count > 2 ? pitch * 0.9 : scale.subject * 2.8) + (Math.max(1, count) - 1 - index) * pitch;
}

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

function passageBoxes({ gates, chain, message, evidence }: Passage, scale: Scale): readonly (Box | false)[] {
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
  const reason =
    chain.length > 0
      ? chainBox(chain, scale)
      : message !== '' && paragraph(message, subject, subject * (scale === SMALL ? 22 : 32), INK);
  return [
    row({ grow: 1, gap: scale.gap }, ...stations),
    // The refusal's way back.
    row({ id: 'response-lane', height: subject * 1.8 }),
    reason &&
      centred(
        {
          evidence,
          grow: 1,
          cue: 0.6,
          padding: scale.padding,
          paint: surface(tint(QUIET, 0.07), { radius: 10 }),
        },
        reason,
      ),
  ];
}

/** The request's record waits in front of the gates, and each turns green as it passes. */
function admissionCard(style: CloseUpStyle, { gates }: Passage): Box {
  const {
    closeUp: { draft, pod, words },
    scale: usual,
    isRoomy,
    fold,
  } = style;
  const scale = isRoomy ? { ...enlarged(usual), padding: usual.padding } : usual;
  const hasPassed = draft?.to === 'exit';
  const paper = paperBox(
    CARGO.draft,
    pod,
    pod.name.length < 7 && fold === 0 ? { ...scale, label: usual.label + 2, gap: usual.gap } : usual,
    isRoomy ? words.cpu : '',
  );
  const stop = (at: Stop) =>
    centred(
      {
        id: stopId(at),
        width: Math.max(paper.width, laneInset(0, 1, style) * 2 - 2 * scale.padding),
        height: paper.height,
      },
      draft?.to === at && { ...paper, target: { ...copyTarget(pod), kind: 'group' } },
    );
  const [nameSize, gateSize] = isRoomy
    ? [usual.subject * (fold === 0 ? 1.15 : 0.9), usual.subject * 2.7]
    : [SMALL.label, usual.subject * (2 - fold * 0.3)];
  const stations = gates.map(({ id, name, result }, i) => {
    const verdict = word(
      elide(result, isRoomy ? 20 : 17),
      Math.max(SMALL.label, nameSize * 0.85),
      inkOf(TONES.good),
    );
    return centred(
      { grow: 1, gap: usual.gap, width: verdict.width },
      row({ ...(hasPassed && { cue: 0.46 + i * 0.1 }) }, gateBox(id, hasPassed ? 'good' : 'plain', gateSize)),
      bold(name, nameSize, hasPassed ? INK : 'var(--t2)'),
      row({ height: verdict.height, cue: 0.46 + i * 0.1 }, hasPassed && verdict),
    );
  });
  // A record that does not wait at the entrance needs no room there.
  const level = (at: Stop) =>
    isRoomy &&
    (at === 'exit' || !hasPassed || draft.from !== 'sender') &&
    row({ height: gateSize * 1.75 }, stop(at));
  return card(
    'apiserver',
    { ...style, scale },
    { grow: 8 },
    SPACER,
    !isRoomy && row({}, stop('entrance'), SPACER, stop('exit')),
    row({ align: 'start', gap: isRoomy ? 8 : 3 }, level('entrance'), ...stations, level('exit')),
    SPACER,
  );
}

function lanesCard(style: CloseUpStyle): Box {
  const {
    pose,
    closeUp: { draft },
    scale,
    width,
    fold,
    isStacked,
  } = style;
  const lanes = laneInset(0, pose.trails.length, style);
  const room = Math.max(width - lanes, bold(pose.apiserver.name, scale.subject).width + 2 * scale.padding);
  const size = Math.min(
    room / 7,
    scale.subject * (fold > 0 || draft?.to === 'etcd' || isStacked ? 0.9 : 1.3),
  );
  return card(
    'apiserver',
    { ...style, width: room },
    { width: room + lanes, grow: 1, align: 'start' },
    row(
      { grow: 1, width: room - 2 * scale.padding, padding: [fold > 0 ? 0 : scale.gap, 0] },
      ...GATES.map((id) => centred({ grow: 1 }, gateBox(id, draft?.to === 'etcd' ? 'good' : 'plain', size))),
    ),
  );
}

export function apiserverBox(style: StepStyle): Box {
  const { pose, scale } = style;
  const { apiserver, passage } = pose;
  if (isCloseUp(style)) return passage ? admissionCard(style, passage) : lanesCard(style);
  if (passage)
    return card(
      'apiserver',
      style,
      { grow: 1, padding: scale.padding, gap: scale.gap },
      ...passageBoxes(passage, scale),
    );
  const hasPassed = pose.trails.some(({ kind, place }) => kind === 'write' && place === 'client');
  const gates = (scale === SMALL ? [] : GATES).map((id) =>
    hasPassed ? { ...gateBox(id, 'good', 14), cue: style.cues.records } : gateBox(id, 'plain', 14),
  );
  return column(
    {
      ...panelOptions('apiserver', cardOf('apiserver', pose), style),
      grow: 1,
      gap: 0,
      padding: [4, 8],
      width: apiserverTitle(apiserver, scale).width + (style.isLow ? 44 : 70),
    },
    row({ height: scale.label * 1.25 + 2 }),
    row({}, row({ id: 'gates', gap: 3, height: 16 }, ...gates)),
  );
}
