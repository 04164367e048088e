/** One packet on its way: out of the client, through the kernel's tables, and to its server or to where it fails. */
import { requestEvidence } from '../../parts/requests.ts';
import { allOf, type Evidence, inferred, observed } from '../../../../protocol/evidence.ts';
import { type Box, type Child, row } from '../../../diagram/box.ts';
import { glide, ramp } from '../../../diagram/easing.ts';
import { mix } from '../../../diagram/frame.ts';
import {
  centreOf,
  clamp,
  overlaps,
  type Point,
  point,
  type Rect,
  rectAround,
  rightOf,
  type Size,
} from '../../../diagram/geometry.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { addressOf, type Connection, type Outcome } from '../../../trace/traffic/connection.ts';
import { bold, centred, GROUND, icon, INK, noteBox, surface, TONES } from '../../../shapes/basics.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { standsFor } from '../../parts/panels.ts';
import { PACKET_COLOUR } from '../../parts/traffic.ts';
import { type Capsule, capsuleBox, capsulesOf, requestCapsule } from './capsule.ts';
import { hasFailed } from './packet-step.ts';
import { drawTrail, laneOf, lastOf, type Legs, legsOf, linkOf, type Path, pointOn, vethOf } from './paths.ts';
import { type Phase, PHASES } from './phases.ts';
import { type OpenNode, rowOf } from './picture.ts';
import { pill } from './rules.ts';
import { findRect, type Scene, station } from './scene.ts';

const isOnward = ({ step: { part } }: Scene): boolean => part === 'route' || part === 'drop';

const questionBox = ({ sketch, t }: Scene, address: string): Box =>
  capsuleBox(requestCapsule([t('packet.from'), '?'], [t('packet.to'), address]), sketch.scale);

/** The room that a packet needs on a lane. */
export function packetSizeOf(scene: Scene): Size {
  const {
    scale,
    step: { connection, queries, stream },
    reading,
  } = scene;
  const shown = queries.at(-1) ?? connection;
  const boxes =
    shown && stream.length === 0 ? capsulesOf(scene, shown).map((one) => capsuleBox(one, scale)) : [];
  if (reading.has('hide:source')) boxes.push(questionBox(scene, ''));
  return {
    width: Math.max(0, ...boxes.map(({ width }) => width)),
    height: Math.max(scale.label, ...boxes.map(({ height }) => height)),
  };
}

function reasonOf(
  { step }: Scene,
  { policies }: OpenNode,
  outcome: Exclude<Outcome, 'answered' | 'waiting'>,
  seconds: number,
) {
  if (outcome === 'dropped' && policies.length > 0) return 'policy';
  if (outcome === 'left' && step.service) return 'noRule';
  return outcome === 'lost' && seconds > 0 ? 'waited' : outcome;
}

/** Says why the request failed, on the node where it did. */
export function failureBox(scene: Scene, open: OpenNode): Child {
  const {
    scale,
    step: { connection, us },
    t,
    at,
  } = scene;
  if (!connection || !isOnward(scene)) return false;
  const { outcome, node, serverNode, newDestination, first } = connection;
  if (outcome === 'answered' || outcome === 'waiting' || open.pods.some(({ isDeleted }) => isDeleted))
    return false;
  if (open.node !== (outcome === 'lost' ? node : serverNode || node)) return false;
  const seconds = Math.round((us - first.atUs) / SECOND_IN_US);
  const reason = reasonOf(scene, open, outcome, seconds);
  const text = t(`packet.failure.${reason}`, {
    seconds,
    port: newDestination.slice(addressOf(newDestination).length + 1),
  });
  return row(
    { justify: outcome === 'refused' || outcome === 'unclaimed' ? 'start' : 'end' },
    station(scene, 'failure', noteBox({ text, tone: 'bad' }, scale.subject), at('arrive')),
  );
}

/** The route between two nodes, where the kernel shows a Service's rules instead of its routes. */
export function routeBox(scene: Scene): Child {
  const {
    scale,
    step: { part, connection, service },
    t,
    at,
  } = scene;
  const target = connection?.client && rowOf(scene, connection.serverNode);
  if (!target || !service || target.node === connection.node || part !== 'route') return false;
  const text = bold(t('packet.route', { cidr: target.podCidr, node: target.node }), scale.label);
  const box = pill(scene, surface(GROUND, { stroke: PACKET_COLOUR, strokeWidth: 2 }), text);
  return row({ padding: [3, 0] }, station(scene, 'next-hop', box, ramp(at('deliver'), 0.1, 0.25)));
}

