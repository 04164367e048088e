/**
 * Plays a file of the oracle's folder `coredns`: a case is a query, a page, a lookup or a file in a container. Left out: `timeline` (times of the machine that
 * recorded) and `soa-serial` (its steps are told in words only).
 */
import type { Miss, Score } from '../../../../../kube/testing/vectors.ts';
import { continueLookup, type Resolver, startLookup } from '../../../../../kube/resolver/lookup.ts';
import { podHostname, podHosts, podResolvConf } from '../../../../../kube/resolver/pod-dns.ts';
import type { DnsRecord, ResolverQuestion } from '../../../../../kube/resolver/types.ts';
import { jsonEqual, type KubeObject } from '../../../../../kube/json/value.ts';
import { type DnsMessage, type Edns, queryOf } from '../../../../wires/dns.ts';
import { messageSize } from '../../../../wires/dns-size.ts';
import { pageAt, startupTimeoutOf } from '../http-endpoints.ts';
import type { DnsRequest } from '../types.ts';
import { BLANK_QUERY, readPacket } from './packets.ts';
import type { RecordedLookup, RecordedPhase, RecordedQuery, RecordedRecord, Recording } from './recorded.ts';
import { Harness, type UpstreamRecords } from './harness.ts';

/** Addresses of the machine on which the recorded CoreDNS ran: it answered for the Service itself. */
const LOCAL_IPS = ['10.96.0.10', '10.244.255.2'];
const NAMESPACES = 'default kube-system kube-public kube-node-lease shop data void'.split(' ');
const WORLD: UpstreamRecords = {
  'www.example.com.': '192.0.2.80',
  'example.com.': '192.0.2.81',
  'made-up.default.svc.cluster.local.': '192.0.2.83',
};
const KUBERNETES: readonly KubeObject[] = [
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'kubernetes', namespace: 'default' },
    spec: { clusterIP: '10.96.0.1', ports: [{ name: 'https', port: 443, protocol: 'TCP' }] },
  } as KubeObject,
  {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      name: 'kubernetes',
      namespace: 'default',
      labels: { 'kubernetes.io/service-name': 'kubernetes' },
    },
    ports: [{ name: 'https', port: 443, protocol: 'TCP' }],
    endpoints: [{ addresses: ['192.0.2.1'] }],
  } as KubeObject,
];

function stageOf({ corefile = '', cluster, objects = [] }: Recording): Harness {
  const stage = new Harness(corefile, LOCAL_IPS, WORLD);
  for (const name of cluster?.namespaces ?? NAMESPACES) stage.addNamespace(name);
  const there = cluster
    ? [...cluster.services, ...cluster.endpointSlices, ...(cluster.pods ?? [])]
    : [...KUBERNETES, ...objects];
  for (const object of there) stage.apply(object);
  return stage;
}

function ednsOf({ edns }: RecordedQuery): Edns | null {
  if (edns === undefined) return null;
  const { size: sizeInBytes = 1232, version = 0, do: isDnssecOk = false, options = {} } = edns;
  return {
    sizeInBytes,
    version,
    isDnssecOk,
    options: Object.entries(options).map(([code, data]) => ({ code: Number(code), data })),
  };
}

function messageOf(query: RecordedQuery): DnsMessage | null {
  if (query.raw !== undefined) return readPacket(query.raw);
  const { name = '.', type = 'A', opcode = 0, response: isResponse = false } = query;
  const {
    rd: isRecursionDesired = true,
    cd: isCheckingDisabled = false,
    ad: isAuthenticData = false,
  } = query;
  const names = query.noQuestion ? [] : query.twice === undefined ? [name] : [name, query.twice];
  return {
    ...BLANK_QUERY,
    opcode,
    isResponse,
    isRecursionDesired,
    isCheckingDisabled,
    isAuthenticData,
    questions: names.map((each) => ({ name: each, type, class: query.class ?? 'IN' })),
    edns: ednsOf(query),
  };
}

