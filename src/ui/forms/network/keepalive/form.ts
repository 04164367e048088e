/** The clients' recent connections to a Service's Pods: one pipe for each, and a pile of requests at each Pod. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  lerpPoint,
  type Point,
  point,
  type Rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { LINE_HEIGHT_IN_EM } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { addressOf, type Connection } from '../../../trace/traffic/connection.ts';
import { clientsAt } from '../../../trace/traffic/responses.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { bold, centred, code, inkOf, QUIET, type Scale, tint, TONES, word } from '../../../shapes/basics.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { defineForm } from '../../declare.ts';
import { lane } from '../../parts/layout.ts';
import { envelope, HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { clientsPanel, kernelPanel } from '../../parts/panels.ts';
import { type FormPod, formPodOf, podBlock, podKeyOf } from '../../parts/pods.ts';
import { servicePaper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { recentRequestsOf, resultOf, SAMPLE_SIZE } from '../../parts/requests.ts';
import { addressOfPod, forwardedBy, neighboursOf, PODS_MAX, selects } from '../service.ts';
import { drawCross, drawInlet, pile, repeated, resultsBox, sendStream } from '../../parts/traffic.ts';

const ENTRIES_MAX = 3;

interface Backend extends FormPod {
  readonly isInRules: boolean;
  readonly isGone: boolean;
  readonly count: number;
}

interface Pipe {
  /** The client's port identifies the connection. */
  readonly port: string;
  readonly pod: Backend;
}

const portOf = ({ first }: Connection): string => /:(\d+) → /.exec(first.label)?.[1] ?? '';

/** The connections that reached a Pod. Of kept ones, only the latest are still in use. */
function connectionsOf({ trace, us }: Reading, requests: readonly Connection[]) {
  const all = [...groupBy(requests, portOf)].flatMap(([port, own]) => {
    const server = own.find((one) => one.server !== '')?.server;
    return server === undefined ? [] : { port, server };
  });
  return all.slice(-(clientsAt(trace, us)?.keptConnections ?? 0));
}

function backendsOf(
  reading: Reading,
  service: Service,
  connected: readonly string[],
  { requests, rules }: { readonly requests: readonly Connection[]; readonly rules: readonly string[] },
): readonly Backend[] {
  const { trace, us } = reading;
  const active = neighboursOf(reading, service).filter((pod) => selects(service, pod));
  const gone = connected
    .filter((key) => !active.map(podKeyOf).includes(key))
    .flatMap((key) => (lastVersionOf(trace, key, us) as Pod | undefined) ?? [])
    .filter((pod) => selects(service, pod))
    .slice(0, 1);
  const isConnected = (pod: Pod) => connected.includes(podKeyOf(pod));
  const kept = active.toSorted((a, b) => Number(isConnected(b)) - Number(isConnected(a))).slice(0, PODS_MAX);
  return [...gone, ...active.filter((pod) => kept.includes(pod))].map((pod) => ({
    ...formPodOf(pod, reading),
    ...(gone.includes(pod) && { state: 'off' }),
    isGone: gone.includes(pod),
    isInRules: rules.map(addressOf).includes(addressOfPod(pod)),
    count: requests.filter(({ server, outcome }) => server === podKeyOf(pod) && outcome === 'answered')
      .length,
  }));
}

function noteOf({ isGone, state }: Backend, isNarrow: boolean, t: Translate): string {
  if (isGone) return t('stage.gone');
  return state === 'ready' || isNarrow ? '' : t('form.probes.notReady');
}