/** A packet stays within the nodes' width. */
function placeOf({ sketch, rows }: Scene, { width, height }: Size, { x, y }: Point): Rect {
  const [card, half] = [sketch.rectOf(nodeId(rows[0]?.node ?? '')), width / 2 + 6];
  return rectAround(point(clamp(x, card.x + half, rightOf(card) - half), y), width, height);
}

const badge = (name: 'shield' | 'cross' | 'unequal', colour: string, size: number): Box =>
  centred(
    { width: size, height: size, paint: surface(colour, { stroke: GROUND, radius: size / 3 }) },
    icon(name, size * 0.75, GROUND),
  );

/** Where a kernel gives its verdict on the request. */
export function drawGates(scene: Scene, { outcome, serverNode }: Connection): void {
  const { sketch, rows, at } = scene;
  for (const { node, policies } of isOnward(scene) ? rows : []) {
    const isDropped = outcome === 'dropped' && node === serverNode;
    const colour = mix(TONES.plain, TONES[isDropped ? 'bad' : 'good'], at('arrive'));
    if (isDropped || policies.length > 0)
      sketch.label(
        `gate:${node}`,
        badge(policies.length > 0 ? 'shield' : 'cross', colour, sketch.scale.subject * 1.4),
        laneOf(scene, node).fork,
      );
  }
}

/** No Pod has a Service's address. */
function drawMismatches(scene: Scene): void {
  const { sketch, rows, progress } = scene;
  for (const { key } of rows.flatMap(({ pods }) => pods)) {
    const [block, opacity] = [findRect(scene, podId(key)), ramp(progress, 0.6, 0.9)];
    if (block && opacity > 0)
      sketch.label(
        `mismatch:${key}`,
        { ...badge('unequal', INK, sketch.scale.subject), opacity },
        point(rightOf(block), block.y),
        [0.4, 0.3],
      );
  }
}

/** The last bit of a path, as an arrow. The rest may pass under labels. */
export function drawArrival(scene: Scene, id: string, path: Path, colour: string, evidence: Evidence): void {
  const [from, to] = path.slice(-2);
  if (from && to)
    drawTrail(
      scene,
      id,
      [point(to.x + 12 * Math.sign(from.x - to.x), to.y + 12 * Math.sign(from.y - to.y)), to],
      { colour, evidence },
    );
}

/** The request with its way to the server. Unless a process got it, no message names the Pod that has its address. */
export function deliveryEvidenceOf({ rows }: Scene, connection: Connection): Evidence {
  const { outcome, newDestination } = connection;
  const addressee = rows
    .flatMap(({ pods }) => pods)
    .find(({ address }) => address === addressOf(newDestination));
  const isServed = outcome === 'answered' || outcome === 'waiting';
  return addressee && !isServed
    ? allOf(requestEvidence(connection), addressee.evidence)
    : requestEvidence(connection);
}

/** The message that travels a leg. A lookup's answer and a rule's rejection take the last two. */
function legEvidenceOf(scene: Scene, connection: Connection, phase: Phase): Evidence {
  const { part } = scene.step;
  const { first, answer, outcome } = connection;
  const isLast = phase === 'deliver' || phase === 'arrive';
  if (answer && (part === 'reply' || (isLast && (part === 'dns' || outcome === 'rejected'))))
    return observed(answer);
  return isLast || part === 'dns' ? deliveryEvidenceOf(scene, connection) : observed(first);
}

/** A rewrite flips the packet over. */
function flipped(box: Box, share: number): Box {
  const openness = Math.abs(1 - 2 * share);
  return openness > 0.6 ? box : { ...box, children: [], height: Math.max(4, (box.height * openness) / 0.6) };
}

