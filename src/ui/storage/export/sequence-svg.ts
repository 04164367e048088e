import type { Translate } from '../../kit/i18n.ts';
import { formatClock } from '../../kit/template.ts';
import type { Sequence, SequenceRow } from './sequence.ts';
import { estimateTextWidth, wrapText } from './wrap.ts';

/** How the diagram is laid out, in px. */
const CLOCK = 92;
const LANE_MIN = 96;
const LANE_MAX = 168;
const LANES_WIDTH = 760;
const WORDS = 400;
const GAP = 24;
const HEAD = 56;
const MARGIN = 16;
const LINE = 18;
const ROW_MIN = 44;
const CHAPTER = 36;
const SIZE = 13;

/** The light theme's colours for a file that no style sheet follows; each wire has its pattern, too, so that it can be told without them. */
const WIRES: Readonly<
  Record<string, { readonly colour: string; readonly dashes: string; readonly width: number }>
> = {
  http: { colour: '#3f55d6', dashes: '', width: 1.75 },
  etcd: { colour: '#00625c', dashes: '', width: 3 },
  raft: { colour: '#5a13a2', dashes: '9 4', width: 2 },
  cri: { colour: '#703019', dashes: '10 3 2 3', width: 2 },
  packet: { colour: '#426e38', dashes: '14 3', width: 2 },
  netlink: { colour: '#c90546', dashes: '4 3', width: 2 },
};
const PLAIN = { colour: '#3b4554', dashes: '', width: 1.75 };
const INK = '#12171f';
const SECOND = '#3b4554';
const RULE = '#aeb9c8';
const UI = `'Inter Variable', Inter, 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', system-ui, sans-serif`;
const MONO = `'JetBrains Mono Variable', 'JetBrains Mono', Menlo, Consolas, monospace`;

export interface SequenceLabels {
  readonly title: string;
  readonly t: Translate;
  /** What a lifeline is called. */
  readonly nameOf: (id: string) => string;
}

/** A sheet in landscape format, as wide as the diagram. */
const PAGE_RATIO = 0.68;

/** The diagram on as many sheets as it needs, each with its own heads; no row is cut in two. */
export function sequencePages(sequence: Sequence, words: SequenceLabels): readonly string[] {
  const { width } = measured(sequence);
  const pages: SequenceRow[][] = [];
  let y = Number.POSITIVE_INFINITY;
  let chapter: string | null = null;
  for (const row of sequence.rows) {
    const height = heightOf(row, words.t);
    const needed = height + (row.chapter === chapter ? 0 : CHAPTER);
    if (y + needed > width * PAGE_RATIO) {
      pages.push([]);
      y = FIRST_ROW + MARGIN + (row.chapter === null ? 0 : CHAPTER) + height;
    } else y += needed;
    pages.at(-1)?.push(row);
    ({ chapter } = row);
  }
  return pages.map((rows, i) =>
    sequenceSvg({ ...sequence, rows, more: i === pages.length - 1 ? sequence.more : 0 }, words),
  );
}

const FIRST_ROW = MARGIN + HEAD + 12;

function measured({ lifelines }: Sequence): { readonly lane: number; readonly width: number } {
  const lane = Math.min(LANE_MAX, Math.max(LANE_MIN, LANES_WIDTH / Math.max(1, lifelines.length)));
  return { lane, width: Math.ceil(MARGIN * 2 + CLOCK + lane * lifelines.length + GAP + WORDS) };
}

const heightOf = (row: SequenceRow, t: Translate): number =>
  Math.max(ROW_MIN, sentenceOf(row, t).length * LINE + 14);

/** The diagram as the text of an SVG file: time runs down, each row has its instant, its arrow and its sentence. */
export function sequenceSvg(sequence: Sequence, { title, t, nameOf }: SequenceLabels): string {
  const { lifelines, rows, more } = sequence;
  const { lane, width } = measured(sequence);
  const left = width - MARGIN - WORDS;
  const xOf = (index: number): number => MARGIN + CLOCK + lane * (index + 0.5);
  const body: string[] = [];
  let y = FIRST_ROW;
  let chapter: string | null = null;
  for (const row of rows) {
    if (row.chapter !== null && row.chapter !== chapter) {
      chapter = row.chapter;
      const name = words(t(`story.chapter.${row.chapter}`), MARGIN, y + 28, { weight: 600, size: 14 });
      body.push(rule(MARGIN, y + 8, width - MARGIN), name);
      y += CHAPTER;
    }
    body.push(
      words(formatClock(row.atUs), MARGIN, y + 22, { colour: SECOND, size: 12, family: MONO }),
      ...arrowOf(row, xOf, { y: y + 18, lane, first: xOf(0), last: xOf(lifelines.length - 1) }),
      ...sentenceOf(row, t).map(({ text, isWhat }, i) =>
        words(text, left, y + 22 + i * LINE, isWhat ? { weight: 600 } : { colour: SECOND }),
      ),
    );
    y += heightOf(row, t);
  }
  if (more > 0) {
    body.push(words(t('takeHome.sequence.more', { n: more }), MARGIN, y + 22, { colour: SECOND }));
    y += ROW_MIN;
  }
  const height = Math.ceil(y + MARGIN);
  const heads = lifelines.flatMap(({ id }, i) =>
    headOf(nameOf(id), xOf(i), { lane, bottom: height - MARGIN }),
  );
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img">`,
    `<title>${escaped(title)}</title>`,
    '<rect width="100%" height="100%" fill="#ffffff"/>',
    ...heads,
    ...body,
    '</svg>',
  ].join('');
}

