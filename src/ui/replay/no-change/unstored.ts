/** A write that passes every stage and stores nothing: a dry run, or one that changes no field. */
import type { Translate } from '../../kit/i18n.ts';
import { TONES } from '../../shapes/basics.ts';
import { requestModelOf } from '../../trace/api-requests/request-model.ts';
import { statusText } from '../../trace/api-requests/status-text.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import { linesOf, type OutputLine } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, clientOf, type Picture } from '../parts/shot.ts';
import { outputBox } from '../parts/terminal.ts';
import { caption, type Named } from '../parts/texts.ts';
import { ANSWERED_AT, documentBox, fieldBox, recordBox } from './boxes.ts';
import { documentOf } from './document.ts';
import { equalFieldsOf } from './equal-fields.ts';
import { requestLabelOf, responseLabelOf, type Sent, sentOf, storedRecordOf, withCode } from './request.ts';
import { stagesDrawing, type StagesStep } from './stages-step.ts';

/** Only the lines that differ, under the name of their object. */
const differencesOf = (lines: readonly OutputLine[]): readonly OutputLine[] =>
  lines.flatMap(({ text, isError }): readonly OutputLine[] => {
    if (isError) return [{ text, isError }];
    if (text.startsWith('diff ')) return [{ text: text.split('/').at(-1) ?? '', isKept: true }];
    if (!/^[+-](?![+-]{2} )/.test(text)) return [];
    const line = { text: text.replace(/^(.) */, '$1 ') };
    // The server sets these, so they are the first lines to be left out.
    if (/^. (?:generation|uid|creationTimestamp):/.test(line.text)) return [line];
    return [{ ...line, colour: text.startsWith('+') ? TONES.good : TONES.bad }];
  });

const contentOf =
  (
    { title, lines: sent, evidence }: Sent,
    lines: readonly OutputLine[],
    t: Translate,
  ): StagesStep['content'] =>
  (scale, width, height) => {
    const least = documentBox(title, sent, scale, width, height * 0.35).height + scale.gap;
    const isTight = height < least + scale.subject * 4;
    const room = { width, height: isTight ? height : height - least, cue: ANSWERED_AT };
    const output = outputBox({ lines, t }, scale, room);
    const document = documentBox(title, sent, scale, width, height - output.height - scale.gap);
    return [!isTight && { ...document, evidence, grow: 1 }, output];
  };

function namesOf(
  isDry: boolean,
  isDiff: boolean,
  isDifferent: boolean,
): readonly [Named<'what'>, Named<'why'>] {
  if (isDiff) return [isDifferent ? 'dryRun.diff' : 'dryRun.same', 'dryRun.diff'];
  return isDry ? ['dryRun.server', 'dryRun.server'] : ['unchanged.server', 'unchanged.server'];
}

export const unstoredPicture: Picture = (exchange, command, t) => {
  const { trace } = command;
  const [call] = exchange.calls as [Call];
  const [isDry, isDiff] = [call.kind === 'dry-run', exchange.program === 'kubectl diff'];
  const [atUs, client, key] = [answeredAtUs(exchange, command), clientOf(exchange), call.request.subject];
  const cluster = clusterAt(trace, atUs);
  const lines = isDiff ? differencesOf(linesOf(exchange.output)) : linesOf(exchange.output);
  const record = storedRecordOf(key, cluster);
  const equal = isDry ? [] : equalFieldsOf(documentOf(call.facts?.sent, record?.kind), cluster.get(key));
  const draw = stagesDrawing({
    cluster,
    t,
    client,
    states: requestModelOf(trace, call.request, trace.frontierUs).steps,
    last: 'storage',
    note: t(isDry ? 'replay.dryRun.note' : 'replay.unchanged.note'),
    isFailure: false,
    request: requestLabelOf(exchange.calls),
    response: responseLabelOf(statusText(String(call.code)), withCode(exchange.calls, call.code)),
    absence: t(record ? 'replay.noWrite' : 'replay.notStored'),
    content: contentOf(sentOf(call, t), lines, t),
    stored:
      record &&
      ((scale, width) =>
        recordBox(
          record,
          scale,
          width,
          ...equal.slice(0, 1).map(({ name, value }) => fieldBox(name, value, scale, width - 3 * scale.gap)),
        )),
  });
  return [
    {
      atUs,
      chapter: 'answer',
      ...caption(...namesOf(isDry, isDiff, exchange.run.exitCode !== 0)),
      draw,
    },
  ];
};