/** The query and its answer share one path, so each gets a numbered arrow into its Pod. */
function drawLookup(
  scene: Scene,
  connection: Connection,
  legs: Legs,
  colours: readonly [query: string, answer: string],
): void {
  const { sketch, t, at, isStacked } = scene;
  for (const [i, [phase, verb]] of (
    [
      ['follow', 'query'],
      ['arrive', 'answer'],
    ] as const
  ).entries()) {
    const [path = [], colour = INK] = [legs[phase], colours[i]];
    if (path.length < 2 || at(phase) < 1) continue;
    const evidence = legEvidenceOf(scene, connection, phase);
    if (verb === 'query') drawArrival(scene, verb, path, colour, evidence);
    const { x, y } = lastOf(path);
    if (!isStacked && connection.server)
      sketch.label(
        `lookup:${verb}`,
        trailLabel(i, t(`packet.${verb}`), colour, sketch.scale, evidence),
        point(x - 10, y + 5),
        [1, 0],
      );
  }
}

export function drawRequest(scene: Scene, connection: Connection): void {
  const {
    step: { part, service },
    at,
  } = scene;
  if (part === 'reply' && connection.answer === undefined) return;
  const [legs, [before, after]] = [legsOf(scene, connection), capsulesOf(scene, connection)];
  const colour = mix(after.colour, TONES.bad, hasFailed(connection) ? at('arrive') : 0);
  for (const phase of PHASES)
    drawTrail(scene, `trail:${part === 'reply' || part === 'dns' ? part : ''}:${phase}`, legs[phase] ?? [], {
      drawn: at(phase),
      colour: phase === 'arrive' ? colour : before.colour,
      evidence: legEvidenceOf(scene, connection, phase),
      isHeadless: true,
    });
  if (at('arrive') === 1)
    drawArrival(scene, 'arrival', legs.arrive ?? [], colour, legEvidenceOf(scene, connection, 'arrive'));
  if (part === 'dns') drawLookup(scene, connection, legs, [before.colour, colour]);
  if (part === 'send' && service && connection.client !== '') drawMismatches(scene);
  drawPacket(scene, connection, legs, [before, { ...after, colour }]);
}

/** The packet, and a dashed copy with the address that it was sent with. */
function drawPacket(
  scene: Scene,
  connection: Connection,
  legs: Legs,
  [before, after]: readonly [Capsule, Capsule],
): void {
  const {
    sketch,
    step: { part },
    at,
  } = scene;
  const phase = PHASES.findLast((one) => one !== 'arrive' && legs[one]?.length && at(one) > 0);
  if (phase === undefined) return;
  const box = flipped(capsuleBox(at('rewrite') < 0.5 ? before : after, sketch.scale), at('rewrite'));
  let place = placeOf(scene, box, pointOn(legs[phase] ?? [], at(phase)));
  // A packet that ends on its kernel's lane would cover the conntrack entry there.
  const entry = findRect(scene, `conntrack:${connection.node}`);
  if (entry && at('deliver') === 1 && overlaps(entry, place))
    place = { ...place, x: laneOf(scene, connection.node).fork.x - place.width - sketch.scale.subject };
  const [copy, origin] = [
    capsuleBox({ ...before, look: 'copy' }, sketch.scale),
    part === 'dns' ? ('match' as const) : ('send' as const),
  ];
  const start = legs[origin]?.at(-1);
  const left = start && placeOf(scene, copy, start);
  if (left && at(origin) === 1 && ![place, entry].some((other) => other && overlaps(left, other)))
    sketch.label('packet-copy', copy, centreOf(left));
  sketch.label(
    'packet',
    {
      ...box,
      opacity: ramp(at('send'), 0, 0.4),
      target: standsFor('packet'),
      evidence: legEvidenceOf(scene, connection, phase),
    },
    centreOf(place),
  );
}

/** A packet that has yet to be sent, from the first Pod among the subjects to the second. */
export function drawQuestion(scene: Scene): void {
  const [from, to] = scene.step.subjects.flatMap((key) =>
    scene.rows.flatMap(({ node, pods }) =>
      pods
        .filter((pod) => pod.key === key)
        .map(({ address }) => ({ node, address, veth: vethOf(scene, node, key) })),
    ),
  );
  if (!from || !to) return;
  const path = [
    ...from.veth,
    ...(from.node === to.node ? [] : linkOf(scene, from.node, to.node).path),
    lastOf(to.veth),
  ];
  const [box, drawn] = [questionBox(scene, to.address), glide(scene.progress, 0, 0.9)];
  drawTrail(scene, 'question', path, { drawn, evidence: inferred('supposed'), isHeadless: true });
  if (drawn > 0) scene.sketch.label('packet', box, centreOf(placeOf(scene, box, pointOn(path, drawn))));
}
