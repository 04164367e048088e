/** The clients' recent connections to a Service's Pods: one pipe for each, and a pile of requests at each Pod. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { type Cited, counted, observed, stored } from '../../../../protocol/evidence.ts';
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
import { elide, LINE_HEIGHT_IN_EM } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { addressOf, type Connection } from '../../../trace/traffic/connection.ts';
import { clientsAt } from '../../../trace/traffic/responses.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { bold, centred, code, inkOf, QUIET, type Scale, tint, TONES, word } from '../../../shapes/basics.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { defineForm } from '../../declare.ts';
import { crossFlow, flow, lane } from '../../parts/layout.ts';
import { envelope, HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { clientsPanel, kernelPanel } from '../../parts/panels.ts';
import { emptyBlock, type FormPod, formPodOf, morePods, podBlock, podKeyOf } from '../../parts/pods.ts';
import { servicePaper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { countedRequests, SAMPLE_SIZE } from '../../parts/requests.ts';
import {
  addressOfPod,
  fitPods,
  forwardedBy,
  requestsOf,
  rulesEvidenceOf,
  selectedBy,
  selects,
} from '../service.ts';
import {
  drawCross,
  drawInlet,
  drawSource,
  kernelRule,
  pile,
  repeated,
  resultsBox,
  sendStream,
} from '../../parts/traffic.ts';

const ENTRIES_MAX = 3;

interface Backend extends FormPod {
  readonly isInRules: boolean;
  readonly isGone: boolean;
  readonly requests: readonly Connection[];
}

interface Pipe extends Cited {
  /** The client's port identifies the connection. */
  readonly port: string;
  readonly pod: Backend;
  /** The ID of its Pod's block, or of the folded Pods. */
  readonly end: string;
}

const portOf = ({ first }: Connection): string => /:(\d+) → /.exec(first.label)?.[1] ?? '';

