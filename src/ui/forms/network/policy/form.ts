/** NetworkPolicies as a wall around a Pod and its replicas, with one door for each ingress rule. */
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import type { NetworkPolicy, NetworkPolicyRule } from '../../../../kube/types/network.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { allOf, type Cited, type Evidence, inferred, stored } from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { bottomOf, centreOf, type Point, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { peerText, portsText, selectorText } from '../../../story/poses/summaries.ts';
import {
  type Connection,
  connectionOf,
  isDnsQuery,
  requestsUpTo,
} from '../../../trace/traffic/connection.ts';
import { bold, centred, FLOOR, GROUND, INK, surface, tint, TONES, word } from '../../../shapes/basics.ts';
import { valueBox } from '../../../shapes/records/record.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { recordPaint, recordTitle } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { shortLabels } from '../../../story/poses/names.ts';
import { defineForm } from '../../declare.ts';
import { envelope, outcomeMark, statusBox } from '../../parts/marks.ts';
import { floorTitle } from '../../parts/panels.ts';
import { foldPods, type FormPod, formPodOf, morePods, podBlock, podKeyOf } from '../../parts/pods.ts';
import { isRefused, requestEvidence } from '../../parts/requests.ts';
import { fitPods, namespaceIn } from '../service.ts';
import { declaration, type Reading } from './declaration.ts';
import { drawAsked } from '../../parts/traffic.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { policiesOf } from '../../../cluster-model/objects/network-policies.ts';

const DOORS_MAX = { wide: 2, narrow: 1 };
const CLIENTS_MAX = 2;
const POLICIES_MAX = 2;
const REPLICAS_MAX = 3;

interface Door extends Cited {
  readonly from: string;
  readonly ports: string;
}

interface Client extends FormPod {
  readonly label: string;
  readonly isNeighbour: boolean;
  /** The keys of the policies that isolate it. */
  readonly policies: readonly string[];
  /** A question asks about its next attempt. */
  readonly isAsked: boolean;
  /** Its latest attempt under the current policies. */
  readonly attempt: Connection | undefined;
}

/** The Pods that the policies' links may end at. */
interface Isolated {
  readonly server: Cited;
  readonly client: Client | undefined;
}

/** A sign is short, so it leaves out the policy's own namespace beside labels. */
function doorOf(
  { from = [], ports }: NetworkPolicyRule,
  namespace: string,
  t: Translate,
): Omit<Door, 'evidence'> {
  const peers = from.map((peer) =>
    peer.ipBlock || peer.namespaceSelector
      ? peerText(peer, namespace, t)
      : selectorText(peer.podSelector) || t('stage.peer.here', { namespace }),
  );
  return {
    from: peers.join(', ') || t('form.policy.anyone'),
    ports: portsText(ports) || t('form.policy.anyPort'),
  };
}

/** The other Pods that exactly the same policies isolate. */
function peersOf(reading: Reading, server: Pod): readonly Pod[] {
  const wallOf = (pod: Pod) =>
    policiesOf(reading, pod)
      .map(({ key }) => key)
      .join();
  return reading.cluster.index
    .list<Pod>('pods', server.metadata.namespace)
    .flatMap(({ key, object }) =>
      key !== reading.key && isPodActive(object) && wallOf(object) === wallOf(server) ? object : [],
    );
}

function replicasOf(reading: Reading, server: Pod): readonly Pod[] {
  // During a rollout, they have different ReplicaSets.
  const isReplica = (pod: Pod) =>
    controllerOf(pod) && controllerOf(server) && appOf(pod).name === appOf(server).name;
  return [server, ...peersOf(reading, server).filter(isReplica)];
}

