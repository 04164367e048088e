/** A read, in two clicks: the request, and the records that become the output. */
import { countOf, type Fact, fact, phrasing, type Variables } from '../../../protocol/cited-text.ts';
import { citeReport, citeResponses, citeRun, requestFact } from '../command/call-evidence.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Command } from '../command/command.ts';
import { firstOf } from '../parts/first-of.ts';
import { isHeader, type OutputLine } from '../parts/output.ts';
import { answeredAtUs, type Picture, type Shot } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { answerDrawing } from './answer-step.ts';
import { omittedKindsOf } from './groups.ts';
import { isAnswer, isSize } from './lines.ts';
import { changeCauseOf, printsLabels } from './list.ts';
import {
  emptySourceOf,
  findsNoLine,
  hasError,
  hasStaleCounts,
  isDecoded,
  lacksNamespace,
  missingReleaseOf,
  namesakesOf,
  nodeOf,
  type Reading,
  readingOf,
} from './reading.ts';
import { unsetFieldOf } from './printed-fields.ts';
import { countOfRecords, fieldsAt } from './records.ts';
import { requestShot } from './request-step.ts';
import {
  askedVariablesOf,
  citeMissing,
  citeRecord,
  countOfKinds,
  nameIn,
  type ReadRecord,
  selectorsOf,
} from './sources.ts';

type Names = readonly [Named<'what'>, Named<'why'>];

function printedRecordsOf({ focus, terminal }: Reading): readonly ReadRecord[] {
  const keys = new Set(terminal.lines.map(({ key }) => key));
  return focus.returned.filter(({ key }) => keys.has(key));
}

/** Lines that may stand for a record, although none was found for them. A pipe may leave one word of the header. */
const unknownRowsOf = ({ terminal }: Reading): readonly OutputLine[] =>
  terminal.lines.filter(
    (line) => isAnswer(line) && !line.isRow && !isHeader(line) && /[a-z\d]/.test(line.text),
  );

/** After a pipe, an unknown line may repeat a record, or be none at all. */
const hasEveryRow = (read: Reading): boolean =>
  printedRecordsOf(read).length + (read.isPiped ? 0 : unknownRowsOf(read).length) >=
  read.focus.returned.length;

const namesakeOf = ({ focus: { elsewhere, missing } }: Reading) =>
  elsewhere.find((one) => nameIn(one) === missing[0]);

const unsetOf = ({ focus: { returned }, search }: Reading): string =>
  (returned.length === 1 && returned[0] && unsetFieldOf(returned[0].object, search)) || '';

/** A record that is computed for the request has no known fields. */
function pickedOf({ focus, selection }: Reading): Named<'what'> {
  const isUnset = ({ object }: ReadRecord) =>
    object.apiVersion !== '' && fieldsAt(object, selection).length === 0;
  return focus.returned.every(isUnset) ? 'read.pickedUnset' : 'read.picked';
}

const missingOf = ({ sources }: Reading): readonly Fact[] =>
  sources.flatMap((source) => source.missing.map((name) => fact(name, citeMissing(name, source))));

function nothingFound(read: Reading): Names {
  const { focus, client, form } = read;
  const isMissing = focus.missing.length > 0;
  const why = firstOf<Named<'why'>>(
    [
      [client.value === 'helm', 'read.helm'],
      [namesakeOf(read) !== undefined, 'read.misplaced'],
      [namesakesOf(read).length > 0, 'read.otherKind'],
      [lacksNamespace(read), 'read.noNamespace'],
      [read.unsent !== '', 'read.stopsShort'],
      [isMissing, hasError(read) ? 'read.missing' : 'read.tolerated'],
      [focus.others.length > 0, 'read.unmatched'],
      [focus.elsewhere.length > 0, 'read.elsewhere'],
    ],
    'read.empty',
  );
  const what = firstOf<Named<'what'>>(
    [
      [isMissing && lacksNamespace(read), 'read.missingNamespace'],
      [missingOf(read).length > 1, 'read.missingAll'],
      [isMissing, 'read.missing'],
      [form === 'kinds', 'read.noKinds'],
      [missingReleaseOf(read) !== '', 'read.missingRelease'],
      [client.value === 'helm', 'read.noRelease'],
      [lacksNamespace(read), 'read.noNamespace'],
      [focus.selector === '' && focus.others.length === 0, 'read.none'],
    ],
    'read.empty',
  );
  return [what, why];
}

