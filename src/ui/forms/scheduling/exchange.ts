/** kubectl above kube-apiserver, with its latest write and the response between them. */
import { subresourceOfLabel } from '../../trace/hop-path.ts';
import { observed, type Cited, type Evidence } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { bottomOf, point, rightOf } from '../../diagram/geometry.ts';
import { wrapText } from '../../diagram/measure-text.ts';
import { verbWithReason } from '../../narration/event-text.ts';
import { responseTo, SECOND_IN_US } from '../../trace/hop-search.ts';
import { latestCommand, type ReportedCommand, senderOf } from '../../trace/latest-command.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { spanOf } from '../../shapes/timing.ts';
import {
  centred,
  code,
  LINE,
  paragraph,
  type Scale,
  SMALL,
  surface,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { REQUEST_COLOUR } from '../parts/lanes.ts';
import { ANCHORS, type Sketch } from '../../shapes/sketch.ts';
import { envelope, outcomeMark } from '../parts/marks.ts';
import { componentCard } from './components.ts';
import type { Reading } from './options.ts';

const ATTEMPTS_MAX = 4;

export interface Exchange {
  readonly command: string;
  /** The command's prompt and output. */
  readonly printed: Evidence | undefined;
  readonly request: HopEvent | undefined;
  readonly response: HopEvent | undefined;
  /** The response's status code, or empty. */
  readonly status: string;
  readonly error: string;
  /** The last line of a command that has just succeeded. */
  readonly result: string;
  /** The same request's latest attempts, including this one. */
  readonly attempts: readonly (Cited & { readonly atUs: number; readonly isOk: boolean })[];
}

export const isEviction = (hop: HopEvent | undefined): boolean =>
  subresourceOfLabel(hop?.label ?? '') === 'eviction';

function wordsOf({ prompt, output, exit }: ReportedCommand, sinceUs: number, isRefused: boolean) {
  const lastLine = (stream: string) =>
    output.findLast((log) => log.stream === stream)?.text.split('\n')[0] ?? '';
  // An error's cause is its last part, and may end in a long list of fields.
  const cause = (lastLine('stderr').split(': ').at(-1) ?? '').replace(/`(.*?)`.*/, '$1, …');
  return {
    // The spaces let JSON wrap between its words.
    command: prompt.text.replace(/^kubectl /, '').replaceAll('":', '": '),
    result: exit?.text === '0' && exit.atUs > sinceUs ? lastLine('stdout') : '',
    error: isRefused ? cause : '',
  };
}

/** Of the latest command, or the latest that has run `program`. A request is shown while the command runs, or in the step that sent it. */
export function readExchange(
  reading: Reading,
  concerns: (hop: HopEvent) => boolean,
  program?: string,
): Exchange {
  const { trace, us, sinceUs } = reading;
  const command = latestCommand(
    trace,
    us,
    program === undefined ? undefined : (one) => one.command === program,
  );
  const isOver = !command || (command.exit?.atUs ?? us) < sinceUs;
  const writes = (isOver ? [] : trace.eventsBetween(command.prompt.atUs, us + 1)).filter(
    (one): one is HopEvent =>
      one.kind === 'hop' && one.from === KUBECTL && one.verb !== 'GET' && concerns(one),
  );
  const responseOf = (hop: HopEvent | undefined) => hop && responseTo(trace, hop, us);
  const statusOf = (hop: HopEvent | undefined) => responseOf(hop)?.verb ?? '';
  const request = reading.has('hide:request') ? undefined : writes.at(-1);
  const status = statusOf(request);
  return {
    printed: command && observed(command.prompt, ...command.output),
    request,
    response: responseOf(request),
    status,
    ...(command ? wordsOf(command, sinceUs, /^[45]/.test(status)) : { command: '', error: '', result: '' }),
    attempts: writes
      .filter((hop) => hop.label === writes.at(-1)?.label && statusOf(hop) !== '')
      .slice(-ATTEMPTS_MAX)
      .map((hop) => ({
        atUs: hop.atUs,
        isOk: statusOf(hop).startsWith('2'),
        evidence: observed(hop, responseOf(hop)),
      })),
  };
}

function attemptsBox({ attempts }: Exchange, { t, sinceUs }: Reading, { label }: Scale, width: number): Box {
  const size = label * 1.25;
  const length = (width - ATTEMPTS_MAX * size) / (ATTEMPTS_MAX - 1);
  return row(
    { id: 'attempts' },
    ...attempts.map(({ atUs, isOk, evidence }, i) => {
      const seconds = Math.round((atUs - (attempts[i - 1]?.atUs ?? atUs)) / SECOND_IN_US);
      return row(
        { id: `attempt:${atUs}`, evidence, ...(atUs > sinceUs && { cue: 0.3 + 0.15 * i }) },
        i > 0 &&
          centred(
            { width: length },
            word(t('form.budget.seconds', { seconds }), Math.max(SMALL.label, label - 2), 'var(--t2)'),
            row({
              width: length,
              height: 4,
              paint: surface('var(--barrier)', { radius: 0, isGrowing: true }),
            }),
          ),
        outcomeMark(isOk, size),
      );
    }),
  );
}

export function exchangeBox(exchange: Exchange, reading: Reading, scale: Scale, width: number): Box {
  const { command, error, result, attempts, request } = exchange;
  const [inner, size] = [width - 2 * scale.padding, Math.max(SMALL.label, scale.label - 2)];
  const lines =
    command === '' ? [] : wrapText(`$ ${command}`, { size, isBold: true, isMono: true }, inner, 5);
  return column(
    { grow: 2 },
    componentCard(
      'client',
      reading,
      scale,
      column({ evidence: exchange.printed }, ...lines.map((line) => code(line, size))),
      error !== '' && { ...paragraph(error, size, inner, TONES.bad), cue: 0.85 },
      result !== '' && paragraph(result, size, inner, TONES.good),
      attempts.length > 1 && attemptsBox(exchange, reading, scale, inner),
    ),
    row({ grow: 1, height: request ? scale.label * 2 + 44 : 16 }),
    componentCard('apiserver', reading, scale),
  );
}

export function drawExchange(
  sketch: Sketch,
  { request, response, status }: Exchange,
  reading: Reading,
): void {
  if (reading.has('hide:link')) return;
  const { t } = reading;
  const [from, to] = [sketch.rectOf('client'), sketch.rectOf('apiserver')];
  const [top, bottom] = [bottomOf(from), to.y];
  const size = Math.min(16, sketch.scale.label);
  const scale = { ...sketch.scale, subject: size, label: size };
  if (request === undefined)
    return sketch.wire('link', [point(from.x + 20, top), point(from.x + 20, bottom)], { colour: LINE });
  const lane = (index: number, hop: HopEvent, verb: string, colour: string) => {
    const evidence = observed(hop);
    const [x, span] = [index === 0 ? from.x + 20 : rightOf(from) - 20, spanOf(index, 2)];
    const points = index === 0 ? [point(x, top), point(x, bottom)] : [point(x, bottom), point(x, top)];
    const id = `lane:${index}:${verb}`;
    sketch.wire(`${id}:${request.id}`, points, { colour, width: 4, evidence, span });
    sketch.send(envelope(`${id}:packet`, colour, scale.label), points, span);
    sketch.label(
      id,
      { ...trailLabel(index, verb, colour, scale, evidence), cue: span[0] },
      point(x + (index === 0 ? 10 : -10), (top + bottom) / 2 + (index - 0.5) * (scale.label + 17)),
      index === 0 ? ANCHORS.left : ANCHORS.right,
    );
  };
  const isCordon = senderOf(request)?.command === 'kubectl drain' && request.verb === 'PATCH';
  lane(
    0,
    request,
    isEviction(request) ? t('form.budget.evict') : isCordon ? t('form.budget.cordon') : request.verb,
    REQUEST_COLOUR,
  );
  if (response === undefined) return;
  const isOk = status.startsWith('2');
  lane(1, response, sketch.isNarrow ? status : verbWithReason(status), TONES[isOk ? 'good' : 'bad']);
  if (!isOk)
    sketch.label(
      'refusal',
      { ...outcomeMark(false, scale.label * 1.3), cue: spanOf(0, 2)[1] },
      point(rightOf(from) - 20, bottom),
    );
}
