/** The Outcome of a NetworkPolicy: the same packets at the same Pod, before the command and after it. */
import { appOf } from '../../../kube/relations/app.ts';
import { allOf, counted } from '../../../protocol/evidence.ts';
import { type Box, column, firstFitting, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, rect, rightOf } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { envelope, outcomeMark } from '../../forms/parts/marks.ts';
import { nodePanel } from '../../forms/parts/panels.ts';
import { podKeyOf } from '../../forms/parts/pods.ts';
import {
  bold,
  code,
  FLOOR,
  GROUND,
  inkOf,
  LINE,
  paragraph,
  SMALL,
  surface,
  tint,
  TONES,
} from '../../shapes/basics.ts';
import { ANCHORS, cueOf, type Sketch } from '../../shapes/sketch.ts';
import { closedPod, podInk, podTarget } from '../../shapes/things/pod.ts';
import { spanOf } from '../../shapes/timing.ts';
import { nameOf } from '../../story/poses/names.ts';
import { peerScopeText, peerText, portsText, selectorText } from '../../story/poses/summaries.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import { wrapCode } from '../parts/output.ts';
import { type Card, cardBox } from './cards.ts';
import { linesOfObject } from './lines.ts';
import { absent, type Others, plainCard, type Scene } from './links.ts';
import { gap, type VerdictBar } from './pieces.ts';
import { flowInferenceOf, hasOpener, isChanged, policyVersionOf, type Traffic } from './traffic.ts';

type Flow = Traffic['flows'][number];

const WALL = 'var(--t2)';
const isRest = ({ peer, ports }: Flow): boolean => !peer && ports.length === 0;

const isOpening = (flow: Flow): boolean => isChanged(flow) && flow.passes[1] === true && !isRest(flow);

/** Who is at the other end, and then its namespace and the ports. */
function textsOf(flow: Flow, { pod, flows }: Traffic, { t }: Scene): readonly [string, string] {
  const [{ type, peer }, ports, home] = [flow, portsText(flow.ports), pod.metadata.namespace ?? ''];
  const others = flows.filter((one) => one !== flow && one.type === type);
  if (isRest(flow)) return [t(`replay.stored.flow.${others.length === 0 ? 'all' : 'other'}${type}`), ''];
  if (!peer || peer.ipBlock) return [peer ? peerText(peer, home, t) : t('replay.stored.flow.anyone'), ports];
  const labelsOf = (one: Flow) => selectorText(one.peer?.podSelector);
  const rest = t(`replay.stored.flow.${others.some(labelsOf) ? 'otherPods' : 'anyPod'}`);
  return [
    labelsOf(flow) ? `Pod ${labelsOf(flow)}` : rest,
    [peerScopeText(peer, home, t), ports].filter(Boolean).join(', '),
  ];
}

function policiesCard(policies: Traffic['policies'][number], scene: Scene): Card {
  const [first, second] = policies;
  if (!first) return absent('', '', 'policy', scene).card;
  return {
    ...plainCard('context', first.kind, '', policies.map(policyVersionOf)),
    names: policies.map(({ metadata }) => metadata.name ?? ''),
    written: policies.filter((policy) => scene.writes.some(({ after }) => after === policy)).length,
    colours: policies.map((policy) => scene.cluster.colourOf(policy)),
    lines: second ? [] : linesOfObject(first, scene.t).slice(0, 1),
  };
}

