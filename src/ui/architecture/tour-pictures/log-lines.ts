/** What the pictures of the log pipeline share. */
import { type Cited, type Evidence, type Observed, observedAll } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Board } from '../../pictures/map/board.ts';
import { SOFT } from '../../pictures/map/board-shapes.ts';
import { PURPOSES } from '../../pictures/map/look.ts';
import { code, inkOf, surface, tint, word } from '../../shapes/basics.ts';
import { CARD, type TourPod } from './parts.ts';

export const LOG_COLOUR = PURPOSES.logs.colour;

export const FILEBEAT = { name: 'Filebeat', symbol: 'file', purpose: 'logs' } as const;
export const LOGSTASH = { name: 'Logstash', symbol: 'filter', purpose: 'logs' } as const;
export const ELASTICSEARCH = { name: 'Elasticsearch', symbol: 'etcd', purpose: 'logs' } as const;

export interface TimedLine extends Cited {
  readonly text: string;
  readonly time: string;
}

export interface PodLine extends TimedLine {
  readonly pod: TourPod;
  /** The messages that have carried it. */
  readonly arrows: Readonly<Record<'read' | 'ship' | 'index', Observed>>;
  /** The lines before it in its file. */
  readonly earlier: readonly TimedLine[];
}

/** Lines that have travelled together share their message. */
export const carriersOf = (lines: readonly PodLine[], stage: keyof PodLine['arrows']): Evidence | undefined =>
  observedAll(lines.flatMap(({ arrows }) => arrows[stage].events));

export const shortLineOf = ({ text }: TimedLine): string => elide(text, 22);

/** A log line on its way. It is no API object, so it is no paper card. */
export const lineCargo = (colour: string): Box =>
  row({ width: 38, height: 16, paint: surface(colour, { radius: 4 }) });

/** A document's ID in the picture. */
export const idBox = ({ font }: Board, index: number, colour: string): Box =>
  row(
    { padding: [2, 8], paint: surface(tint(colour, 0.12), { radius: 20, stroke: colour, strokeWidth: 1.5 }) },
    code(`#${index + 1}`, font.value, inkOf(colour)),
  );

/** A line with the fields that Filebeat has added. */
export const eventBox = (board: Board, id: string, line: PodLine, before?: Child): Box =>
  row(
    {
      id,
      evidence: line.evidence,
      grow: 1,
      gap: board.pick(12, 7),
      padding: [2, board.pick(14, 8)],
      paint: CARD,
    },
    before,
    before === undefined &&
      row({
        width: board.pick(38, 22),
        height: board.pick(16, 11),
        paint: surface(line.pod.colour, { radius: 4 }),
      }),
    column(
      { grow: 1, gap: board.pick(4, 0) },
      code(shortLineOf(line), board.font.title),
      row(
        { gap: 10 },
        code(line.pod.name, board.font.value, inkOf(line.pod.colour)),
        SPACER,
        word(line.pod.node, board.font.value, SOFT),
      ),
    ),
  );