/** What the picture leaves out. */
function omissionsOf(
  reading: Reading,
  server: Pod,
  drawn: readonly string[],
  doorCount: number,
): readonly string[] {
  const { t, cluster } = reading;
  const policies = policiesOf(reading, server);
  const [policyCount, ruleCount] = [
    policies.length,
    policies.flatMap(({ object }) => object.spec.ingress ?? []).length,
  ];
  const podCount = peersOf(reading, server).filter((pod) => !drawn.includes(podKeyOf(pod))).length;
  const hasEgress = cluster.index
    .list<NetworkPolicy>('networkpolicies.networking.k8s.io', server.metadata.namespace)
    .some(({ object: { spec } }) => spec.policyTypes?.includes('Egress'));
  return [
    policyCount > POLICIES_MAX && t('form.policy.morePolicies', { count: policyCount - POLICIES_MAX }),
    ruleCount > doorCount && t('form.policy.moreRules', { count: ruleCount - doorCount }),
    policyCount > 0 && podCount > 0 && t('form.policy.morePods', { count: podCount }),
    hasEgress && t('form.policy.noEgress'),
  ].filter((text) => text !== false);
}

function replicasBox(reading: Reading, replicas: readonly Pod[], height: number, { scale }: Sketch): Box {
  const pods = replicas.map((pod, i) => ({ ...formPodOf(pod, reading), isSubject: i === 0 }));
  const [shown, folded] = fitPods(pods, REPLICAS_MAX);
  const size = { width: scale.subject * 5, height: (height - scale.gap * (shown.length - 1)) / shown.length };
  return column(
    { gap: scale.gap },
    ...shown.map((pod) =>
      podBlock({ ...pod, isSubject: false }, scale, '', {
        ...size,
        ...(shown.length > 1 && { padding: [scale.gap / 2, scale.padding] }),
      }),
    ),
    morePods(folded, scale, reading.t),
  );
}

/** A request that the server has yet to answer has passed the policies too. */
const hasConnected = ({ outcome }: Connection): boolean => outcome === 'answered' || outcome === 'waiting';

function clientsOf(reading: Reading, server: Pod, changedAtUs: number): readonly Client[] {
  const { trace, us, cluster, subjects } = reading;
  const servers = replicasOf(reading, server).map(podKeyOf);
  const attempts = requestsUpTo(trace, us)
    .filter((hop) => hop.atUs > changedAtUs && !isDnsQuery(hop))
    .slice(0, 20)
    .map((hop) => connectionOf(trace, hop, us))
    .filter((one) => servers.includes(one.server) && !isRefused(one));
  const keys = [...new Set([...subjects, ...attempts.map(({ client }) => client)])];
  return keys.flatMap((own) => {
    const pod = own.startsWith('pods/') && !servers.includes(own) ? cluster.index.get<Pod>(own) : undefined;
    if (pod === undefined) return [];
    const [label] = Object.entries(pod.metadata.labels ?? {});
    const attempt = attempts.find(({ client }) => client === podKeyOf(pod));
    return {
      ...formPodOf(pod, reading),
      isSubject: subjects.includes(own) || (attempt !== undefined && !hasConnected(attempt)),
      label: label ? shortLabels(label.join('=')) : '',
      isNeighbour: pod.metadata.namespace === server.metadata.namespace,
      policies: policiesOf(reading, pod).map((one) => one.key),
      isAsked: reading.settings('with:request').includes(pod.metadata.name ?? ''),
      attempt,
    };
  });
}

/** From each policy to the walls that it builds. */
function drawSelections(
  sketch: Sketch,
  policies: ReturnType<typeof policiesOf>,
  { server, client }: Isolated,
  t: Translate,
): void {
  for (const [i, { key, object }] of policies.entries()) {
    const lookOf = (pod: Cited) => ({
      colour: 'var(--t2)',
      isDotted: true,
      width: 3,
      evidence: allOf(stored(key, object), pod.evidence),
      isHeadless: true,
    });
    const from = sketch.labels.find(({ id }) => id === `policy:${key}`)?.rect;
    if (from === undefined) continue;
    const { x, y } = centreOf(from);
    sketch.wire(
      `selects:${key}`,
      [point(x, bottomOf(from)), point(x, sketch.rectOf('wall').y)],
      lookOf(server),
    );
    if (i > 0 || !client?.policies.includes(key)) continue;
    const wall = sketch.rectOf(`wall:${client.key}`);
    const turn = point(centreOf(wall).x, y + sketch.scale.gap * 2);
    sketch.wire(
      `selects:${client.key}`,
      [point(from.x, turn.y), turn, point(turn.x, wall.y)],
      lookOf(client),
    );
    sketch.label(
      'selects',
      word(t('form.policy.isolates'), sketch.scale.label, 'var(--t2)'),
      point((from.x + turn.x) / 2, turn.y + 4),
      ANCHORS.top,
    );
  }
}