function failure(read: Reading): Names {
  return firstOf<Names>(
    [
      [read.sources.some(({ missing }) => missing.length > 0), ['read.partly', 'read.partly']],
      [read.isBeyondModel, ['read.failed', 'read.limit']],
      [emptySourceOf(read) !== undefined, ['read.unselected', 'read.unselected']],
    ],
    ['read.failed', 'read.failed'],
  );
}

function whatOf(read: Reading): Named<'what'> {
  const { form, focus, run, format, isPiped, stale, client } = read;
  const { lines } = read.terminal;
  const rows = read.isTabular ? lines.filter(({ isRow }) => isRow).length : 0;
  const isWhole = /^(?:yaml|json)$/.test(format);
  return firstOf<Named<'what'>>(
    [
      [hasStaleCounts(read), 'read.staleCount'],
      [stale.length > 0, 'read.stale'],
      [lines.length === 0 && run.file !== '', 'read.saved'],
      [lines.length === 0 && run.isSubstituted, 'read.substituted'],
      [findsNoLine(read), unsetOf(read) === '' ? 'read.noLine' : 'read.unset'],
      [read.search !== '' && rows === 0, 'read.grep'],
      [isDecoded(read) && focus.returned.length === 1, 'read.decodes'],
      [read.revision > 0 && form === 'record', 'read.revision'],
      [form === 'kinds', 'read.kinds'],
      [
        form === 'report' && read.sources.slice(1).every(({ returned }) => returned.length === 0),
        'read.alone',
      ],
      [form === 'report', client.value === 'helm' ? 'read.release' : 'read.combined'],
      [read.isHistory && rows > 0, 'read.history'],
      [client.value === 'helm', 'read.helm'],
      [rows > 0 && focus.selector !== '' && focus.others.length > 0 && !isPiped, 'read.selected'],
      [rows > 0 && hasEveryRow(read), 'read.rows'],
      [rows > 0 && unknownRowsOf(read).length === 0, 'read.someRows'],
      [isPiped, 'read.piped'],
      [isWhole, 'read.document'],
      [read.selection.length === 1, pickedOf(read)],
    ],
    'read.fields',
  );
}

function whyOf(read: Reading): Named<'why'> {
  const { form, focus, run, format, isPiped, terminal, sources, client, origin } = read;
  const isTable = read.isTabular && /^(?:wide)?$/.test(format) && terminal.lines.some(({ isRow }) => isRow);
  const hasEvents = sources.some(({ kind }) => kind === 'Event');
  const found = sources.slice(1).filter(({ returned }) => returned.length > 0);
  const isAboutOthers = found.length > 0 && found.every(({ kind }) => kind !== 'Event');
  return firstOf<Named<'why'>>(
    [
      [hasStaleCounts(read), 'read.staleCount'],
      [read.stale.length > 0, 'read.stale'],
      [client.value === 'helm', 'read.helm'],
      [terminal.lines.some(({ hasSecret }) => hasSecret), 'read.secret'],
      [
        run.command === 'kubectl describe' && focus.kind === 'Secret' && terminal.lines.some(isSize),
        'read.sizes',
      ],
      [run.isSubstituted, 'read.substituted'],
      [read.search !== '', 'read.grep'],
      [isPiped, 'read.piped'],
      [read.revision > 0, 'read.history'],
      [run.file !== '' && terminal.lines.length === 0, 'read.saved'],
      [read.isHistory, focus.returned.some(changeCauseOf) ? 'read.changeCause' : 'read.history'],
      [form === 'kinds', omittedKindsOf(read).length === 3 ? 'read.all' : 'read.kinds'],
      [form === 'report', hasEvents && !isAboutOthers ? 'read.events' : 'read.combined'],
      [/^(?:yaml|json)$/.test(format), 'read.document'],
      [origin === 'computed', 'read.computed'],
      [hasEvents, 'read.eventList'],
      [isTable && format === 'wide', 'read.wide'],
      [isTable && printsLabels(read) && focus.others.length === 0, 'read.labels'],
      [!isTable && run.file === '', 'read.fields'],
      [form === 'list' && focus.others.length > 0, 'read.selector'],
    ],
    'read.rows',
  );
}

