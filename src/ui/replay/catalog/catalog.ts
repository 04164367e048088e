/** What kube-apiserver knows about itself: discovery, OpenAPI schemas, its version and other paths. One click. */
import { fact } from '../../../protocol/cited-text.ts';
import { type Calls, citeRequests, citeResponses } from '../command/call-evidence.ts';
import { resultOf } from '../../../protocol/program-call.ts';
import type { Translate } from '../../kit/i18n.ts';
import { TONES } from '../../shapes/basics.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { Exchange } from '../command/command.ts';
import { drawAnswer } from '../parts/answer.ts';
import { firstOf } from '../parts/first-of.ts';
import { linesOf, type OutputLine } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { terminalOf } from '../parts/processing.ts';
import { answeredAtUs, citedClientOf, type Picture } from '../parts/shot.ts';
import { caption } from '../parts/texts.ts';
import { absencePill } from '../parts/trails.ts';
import { discoveryListing, preliminaryListing, unknownKindListing } from './discovery.ts';
import { API_COLOUR, type Entry, entryContents, type Listing, unknownBox } from './entries.ts';
import { schemaListing } from './schema.ts';

const PATHS = [
  ['/apis', /^\/apis?(?:\/|$)/, 'discovery'],
  ['/openapi/v3', /^\/openapi/, 'openapi'],
  ['/version', /^\/version/, 'version'],
  ['/readyz', /^\/(?:health|live|ready)z/, 'health'],
  ['/metrics', /^\/metrics/, 'metrics'],
] as const;

const pathOf = ({ request }: Call): string => request.label.split('?')[0] ?? '';
const topicOf = (call: Call) => PATHS.find(([, pattern]) => pattern.test(pathOf(call)))?.[2];

/** The path that was asked for, among the others that are no resource. */
function pathListing(call: Call, exchange: Exchange, lines: readonly OutputLine[], t: Translate): Listing {
  const [path, topic, isMissing] = [pathOf(call), topicOf(call), call.code === 404];
  const version = resultOf(exchange.run, 'version')?.server;
  const server =
    version === undefined ? undefined : lines.find(({ text }) => text === `Server Version: ${version}`);
  const detail = topic ? t(`replay.catalog.path.${topic}`) : '';
  const asked: Entry = isMissing
    ? { name: path, detail: t('replay.catalog.notServed'), role: 'missing', key: '' }
    : {
        name: path,
        detail: version ?? detail,
        role: 'asked',
        key: server ? 'server' : '',
      };
  const others = PATHS.filter(([, , one]) => isMissing || one !== topic).map(
    ([name, , one]): Entry => ({ name, detail: t(`replay.catalog.path.${one}`), role: 'other' }),
  );
  const name = firstOf<'noPath' | 'version' | 'health' | 'path'>(
    [
      [isMissing, 'noPath'],
      [version !== undefined, 'version'],
      [topic === 'health', 'health'],
    ],
    'path',
  );
  return {
    title: t('replay.catalog.paths'),
    entries: others.toSpliced(2, 0, asked),
    lines: lines.map((line) =>
      line === server
        ? { ...line, key: 'server' }
        : {
            ...line,
            isWrapped: lines.length < 3,
            ...(server && / Version: /.test(line.text) && { note: t('replay.catalog.builtIn') }),
          },
    ),
    ...caption(`catalog.${name}`, `catalog.${name}`, { path: fact(path, citeRequests([call])) }),
  };
}

/** Discovery takes several requests. */
function drawnCallsOf(calls: readonly Call[], last: Call, isDiscovery: boolean): Calls {
  const [first = last, ...rest] = calls.filter((call) => isDiscovery && topicOf(call) === 'discovery');
  return [first, ...rest];
}

export const catalogPicture: Picture = (exchange, command, t) => {
  const { calls, program, run } = exchange;
  const [last, atUs] = [calls.at(-1), answeredAtUs(exchange, command)];
  if (last === undefined) return [];
  const [cluster, lines, client] = [
    clusterAt(command.trace, atUs),
    linesOf(exchange.output),
    citedClientOf(exchange, command),
  ];
  const topic = topicOf(last);
  // Other programs ask for these paths only to prepare their own work.
  const isAsked = /^kubectl (?:get|version)$/.test(program) && ('raw' in run.flags || topic === 'version');
  const why = resultOf(run, 'not-simulated') ? 'read.limit' : 'catalog.preliminary';
  const listing: Listing = unknownKindListing(exchange, command, lines, cluster, t) ??
    (isAsked ? pathListing(last, exchange, lines, t) : undefined) ??
    (topic === 'openapi'
      ? schemaListing(exchange, command, lines, t)
      : discoveryListing(run, lines, cluster, t)) ?? {
      ...(topic === 'discovery'
        ? preliminaryListing(lines, cluster, t)
        : pathListing(last, exchange, lines, t)),
      ...caption('catalog.preliminary', why, { client }),
    };
  const isDiscovery = topic === 'discovery' && !isAsked;
  const success = isDiscovery ? t('replay.catalog.types') : '200 OK';
  const drawn = drawnCallsOf(calls, last, isDiscovery);
  const responses = citeResponses(drawn);
  const { unknown = [] } = listing;
  const missing = isDiscovery ? unknown.length : 0;
  return [
    {
      atUs,
      chapter: 'answer',
      what: listing.what,
      why: listing.why,
      draw: (sketch) =>
        drawAnswer(sketch, {
          cluster,
          terminal: terminalOf(exchange, command, listing.lines, t),
          ...(missing > 0 && { unsent: t('replay.catalog.unsent', { n: missing }) }),
          request: isDiscovery ? t('replay.catalog.request') : 'get',
          evidence: citeRequests(drawn),
          response: {
            evidence: responses,
            verb: last.code === 200 ? success : String(last.code),
            colour: last.code >= 400 ? TONES.bad : API_COLOUR,
          },
          lookup: (room) => unknownBox(unknown, room, room.isNarrow ? 1 : 3, t),
          gates: 2,
          title: listing.title,
          // A health check does test the connection to etcd.
          etcdNote:
            topic !== 'health' && absencePill(t('replay.catalog.notAsked'), { ...sketch.scale, label: 13 }),
          contents: (room) => entryContents(listing, room, responses),
        }),
    },
  ];
};