/** The connections that reached a Pod. Of kept ones, only the latest are still in use. */
function connectionsOf({ trace, us }: Reading, requests: readonly Connection[]) {
  const all = [...groupBy(requests, portOf)].flatMap(([port, own]) => {
    const reached = own.find((one) => one.server !== '');
    if (reached === undefined) return [];
    return {
      port,
      server: reached.server,
      evidence: observed(reached.first, ...own.flatMap(({ first, onward }) => [first, ...onward])),
    };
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
  const active = selectedBy(reading, service);
  const gone = connected
    .filter((key) => !active.map(podKeyOf).includes(key))
    .flatMap((key) => (lastVersionOf(trace, key, us) as Pod | undefined) ?? [])
    .filter((pod) => selects(service, pod));
  return [...gone, ...active].map((pod) => ({
    ...formPodOf(pod, reading),
    isSubject: connected.includes(podKeyOf(pod)),
    ...(gone.includes(pod) && { state: 'off', evidence: evidenceAt(trace, podKeyOf(pod), us) }),
    isGone: gone.includes(pod),
    isInRules: rules.map(addressOf).includes(addressOfPod(pod)),
    requests: requests.filter(({ server, outcome }) => server === podKeyOf(pod) && outcome === 'answered'),
  }));
}

function noteOf({ isGone, state }: Backend, isNarrow: boolean, t: Translate): string {
  if (isGone) return t('stage.gone');
  return state === 'ready' || isNarrow ? '' : t('form.probes.notReady');
}

function backendBox(pod: Backend, hasCount: boolean, { scale, isNarrow }: Sketch, t: Translate): Box {
  const n = pod.requests.length;
  const count = hasCount && !pod.isGone ? t('form.routing.requests', { n }) : '';
  const columns = isNarrow ? 8 : 10;
  return (isNarrow ? centred : row)(
    { gap: scale.gap },
    column(
      { align: isNarrow ? 'centre' : n > 0 ? 'start' : 'end', justify: 'centre' },
      {
        ...bold(isNarrow && count ? String(n) : count, scale.label, n > 0 ? inkOf(pod.colour) : QUIET),
        cue: 0.8,
        evidence: count ? countedRequests(pod.requests) : undefined,
      },
      pile(
        repeated(pod.colour, count ? n : 0),
        columns,
        Math.ceil((isNarrow ? SAMPLE_SIZE : n) / columns),
        scale.label * (isNarrow ? 0.55 : 0.8),
      ),
    ),
    podBlock(
      { ...pod, app: isNarrow ? '' : pod.app, isSubject: false },
      scale,
      noteOf(pod, isNarrow, t),
      isNarrow ? { padding: 3 } : { width: scale.subject * 5.5, height: scale.subject * 3.5 },
    ),
  );
}

const byPort = (pipes: readonly Pipe[]): readonly Pipe[] =>
  pipes.toSorted((a, b) => a.port.localeCompare(b.port));

const conntrackBox = (pipes: readonly Pipe[], scale: Scale, t: Translate): Box =>
  column(
    { id: 'conntrack', justify: 'centre', padding: scale.gap, paint: HIGHLIGHT, cue: 0.5 },
    bold('conntrack', scale.subject),
    ...byPort(pipes)
      .slice(0, ENTRIES_MAX)
      .map(({ port, pod, evidence }) =>
        row(
          { id: `conntrack:${port}`, gap: scale.gap, evidence },
          word(t('form.keepalive.port'), scale.label, 'var(--t2)'),
          code(`${port} → ${elide(pod.name, scale.lettersMax / 2)}`, scale.label),
        ),
      ),
    pipes.length > ENTRIES_MAX && {
      ...bold(`+${pipes.length - ENTRIES_MAX}`, scale.label, 'var(--t2)'),
      evidence: counted(byPort(pipes).slice(ENTRIES_MAX)),
    },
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

function drawPipes(
  sketch: Sketch,
  pipes: readonly Pipe[],
  hub: string,
  open: readonly Cited[],
  t: Translate,
): void {
  const { scale, isNarrow } = sketch;
  const [users, kernel] = [sketch.rectOf('users'), sketch.rectOf(hub)];
  const pitch = Math.min(scale.subject * 2.2, (scale.subject * 7) / pipes.length);
  const width = Math.max(1.5, pitch * 0.6 - 1);
  for (const [i, { port, pod, end: to, evidence }] of pipes.entries()) {
    const own = pipes.filter((one) => one.end === to);
    const place = own.findIndex((one) => one.port === port) - (own.length - 1) / 2;
    const offset = (i - (pipes.length - 1) / 2) * pitch;
    const legs = [
      between(sketch, users, kernel, offset),
      between(sketch, kernel, sketch.rectOf(to), offset, (place * scale.subject * 2.4) / own.length),
    ] as const;
    const colour = pod.isGone ? TONES.bad : pod.colour;
    const start = 0.3 + (0.3 * i) / pipes.length;
    for (const [n, points] of legs.entries())
      sketch.wire(`pipe:${port}:${n}`, squared(sketch, points), {
        colour: tint(colour, pipes.length > ENTRIES_MAX ? 0.8 : 0.35),
        width,
        evidence,
        isHeadless: true,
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
  const count = bold(
    t('form.keepalive.connections', { n: open.length }),
    isNarrow ? scale.label : scale.subject,
  );
  sketch.label(
    'connections',
    { ...count, evidence: counted(open) },
    lerpPoint(start, end, 0.5),
    isNarrow ? ANCHORS.right : ANCHORS.bottom,
  );
}

export const keepaliveForm = defineForm(declaration, (reading) => {
  const { key, cluster, t } = reading;
  const service = cluster.index.get<Service>(key);
  const all = requestsOf(reading);
  const [requests, latest] = [reading.has('hide:pods') ? [] : all, all.at(-1)];
  if (service === undefined) return undefined;
  const rules = forwardedBy(reading, '') ?? [];
  const kept = connectionsOf(reading, all);
  const connections = requests.length > 0 ? kept : [];
  const backends = backendsOf(reading, service, [...new Set(connections.map(({ server }) => server))], {
    requests,
    rules,
  });
  const [shown, folded] = fitPods(backends);
  const pipes = [...shown, ...folded].flatMap((pod) => {
    const end = shown.includes(pod) ? podId(pod.key) : 'more';
    return connections.flatMap(({ port, server, evidence }) =>
      server === pod.key ? { port, pod, end, evidence } : [],
    );
  });
  const colour = backends[0]?.colour ?? cluster.colourOf(service);
  const open = kept.filter(({ port }) => !pipes.some((pipe) => pipe.port === port && pipe.pod.isGone));
  const rulesEvidence = rulesEvidenceOf(reading, '');

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const hub = reading.has('with:conntrack')
      ? conntrackBox(pipes, scale, t)
      : { ...kernelRule({ service, count: rules.length, colour }, scale, t), evidence: rulesEvidence };
    const kernel = kernelPanel(
      latest?.node ?? '',
      { height: scale.subject * (isNarrow ? 7 : 10), width: scale.subject * 11.4 },
      scale,
      t,
      { ...hub, grow: 1 },
      // As high as the title, so that the hub is level with the pipes.
      !isNarrow && row({ height: scale.subject * LINE_HEIGHT_IN_EM }),
    );
    const source = crossFlow(
      sketch,
      { align: 'centre' },
      servicePaper({ key, evidence: stored(key, service) }, colour, scale),
      row({ width: scale.subject * 1.3, height: scale.subject * 1.3 }),
    );
    const balance = isNarrow
      ? { width: Math.min(source.width, sketch.area.width - kernel.width - source.width) }
      : { height: source.height };
    // The earlier requests succeeded, which would contradict the reset.
    const outcome = pipes.at(-1)?.pod.isGone
      ? centred({ width: scale.label * 12 }, statusBox({ text: t('form.request.reset'), tone: 'bad' }, scale))
      : resultsBox(all, sketch, t);
    sketch.fill(
      flow(
        sketch,
        { align: 'centre' },
        crossFlow(
          sketch,
          { id: 'backends', gap: isNarrow ? 4 : scale.subject * 0.7, align: 'end' },
          ...shown.map((pod) => backendBox(pod, requests.length > 0, sketch, t)),
          morePods(folded, scale, t, { id: 'more', height: scale.subject * 2.6 }),
          backends.length === 0 && emptyBlock('no-pod', t('form.noPod'), scale),
        ),
        lane(scale.subject * 4.6, 50),
        crossFlow(sketch, {}, source, kernel, row(balance)),
        lane(scale.subject * 8.2, 50),
        clientsPanel(sketch, t, outcome),
      ),
    );
    for (const { key: own } of shown.filter(
      (pod) => pod.isInRules && pipes.every((pipe) => pipe.pod !== pod),
    ))
      sketch.wire(`endpoint:${own}`, between(sketch, sketch.rectOf('kernel'), sketch.rectOf(podId(own)), 0), {
        colour: QUIET,
        isDotted: true,
      });
    if (pipes.length === 0) drawInlet(sketch, sketch.rectOf('kernel'), latest);
    drawSource(sketch, recordId(key), 'kernel', colour, rulesEvidence);
    drawPipes(sketch, pipes, isNarrow ? 'kernel' : (hub.id ?? ''), open, t);
  };
});
