/** Who takes part in an event, and what a box stands for. Both are lists of names, which match if they share one. */
import { localName } from '../../../src/protocol/cluster-id.ts';
import type { HopEvent, TraceEvent } from '../../../src/protocol/trace.ts';
import { type History, isApiServer, leavesOf } from './history.ts';
import type { Item } from './input.ts';
import { isCard, type Picture } from './picture.ts';

export type Names = readonly string[];

const ETCD = 'etcd';
const APISERVER = 'kube-apiserver';
const TERMINAL = 'kubectl';
/** Their replicas are drawn as one box. */
const REPLICATED = /^kube-(?:apiserver|scheduler|controller-manager)/;
const PACKETS_MAX = 300;

/** A part, its program, and the Pod and the node that it runs in. */
function namesOfPart(id: string): Names {
  const part = localName(id);
  const [program = '', node, namespace, pod] = part.split('/');
  if (/^etcd-\d+$/.test(program)) return [part, ETCD];
  if (program === 'clients') return [part, TERMINAL];
  return [
    part,
    program,
    ...(node === undefined ? [] : [`nodes/${node}`]),
    ...(pod === undefined ? [] : [`pods/${namespace}/${pod}`]),
    // A static Pod's mirror.
    ...(REPLICATED.test(part) && node ? [`pods/kube-system/${program}-${node}`] : []),
  ];
}

const isTraffic = (event: TraceEvent): event is HopEvent =>
  event.kind === 'hop' && (event.wire === 'packet' || event.wire === 'syscall');

/** A packet is drawn from its sender to any station on its way. */
function stationsOf(first: HopEvent, history: History): readonly Names[] {
  const hops = [first];
  const earlier = history.causesOf(first);
  const start = earlier.findIndex((event) => !isTraffic(event) || !event.to.includes('kernel/'));
  const before = first.from.includes('kernel/') ? earlier.slice(0, Math.max(0, start)).filter(isTraffic) : [];
  for (const hop of hops)
    if (hops.length < PACKETS_MAX && hop.to.includes('kernel/'))
      hops.push(...history.effectsOf(hop).filter(isTraffic));
  return [...before.toReversed(), ...hops].flatMap(({ from, to }) => [namesOfPart(from), namesOfPart(to)]);
}

function objectsOf(hop: HopEvent, history: History): Names {
  const request = history.requestOf(hop);
  const written = isApiServer(request.to) && hop.role !== 'event' ? history.writesOf(request) : [];
  // A list is about every object of its resource.
  const collection = request.label.split('?')[0]?.split('/').at(-1) ?? '';
  const isList = request.verb === 'GET' && hop.role !== 'event';
  return [
    hop.subject || request.subject,
    ...written.map(({ key }) => key),
    ...(isList ? [`all ${collection}`] : []),
  ].map(localName);
}

/** In the order in which an arrow may pass them. */
export function partiesOf(event: TraceEvent, history: History): readonly Names[] {
  if (event.kind === 'object') return [namesOfPart(event.part), [ETCD], [localName(event.key)]];
  if (event.kind !== 'hop') return [];
  if (event.wire === 'packet' || event.wire === 'syscall') return stationsOf(event, history);
  const from = namesOfPart(event.from);
  const to = namesOfPart(event.to);
  const objects = objectsOf(event, history);
  if (event.wire !== 'http') return event.role === 'answer' ? [objects, from, to] : [from, to, objects];
  if (isApiServer(event.to)) return [from, to, [ETCD], objects];
  return isApiServer(event.from) && event.role !== 'request'
    ? [objects, [ETCD], from, to]
    : [from, to, objects];
}

const PLACES: Readonly<Record<string, string>> = {
  etcd: ETCD,
  apiserver: APISERVER,
  scheduler: 'kube-scheduler',
  controllers: 'kube-controller-manager',
};
const TITLE =
  /^(?:etcd(?:-\d+)?|kube-(?:apiserver|scheduler|controller-manager|proxy)|kubelet|kubectl|containerd)$/;

function namesOfKey(key: string): Names {
  const local = localName(key);
  return [local, `all ${local.split(/[./]/)[0]}`];
}

function partsOf(item: Item, picture: Picture): Names {
  const { target, id } = item;
  const isMember = (part: string) => /^etcd-\d+$/.test(part) && picture.wordsOf(item)[0] === part;
  if (target?.kind === 'part') {
    const part = localName(target.id);
    if (/^etcd-\d+$/.test(part)) return [isMember(part) ? part : ETCD];
    return [REPLICATED.exec(part)?.[0] ?? part];
  }
  const place = Object.hasOwn(PLACES, id) ? PLACES[id] : undefined;
  if (place) return [place];
  const title = picture.childrenOf(item).find(({ paint }) => paint?.kind === 'text')?.paint?.text ?? '';
  return item.paint?.kind === 'rect' && TITLE.test(title) ? [title] : [];
}

/** Empty for a box that the audit cannot name, such as a file or a rule. */
export function namesOfBox(item: Item, picture: Picture): Names {
  const { target, evidence } = item;
  const parts = partsOf(item, picture);
  if (parts.length > 0) return target?.kind === 'pod' ? [...parts, ...namesOfKey(target.id)] : parts;
  // The cells of folded nodes share one wire.
  const [around] = picture.ancestorsOf(item);
  if (around?.id === 'cells') return picture.childrenOf(around).flatMap((cell) => cell.target?.id ?? []);
  const isObject = isCard(item) || target?.kind === 'object';
  const cited = leavesOf(evidence).flatMap((leaf) => ('key' in leaf ? leaf.key : []));
  const keys =
    target && /^(?:record|pod|object)$/.test(target.kind) ? [target.id, ...(target.keys ?? [])] : [];
  return isObject ? [...cited, ...keys].flatMap(namesOfKey) : [];
}