/** Inside the wall, a way turns to the replica that answered, or to the count that it is folded into. */
function turnedTo(sketch: Sketch, server: string, [start, end]: readonly [Point, Point]): readonly Point[] {
  const block = sketch.items.find(
    ({ target }) => target?.id === server || target?.keys?.includes(server),
  )?.rect;
  if (block === undefined) return [start, end];
  const isFromLeft = start.x < block.x;
  const edge = isFromLeft ? block.x : rightOf(block);
  if (end.y > block.y + 6 && end.y < bottomOf(block) - 6) return [start, point(edge, end.y)];
  const x = edge + (isFromLeft ? -1 : 1) * sketch.scale.subject * (sketch.isNarrow ? 0.8 : 1.4);
  const { y } = centreOf(block);
  return [start, point(x, start.y), point(x, y), point(edge, y)];
}

function drawAttempt(
  sketch: Sketch,
  { key, colour, attempt, isNeighbour, isAsked }: Client,
  server: string,
  isWalled: boolean,
): void {
  const connects = attempt !== undefined && hasConnected(attempt);
  const [from, to] = [
    sketch.rectOf(podId(key)),
    sketch.rectOf(connects || (isAsked && !isWalled) ? podId(server) : 'wall'),
  ];
  const { y } = centreOf(from);
  const stop = connects ? 0 : sketch.scale.subject * 0.8;
  const points: [Point, Point] = isNeighbour
    ? [point(rightOf(from), y), point(to.x - stop, y)]
    : [point(from.x, y), point(rightOf(to) + stop, y)];
  if (isAsked) return drawAsked(sketch, `asked:${key}`, points, colour);
  if (attempt === undefined) return;
  const way = connects ? turnedTo(sketch, attempt.server, points) : points;
  sketch.wire(`attempt:${key}:${connects}`, way, {
    colour,
    width: 4,
    evidence: requestEvidence(attempt),
    span: [0.3, 0.7],
  });
  sketch.send(envelope(`packet:${key}`, colour, sketch.scale.label), way, [0.3, 0.7]);
  if (!connects)
    sketch.label(
      `dropped:${key}`,
      { ...outcomeMark(false, sketch.scale.subject * 1.5), cue: 0.7 },
      point(isNeighbour ? to.x : rightOf(to), y),
    );
}

const tag = (content: string, colour: string, { scale }: Sketch) =>
  valueBox({ ...plain('', content), look: 'label' }, colour, {
    ...scale,
    subject: scale.label,
    lettersMax: 20,
  });

function drawDoors(sketch: Sketch, doors: readonly Door[], t: Translate): void {
  const [{ scale, isNarrow }, at] = [sketch, sketch.rectOf('wall')];
  for (const [i, { from, ports, evidence }] of doors.entries()) {
    const y = centreOf(at).y + (i - (doors.length - 1) / 2) * scale.subject * 4.6;
    sketch.paint(
      `door:${i}`,
      surface(tint(TONES.good, 0.3), { stroke: TONES.good, strokeWidth: 3 }),
      { x: at.x - 11, y: y - scale.subject * 1.2, width: 22, height: scale.subject * 2.4 },
      0.4,
    );
    const sign = column(
      {
        align: 'end',
        gap: 3,
        padding: isNarrow ? 3 : scale.gap,
        paint: surface(GROUND, { stroke: TONES.good }),
        cue: 0.4,
        evidence,
      },
      bold(
        t('form.policy.allows', { ports: elide(ports, scale.lettersMax) }),
        Math.max(13, scale.label - 2),
        TONES.good,
      ),
      tag(from, TONES.good, sketch),
    );
    sketch.label(
      `sign:${i}`,
      sign,
      point(at.x + (isNarrow ? 20 : -16), y - scale.subject * (isNarrow ? 3.8 : 0.5)),
      [ANCHORS.right[0], 1],
    );
  }
}