/** Sorted as the recordings are: CNAME first, then by type, name and data. */
function sorted(records: readonly RecordedRecord[]): readonly RecordedRecord[] {
  const rank = ({ type, name, data }: RecordedRecord) => `${type === 'CNAME' ? '' : type} ${name} ${data}`;
  return [...records].sort((a, b) => (rank(a) < rank(b) ? -1 : 1));
}

const recorded = (records: readonly DnsRecord[]) =>
  sorted(
    records.map(({ name, type, ttlInSeconds: ttl, data }) => ({
      name,
      type,
      ttl,
      data: data.replace(/^(ns\.dns\.\S+ \S+) [1-9]\d*/, '$1 SERIAL'),
    })),
  );

/** `11 A`, `0`: how records are told where only their number counts. */
function counted(records: readonly DnsRecord[]): string {
  const types = [...new Set(records.map(({ type }) => type))].sort();
  return types.length === 0
    ? '0'
    : types.map((type) => `${records.filter((each) => each.type === type).length} ${type}`).join(', ');
}

/** The reply in the form of the recording, with the fields that the recorded one has. */
function asRecordedQuery(reply: DnsMessage | null, wanted: RecordedQuery): RecordedQuery {
  if (reply === null) return { none: 'silence' };
  const section = (records: readonly DnsRecord[], like: unknown) =>
    typeof like === 'string' ? counted(records) : recorded(records);
  const { edns } = reply;
  const options = (edns?.options ?? []).map(
    ({ code, data }) =>
      code.toString(16).padStart(4, '0') + (data.length / 2).toString(16).padStart(4, '0') + data,
  );
  return {
    rcode: reply.rcode,
    flags: {
      aa: reply.isAuthoritative,
      tc: reply.isTruncated,
      rd: reply.isRecursionDesired,
      ra: reply.isRecursionAvailable,
      ad: reply.isAuthenticData,
      cd: reply.isCheckingDisabled,
    },
    answer: section(reply.answers, wanted.answer),
    authority: section(reply.authorities, wanted.authority),
    additional: section(reply.additionals, wanted.additional),
    ...(reply.questions.length === 0 ? { question: [] } : {}),
    ...(reply.opcode === 0 ? {} : { answeredOpcode: reply.opcode }),
    ...(wanted.bytes === undefined ? {} : { bytes: messageSize(reply) }),
    ...(edns === null
      ? {}
      : {
          answeredEdns: {
            size: edns.sizeInBytes,
            version: edns.version,
            do: edns.isDnssecOk,
            ...(options.length > 0 ? { options: options.join('') } : {}),
          },
        }),
  };
}

function wantedOf(query: RecordedQuery): RecordedQuery {
  const { none, rcode, flags, answer, authority, additional, question, answeredEdns, answeredOpcode, bytes } =
    query;
  if (none !== undefined) return { none };
  const order = (section: RecordedQuery['answer']) =>
    typeof section === 'object' ? sorted(section) : section;
  return JSON.parse(
    JSON.stringify({
      rcode,
      flags,
      answer: order(answer),
      authority: order(authority),
      additional: order(additional),
      question,
      answeredEdns,
      answeredOpcode,
      bytes,
    }),
  ) as RecordedQuery;
}

function requestOf(query: RecordedQuery, message: DnsMessage, nowUs: number): DnsRequest {
  return {
    message,
    transport: query.proto ?? 'udp',
    client: { ip: '10.244.255.2', port: 40_000 },
    port: 53,
    receivedAtUs: nowUs,
  };
}

/** Plays cases and keeps what differed. */
class Tally {
  total = 0;
  readonly misses: Miss[] = [];

  add(id: string, wanted: unknown, got: unknown): void {
    this.total += 1;
    if (!jsonEqual(wanted, got)) this.misses.push({ id, wanted, got });
  }

  /** Plays a case that adds itself; when it throws it has missed. */
  guard(id: string, wanted: unknown, play: () => void): void {
    const before = this.total;
    try {
      play();
    } catch (error) {
      this.total = before;
      this.add(id, wanted, { thrown: String(error instanceof Error ? error.stack : error).slice(0, 400) });
    }
  }
}

