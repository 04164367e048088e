/** The messages of a command in order: the trails of its Outcome, and the requests that wrote nothing. */
import { groupBy } from '../../base/collections/group-by.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import type { Call } from '../cluster-model/messages/calls.ts';
import type { Write } from '../cluster-model/objects/writes.ts';
import { elide } from '../diagram/measure-text.ts';
import type { Translate } from '../kit/i18n.ts';
import { partName } from '../narration/captions/caption-names.ts';
import type { StoryStep } from '../narration/story-step.ts';
import type { Command, Exchange } from '../replay/command/command.ts';
import { readCommand } from '../replay/command/exchanges.ts';
import { pathOfStory } from '../replay/outcome/outcome-step.ts';
import {
  actorOf,
  type Hop,
  type Path,
  recordsOf,
  type Stage,
  times,
  workOf,
} from '../replay/outcome/path.ts';
import { distinct, isDeletion, pluralOf } from '../replay/outcome/result.ts';
import { clusterAt } from '../replay/parts/places.ts';
import { clientOf } from '../replay/parts/shot.ts';
import { originOf } from '../replay/read/reading.ts';
import { sourcesOf } from '../replay/read/sources.ts';
import { verbOf } from '../story/motions/sender.ts';
import { statusText } from '../trace/api-requests/status-text.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { captionOf } from './figure.ts';
import './texts.ts';

export interface SequenceLine {
  /** A note spans its two ends. */
  readonly kind: 'request' | 'response' | 'event' | 'lost' | 'note';
  readonly from: string;
  readonly to: string;
  readonly text: string;
}

const APISERVER = 'kube-apiserver';
const ETCD = 'etcd';
const KINDS_MAX = 4;
const CALLS_MAX = 4;
const EXCHANGES_MAX = 6;
const QUERY_LENGTH_MAX = 48;
/** The parameters that say what a request is for. */
const SHOWN_QUERY = ['labelSelector', 'fieldSelector', 'watch', 'follow', 'dryRun'];

const line = (kind: SequenceLine['kind'], from: string, to: string, text: string): SequenceLine => ({
  kind,
  from,
  to,
  text,
});

const listed = (texts: readonly string[], t: Translate): string =>
  (texts.length > KINDS_MAX
    ? [...texts.slice(0, KINDS_MAX - 1), t('replay.outcome.more', { n: texts.length - KINDS_MAX + 1 })]
    : texts
  ).join(t('replay.outcome.comma'));

/** Such as "Deployment web, 3 Pods". */
function recordsText(writes: readonly Write[], t: Translate): string {
  const kinds = [...groupBy(distinct(writes), ({ object }) => object.kind)].map(([kind, [first, ...rest]]) =>
    rest.length === 0
      ? `${kind} ${first?.object.metadata.name}`
      : t('replay.outcome.counted', { n: rest.length + 1, kind, kinds: pluralOf(kind, t) }),
  );
  return listed(kinds, t);
}

const verbOfWrite = ({ request, before }: Write): string =>
  before ? verbOf(request) : request.verb === 'PATCH' ? 'apply' : 'create';

const writeLines = (from: string, writes: readonly Write[], t: Translate): readonly SequenceLine[] =>
  [...groupBy(recordsOf(writes), verbOfWrite)].map(([verb, some]) => {
    const records = recordsText(some, t);
    return line(
      'request',
      from,
      APISERVER,
      verb === 'status' ? t('figure.status', { records }) : `${verb} ${records}`,
    );
  });

/** A kubelet may stop some Pods and start others in one hop. */
function workText({ verb, work, writes }: Hop, t: Translate): string {
  if (writes.length === 0) return t('figure.work', { verb, target: t('figure.rules') });
  const isBoth = work === 'startStop';
  const parts = [...groupBy(writes, (write) => isBoth && isDeletion(write)).values()].map((some) =>
    t('figure.work', {
      verb: isBoth ? t(`replay.outcome.${workOf(some)}`) : verb,
      target: recordsText(some, t),
    }),
  );
  return listed(parts, t);
}

function hopLines(
  hop: Hop,
  { names, nodes = [], place, hops }: Stage,
  t: Translate,
): readonly SequenceLine[] {
  const writesBy = (name: string, { writes }: Hop) =>
    names.length === 1 ? writes : writes.filter((write) => actorOf(write, t)[1] === name);
  return names.flatMap((name) => {
    const actor =
      place !== 'nodes' ? name : nodes.length === 1 ? `${name} (${nodes[0]})` : times(name, nodes.length);
    if (hop.kind === 'write') return writeLines(actor, writesBy(name, hop), t);
    if (hop.kind === 'local') return line('request', actor, actor, workText(hop, t));
    // Components that share a stage may watch different records.
    const triggers = hops.flatMap((one) => (one.kind === 'write' ? writesBy(name, one) : []));
    const watched = hop.writes.filter(
      ({ key }) => names.length === 1 || triggers.some(({ trigger }) => trigger?.subject === key),
    );
    return watched.length > 0
      ? line('event', APISERVER, actor, t('figure.watch', { records: recordsText(watched, t) }))
      : [];
  });
}