function namesOf(read: Reading): Names {
  const isEmpty = read.sources.every(({ returned }) => returned.length === 0);
  // kube-apiserver answers a log request itself only if it has no kubelet to ask.
  if (read.calls.some(({ attributes, code }) => attributes.subresource === 'log' && code < 400))
    return ['read.noNode', 'read.noNode'];
  if (read.isPreparing && !hasError(read) && !isEmpty) return ['read.prepared', 'read.prepared'];
  if (isEmpty) return nothingFound(read);
  return hasError(read) ? failure(read) : [whatOf(read), whyOf(read)];
}

/** The shell may print an error before this. */
const respondedAtUs = ({ calls }: Reading): number =>
  Math.max(...calls.map(({ response }) => response?.dueAtUs ?? 0));

const countOfAll = (records: readonly ReadRecord[]): Fact<number> =>
  fact(records.length, countOfRecords(records));

const factOf = (value: string, record: ReadRecord): Fact => fact(value, citeRecord(record).evidence);

function foundVariablesOf(read: Reading): Variables {
  const { focus, sources, form, t } = read;
  const filled = form === 'kinds' ? sources.filter(({ returned }) => returned.length > 0) : [focus];
  const records = filled.flatMap(({ returned }) => returned);
  const [first] = records;
  const stale = focus.returned.find(({ key }) => key === read.stale[0]);
  return {
    ...askedVariablesOf(filled[0] ?? focus),
    ...(filled.length > 1 && { resource: phrasing(t('stage.kinds.mixed')) }),
    n: countOfAll(records),
    total: countOfAll([...focus.returned, ...focus.others]),
    shown: countOfAll(printedRecordsOf(read)),
    ...(first && {
      first: factOf(elide(nameIn(first), 40), first),
      revision: fact(read.revision, citeRecord(first).evidence),
    }),
    ...(stale && { node: factOf(nodeOf(stale.object), stale) }),
  };
}

function missingVariablesOf(read: Reading): Variables {
  const missing = missingOf(read);
  const misplaced = namesakeOf(read);
  const [namesake] = namesakesOf(read);
  const related = emptySourceOf(read);
  return {
    asked: countOf(missing.map(({ evidence }) => evidence)),
    release: requestFact(missingReleaseOf(read), read.focus.calls[0]),
    ...(missing[0] && { name: missing[0] }),
    ...(misplaced && { other: factOf(misplaced.object.metadata.namespace ?? '', misplaced) }),
    ...(namesake && { namesake: factOf(namesake.object.kind, namesake) }),
    ...(related && { related: fact(related.kind, citeResponses(related.calls)) }),
  };
}

/** What the user's computer does with the records. */
function processingVariablesOf(read: Reading, command: Command): Variables {
  const { run, focus, search, selection } = read;
  const [stage = run] = run.stages;
  const filter = citeRun(command, stage);
  const [first] = focus.returned;
  const unset = unsetOf(read);
  const redirection = citeReport(command, ({ stdout }) => stdout.to === 'file' && stdout.path === run.file);
  return {
    search: fact(search, filter),
    tool: fact(stage.command, filter),
    field: first && unset !== '' ? factOf(unset, first) : fact(elide(selection[0] ?? '', 40), filter),
    file: fact(elide(run.file, 30), redirection),
  };
}

export const readPicture: Picture = (exchange, command, t) => {
  const read = readingOf(exchange, command, t);
  const { client, focus, sources, form } = read;
  const answer: Shot = {
    atUs: Math.max(answeredAtUs(exchange, command), respondedAtUs(read)),
    chapter: 'answer',
    ...caption(...namesOf(read), {
      ...foundVariablesOf(read),
      ...missingVariablesOf(read),
      ...processingVariablesOf(read, command),
      client,
      kinds: countOfKinds(sources),
      selector: requestFact(elide(selectorsOf(focus), 60), focus.calls[0]),
    }),
    subjects: focus.returned.slice(0, 1).map(({ key }) => key),
    draw: answerDrawing(read),
  };
  // In a line with several commands, the gates are beside the point. A 404 would show the same card twice.
  const isMissing = (form === 'record' && focus.returned.length === 0) || missingReleaseOf(read) !== '';
  return command.exchanges.length > 1 || isMissing ? [answer] : [requestShot(read, form !== 'kinds'), answer];
};