/** Before any client has tried: one that the first rule allows, and one that no rule does. */
function drawCallers(
  sketch: Sketch,
  hasDoor: boolean,
  isClosed: boolean,
  evidence: Evidence,
  t: Translate,
): void {
  const [{ scale, isNarrow }, wall] = [sketch, sketch.rectOf('wall')];
  const x = Math.max(sketch.area.x + scale.padding, wall.x - scale.subject * 20);
  const caller = (kind: 'allowed' | 'refused', y: number) => {
    const [isAllowed, id] = [kind === 'allowed', `caller:${kind}`];
    const colour = TONES[isAllowed ? 'good' : 'bad'];
    const box = centred(
      {
        padding: [scale.gap, isNarrow ? 4 : scale.padding],
        paint: surface(GROUND, { stroke: colour, strokeWidth: 2 }),
      },
      bold(t(`form.policy.caller.${kind}`), scale.subject, INK),
    );
    const from = sketch.place(id, box, point(x, y), ANCHORS.left);
    const end = isAllowed ? wall.x + scale.subject * (isNarrow ? 1 : 2.6) : wall.x - scale.subject * 0.8;
    const points = [point(rightOf(from), y), point(end, y)];
    sketch.wire(id, points, { colour, width: 4, evidence, span: [0.45, 0.8] });
    sketch.send(envelope(`packet:${kind}`, colour, scale.label), points, [0.45, 0.8]);
    if (!isAllowed)
      sketch.label('dropped', { ...outcomeMark(false, scale.subject * 1.5), cue: 0.8 }, point(wall.x, y));
  };
  if (hasDoor) caller('allowed', centreOf(sketch.rectOf('door:0')).y);
  if (isClosed) caller('refused', hasDoor ? bottomOf(wall) - scale.subject * 1.2 : centreOf(wall).y);
}

function drawPolicies(
  sketch: Sketch,
  shown: ReturnType<typeof policiesOf>,
  isolated: Isolated,
  t: Translate,
): void {
  const { scale, isNarrow } = sketch;
  const at = sketch.rectOf('wall');
  sketch.label(
    'policies',
    (isNarrow ? column : row)(
      { gap: scale.gap },
      ...shown.map(({ key: own, object }) =>
        centred(
          {
            id: `policy:${own}`,
            evidence: stored(own, object),
            padding: [scale.gap / 2, scale.padding],
            paint: recordPaint({ colour: INK, role: 'source' }),
          },
          recordTitle(
            { kind: 'NetworkPolicy', name: elide(object.metadata.name ?? '', 18), colour: INK },
            { ...scale, subject: scale.label },
          ),
        ),
      ),
    ),
    point(centreOf(at).x, at.y - (isNarrow ? 0 : scale.subject * 2.5)),
  );
  if (!isNarrow) drawSelections(sketch, shown, isolated, t);
}

/** To the right of the wall, which is centred unless it needs room on its left. */
const marginOf = ({ scale, isNarrow }: Sketch, hasClients: boolean): Box =>
  hasClients || isNarrow ? row({ width: isNarrow ? 8 : scale.subject * 2 }) : SPACER;