/** Only the command's own write is followed into etcd, since all others take the same way. */
function pathLines(
  { stages: [client, ...rest], isRolling, loop, others }: Path,
  call: Call | undefined,
  t: Translate,
): readonly SequenceLine[] {
  if (client === undefined) return [];
  const [name = 'kubectl'] = client.names;
  const own = client.hops.flatMap(({ writes }) => writes).toSorted((a, b) => a.event.id - b.event.id);
  // A rollout's last trail stops the old Pods, whose deletion has no trail. Its caption explains both.
  const isShown = (hop: Hop, { hops }: Stage) => !(isRolling && hop.kind === 'local' && hop === hops.at(-1));
  const reactions = rest
    .flatMap((stage) => stage.hops.map((hop) => ({ hop, stage })))
    .toSorted((a, b) => a.hop.index - b.hop.index)
    .flatMap(({ hop, stage }) => (isShown(hop, stage) ? hopLines(hop, stage, t) : []));
  const remarks = [
    ...(loop === undefined ? [] : [t('figure.rounds')]),
    ...(others ? [t('figure.others', { names: listed(others.names, t) })] : []),
  ];
  const hasMoreWrites = reactions.some(({ to }) => to === APISERVER);
  return [
    ...writeLines(name, own, t),
    line('request', APISERVER, ETCD, t(own.every(({ after }) => !after) ? 'figure.remove' : 'figure.store')),
    ...(call ? [line('response', APISERVER, name, statusText(String(call.code)))] : []),
    ...(hasMoreWrites ? [line('note', APISERVER, ETCD, t('figure.everyWrite'))] : []),
    ...reactions,
    ...remarks.map((text) => line('note', name, reactions.at(-1)?.from ?? ETCD, text)),
  ];
}

function requestText({ request: { verb, label }, query }: Call): string {
  const shown = SHOWN_QUERY.flatMap((name) =>
    query.has(name) ? elide(`${name}=${query.get(name)}`, QUERY_LENGTH_MAX) : [],
  );
  return [verb, label.split('?')[0], ...shown].join(' ');
}

/** A real server answers these with 101 Switching Protocols, which the simulated one leaves out. */
const statusOf = ({ kind }: Call, code: string, t: Translate): string =>
  (kind === 'exec' || kind === 'port-forward') && code === '200' ? t('figure.stream') : statusText(code);

/** Where kube-apiserver gets the answer from. */
function innerLines(trace: TraceWindow, call: Call, t: Translate): readonly SequenceLine[] {
  const { onward, kind, request } = call;
  if (onward) {
    const [other, text] = [partName(onward.to), `${onward.verb} ${onward.label.split('?')[0]}`];
    const answer = trace.byExchange(onward.id).find(({ to }) => to === onward.from);
    return [
      line('request', APISERVER, other, text),
      ...(answer ? [line('response', other, APISERVER, statusOf(call, answer.verb, t))] : []),
    ];
  }
  if (kind !== 'read') return [];
  const origin = originOf(sourcesOf([call], clusterAt(trace, request.atUs))[0]);
  if (origin === 'cached') return [line('request', APISERVER, APISERVER, t('figure.cache'))];
  return origin === 'direct' ? [line('request', APISERVER, ETCD, t('figure.read'))] : [];
}

function exchangeLines(exchange: Exchange, command: Command, t: Translate): readonly SequenceLine[] {
  const client = clientOf(exchange);
  const groups = [
    ...groupBy(
      exchange.calls,
      ({ request, attributes: { resource, subresource }, code }) =>
        `${request.verb} ${resource} ${subresource} ${code}`,
    ).values(),
  ];
  const lines = groups.slice(0, CALLS_MAX).flatMap((calls) => {
    const call = calls[0] as Call;
    const text = times(requestText(call), calls.length);
    if (call.facts === undefined) return line('lost', client, APISERVER, text);
    const answer = [statusOf(call, String(call.code), t), call.message].filter(Boolean).join(': ');
    return [
      line('request', client, APISERVER, text),
      ...innerLines(command.trace, call, t),
      ...(call.code === 0 ? [] : [line('response', APISERVER, client, answer)]),
    ];
  });
  const n = groups.slice(CALLS_MAX).flat().length;
  return n > 0 ? [...lines, line('note', client, APISERVER, t('figure.moreRequests', { n }))] : lines;
}

/** `steps` are the story of `action`. Its last caption closes the diagram. */
export function sequenceOf(
  trace: TraceWindow,
  action: NoteEvent,
  steps: readonly StoryStep[],
  t: Translate,
): readonly SequenceLine[] {
  const [command, path] = [readCommand(trace, action), pathOfStory(steps)];
  const exchanges = command?.exchanges ?? [];
  const written = exchanges.find(({ kind }) => kind === 'write');
  const calls = exchanges.flatMap((one) => (one.kind === 'write' ? one.calls : []));
  // Several requests may have different answers.
  const writes =
    path && pathLines(path, calls.every(({ code }) => code === calls[0]?.code) ? calls[0] : undefined, t);
  const lines = [
    ...(written ? [] : (writes ?? [])),
    ...exchanges
      .filter((one, i) => i < EXCHANGES_MAX || one === written)
      .flatMap((one) => {
        if (writes && one.kind === 'write') return one === written ? writes : [];
        return exchangeLines(one, command as Command, t);
      }),
  ];
  const names = [...new Set(lines.flatMap(({ from, to }) => [from, to]))];
  const [first = t('figure.terminal'), last = first] = [names[0], names.at(-1)];
  const notes = (lines.length > 0 ? steps.slice(-1) : steps).map((step) => {
    const { what, why } = captionOf({ trace }, step, t);
    return line('note', first, last, `${what} ${why}`);
  });
  return [...lines, ...notes];
}