const HALF_SECOND_IN_US = 500_000;

/**
 * Asks, and compares. `atSeconds` was rounded when it was written down, so that a kept answer may be half a second older or younger: of the three replies the one that
 * fits counts.
 */
function playQuery(stage: Harness, query: RecordedQuery, id: string, tally: Tally, isTimed: boolean): void {
  const wanted = wantedOf(query);
  const message = messageOf(query);
  if (message === null) return tally.add(id, wanted, { none: 'silence' });
  const { server, nowUs } = stage;
  const ask = (at: number) => {
    stage.server = server;
    stage.nowUs = at;
    return asRecordedQuery(stage.ask(requestOf(query, message, at)), query);
  };
  const others = isTimed && nowUs > 0 ? [nowUs - HALF_SECOND_IN_US, nowUs + HALF_SECOND_IN_US] : [];
  const early = others.map(ask);
  const got = ask(nowUs);
  tally.add(id, wanted, early.find((each) => jsonEqual(wanted, each)) ?? got);
}

/** Seconds that `about` tells since a start without a kube-apiserver; undefined for a process that has one. */
function secondsWithout(about: string): number | undefined {
  const [, seconds] = /^([\d.]+) s after (?:a start without|it)\b/.exec(about) ?? [];
  return seconds === undefined ? undefined : Number(seconds);
}

function playPages(stage: Harness, { pages = {}, about }: RecordedPhase, id: string, tally: Tally): void {
  for (const [address, { status, body }] of Object.entries(pages)) {
    const [, port, path = ''] = /^:(\d+)(.*)$/.exec(address) ?? [];
    const page = pageAt(stage.server, about.includes('SIGTERM'), Number(port), path);
    tally.add(`${id}/${address}`, { status, body }, { status: page?.status, body: page?.body });
  }
}

const serviceObject = (name: string, ip: string) =>
  ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: 'default' },
    spec: { clusterIP: ip, ports: [{ name: 'http', port: 80, protocol: 'TCP' }] },
  }) as KubeObject;

/** Addresses that a Service of namespace default had, in the order in which they are first seen in any answer. */
function addressesSeen({ phases = [] }: Recording, service: string): readonly string[] {
  const name = `${service}.default.svc.cluster.local.`;
  const sections = phases.flatMap(({ queries = [] }) =>
    queries.flatMap(({ answer, additional }) => [answer ?? [], additional ?? []]),
  );
  const records = sections.flatMap((section) => (typeof section === 'string' ? [] : section));
  const found = records
    .filter((record) => record.type === 'A' && record.name.toLowerCase() === name)
    .map(({ data }) => data);
  return [...new Set(found)];
}

/**
 * Some recordings tell in words which Services came and went ("web is deleted, late exists", "web is back with another address"), and not what they looked like.
 * Their addresses are taken from the answers.
 */
function applyRecordedChange(
  recording: Recording,
  stage: Harness,
  { about, queries = [] }: RecordedPhase,
  index: number,
): void {
  const told = [...about.matchAll(/([a-z][a-z0-9-]*) (is deleted|exists|is back)/g)];
  for (const [, service = '', what] of told) {
    const addresses = addressesSeen(recording, service);
    if (what === 'is deleted') stage.remove(`service default/${service}`);
    else stage.apply(serviceObject(service, (what === 'exists' ? addresses[0] : addresses.at(-1)) ?? ''));
  }
  if (index > 0) return;
  // What answers at the very first is there from the start.
  for (const { name = '', type, rcode } of queries) {
    const service = /^([^.]+)\.default\.svc\.cluster\.local\.$/.exec(name)?.[1];
    if (type === 'A' && rcode === 'NOERROR' && service !== undefined)
      stage.apply(serviceObject(service, addressesSeen(recording, service)[0] ?? ''));
  }
}

