/** A gate, the record that passes it, and the response. */
import { type Box, column, row, text } from '../../../diagram/box.ts';
import type { Target } from '../../../diagram/frame.ts';
import { clamp } from '../../../diagram/geometry.ts';
import { elide, measureText, wrapText } from '../../../diagram/measure-text.ts';
import type { Tone } from '../../../shapes/poses/pose.ts';
import { gateBox } from '../../../shapes/control-plane/apiserver.ts';
import {
  bold,
  centred,
  clipped,
  code,
  icon,
  INK,
  inkOf,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { HIGHLIGHT } from '../../parts/marks.ts';
import { standsFor } from '../../parts/panels.ts';
import { paper } from '../../parts/records.ts';
import type { Finding } from './findings.ts';
import type { GateView, Plan } from './plan.ts';

const ICONS = {
  authentication: 'authentication',
  authorization: 'authorization',
  mutation: 'mutation',
  validation: 'admission',
  admission: 'policy',
} as const;

export interface Look {
  readonly scale: Scale;
  /** The gates are side by side, and not below each other. */
  readonly isWide: boolean;
  /** The width for a gate's text. */
  readonly room: number;
}

export const targetOf = (name: string): Target => standsFor(`gate:${name}`);

export const markId = (name: string): string => `check:${name}`;

function markBox({ name }: GateView, tone: Tone, size: number): Box {
  return centred(
    { ...gateBox('admission', tone, size), id: markId(name) },
    icon(ICONS[name], size, tone === 'plain' ? QUIET : TONES[tone]),
  );
}

function findingBox({ label, value, isPolicy }: Finding, tone: Tone, { scale, isWide, room }: Look): Box {
  const colour = TONES[isPolicy && tone === 'plain' ? 'warning' : tone];
  const size = clamp(Math.floor((room - 8) / measureText(value, { size: 1, isBold: true })), 13, scale.label);
  const name =
    label !== '' &&
    clipped(label, isWide ? scale.label - Number(scale.label > 13) : 13, room - 8, 'var(--t2)');
  const content = clipped(value, size, room - 8, inkOf(colour), tone !== 'plain' || isPolicy);
  const paint = surface(tint(colour), isPolicy ? { stroke: colour, strokeWidth: 2 } : {});
  if (isWide) return centred({ paint, padding: 4, width: room, grow: 1 }, name, content);
  const fitsLine = name && name.width + content.width + 12 <= room;
  return isPolicy && !fitsLine
    ? centred({ paint, padding: [1, 4] }, name, content)
    : row({ paint, padding: [1, 4], gap: 4 }, fitsLine && name, content);
}

export function stationBox(gate: GateView, isReached: boolean, look: Look): Box {
  const { scale, isWide, room } = look;
  const [tone, finding] = isReached ? [gate.tone, gate.finding] : (['plain', gate.idle] as const);
  const size = isWide || room > 200 ? scale.subject : scale.label;
  const colour = tone === 'bad' ? TONES.bad : gate.isLit ? INK : QUIET;
  const lines = wrapText(gate.title, { size, isBold: true }, room + size, 2).map((line) =>
    bold(line, size, colour),
  );
  const note = finding && findingBox(finding, tone, look);
  const own = {
    id: `station:${gate.name}`,
    target: targetOf(gate.name),
    grow: 1,
    evidence: isReached ? gate.evidence : undefined,
  };
  return isWide
    ? column(
        { ...own, width: room, align: 'centre', gap: 2 },
        markBox(gate, tone, scale.subject * 2.1),
        centred({ height: size * 2.6 }, ...lines),
        column({ height: scale.label * 2.5 + 10 }, note),
      )
    : row(
        { ...own, gap: 10, height: scale.subject * 3.2 },
        column({ width: room, align: 'end', gap: 1 }, ...lines, note),
        markBox(gate, tone, scale.subject * 1.2),
      );
}

/** Without room for the values, it has only the names of the changed fields. */
export function requestBox(
  { id, record, formerName, flaws = [], changes, gates }: Plan,
  isMutated: boolean,
  scale: Scale,
  room: number,
): Box {
  const isMarked = gates.some(({ name, isSubject }) => name === 'mutation' && isSubject);
  const hasValues = room > scale.label * 23;
  const lineOf = (change: string) =>
    row(
      { padding: [0, 2], ...(isMarked && { paint: HIGHLIGHT }) },
      hasValues
        ? code(elide(change, 34), scale.label)
        : clipped(change.split(':')[0] ?? '', 13, room - 16, INK),
    );
  const flawBoxes = flaws.map((flaw) =>
    row(
      { gap: 4, padding: [2, 4], paint: surface(tint(TONES.bad)) },
      icon('warning', scale.label, TONES.bad),
      column({}, ...(hasValues ? flaw.split(' ') : [flaw]).map((line) => bold(line, scale.label, TONES.bad))),
    ),
  );
  const sheet = paper(
    record,
    hasValues ? { ...scale, subject: scale.subject * 1.2 } : { ...scale, padding: 6, lettersMax: 20 },
    formerName !== undefined &&
      text(elide(formerName, 10), {
        size: scale.label,
        colour: TONES.bad,
        isMono: true,
        isBold: true,
        isStruck: true,
      }),
    flaws.length > 0 && (hasValues ? column : row)({ gap: 4 }, ...flawBoxes),
    isMutated && changes.length > 0 && column({ gap: 2 }, ...changes.map(lineOf)),
  );
  return {
    ...sheet,
    id: `request:${id}`,
    target: targetOf('request'),
    width: Math.max(sheet.width, scale.subject * 5),
  };
}

/** It keeps its room while there is no response, so that the gates stay in place. */
export function responseBox(response: Plan['response'], { scale, isWide }: Look, width: number): Box {
  const own = { id: 'response', height: scale.label * (isWide ? 2.5 : 4.7) + 10 };
  if (response === undefined) return row(own);
  const colour = TONES[response.tone];
  const status = row(
    { id: 'status', target: targetOf('response') },
    bold(response.status, scale.subject, inkOf(colour)),
  );
  const size = isWide ? scale.label : 13;
  const room = width - 2 * scale.padding - (isWide ? status.width + scale.padding : 0);
  const lines = response.lines.flatMap((line) => wrapText(line, { size }, room, isWide ? 2 : 3));
  return (isWide ? row : column)(
    {
      ...own,
      evidence: response.evidence,
      padding: [3, scale.padding],
      paint: surface(tint(colour), { radius: 9 }),
      ...(isWide ? { gap: scale.padding } : { justify: 'centre' }),
    },
    status,
    column({}, ...lines.map((line) => word(line, size, INK))),
  );
}
