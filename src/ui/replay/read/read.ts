/** A read, in two clicks: the request, and the records that become the output. */
import { citeResponses } from '../command/call-evidence.ts';
import { counted, type Evidence } from '../../../protocol/evidence.ts';
import type { Text } from '../../../protocol/text.ts';
import { elide } from '../../diagram/measure-text.ts';
import { firstOf } from '../parts/first-of.ts';
import { isHeader } from '../parts/output.ts';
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
  isDecoded,
  lacksNamespace,
  missingReleaseOf,
  namesakesOf,
  nodeOf,
  type Reading,
  readingOf,
} from './reading.ts';
import { unsetFieldOf } from './printed-fields.ts';
import { countOfRecords } from './records.ts';
import { requestShot } from './request-step.ts';
import { nameIn, kindsOf } from './sources.ts';

type Names = readonly [Named<'what'>, Named<'why'>];

const rowCountOf = ({ terminal }: Reading): number =>
  terminal.lines.filter((line) => isAnswer(line) && !isHeader(line)).length;

const namesakeOf = ({ focus: { elsewhere, missing } }: Reading) =>
  elsewhere.find((one) => nameIn(one) === missing[0]);

const unsetOf = ({ focus: { returned }, search }: Reading): string =>
  (returned.length === 1 && returned[0] && unsetFieldOf(returned[0].object, search)) || '';

const missingCountOf = ({ sources }: Reading): number => sources.flatMap(({ missing }) => missing).length;

function nothingFound(read: Reading): Names {
  const { focus, client, form } = read;
  const isMissing = focus.missing.length > 0;
  const why = firstOf<Named<'why'>>(
    [
      [client === 'helm', 'read.helm'],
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
      [missingCountOf(read) > 1, 'read.missingAll'],
      [isMissing, 'read.missing'],
      [form === 'kinds', 'read.noKinds'],
      [missingReleaseOf(read) !== '', 'read.missingRelease'],
      [client === 'helm', 'read.noRelease'],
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
      [stale.length > 0, 'read.stale'],
      [lines.length === 0 && run.file !== '', 'read.saved'],
      [lines.length === 0 && run.isSubstituted, 'read.substituted'],
      [findsNoLine(read), unsetOf(read) === '' ? 'read.noLine' : 'read.unset'],
      [read.search !== '' && rows === 0, 'read.grep'],
      [isDecoded(read) && focus.returned.length === 1, 'read.decodes'],
      [read.revision > 0, 'read.revision'],
      [form === 'kinds', 'read.kinds'],
      [
        form === 'report' && read.sources.slice(1).every(({ returned }) => returned.length === 0),
        'read.alone',
      ],
      [form === 'report', client === 'helm' ? 'read.release' : 'read.combined'],
      [read.isHistory && rows > 0, 'read.history'],
      [client === 'helm', 'read.helm'],
      [rows > 0 && focus.selector !== '' && focus.others.length > 0 && !isPiped, 'read.selected'],
      [rows > 0, rowCountOf(read) < focus.returned.length ? 'read.someRows' : 'read.rows'],
      [isPiped, 'read.piped'],
      [isWhole, 'read.document'],
      [read.selection.length === 1, 'read.picked'],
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
      [read.stale.length > 0, 'read.stale'],
      [client === 'helm', 'read.helm'],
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

const askedParamsOf = (read: Reading): Text['params'] => ({
  first: elide(read.focus.returned[0]?.object.metadata.name ?? '', 40),
  total: read.focus.returned.length + read.focus.others.length,
  selector: elide(read.focus.selector, 40),
  search: read.search,
  tool: read.run.stages[0]?.command ?? '',
  field: unsetOf(read) || elide(read.selection[0] ?? '', 40),
  revision: read.revision,
  asked: missingCountOf(read),
});

/** The records that a caption counts or names. The picture may have no room for them. */
function captionEvidenceOf(read: Reading): readonly Evidence[] {
  const { focus, sources, terminal } = read;
  const rows = new Set(terminal.lines.map(({ key }) => key));
  const groups = [
    focus.returned,
    focus.returned.filter(({ key }) => rows.has(key)),
    [...focus.returned, ...focus.others],
    sources.flatMap(({ returned }) => returned),
    [namesakeOf(read) ?? []].flat(),
  ];
  const kinds = counted(sources.map(({ calls }) => ({ evidence: citeResponses(calls) })));
  return [...groups.map(countOfRecords), kinds];
}

export const readPicture: Picture = (exchange, command, t) => {
  const read = readingOf(exchange, command, t);
  const { client, focus, sources, cluster, stale, run, form } = read;
  const staleObject = cluster.get(stale[0] ?? '');
  const answer: Shot = {
    atUs: Math.max(answeredAtUs(exchange, command), respondedAtUs(read)),
    chapter: 'answer',
    ...caption(...namesOf(read), {
      client,
      kind: focus.kind,
      kinds: sources.length,
      resource: kindsOf(focus),
      namespace: focus.namespace,
      release: missingReleaseOf(read),
      name: sources.flatMap(({ missing }) => missing)[0] ?? '',
      other: namesakeOf(read)?.object.metadata.namespace ?? '',
      namesake: namesakesOf(read)[0]?.object.kind ?? '',
      related: emptySourceOf(read)?.kind ?? '',
      node: staleObject ? nodeOf(staleObject) : '',
      file: elide(run.file, 30),
      n: form === 'kinds' ? sources.flatMap(({ returned }) => returned).length : focus.returned.length,
      shown: rowCountOf(read),
      ...askedParamsOf(read),
    }),
    subjects: focus.returned.slice(0, 1).map(({ key }) => key),
    evidence: captionEvidenceOf(read),
    draw: answerDrawing(read),
  };
  // In a line with several commands, the gates are beside the point. A 404 would show the same card twice.
  const isMissing = (form === 'record' && focus.returned.length === 0) || missingReleaseOf(read) !== '';
  return command.exchanges.length > 1 || isMissing ? [answer] : [requestShot(read, form !== 'kinds'), answer];
};