/** Brings the cluster to where it was in this phase. */
function changeCluster(recording: Recording, stage: Harness, phase: RecordedPhase, index: number): void {
  const { deleted = [], applied = [], atSeconds } = phase;
  for (const what of deleted) stage.remove(what);
  for (const object of applied) stage.apply(object);
  stage.nowUs = (atSeconds ?? 0) * 1_000_000;
  const isTold = atSeconds !== undefined && recording.cluster === undefined;
  if (isTold && deleted.length + applied.length === 0) applyRecordedChange(recording, stage, phase, index);
}

/** The CoreDNS of this phase: a new one that has read nothing yet, where there was no kube-apiserver. */
function stageFor(
  recording: Recording,
  stage: Harness,
  { about }: RecordedPhase,
): readonly [Harness, boolean] {
  const seconds = secondsWithout(about);
  if (seconds === undefined) return [stage, true];
  const fresh = new Harness(recording.corefile ?? '', LOCAL_IPS, WORLD);
  fresh.server = { ...fresh.server, hasSynced: false };
  return [fresh, seconds * 1_000_000 >= startupTimeoutOf(fresh.server.config)];
}

const errorLines = (lines: readonly string[]) =>
  lines.filter((line) => line.startsWith('[ERROR] plugin/errors'));

function playPhase(
  recording: Recording,
  stage: Harness,
  phase: RecordedPhase,
  index: number,
  tally: Tally,
): void {
  changeCluster(recording, stage, phase, index);
  const [on, isListening] = stageFor(recording, stage, phase);
  playPages(on, phase, String(index), tally);
  const before = on.logs.length;
  (phase.queries ?? []).forEach((query, i) => {
    const id = `${index}/${i}`;
    if (recording.unstable?.includes(id)) return;
    if (isListening)
      tally.guard(id, query, () => playQuery(on, query, id, tally, phase.atSeconds !== undefined));
    else tally.add(id, wantedOf(query), { none: 'silence' });
  });
  if (phase.log && phase.queries)
    tally.add(`${index}/log`, errorLines(phase.log), errorLines(on.logs.slice(before)));
}

const RESOLVERS: Readonly<Record<string, Resolver>> = { 'musl (IPv4)': 'musl' };

/** A and AAAA that go out together are written down with A first; whoever asks AAAA first and A right behind it looks the same. */
function inOrder<
  T extends { readonly type: string; readonly name: string; readonly proto?: string | undefined },
>(queries: readonly T[]): readonly T[] {
  const order = [...queries];
  for (let i = 0; i + 1 < order.length; i += 1) {
    const [a, b] = [order[i] as T, order[i + 1] as T];
    if (a.type === 'AAAA' && b.type === 'A' && a.name === b.name && a.proto === b.proto)
      [order[i], order[i + 1]] = [b, a];
  }
  return order;
}

const HOSTS = '127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n';

/** What was printed, as the recording has it: addresses in order, long lists counted. */
function printedLike(lines: readonly string[], { program, printed }: RecordedLookup): readonly string[] {
  const plain = lines.map((line) =>
    (program === 'getent ahosts' ? (line.split(' ', 1)[0] as string) : line)
      .replaceAll(/\s+/g, ' ')
      .replace(/ on [\d.:]+:/, ' on SERVER:'),
  );
  const all = [...new Set(plain)].sort();
  return /^\d+ addresses$/.test(printed[0] ?? '') ? [`${all.length} addresses`] : all;
}