function backendBox(pod: Backend, hasCount: boolean, { scale, isNarrow }: Sketch, t: Translate): Box {
  const count = hasCount && !pod.isGone ? t('form.routing.requests', { n: pod.count }) : '';
  const columns = isNarrow ? 8 : 10;
  return (isNarrow ? centred : row)(
    { gap: scale.gap },
    column(
      { align: isNarrow ? 'centre' : pod.count > 0 ? 'start' : 'end', justify: 'centre' },
      {
        ...bold(
          isNarrow && count ? String(pod.count) : count,
          scale.label,
          pod.count > 0 ? inkOf(pod.colour) : QUIET,
        ),
        cue: 0.8,
      },
      pile(
        repeated(pod.colour, count ? pod.count : 0),
        columns,
        Math.ceil((isNarrow ? SAMPLE_SIZE : pod.count) / columns),
        scale.label * (isNarrow ? 0.55 : 0.8),
      ),
    ),
    podBlock(
      pod,
      scale,
      noteOf(pod, isNarrow, t),
      isNarrow ? { padding: 3 } : { width: scale.subject * 5.5, height: scale.subject * 3.5 },
    ),
  );
}

const conntrackBox = (pipes: readonly Pipe[], scale: Scale, t: Translate): Box =>
  column(
    { id: 'conntrack', padding: scale.gap, paint: HIGHLIGHT, cue: 0.5 },
    bold('conntrack', scale.subject),
    ...pipes
      .toSorted((a, b) => a.port.localeCompare(b.port))
      .slice(0, ENTRIES_MAX)
      .map(({ port, pod }) =>
        row(
          { gap: scale.gap },
          word(t('form.keepalive.port'), scale.label, 'var(--t2)'),
          code(`${port} → ${pod.name}`, scale.label),
        ),
      ),
    pipes.length > ENTRIES_MAX && bold(`+${pipes.length - ENTRIES_MAX}`, scale.label, 'var(--t2)'),
  );

/** Requests travel to the left, or up on a phone. `offset` is across that direction. */
function between(
  { isNarrow }: Sketch,
  from: Rect,
  to: Rect,
  offset: number,
  endOffset = offset,
): [Point, Point] {
  const [start, end] = [centreOf(from), centreOf(to)];
  return isNarrow
    ? [point(start.x + offset, from.y), point(end.x + endOffset, bottomOf(to))]
    : [point(from.x, start.y + offset), point(rightOf(to), end.y + endOffset)];
}

/** It meets both boxes at a right angle. */
function squared({ isNarrow, scale }: Sketch, [start, end]: readonly [Point, Point]): readonly Point[] {
  const [x, y] = isNarrow ? [0, scale.subject] : [scale.subject, 0];
  return [start, point(start.x - x, start.y - y), point(end.x + x, end.y + y), end];
}

function drawPipes(sketch: Sketch, pipes: readonly Pipe[], hub: string, open: number, t: Translate): void {
  const { scale, isNarrow } = sketch;
  const [users, kernel] = [sketch.rectOf('users'), sketch.rectOf(hub)];
  const pitch = Math.min(scale.subject * 2.2, (scale.subject * 7) / pipes.length);
  const width = Math.max(1.5, pitch * 0.6 - 1);
  for (const [i, { port, pod }] of pipes.entries()) {
    const own = pipes.filter((one) => one.pod === pod);
    const place = own.findIndex((one) => one.port === port) - (own.length - 1) / 2;
    const offset = (i - (pipes.length - 1) / 2) * pitch;
    const legs = [
      between(sketch, users, kernel, offset),
      between(
        sketch,
        kernel,
        sketch.rectOf(podId(pod.key)),
        offset,
        (place * scale.subject * 2.4) / own.length,
      ),
    ] as const;
    const colour = pod.isGone ? TONES.bad : pod.colour;
    const start = 0.3 + (0.3 * i) / pipes.length;
    for (const [n, points] of legs.entries())
      sketch.wire(`pipe:${port}:${n}`, squared(sketch, points), {
        colour: tint(colour, pipes.length > ENTRIES_MAX ? 0.8 : 0.35),
        width,
        span: [start + 0.1 * n, start + 0.1 * (n + 1)],
      });
    if (pod.isGone) drawCross(sketch, `broken:${port}`, lerpPoint(...legs[1], 0.6));
    else if (pipes.length <= ENTRIES_MAX) {
      sendStream(sketch, `packet:${port}`, legs.flat(), colour, 4);
      for (const [n, leg] of (isNarrow ? [] : legs).entries())
        for (const share of n === 0 ? [0.2, 0.5, 0.8] : [0.5])
          sketch.label(
            `request:${port}:${n}:${share}`,
            { ...envelope(`in:${port}:${n}:${share}`, colour, scale.label), cue: 0.6 },
            lerpPoint(...leg, share),
          );
    }
  }
  const [start, end] = between(
    sketch,
    users,
    sketch.rectOf('kernel'),
    (-pitch * Math.max(1, pipes.length)) / 2 - 4,
  );
  const count = bold(t('form.keepalive.connections', { n: open }), isNarrow ? scale.label : scale.subject);
  sketch.label('connections', count, lerpPoint(start, end, 0.5), isNarrow ? ANCHORS.right : ANCHORS.bottom);
}

