/** The outside of the cluster, and the stream of requests from there with its counts. */
import { counted } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row } from '../../../diagram/box.ts';
import { ramp } from '../../../diagram/easing.ts';
import { addressOf } from '../../../trace/traffic/connection.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { bold, centred, code, icon, INK, inkOf, TONES, word } from '../../../shapes/basics.ts';
import { envelope, outcomeMark } from '../../parts/marks.ts';
import { panel, standsFor } from '../../parts/panels.ts';
import { isServed, type TracedRequest } from '../outcomes.ts';
import { PACKET_COLOUR, pile, repeated } from '../../parts/traffic.ts';
import type { BridgedPod } from './node-pods.ts';
import { hasFailed } from './packet-step.ts';
import { drawTrail, lastOf, legsOf, pointOn } from './paths.ts';
import { PHASES } from './phases.ts';
import { rowOf } from './picture.ts';
import { deliveryEvidenceOf, drawArrival } from './request.ts';
import type { Scene } from './scene.ts';

const ENVELOPES = 8;
const PILE = { columns: 12, rows: 6 } as const;

const countedSoFar = (
  { requests, progress }: Scene,
  test: (request: TracedRequest) => boolean,
): readonly TracedRequest[] =>
  requests.slice(0, Math.round(requests.length * ramp(progress, 0.4, 1))).filter(test);

/** It has the room of its last value from the start. */
const counter = (
  { scale, requests }: Scene,
  id: string,
  own: readonly TracedRequest[],
  colour: string,
): Box =>
  centred(
    { id, evidence: counted(own), width: String(requests.length).length * scale.subject * 0.7 },
    bold(String(own.length), scale.subject, colour),
  );

/** The requests that a Pod has received during the step. */
export function servedBox(scene: Scene, { key, colour, isDeleted }: BridgedPod): Child {
  const { scale, requests, rows, isStacked } = scene;
  if (requests.length === 0 || isDeleted) return false;
  const served = countedSoFar(scene, (one) => isServed(one) && one.end.pod === key);
  const dots = Math.ceil(served.length * Math.min(1, (PILE.columns * PILE.rows * 1.8) / requests.length));
  const hasPile = !isStacked && rows.every(({ pods }) => pods.length < 2);
  return row(
    { gap: scale.gap },
    icon('packet', scale.label, inkOf(colour)),
    counter(scene, `served:${key}`, served, inkOf(colour)),
    hasPile &&
      pile(
        repeated(colour, dots),
        PILE.columns,
        Math.min(PILE.rows, Math.ceil(dots / PILE.columns)),
        scale.subject * 0.42,
      ),
  );
}

export function outsideBox(scene: Scene): Box | undefined {
  const {
    scale,
    step: { connection },
    t,
    requests,
    isStacked,
  } = scene;
  if (!connection || (connection.client !== '' && rowOf(scene, connection.serverNode))) return undefined;
  const isClient = connection.client === '';
  const tallies = (requests.length > 0 ? [true, false] : []).map((isOk) => {
    const own = countedSoFar(scene, ({ failedAt }) => isOk === (failedAt === undefined));
    return centred(
      {},
      row(
        { gap: scale.gap },
        { ...outcomeMark(isOk, scale.subject), opacity: own.length > 0 ? 1 : 0.3 },
        counter(scene, `tally:${isOk}`, own, INK),
      ),
      word(t(isOk ? 'entrance.succeeded' : 'packet.failed'), scale.label, TONES.plain),
    );
  });
  return panel(
    { id: 'users', target: standsFor(CLIENTS) },
    scale,
    (isStacked ? row : column)(
      { gap: scale.padding * 1.5 },
      (isStacked ? row : centred)(
        { gap: 3 },
        icon(isClient ? 'users' : 'cluster', scale.subject * 1.3, INK),
        bold(t(isClient ? 'form.clients' : 'packet.outside'), scale.subject),
        !isClient &&
          !isStacked &&
          connection.outcome === 'answered' &&
          code(addressOf(connection.newDestination), scale.label, TONES.plain),
      ),
      ...tallies,
    ),
  );
}

export function drawStream(scene: Scene): void {
  const { sketch, step, progress } = scene;
  const ways = step.stream
    .filter(({ serverNode }) => rowOf(scene, serverNode))
    .map((connection) => {
      const [legs, id] = [legsOf(scene, connection), `stream:${connection.newDestination}`];
      const path = PHASES.flatMap((phase) => legs[phase] ?? []);
      const colour = hasFailed(connection) ? TONES.bad : PACKET_COLOUR;
      const evidence = deliveryEvidenceOf(scene, connection);
      drawTrail(scene, id, path, { colour, evidence, isHeadless: true });
      if (!hasFailed(connection)) drawArrival(scene, `${id}:end`, path, colour, evidence);
      else if (connection.outcome === 'unclaimed' || connection.outcome === 'refused')
        sketch.label(id, outcomeMark(false, sketch.scale.subject * 1.2), lastOf(legs.deliver ?? path));
      return { path, colour };
    });
  const inlet = step.connection && legsOf(scene, step.connection).send;
  if (inlet)
    sketch.label(
      'next-request',
      envelope('envelope', ways[0]?.colour ?? PACKET_COLOUR, sketch.scale.label * 0.9),
      lastOf(inlet),
    );
  for (let i = 0; i < ENVELOPES; i++) {
    const [way, start] = [ways[i % ways.length], (0.45 * i) / ENVELOPES];
    const share = ramp(progress, start, start + 0.58);
    if (way && share > 0 && share < 1)
      sketch.label(
        `request:${i}`,
        envelope(`envelope:${i}`, way.colour, sketch.scale.label),
        pointOn(way.path, share),
      );
  }
}
