/** A read, in two clicks: the request, and the records that become the output. */
import type { Pod } from '../../../kube/types/pod.ts';
import { isKubeletUnreachable } from '../../cluster-model/components/part-fault.ts';
import type { Call } from '../command/calls.ts';
import { isHeader, linesOf, type OutputLine } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { answeredAtUs, clientOf, type Picture, type Shot } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { answerDrawing, type ReadAnswer } from './answer-step.ts';
import { type Origin, requestDrawing } from './request-step.ts';
import { rowFinder, type Source, sourcesOf } from './sources.ts';

/** The lines of a document that say most about its object. */
const TELLING =
  /^(?:(?:  )?(?:"?kind"?|name|replicas|readyReplicas|phase|nodeName|clusterIP|metadata|spec|status|data)|Name|Status|Node|Replicas|Selector|Endpoints|IP|Type|Taints| *(?:Image|State|Last State|Reason)):/;
const EVENT_LINES_MAX = 3;

function originOf({ attributes, phases }: Call): Origin {
  if (attributes.verb === 'list') return 'cached';
  return phases.some(({ to }) => to === 'etcd') ? 'direct' : 'computed';
}

/** Gives each row its record's key. In a report, the latest Events get the key of their resource. */
function keyed(lines: readonly OutputLine[], sources: readonly Source[]): readonly OutputLine[] {
  const find = rowFinder(sources);
  const start = lines.findLastIndex(({ text }) => text.startsWith('Events:'));
  if (
    start < 0 &&
    !lines.some(({ text }) => /^\s*"?\w+"?:(?:\s|$)/.test(text) && !/^(?:error|Error|Warning)/.test(text))
  )
    return lines.map((line) => {
      const key = find(line)?.key;
      return key ? { ...line, key } : line;
    });
  const events = start < 0 ? [] : lines.slice(start + 3).slice(-EVENT_LINES_MAX);
  const brief = (line: OutputLine) => {
    const [, reason, ...rest] = line.text.trim().split(/ {2,}/);
    return `  ${reason}: ${rest.at(-1)}`;
  };
  return lines.map((line, i) => {
    if (events.includes(line)) return { ...line, text: brief(line), isKept: true };
    return i === start ? { ...line, key: 'events' } : { ...line, isKept: TELLING.test(line.text) };
  });
}

function whyOf({
  sources: [
    {
      calls: [{ query }],
    },
  ],
  stale,
  client,
  terminal,
}: ReadAnswer): Named<'why'> {
  if (stale.length > 0) return 'read.stale';
  if (client === 'helm') return 'read.helm';
  if (/\s\|\s/.test(terminal.command)) return 'read.piped';
  return query.has('labelSelector') || query.has('fieldSelector') ? 'read.selector' : 'read.rows';
}

function captionNamesOf(read: ReadAnswer): readonly [Named<'what'>, Named<'why'>] {
  const {
    sources,
    terminal: { lines },
    client,
  } = read;
  const [first, second] = sources;
  const rows = lines.filter(({ key }) => key?.includes('/')).length;
  const isTable = rows > 0 || lines.some(isHeader);
  if (first.returned.length === 0 && first.missing.length > 0)
    return [
      'read.missing',
      first.elsewhere.some(({ object }) => object.metadata.name === first.missing[0])
        ? 'read.misplaced'
        : 'read.missing',
    ];
  if (client === 'helm') return ['read.fields', 'read.helm'];
  if (second && rows === 0 && first.returned.length > 0)
    return [
      'read.combined',
      sources.some(({ resource }) => resource === 'events') ? 'read.events' : 'read.combined',
    ];
  if (second) return ['read.kinds', 'read.kinds'];
  if (first.returned.length === 0)
    return ['read.empty', first.elsewhere.length > 0 ? 'read.elsewhere' : 'read.empty'];
  if (isTable) return [rows > 0 && rows < first.returned.length ? 'read.someRows' : 'read.rows', whyOf(read)];
  return lines.slice(0, 2).some(({ text }) => /^\s*"?apiVersion/.test(text))
    ? ['read.document', 'read.document']
    : ['read.fields', 'read.fields'];
}

export const readPicture: Picture = (exchange, command, t) => {
  const { trace, prompt } = command;
  const atUs = answeredAtUs(exchange, command);
  const cluster = clusterAt(trace, exchange.calls.at(-1)?.response?.atUs ?? atUs);
  const sources = sourcesOf(exchange.calls, cluster) as [Source, ...Source[]];
  const [first] = sources;
  const [calls, client] = [sources.flatMap((source) => source.calls), clientOf(exchange, command)];
  const nodeOf = (key: string) =>
    (key.startsWith('pods/') && cluster.index.get<Pod>(key)?.spec.nodeName) || '';
  const subjects = sources.flatMap(({ returned }) => returned.map(({ key }) => key));
  const stale = subjects.filter(
    (key) => nodeOf(key) !== '' && isKubeletUnreachable(trace, cluster.us, `kubelet/${nodeOf(key)}`),
  );
  const lines = keyed(linesOf(exchange.output), sources);
  const terminal = {
    name: client,
    command: prompt.text,
    lines,
    t,
    ...(exchange.isFollowed && { note: t('replay.piped') }),
  };
  const read: ReadAnswer = {
    client,
    calls,
    sources,
    cluster,
    t,
    stale,
    terminal,
    origin: originOf(first.calls[0]),
  };
  const params = {
    client,
    kind: first.kind,
    kinds: sources.length,
    resource: first.calls[0].attributes.resource ?? '',
    namespace: first.namespace,
    name: first.missing[0] ?? '',
    other:
      first.elsewhere.find(({ object }) => object.metadata.name === first.missing[0])?.object.metadata
        .namespace ?? '',
    node: nodeOf(stale[0] ?? ''),
    shown: lines.filter(({ key }) => key).length,
  };
  const request: Shot = {
    atUs: first.calls[0].request.dueAtUs,
    chapter: 'request',
    ...caption(sources.length > 1 ? 'read.requests' : 'read.request', `read.${read.origin}`, {
      ...params,
      n: calls.length,
    }),
    draw: requestDrawing(read),
  };
  const answer: Shot = {
    atUs,
    chapter: 'answer',
    ...caption(...captionNamesOf(read), { ...params, n: first.returned.length }),
    subjects: subjects.slice(0, 1),
    draw: answerDrawing(read),
  };
  // In a line with several commands, the gates are beside the point.
  return command.exchanges.length > 1 ? [answer] : [request, answer];
};