export const policyForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, trace, us } = reading;
  const server = cluster.index.get<Pod>(key);
  if (server === undefined) return undefined;
  const { namespace = '' } = server.metadata;
  const policies = policiesOf(reading, server);
  const rules = policies.flatMap(({ key: own, object }) =>
    (object.spec.ingress ?? []).map((rule) => ({
      ...doorOf(rule, namespace, t),
      evidence: stored(own, object),
    })),
  );
  const cited = citePod(server);
  const verdict = inferred('network-policy', [
    ...policies.map((one) => stored(one.key, one.object)),
    cited.evidence,
  ]);
  const clients = clientsOf(
    reading,
    server,
    Math.max(0, ...policies.map((one) => trace.objectAt(one.key, us)?.atUs ?? 0)),
  );
  // There is room for one other namespace.
  const farNamespace = namespaceIn(clients.find(({ isNeighbour }) => !isNeighbour)?.key ?? '');
  const clientsIn = (name: string) =>
    foldPods(
      clients.filter((one) => namespaceIn(one.key) === name),
      CLIENTS_MAX,
    )[0];
  const [near, far] = [clientsIn(namespace), clientsIn(farNamespace)];
  const folded = clients.filter((one) => ![...near, ...far].includes(one));
  const hasCallers = reading.has('with:callers') && policies.length > 0 && clients.length === 0;
  const isClosed = policies
    .flatMap(({ object }) => object.spec.ingress ?? [])
    .every(({ from = [], ports = [] }) => from.length + ports.length > 0);
  const replicas = replicasOf(reading, server);
  const drawn = [...replicas.map(podKeyOf), ...clients.map((one) => one.key)];

  // One that also isolates a client is on that side.
  const isShared = (policy: string) => Number(near[0]?.policies.includes(policy) ?? false);
  const shown = policies.toSorted((a, b) => isShared(b.key) - isShared(a.key)).slice(0, POLICIES_MAX);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const doors = rules.slice(0, DOORS_MAX[isNarrow ? 'narrow' : 'wide']);
    const omissions = omissionsOf(reading, server, drawn, doors.length);
    const wallPaint = (isThere: boolean) =>
      surface('none', {
        radius: isNarrow ? 12 : 24,
        stroke: isThere ? 'var(--t2)' : 'none',
        strokeWidth: isNarrow ? 5 : 10,
      });
    const cell = (client: Client) =>
      centred(
        {
          id: `wall:${client.key}`,
          gap: scale.gap,
          padding: isNarrow ? 7 : [scale.gap * 1.5, scale.padding * 1.3],
          paint: wallPaint(client.policies.length > 0),
        },
        row({ height: scale.label * 1.6 }, client.label !== '' && tag(client.label, client.colour, sketch)),
        podBlock({ ...client, isSubject: false }, scale, '', {
          width: scale.subject * (isNarrow ? 5.4 : 6),
          height: scale.subject * 3,
        }),
        row(
          { height: scale.label * 1.6, cue: 0.75 },
          client.attempt &&
            statusBox(
              {
                text: t(hasConnected(client.attempt) ? 'form.policy.connects' : 'form.policy.timesOut'),
                tone: hasConnected(client.attempt) ? 'good' : 'bad',
              },
              scale,
            ),
        ),
      );
    const isWalled = policies.length > 0;
    const wall = centred(
      {
        id: 'wall',
        padding: [scale.subject * (isNarrow ? 6.5 : 2.4), scale.subject * (isNarrow ? 1 : 2.8)],
        paint: wallPaint(isWalled),
      },
      replicasBox(
        reading,
        replicas,
        scale.subject * (isNarrow || near.length > 1 || far.length > 1 ? 8 : 6.5),
        sketch,
      ),
    );
    const margin = marginOf(sketch, near.length > 0);
    const floor = (name: string, grow: number, ...content: Parameters<typeof row>[1][]) =>
      column(
        { id: `namespace:${name}`, grow, paint: FLOOR, padding: isNarrow ? 4 : scale.padding },
        row({ height: scale.subject * 2.4, align: 'start' }, floorTitle(name, scale, t)),
        row({ grow: 1 }, ...content),
        ...(name === namespace
          ? [
              row({}, morePods(folded, scale, t)),
              ...omissions.map((text) => word(text, scale.label, 'var(--t2)')),
            ]
          : []),
      );
    sketch.fill(
      row(
        { gap: isNarrow ? 4 : scale.padding, align: 'stretch' },
        floor(
          namespace,
          3,
          column({}, ...near.map(cell)),
          SPACER,
          wall,
          hasCallers && !isNarrow ? row({ width: scale.subject * 6 }) : margin,
        ),
        far[0] && floor(farNamespace, isNarrow ? 0 : 1, SPACER, column({}, ...far.map(cell))),
      ),
    );
    if (isWalled) drawPolicies(sketch, shown, { server: cited, client: near[0] }, t);
    drawDoors(sketch, doors, t);
    if (hasCallers) drawCallers(sketch, doors.length > 0, isClosed, verdict, t);
    for (const client of [...near, ...far]) drawAttempt(sketch, client, key, isWalled);
  };
});