function stateBox(sketch: Sketch, traffic: Traffic, flows: readonly Flow[], scene: Scene, side: number): Box {
  const [{ area, scale, isNarrow }, { pod }, { cluster, t }] = [sketch, traffic, scene];
  const { subject, label, padding } = scale;
  const policies = traffic.policies[side] ?? [];
  const width = (isNarrow ? area.width : (area.width - 12) / 2) - 2 * padding;
  const [name, app] = [nameOf(pod), appOf(pod).name];
  const look = {
    colour: cluster.colourOf(pod),
    state: podStateOf(pod),
    evidence: cluster.evidenceOf(podKeyOf(pod)),
  };
  const nameBoxes = (text: string, size: number) =>
    wrapCode(text, { size, isMono: true }, subject * 7.5, 4).map((line) => code(line, size, podInk(look)));
  const block = closedPod(
    podKeyOf(pod),
    look,
    {
      target: podTarget(podKeyOf(pod)),
      padding: [scale.gap, padding],
      width: subject * 5.5,
      height: subject * 2.6,
    },
    ...nameBoxes(name, subject),
    ...(app === name ? [] : nameBoxes(elide(app, 30), label)),
  );
  const wall = row(
    {
      id: `wall:${side}`,
      grow: 1,
      align: 'stretch',
      padding: subject * 0.7,
      paint: surface('none', {
        radius: subject,
        stroke: policies[0] ? WALL : 'none',
        strokeWidth: subject / 2.2,
      }),
    },
    row({ width: subject * 1.8 }),
    row({ id: `target:${side}`, align: 'stretch' }, block),
  );
  const node = nodePanel(pod.spec.nodeName ?? '', scale, { id: `host:${side}`, gap: padding }, wall);
  const room = Math.max(subject * 7.5, width - node.width - subject * 5.2);
  const peers = flows.map((flow, i) => {
    const [who, where] = textsOf(flow, traffic, scene);
    const linesOf = (content: string, size: number) =>
      wrapCode(content, { size, isBold: true }, room - 18, 3);
    const size = linesOf(who, subject).length > 1 ? label : subject;
    const paint = surface(GROUND, { stroke: LINE, strokeWidth: 1.6, radius: 12 });
    return column(
      { grow: 1, justify: 'centre', height: label * 2.3 },
      column(
        { id: `peer:${side}:${i}`, width: room, padding: [scale.gap, 8], paint },
        ...linesOf(who, size).map((line) => bold(line, size)),
        where !== '' &&
          column({}, ...linesOf(where, label).map((line) => paragraph(line, label, room, WALL))),
      ),
    );
  });
  const card = cardBox(policiesCard(policies, scene), {
    scale,
    t,
    width: width * 0.76,
    rows: isNarrow ? 1 : 3,
  });
  return column(
    { id: `state:${side}`, width: width + 2 * padding, padding, paint: FLOOR },
    row(
      { align: 'start', grow: 1 },
      bold(t(side === 0 ? 'replay.stored.before' : 'replay.stored.after'), subject * 1.2),
      SPACER,
      { ...card, id: `policy:${side}`, width: Math.max(card.width, node.width + subject * 1.6) },
    ),
    gap(label + 10),
    row(
      { align: 'stretch', height: isNarrow ? 0 : area.height * 0.5 },
      column(
        {},
        gap(subject * 1.25 + 1.8 * padding + subject * 0.7),
        column({ grow: 1, gap: scale.gap }, ...peers),
        gap(padding * 0.8 + subject * 0.7),
      ),
      row({ grow: 1, width: subject * 4.4 }),
      node,
    ),
  );
}

/** From the policies to the wall, or from a written one to the opening that it makes, which is the first. */
function drawPolicyLink(
  sketch: Sketch,
  { pod, policies }: Traffic,
  side: number,
  isOpener: boolean,
  { cluster, t }: Scene,
): void {
  const evidence = allOf(cluster.evidenceOf(podKeyOf(pod)), ...(policies[side] ?? []).map(policyVersionOf));
  const [{ subject, label }, id] = [sketch.scale, `isolates:${side}`];
  const [wall, host, top] = [
    sketch.rectOf(`wall:${side}`),
    sketch.rectOf(`host:${side}`),
    bottomOf(sketch.rectOf(`policy:${side}`)),
  ];
  const x = isOpener ? host.x - subject * 0.55 : rightOf(wall) - subject * 1.2;
  const door = centreOf(sketch.rectOf(`peer:${side}:0`)).y - subject * 0.8;
  if (isOpener)
    sketch.wire(id, [point(x, top), point(x, door - subject), point(wall.x - subject * 0.4, door)], {
      colour: 'var(--now)',
      width: 3,
      evidence,
      span: spanOf(side, 2),
    });
  else
    sketch.wire(id, [point(x, top), point(x, wall.y)], {
      colour: WALL,
      isDotted: true,
      width: 3,
      evidence,
      isHeadless: true,
    });
  const verb = bold(t(`replay.stored.link.${isOpener ? 'opens' : 'isolates'}`), label);
  sketch.label(id, { ...verb, evidence }, point(x - 8, (top + host.y) / 2), ANCHORS.right);
}

