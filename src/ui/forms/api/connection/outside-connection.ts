/** The requests from outside, with what each end makes of them. */
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import type { Leg } from '../exchange.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { allOf, inferred, observed, observedAll, stateOf } from '../../../../protocol/evidence.ts';
import { endsOfFault } from '../../../../protocol/fault.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, point, rightOf } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { latestCommand } from '../../../trace/latest-command.ts';
import { clientsAt, responsesOfPod } from '../../../trace/traffic/responses.ts';
import { CLIENTS, isHandshake } from '../../../trace/traffic/traffic-log.ts';
import { type DroppedPacket, droppedPacketAt } from '../../../cluster-model/traffic/dropped-packets.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
  icon,
  INK,
  QUIET,
  type Scale,
  surface,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { envelope, HIGHLIGHT, outcomeMark } from '../../parts/marks.ts';
import { panel, standsFor, titleRow } from '../../parts/panels.ts';
import { formPodOf, morePods, podBlock, podKeyOf } from '../../parts/pods.ts';
import { subjectPodsOf } from '../../parts/subjects.ts';
import { responsesOf } from '../client-responses.ts';
import type { Reading } from './declaration.ts';
import { drawLanes, IDLE_LANE, type Lane, REQUEST_COLOUR } from '../../parts/lanes.ts';
import { ANCHORS, type Drawing, type Sketch } from '../../../shapes/sketch.ts';

const MARKS_MAX = 8;
const COPIES_MAX = 6;
/** Without a fault, the two ends are compared over this long. */
const TRAFFIC_SPAN_IN_US = 4 * SECOND_IN_US;

/** Each copy that TCP has sent, at its time. */
function drawCopies(sketch: Sketch, { offsetsInUs, copies: hops }: DroppedPacket, t: Translate): void {
  const { scale } = sketch;
  const [left, right] = [sketch.rectOf('server'), sketch.rectOf('users')];
  const times = [...new Set(offsetsInUs.map((us) => Math.round(us / 100_000) / 10))].slice(0, COPIES_MAX);
  const pitch =
    Math.max(0, right.x - rightOf(left) - scale.label * (times.length * 2.8 + 2)) / (times.at(-1) || 1);
  const copies = times.flatMap((seconds, i) => [
    row({ width: pitch * (seconds - (times[i - 1] ?? 0)), height: 2, paint: surface(QUIET) }),
    centred(
      { gap: 2, cue: 0.45 + 0.07 * i },
      row({}, envelope(`copy:${i}`, TONES.good, scale.label), icon('cross', scale.label, TONES.bad)),
      word(t('form.alert.seconds', { n: seconds }), Math.max(13, scale.label - 2), 'var(--t2)'),
    ),
  ]);
  sketch.place(
    'copies',
    centred(
      { gap: scale.gap, evidence: observedAll(hops) },
      bold(t('form.connection.copies'), scale.label, 'var(--t2)'),
      row({ gap: 2 }, ...copies),
    ),
    point((rightOf(left) + right.x) / 2, bottomOf(left)),
    ANCHORS.bottom,
  );
}

/** The request and the status in the access log line that `kubectl logs` has just printed. */
function loggedLineOf({ trace, us, sinceUs }: Reading): Leg | undefined {
  const command = latestCommand(trace, us, (program) => program.command === 'kubectl logs');
  const line = command?.output.at(-1);
  const [, request, status] = /"(\S+ \S+) HTTP[^"]*" (\d+)/.exec(line?.text ?? '') ?? [];
  if (!line || !request || (command?.prompt.atUs ?? 0) < sinceUs) return undefined;
  return { verb: `"${request}" ${status}`, evidence: observed(line) };
}

/** The packets that have left the clients or were meant for them, oldest first: those that open a connection, or else its data. */
function packetsOf(
  { trace, us }: Reading,
  sinceUs: number,
  isRequest: boolean,
  isOpening: boolean,
): readonly HopEvent[] {
  const { hops } = trace.traffic;
  const opener = isRequest ? 'SYN' : 'SYN-ACK';
  // A cut may catch a request that was sent just before it.
  const isUnderWay = ({ exchange }: HopEvent) =>
    trace.byExchange(exchange).some(({ atUs }) => atUs >= sinceUs);
  const upTo = (at: number) => countUpTo(hops, at, ({ atUs }) => atUs);
  return hops
    .slice(upTo(sinceUs - SECOND_IN_US), upTo(us))
    .filter((hop) => (isRequest ? hop.from : hop.to) === CLIENTS)
    .filter((hop) => (isOpening ? hop.verb === opener : !isHandshake(hop)))
    .filter((hop) => hop.atUs >= sinceUs || (isRequest && isUnderWay(hop)));
}

function tallyBox(heading: string, ok: number, failed: number, verdict: string, scale: Scale): Box {
  const total = ok + failed;
  const okMarks = total <= MARKS_MAX ? ok : Math.round((MARKS_MAX * ok) / total);
  const marks = Array.from({ length: Math.min(total, MARKS_MAX) }, (_, i) =>
    outcomeMark(i < okMarks, scale.subject),
  );
  return column(
    { gap: scale.gap, cue: 0.8 },
    word(heading, scale.label, 'var(--t2)'),
    bold(verdict, scale.subject * 1.3, total === 0 ? QUIET : TONES[failed > ok ? 'bad' : 'good']),
    row({ gap: 3, height: scale.subject }, ...marks),
  );
}

