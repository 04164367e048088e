/** Computes what a text exhibit shows at one instant: the kubectl command, and what it would print. */
import { parseAllDocuments } from 'yaml';
import { tooDeepLineOf } from '../../../base/encoding/yaml-nesting.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { resourceOfKey } from '../../../kube/relations/object-index.ts';
import { alignColumns } from '../../../kube/printers/print-table.ts';
import { objectsMatching } from '../../../lessons/format/condition.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { extensionOf, EXTENSIONS_NAMESPACE, fileNameOf } from '../../../protocol/addons/extensions.ts';
import type { Exhibit } from '../../../protocol/step-view.ts';
import type { Translate } from '../../kit/i18n.ts';
import { eventsAbout } from '../../widgets/listings/events-about.ts';
import { logSourcesOf } from '../../widgets/listings/log-lines.ts';
import { listingOf } from '../../widgets/listings/kube-rows.ts';
import { listedResources, printerFor } from '../../widgets/listings/listed-resources.ts';
import { sanitizeTerminalText } from '../../../base/encoding/terminal-text.ts';
import { latestCommandContaining } from '../../trace/terminal-commands.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { dropColumns, markLines, narrowColumns, type TextBlock, wrapLastColumn } from './blocks.ts';
import { yamlExcerpt } from './yaml-excerpt.ts';

export interface Listing {
  readonly command: string;
  readonly blocks: readonly TextBlock[];
}

export interface ListingInput {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly epochSeconds: number;
  readonly linesMax: number;
  readonly columnsMax: number;
  readonly t: Translate;
  /** The text of the lesson's files, by name. */
  readonly files?: ReadonlyMap<string, string>;
}

/** Narrow enough for large text beside a question. */
const MESSAGE_COLUMNS = 50;

/** The parts of an object key as kubectl takes them. */
function argumentsOf(key: string): {
  readonly resource: string;
  readonly name: string;
  readonly scope: string;
} {
  const [qualified = '', ...rest] = key.split('/');
  const namespace = rest.length > 1 ? rest[0] : 'default';
  const scope = namespace === 'default' ? '' : namespace === '*' ? ' -A' : ` -n ${namespace}`;
  return { resource: qualified.split('.')[0] ?? '', name: rest.at(-1) ?? '', scope };
}

const note = (text: string): readonly TextBlock[] => [{ lines: [text], marks: [] }];
const splitLines = (text: string): readonly string[] =>
  sanitizeTerminalText(text).replace(/\n$/, '').split('\n');

const tableLines = (rows: readonly (readonly string[])[]): readonly string[] =>
  splitLines(alignColumns(rows));

const fitTable = (
  lines: readonly string[],
  marks: readonly string[],
  columnsMax: number,
): readonly string[] =>
  lines.some(({ length }) => length > columnsMax)
    ? dropColumns(narrowColumns(lines), marks, columnsMax)
    : lines;

function outputOf({ of, marks }: Exhibit, { trace, us, linesMax, columnsMax, t }: ListingInput): Listing {
  const command = latestCommandContaining(trace, us, of);
  if (command === undefined) return { command: of, blocks: note(t('exhibit.notRun')) };
  const printed = command.output.flatMap(({ text }) => splitLines(text));
  const isTable = printed.length <= linesMax && /^[A-Z()/ -]+ {2}[A-Z()/ -]+$/.test(printed[0] ?? '');
  const lines = isTable ? fitTable(printed, marks, columnsMax) : printed;
  const [first = ''] = splitLines(command.prompt.text);
  const empty = note(t(command.exit === null ? 'exhibit.running' : 'exhibit.noOutput'));
  return {
    command: first,
    blocks: lines.length === 0 ? empty : markLines(lines, marks, { linesMax, columnsMax, headingLines: 1 }),
  };
}

function tableOf({ of, marks }: Exhibit, wide: boolean, input: ListingInput): Listing {
  const { trace, us, epochSeconds, linesMax, columnsMax } = input;
  const { resource: word, name, scope } = argumentsOf(of);
  const command = `kubectl get ${word}${name.includes('*') ? '' : ` ${name}`}${scope}${wide ? ' -o wide' : ''}`;
  const resource = listedResources(trace.objectsAt(us, 'customresourcedefinitions.')).get(resourceOfKey(of));
  const objects = objectsMatching(trace, us, of);
  if (resource === undefined || objects.length === 0) return { command, blocks: note('No resources found') };
  const options = { wide, withNamespace: scope === ' -A' };
  const { headers, rows } = listingOf(printerFor(resource), objects, epochSeconds * 1_000_000 + us, options);
  // These two are nearly always "<none>", and cost a third of the width.
  const shown = [...headers.keys()].filter(
    (i) =>
      !['NOMINATED NODE', 'READINESS GATES'].includes(headers[i] ?? '') ||
      rows.some(({ cells }) => cells[i] !== '<none>'),
  );
  const lines = tableLines(
    [headers, ...rows.map(({ cells }) => cells)].map((cells) => shown.map((i) => cells[i] ?? '')),
  );
  const fitted = fitTable(lines, marks, columnsMax);
  return { command, blocks: markLines(fitted, marks, { linesMax, columnsMax, headingLines: 1 }) };
}