function drawPackets(
  sketch: Sketch,
  traffic: Traffic,
  flows: readonly Flow[],
  side: number,
  scene: Scene,
): void {
  const { t } = scene;
  const isWalled = traffic.policies[side]?.length !== 0;
  const { subject, label } = sketch.scale;
  const [wall, pod] = [sketch.rectOf(`wall:${side}`), sketch.rectOf(`target:${side}`)];
  const [span, cue] = [spanOf(side, 2), cueOf({ index: side, count: 2 })];
  for (const [i, flow] of flows.entries()) {
    const { type, passes } = flow;
    const evidence = flowInferenceOf(traffic, flow, side, scene);
    const [id, isOpen, peer] = [`${side}:${i}`, passes[side] === true, sketch.rectOf(`peer:${side}:${i}`)];
    const [{ y }, colour, isIn] = [centreOf(peer), TONES[isOpen ? 'good' : 'bad'], type === 'Ingress'];
    const [from, to] = isIn ? [rightOf(peer), pod.x] : [pod.x, rightOf(peer)];
    const points = [point(from, y), point(isOpen ? to : wall.x + subject * (isIn ? -0.7 : 0.7), y)];
    const middle = (rightOf(peer) + sketch.rectOf(`host:${side}`).x) / 2;
    if (isOpen && isWalled) {
      const paint = surface(tint(colour, 0.3), { stroke: colour, strokeWidth: 2.5 });
      sketch.paint(
        `door:${id}`,
        paint,
        rect(wall.x - subject / 2, y - subject * 0.8, subject, subject * 1.6),
      );
    }
    sketch.wire(`flow:${id}`, points, { colour, width: 4, evidence, span });
    sketch.send(envelope(`packet:${id}`, colour, label), points, span);
    const verdict = bold(t(isOpen ? 'replay.stored.allowed' : 'replay.stored.blocked'), label, inkOf(colour));
    sketch.label(
      `flow:${id}`,
      { ...verdict, cue, evidence },
      point(middle, y - label * 0.65),
      ANCHORS.bottom,
    );
    if (isIn || isOpen)
      sketch.label(`sent:${id}`, { ...envelope(`held:${id}`, colour, label), cue }, point(middle, y));
    if (!isOpen)
      sketch.label(`dropped:${id}`, { ...outcomeMark(false, subject * 1.4), cue }, point(wall.x, y));
  }
}

export function drawTraffic(
  sketch: Sketch,
  traffic: Traffic,
  scene: Scene,
  others: Others | undefined,
  verdict: VerdictBar,
): void {
  const [{ area, scale, isNarrow }, { flows, alike, policies }, { t }] = [sketch, traffic, scene];
  const rankOf = (flow: Flow) => Number(isChanged(flow)) * 2 + Number(isRest(flow));
  const ranked = flows.toSorted((a, b) => rankOf(b) - rankOf(a));
  const first = (count: number) =>
    flows
      .filter((flow) => ranked.indexOf(flow) < count)
      .toSorted((a, b) => Number(isOpening(b)) - Number(isOpening(a)));
  // The note counts flows of the policies, Pods and written records.
  const evidence = allOf(
    counted(alike.map((pod) => ({ evidence: scene.cluster.evidenceOf(podKeyOf(pod)) }))),
    ...policies.flat().map(policyVersionOf),
    ...(others ? [others.evidence] : []),
  );
  const box = firstFitting(scale.subject > SMALL.subject ? [4] : [4, 3, 2, 1], area, (count) => {
    const shown = first(count);
    const n = flows.length - shown.length;
    const notes = [
      n > 0 && t('replay.stored.flow.more', { n }),
      alike.length > 0 && t('replay.stored.alike', { n: alike.length }),
      others?.text,
    ];
    const note = notes.filter(Boolean).join(' · ');
    return column(
      { gap: 6 },
      (isNarrow ? column : row)(
        { grow: 1, gap: isNarrow ? 6 : 12, align: 'stretch' },
        ...policies.map((_, side) => ({ ...stateBox(sketch, traffic, shown, scene, side), grow: 1 })),
      ),
      note !== '' && { ...paragraph(note, scale.label, area.width, WALL), evidence },
      verdict(area.width, sketch),
    );
  });
  sketch.fill(box);
  const drawn = first(sketch.items.filter(({ id }) => /^peer:0:\d$/.test(id)).length);
  for (const [side, { length }] of policies.entries()) {
    const opening = side === 1 && drawn[0] && isOpening(drawn[0]) && hasOpener(traffic, drawn[0], scene);
    if (length > 0) drawPolicyLink(sketch, traffic, side, opening === true, scene);
    drawPackets(sketch, traffic, drawn, side, scene);
  }
}