function playLookup(
  stage: Harness,
  lookup: RecordedLookup,
  resolvConf: string,
  id: string,
  tally: Tally,
): void {
  const { name, program } = lookup;
  const asked: RecordedLookup['queries'][number][] = [];
  const reply = (question: ResolverQuestion) => {
    const answer = stage.ask({
      message: queryOf(question, 1),
      transport: question.transport,
      client: { ip: '10.244.255.2', port: 40_000 },
      port: 53,
      receivedAtUs: stage.nowUs,
    });
    if (answer === null) return 'timeout' as const;
    asked.push({
      type: question.type,
      name: question.name,
      ...(question.transport === 'tcp' ? { proto: 'tcp' as const } : {}),
      ...(question.ednsSizeInBytes === null ? {} : { edns: true as const }),
      ...(question.isAuthenticDataAsked ? { ad: true as const } : {}),
      rcode: answer.rcode,
      answers: answer.answers.length,
      ...(answer.isTruncated ? { tc: true as const } : {}),
    });
    return answer;
  };
  let step = startLookup({
    resolver: RESOLVERS[program] ?? (program as Resolver),
    name,
    resolvConf,
    hosts: HOSTS,
    isIpv4Only: program.endsWith('(IPv4)'),
  });
  while (step.kind === 'ask') step = continueLookup(step.state, step.questions.map(reply));
  const { out, exitCode } = step.printed;
  tally.add(
    id,
    { exit: lookup.exit, printed: [...lookup.printed].sort(), queries: lookup.queries },
    { exit: exitCode, printed: printedLike(out, lookup), queries: inOrder(asked) },
  );
}

/** Lines of the log plugin without what differs from run to run. */
const logLike = (line: string) =>
  line.replace(/:\d+ - \d+ /, ':PORT - ID ').replace(/ [\d.e-]+s$/, ' SECONDS');

function playFiles({ pods = {} }: Recording, tally: Tally): void {
  const node = {
    clusterDns: ['10.96.0.10'],
    clusterDomain: 'cluster.local',
    resolvConf: 'nameserver 192.0.2.1\n',
    hosts: "(the rest is the node's own /etc/hosts)\n",
    hostname: 'node-0',
  };
  // Options come out of a map in Go: any order is right.
  const anyOrder = (text: string) =>
    text.replace(/^options (.*)$/m, (_, all: string) => `options ${all.split(' ').sort().join(' ')}`);
  for (const [key, files] of Object.entries(pods)) {
    const [namespace = '', name = ''] = key.split('/');
    const pod = { metadata: { namespace, name }, spec: files.spec };
    const hosts = String(files['/etc/hosts']);
    const ip = /^(10\.244\.\S+)\t/m.exec(hosts)?.[1];
    const got = podHostname(pod, node);
    tally.add(`${key} /etc/hosts`, hosts, podHosts(pod, ip === undefined ? [] : [ip], node));
    tally.add(
      `${key} /etc/resolv.conf`,
      anyOrder(String(files['/etc/resolv.conf'])),
      anyOrder(podResolvConf(pod, node).text),
    );
    tally.add(`${key} hostname`, files['hostname'], 'error' in got ? got : `${got.hostname}\n`);
  }
}

function playAll(recording: Recording, stage: Harness, tally: Tally): void {
  const { queries = [], phases = [], lookups = [], unstable = [], resolvConf = '' } = recording;
  queries.forEach((query, i) => {
    const id = String(i);
    if (!unstable.includes(id)) tally.guard(id, query, () => playQuery(stage, query, id, tally, false));
  });
  phases.forEach((phase, i) => playPhase(recording, stage, phase, i, tally));
  lookups.forEach((lookup, i) => {
    const before = stage.logs.length;
    const id = `${i} ${lookup.program} ${lookup.name}`;
    tally.guard(id, lookup, () => playLookup(stage, lookup, resolvConf, id, tally));
    if (i === 0 && recording.logSample)
      tally.add('log', recording.logSample, stage.logs.slice(before).map(logLike));
  });
}

export function playCoredns(text: string): Score {
  const recording = JSON.parse(text) as Recording;
  const tally = new Tally();
  if (recording.pods) playFiles(recording, tally);
  if (recording.corefile === undefined) return tally;
  try {
    playAll(recording, stageOf(recording), tally);
  } catch (error) {
    // A Corefile that is not understood, say: all that was not reached has missed.
    const { queries = [], phases = [], lookups = [] } = recording;
    const cases = [...queries, ...phases.flatMap((phase) => phase.queries ?? []), ...lookups];
    for (const wanted of cases.slice(tally.total)) tally.add('not reached', wanted, String(error));
  }
  return tally;
}