interface Said {
  readonly text: string;
  readonly isWhat: boolean;
}

function sentenceOf({ what, why, label }: SequenceRow, t: Translate): readonly Said[] {
  const lines = (text: string, isWhat: boolean): readonly Said[] =>
    wrapText(text, WORDS, (line) => estimateTextWidth(line, SIZE)).map((line) => ({ text: line, isWhat }));
  if (what === null) return lines(label, false);
  return [...lines(t.say(what), true), ...(why === null ? [] : lines(t.say(why), false))];
}

function headOf(
  name: string,
  x: number,
  { lane, bottom }: { readonly lane: number; readonly bottom: number },
): readonly string[] {
  const lines = wrapText(name.replaceAll('-', '- '), lane - 20, (line) =>
    estimateTextWidth(line, SIZE),
  ).slice(0, 2);
  const top = MARGIN + (HEAD - lines.length * 16) / 2 + 12;
  return [
    `<line x1="${n(x)}" x2="${n(x)}" y1="${MARGIN + HEAD}" y2="${bottom}" stroke="${RULE}" stroke-width="1.25"/>`,
    `<rect x="${n(x - lane / 2 + 6)}" y="${MARGIN}" width="${n(lane - 12)}" height="${HEAD}" rx="8" fill="#ffffff" stroke="${INK}" stroke-width="1.25"/>`,
    ...lines.map((line, i) =>
      words(line.replaceAll('- ', '-'), x, top + i * 16, { weight: 600, anchor: 'middle' }),
    ),
  ];
}

interface Lanes {
  readonly y: number;
  readonly lane: number;
  readonly first: number;
  readonly last: number;
}

/** A message from line to line; work within one as a box on it; what concerns nobody in particular as a line across all. */
function arrowOf(
  row: SequenceRow,
  xOf: (index: number) => number,
  { y, lane, first, last }: Lanes,
): readonly string[] {
  const { colour, dashes, width } = WIRES[row.wire] ?? PLAIN;
  if (row.from < 0 || row.to < 0)
    return [
      `<line x1="${n(first)}" x2="${n(last)}" y1="${y}" y2="${y}" stroke="${RULE}" stroke-dasharray="2 4" stroke-width="2"/>`,
    ];
  const a = xOf(row.from);
  const b = xOf(row.to);
  if (a === b) {
    const box = `<rect x="${n(a - 7)}" y="${y - 9}" width="14" height="20" rx="3" fill="#ffffff" stroke="${INK}" stroke-width="1.75"/>`;
    return row.verb === ''
      ? [box]
      : [box, words(row.verb, a + 12, y + 5, { colour, size: 11, family: MONO, weight: 600 })];
  }
  const side = Math.sign(b - a);
  const tip = b - side * 3;
  const head = `M${n(tip - side * 9)} ${y - 5}L${n(tip)} ${y}L${n(tip - side * 9)} ${y + 5}`;
  const room = Math.abs(b - a) < lane * 1.1 ? lane - 24 : Math.abs(b - a) - 24;
  const verb = wrapText(row.verb, room, (line) => estimateTextWidth(line, 11))[0] ?? '';
  return [
    `<line x1="${n(a)}" x2="${n(tip - side * 2)}" y1="${y}" y2="${y}" stroke="${colour}" stroke-width="${width}"${dashes === '' ? '' : ` stroke-dasharray="${dashes}"`}/>`,
    // An answer has an open head, as in every such diagram.
    `<path d="${head}${row.isAnswer ? '' : 'Z'}" fill="${row.isAnswer ? 'none' : colour}" stroke="${colour}" stroke-width="1.75"/>`,
    words(verb, (a + b) / 2, y - 6, { colour, size: 11, family: MONO, weight: 600, anchor: 'middle' }),
  ];
}

interface Look {
  readonly colour?: string;
  readonly size?: number;
  readonly weight?: number;
  readonly family?: string;
  readonly anchor?: 'middle';
}

/** A line of text, with a rim of paper so that no line runs through it. */
function words(text: string, x: number, y: number, look: Look): string {
  const { colour = INK, size = SIZE, weight = 400, family = UI, anchor } = look;
  const place = anchor === undefined ? '' : ` text-anchor="${anchor}"`;
  return `<text x="${n(x)}" y="${n(y)}" font-family="${family}" font-size="${size}" font-weight="${weight}" fill="${colour}" stroke="#ffffff" stroke-width="4" stroke-linejoin="round" paint-order="stroke"${place}>${escaped(text)}</text>`;
}

const rule = (x1: number, y: number, x2: number): string =>
  `<line x1="${n(x1)}" x2="${n(x2)}" y1="${n(y)}" y2="${n(y)}" stroke="${RULE}"/>`;

const n = (value: number): string => String(Math.round(value * 10) / 10);

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** Text as XML takes it; control characters, which it refuses, are left out. */
const escaped = (text: string): string =>
  text
    // oxlint-disable-next-line no-control-regex -- these are what is meant
    .replaceAll(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/g, '')
    .replaceAll(/[&<>"]/g, (sign) => ENTITIES[sign] ?? sign);