/** A deleted Pod's Events and log are still worth showing. */
const lastVersionOf = (trace: TraceWindow, us: number, key: string): KubeObject | undefined =>
  trace.objectHistory(key).findLast(({ atUs, object }) => atUs <= us && object !== null)?.object as
    | KubeObject
    | undefined;

function eventsOf(
  key: string,
  marks: readonly string[],
  { trace, us, linesMax, columnsMax }: ListingInput,
): Listing {
  const { resource, name, scope } = argumentsOf(key);
  const object = lastVersionOf(trace, us, key);
  const events = object === undefined ? [] : eventsAbout(object, trace.objectsAt(us, 'events')).toReversed();
  const rows = events.map(({ type, reason, message, count }) => [
    type,
    count > 1 ? `${reason} (x${count})` : reason,
    message.trim(),
  ]);
  const lines =
    rows.length === 0 ? ['No events found'] : tableLines([['TYPE', 'REASON', 'MESSAGE'], ...rows]);
  const start = Math.max(0, lines[0]?.indexOf('MESSAGE') ?? 0);
  const wrap = (line: string) => wrapLastColumn(line, start, Math.min(MESSAGE_COLUMNS, columnsMax - start));
  return {
    command: `kubectl events --for ${resource}/${name}${scope}`,
    blocks: markLines(lines, marks, { linesMax, columnsMax, headingLines: 1, wrap }),
  };
}

/** `key` is a Pod's key, optionally followed by a container's name. */
function logsOf(
  key: string,
  marks: readonly string[],
  { trace, us, linesMax, columnsMax, t }: ListingInput,
): Listing {
  const [, namespace, name, container] = key.split('/');
  const podKey = `pods/${namespace}/${name}`;
  const pod = lastVersionOf(trace, us, podKey) as Pod | undefined;
  const sources = pod === undefined ? [] : logSourcesOf(podKey, pod);
  const source = container === undefined ? sources.at(-1)?.id : key;
  const lines = trace.logsOf(source ?? '', us).flatMap(({ text }) => splitLines(text));
  return {
    command: `kubectl logs ${name}${container === undefined ? '' : ` -c ${container}`}${argumentsOf(podKey).scope}`,
    blocks:
      lines.length === 0 ? note(t('exhibit.noOutput')) : markLines(lines, marks, { linesMax, columnsMax }),
  };
}

/** Null unless the text starts with a valid YAML document. */
function manifestIn(text: string): unknown {
  if (tooDeepLineOf(text) !== undefined) return null;
  const [first] = parseAllDocuments(text, { logLevel: 'silent' });
  try {
    return first?.errors.length === 0 ? first.toJS() : null;
  } catch {
    // An alias may be unresolved or expand without bound.
    return null;
  }
}

function fileOf({ of, marks }: Exhibit, context: readonly string[], { files, t }: ListingInput): Listing {
  const manifest = manifestIn(files?.get(of) ?? '');
  return {
    command: `cat ${of}`,
    blocks:
      manifest === null
        ? note(t('exhibit.missing'))
        : yamlExcerpt(manifest, marks, context, t('exhibit.notSet')),
  };
}

function codeOf({ of, marks }: Exhibit, { trace, us, linesMax, columnsMax, t }: ListingInput): Listing {
  const name = of.replace(/\.js$/, '');
  const configMap = trace.objectAt(`configmaps/${EXTENSIONS_NAMESPACE}/${name}`, us);
  const source = configMap && extensionOf(configMap.object as KubeObject)?.source;
  const command = `cat -n ${fileNameOf(name)}`;
  if (source === undefined) return { command, blocks: note(t('exhibit.missing')) };
  const lines = splitLines(source).map((line, i) => `${String(i + 1).padStart(2)}  ${line}`.trimEnd());
  // markLines fills the remaining room from the end, so the excerpt ends shortly after the last mark.
  const marked = [...lines.keys()].filter((i) => marks.some((mark) => lines[i]?.includes(mark)));
  const end = Math.max(
    linesMax,
    Math.floor(((marked[0] ?? 0) + (marked.at(-1) ?? 0) + linesMax + 1) / 2),
    (marked.at(-1) ?? 0) + 1,
  );
  return { command, blocks: markLines(lines.slice(0, end), marks, { linesMax, columnsMax }) };
}

export function listingAt(exhibit: Exhibit, input: ListingInput): Listing {
  const { trace, us, t } = input;
  if (exhibit.kind === 'output') return outputOf(exhibit, input);
  if (exhibit.kind === 'code') return codeOf(exhibit, input);
  if (exhibit.kind === 'table') return tableOf(exhibit, exhibit.isWide, input);
  if (exhibit.kind === 'yaml' && !exhibit.of.includes('/')) return fileOf(exhibit, exhibit.context, input);
  const [found] = objectsMatching(trace, us, exhibit.of);
  const key = found?.key ?? exhibit.of;
  if (exhibit.kind === 'events') return eventsOf(key, exhibit.marks, input);
  if (exhibit.kind !== 'yaml') return logsOf(key, exhibit.marks, input);
  const { resource, name, scope } = argumentsOf(key);
  return {
    command: `kubectl get ${resource} ${name}${scope} -o yaml`,
    blocks:
      found === undefined
        ? note(t('exhibit.missing'))
        : yamlExcerpt(found.object, exhibit.marks, exhibit.context, t('exhibit.notSet')),
  };
}