export const keepaliveForm = defineForm(declaration, (reading) => {
  const { key, cluster, t } = reading;
  const service = cluster.index.get<Service>(key);
  const all = recentRequestsOf(reading);
  const [requests, latest] = [reading.has('hide:pods') ? [] : all, all.at(-1)];
  if (service === undefined || latest === undefined) return undefined;
  const rules = forwardedBy(reading, '') ?? [];
  const kept = connectionsOf(reading, all);
  const connections = requests.length > 0 ? kept : [];
  const backends = backendsOf(reading, service, [...new Set(connections.map(({ server }) => server))], {
    requests,
    rules,
  });
  const pipes = backends.flatMap((pod) =>
    connections.flatMap(({ port, server }) => (server === pod.key ? { port, pod } : [])),
  );
  const colour = backends[0]?.colour ?? cluster.colourOf(service);
  const results = all.map((one) => resultOf(one, t));
  const open = kept.length - pipes.filter(({ pod }) => pod.isGone).length;

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const address = servicePaper(
      key,
      colour,
      scale,
      word(t('form.endpoints.count', { n: rules.length }), scale.label, 'var(--t2)'),
    );
    const conntrack = reading.has('with:conntrack') && conntrackBox(pipes, scale, t);
    const isThrough = conntrack !== false && !isNarrow;
    // The earlier requests succeeded, which would contradict the reset.
    const outcome = pipes.at(-1)?.pod.isGone
      ? centred({ width: scale.label * 12 }, statusBox({ text: t('form.request.reset'), tone: 'bad' }, scale))
      : resultsBox(results, sketch, t);
    sketch.fill(
      (isNarrow ? column : row)(
        { align: 'centre' },
        (isNarrow ? row : column)(
          { id: 'backends', gap: isNarrow ? 4 : scale.subject * 0.7, align: 'end' },
          ...backends.map((pod) => backendBox(pod, requests.length > 0, sketch, t)),
        ),
        lane(scale.subject * 4.6, 50),
        kernelPanel(
          latest.node,
          { height: scale.subject * (isNarrow ? 8 : 15), width: scale.subject * 11.4 },
          scale,
          t,
          centred({ grow: 1 }, address),
          conntrack,
          // As high as the title and the Service, so that conntrack is level with the pipes.
          isThrough &&
            row({ grow: 1, height: address.height + scale.subject * LINE_HEIGHT_IN_EM + scale.gap }),
        ),
        lane(scale.subject * 8.2, 50),
        clientsPanel(sketch, t, outcome),
      ),
    );
    for (const { key: own } of backends.filter(
      (pod) => pod.isInRules && pipes.every((pipe) => pipe.pod !== pod),
    ))
      sketch.wire(`endpoint:${own}`, between(sketch, sketch.rectOf('kernel'), sketch.rectOf(podId(own)), 0), {
        colour: QUIET,
        isDotted: true,
      });
    if (pipes.length === 0) drawInlet(sketch, sketch.rectOf('kernel'), latest);
    drawPipes(sketch, pipes, isThrough ? 'conntrack' : 'kernel', open, t);
  };
});