export function outsideConnection(reading: Reading): Drawing | undefined {
  const { trace, us, t } = reading;
  const clients = clientsAt(trace, us);
  const pods = subjectPodsOf(reading).filter(isPodActive);
  const [first, ...others] = pods;
  if (clients === null || first === undefined) return undefined;
  const cuts = trace.faultsAt(us).flatMap(({ fault, sinceUs }) => {
    const ends = fault.kind === 'cut' ? endsOfFault(fault) : null;
    return ends && [ends.a, ends.b].includes(CLIENTS) ? { ...ends, sinceUs } : [];
  });
  const startUs = trace.traffic.sinceUs(us);
  const sinceUs = Math.max(startUs, cuts[0]?.sinceUs ?? us - TRAFFIC_SPAN_IN_US);
  const seen = responsesOf(reading, sinceUs === startUs ? undefined : sinceUs);
  // A question about new connections has no outcomes yet.
  const [isNew, isFirst] = [reading.has('with:new'), reading.has('with:first')];
  const shown = (count: number) => (isNew ? 0 : isFirst ? Math.min(count, 1) : count);
  const [ok, failed] = [shown(seen.ok), shown(seen.failed)];
  const logged = shown(
    pods.reduce((sum, pod) => sum + responsesOfPod(trace, podKeyOf(pod), sinceUs, us).ok, 0),
  );
  const isTorn = (from: boolean) => cuts.some(({ a, isOneWay }) => !isOneWay || (a === CLIENTS) === from);
  const isOpening = cuts.length > 0 && clients.keptConnections === 0;
  const nothing = isNew ? '?' : t('form.connection.nothing');
  const [request, response] = isNew
    ? (['new', 'back'] as const)
    : isOpening
      ? (['syn', 'synAck'] as const)
      : ([isFirst ? 'first' : 'requests', 'responses'] as const);
  const laneOf = (isRequest: boolean): Lane => {
    const packets = packetsOf(reading, sinceUs, isRequest, isOpening);
    const evidence = isNew
      ? inferred('would-send', [stateOf(CLIENTS)])
      : observedAll(isFirst ? packets.slice(0, 1) : packets.slice(-MARKS_MAX));
    if (evidence === undefined) return IDLE_LANE;
    return {
      state: isTorn(isRequest) ? 'torn' : 'open',
      evidence,
      colour: isRequest ? REQUEST_COLOUR : TONES.good,
      verb: t(`form.connection.${isRequest ? request : response}`),
    };
  };
  const servers = pods.flatMap((pod) => trace.dynamicComponents.inPod(podKeyOf(pod), us));
  const served = allOf(citePod(first).evidence, ...servers.map((part) => stateOf(part)));
  const lanes = {
    isReversed: true,
    request: laneOf(true),
    response: isTorn(true) ? IDLE_LANE : laneOf(false),
  };
  const failures = t(seen.hasErrors ? 'form.api.failed' : 'form.connection.timeouts', { count: failed });
  const [dropped, line] = [droppedPacketAt(trace, us), loggedLineOf(reading)];

  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    const width = isNarrow ? 0 : scale.subject * 10.5;
    const verdict = failed > ok ? failures : ok > 0 ? `${ok} × ${seen.okStatus}` : nothing;
    sketch.fill(
      row(
        { align: 'stretch', padding: [Math.max(0, (area.height - scale.subject * 19) / 2), 0] },
        panel(
          { id: 'server', width },
          scale,
          titleRow(
            'cluster',
            t('form.connection.cluster'),
            isNarrow ? { ...scale, subject: scale.label } : scale,
          ),
          podBlock(
            { ...formPodOf(first, reading), name: appOf(first).name, isSubject: false },
            scale,
            'Pod',
            { grow: 1 },
          ),
          morePods(
            others.map((pod) => formPodOf(pod, reading)),
            scale,
            t,
          ),
          line !== undefined &&
            centred(
              { id: 'log-line', evidence: line.evidence, padding: scale.gap, paint: HIGHLIGHT, cue: 0.6 },
              word('kubectl logs', scale.label, 'var(--t2)'),
              code(line.verb, scale.subject),
            ),
          {
            ...tallyBox(
              t('form.connection.log'),
              logged,
              0,
              logged > 0 ? `${logged} × ${seen.okStatus}` : nothing,
              scale,
            ),
            evidence: served,
          },
        ),
        row({ grow: 1, width: scale.subject * 7 }),
        panel(
          { id: 'users', width, target: standsFor(CLIENTS) },
          scale,
          centred(
            { grow: 1, gap: scale.gap, paint: FLOOR },
            icon('users', scale.subject * 2.4, INK),
            bold(t('form.clients'), scale.subject),
          ),
          {
            ...tallyBox(t('form.connection.seen'), ok, failed, verdict, scale),
            id: 'seen',
            evidence: stateOf(CLIENTS),
          },
        ),
      ),
    );
    drawLanes(sketch, lanes, sketch.rectOf('server'), sketch.rectOf('users'));
    if (dropped && !isNarrow && !isNew) drawCopies(sketch, dropped, t);
  };
}
