/** Every component around kube-apiserver, running or stopped, with a step's objects and the clients of its Pods. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { counted, inferred, stateOf } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import type { Target } from '../../../diagram/frame.ts';
import { bottomOf, centreOf, type Point, point, rect, rightOf } from '../../../diagram/geometry.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { APISERVER } from '../../../cluster-model/components/topology.ts';
import { spanOf } from '../../../shapes/timing.ts';
import {
  bold,
  centred,
  code,
  faultBox,
  FLOOR,
  icon,
  INK,
  LINE,
  QUIET,
  type Scale,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { nodeId, nodeShape, nodeTitle } from '../../../shapes/things/node.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { recordPaint } from '../../../shapes/things/record.ts';
import { usualFields } from '../../../story/poses/fields.ts';
import { nameOf } from '../../../story/poses/names.ts';
import { recordOf } from '../../api/cards.ts';
import { shortResultOf } from '../../api/short-command.ts';
import { kubectlRequestOf } from '../../api/kubectl-request.ts';
import { terminalBox, terminalPanel, typedBox } from '../../api/terminal.ts';
import { defineForm } from '../../declare.ts';
import { connect, wayBetween } from '../../parts/connect.ts';
import { moreLine } from '../../parts/fold.ts';
import { envelope, HIGHLIGHT, outcomeMark } from '../../parts/marks.ts';
import { panel, standsFor, titleRow } from '../../parts/panels.ts';
import { formPodOf, morePods, podBlock, podKeyOf } from '../../parts/pods.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { drawLanes, REQUEST_COLOUR } from '../../parts/lanes.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { type Component, type Plane, type PlaneNode, planeOf, TRAFFIC_SPAN_IN_SECONDS } from './plane.ts';

interface Picture extends Plane {
  readonly sketch: Sketch;
  readonly reading: Reading;
}

/** A machine that has not registered has no Node. */
const registered = (nodes: readonly PlaneNode[]): readonly PlaneNode[] =>
  nodes.filter(({ evidence }) => evidence.kind === 'object');

type Role = 'etcd' | 'apiserver' | 'controllers' | 'scheduler' | 'kubelet';

/** Its fault, or else its job. */
const noteOf = ({ reading, reading: { t }, sketch }: Picture, { fault }: Component, role: Role): Child =>
  fault
    ? faultBox(t(`canvas.fault.${fault}`), sketch.scale.label)
    : !sketch.isNarrow &&
      !reading.has('hide:roles') &&
      word(t(`form.components.role.${role}`), sketch.scale.label, 'var(--t2)');

const targetOf = ({ id, parts }: Component, card = id): Target => ({
  kind: 'part',
  id: parts[0] ?? id,
  label: id,
  card,
  keys: [card, ...parts],
});

/** The Nodes are still stored while a step's objects take their place. */
const foldedNodesBox = ({ reading: { cluster, subjects, t }, nodes, foldedNodes, traffic }: Picture): Child =>
  !traffic &&
  subjects.some((key) => !key.startsWith('nodes/') && cluster.get(key) !== undefined) &&
  row(
    {
      padding: [2, 16],
      evidence: counted(registered([...nodes, ...foldedNodes])),
      paint: recordPaint({ colour: QUIET }),
    },
    word(
      t('form.components.nodeObjects', { nodes: registered([...nodes, ...foldedNodes]).length }),
      14,
      'var(--t2)',
    ),
  );

function componentBox(
  picture: Picture,
  id: Exclude<Role, 'kubelet'>,
  name: string,
  ...content: readonly Child[]
): Box {
  const [component, { scale, isNarrow }] = [picture[id], picture.sketch];
  const isWide = id === 'etcd' && !isNarrow;
  return panel(
    {
      id,
      grow: id === 'apiserver' ? 2.4 : 1,
      gap: 4,
      padding: scale.gap,
      justify: 'centre',
      align: isWide ? 'stretch' : 'centre',
      isBroken: component.fault !== null,
      target: targetOf(component),
    },
    scale,
    isNarrow
      ? bold(name, scale.subject)
      : titleRow(
          id,
          name,
          scale,
          isWide && foldedNodesBox(picture),
          isWide && SPACER,
          isWide && noteOf(picture, component, id),
        ),
    !isWide && row({ height: scale.label * 1.3 + 5 }, noteOf(picture, component, id)),
    ...content,
  );
}

/** What a kube-apiserver that has just started holds in its cache. */
const loadedBox = ({
  reading: { t },
  etcd,
  nodes,
  foldedNodes,
  pods,
  sketch: { scale, isNarrow },
}: Picture): Child =>
  etcd.verb === 'load' &&
  pods.length === 0 &&
  !isNarrow &&
  row(
    { gap: scale.gap, cue: 0.8 },
    ...registered(nodes).map(({ id, evidence }) =>
      row(
        { padding: [2, 12], evidence, paint: recordPaint({ colour: REQUEST_COLOUR, isCopy: true }) },
        code(id, scale.label),
      ),
    ),
    moreLine(registered(foldedNodes), scale, t),
  );

function recordsBox({
  reading,
  sketch: { scale, isNarrow },
  pods,
  nodes,
  foldedNodes,
  traffic,
}: Picture): Box {
  const { cluster, subjects, t } = reading;
  const small: Scale = {
    ...scale,
    subject: Math.min(scale.subject, 20),
    label: Math.min(scale.label, 14),
    padding: 8,
    gap: 2,
  };
  const owners = subjects.flatMap((key) => {
    const object = /^(?:pods|nodes)\//.test(key) ? undefined : cluster.get(key);
    if (object === undefined) return [];
    const colour = cluster.colourOf(object);
    const fields = usualFields(object, cluster, t)
      .slice(0, 1)
      .map((field) => fieldRow(field, colour, small));
    return paper(recordOf(reading, key, object), small, ...fields);
  });
  const podRecord = (pod: Pod) =>
    paper(
      { ...recordOf(reading, podKeyOf(pod), pod, nameOf(pod)), kind: `Pod · ${pod.status?.phase ?? ''}` },
      small,
      pod.spec.nodeName
        ? code(pod.spec.nodeName, small.label + 2)
        : bold(t('form.components.noNode'), small.label + 2, TONES.warning),
    );
  const supposed =
    reading.has('with:pending') &&
    centred(
      {
        id: 'supposed',
        evidence: inferred('supposed'),
        padding: [2, 10],
        paint: { ...HIGHLIGHT, stroke: TONES.warning, strokeWidth: 2, isDashed: true },
      },
      word(t('form.components.supposed'), scale.label, INK),
      code('Pending', scale.subject),
      bold(t('form.components.noNode'), scale.label),
    );
  const records = [
    ...(supposed ? [supposed] : owners.slice(0, 1)),
    ...(traffic ? [] : pods.slice(0, 2).map(podRecord)),
  ].map((box) => ({ ...box, cue: 0.8 }));
  const hidden = [
    ...owners.slice(1).flatMap(({ evidence }) => (evidence ? { evidence } : [])),
    ...(traffic ? [] : pods.slice(2).map(citePod)),
  ];
  const others = isNarrow
    ? [word(t('form.components.empty'), scale.label)]
    : [
        ...registered(nodes).map(({ id, evidence }) =>
          paper({ key: `nodes/${id}`, evidence, kind: 'Node', name: id, colour: QUIET }, small),
        ),
        moreLine(registered(foldedNodes), small, t),
      ];
  return (isNarrow ? column : row)(
    {
      gap: scale.gap,
      justify: 'centre',
      align: records.length > 0 ? 'stretch' : 'centre',
      height: small.subject * 4.4,
    },
    ...(records.length > 0
      ? [...records, hidden.length > 0 && centred({}, moreLine(hidden, small, t))]
      : others),
  );
}

function kubeletStatusBox(picture: Picture, node: PlaneNode): Box {
  const [{ reading }, { scale, isNarrow }] = [picture, picture.sketch];
  return (isNarrow ? column : row)(
    { gap: 4, height: scale.label * 1.3 + 5 },
    (!node.isOff || isNarrow) &&
      row(
        { gap: 4 },
        icon('kubelet', scale.label, node.fault ? TONES.bad : INK),
        bold('kubelet', scale.label),
      ),
    node.isOff &&
      !isNarrow &&
      bold(reading.t('form.components.offFor', { seconds: node.offInSeconds }), scale.label, TONES.bad),
    !node.isOff && !picture.traffic && noteOf(picture, node, 'kubelet'),
  );
}

function nodeBox(picture: Picture, node: PlaneNode): Box {
  const [{ reading }, { scale, isNarrow }] = [picture, picture.sketch];
  const [first, ...others] = node.pods.map((pod) => formPodOf(pod, reading));
  const target = { ...targetOf(node, `machine/${node.id}`), keys: [`nodes/${node.id}`, ...node.parts] };
  return panel(
    {
      ...nodeShape(node.id, { isBroken: node.isOff }),
      grow: 1,
      gap: 4,
      padding: scale.gap,
      height: scale.subject * 5.6,
      width: isNarrow ? 0 : scale.subject * (picture.traffic ? 6.6 : 9.6),
      target,
    },
    scale,
    nodeTitle(node.id, scale.subject, { hasIcon: !isNarrow }),
    kubeletStatusBox(picture, node),
    first &&
      podBlock(
        {
          ...first,
          name: (picture.traffic && first.app) || first.name,
          isSubject: false,
          ...(node.isOff && { state: 'failing' }),
        },
        scale,
        node.isOff ? reading.t('canvas.fault.power-off') : node.pods[0]?.status?.phase,
        { grow: 1, padding: 2, cue: 0.8 },
      ),
    morePods(others, scale, reading.t),
  );
}

function planeBox(picture: Picture): Box {
  const [{ traffic }, { scale, isNarrow }, { t }] = [picture, picture.sketch, picture.reading];
  const gap = row({ height: scale.subject * 1.5, grow: isNarrow ? 0.3 : 1 });
  return column(
    {
      id: 'plane',
      grow: isNarrow ? 1 : 0,
      width: isNarrow ? 0 : scale.subject * (traffic ? 15.5 : 20.5),
      padding: [4, scale.gap],
      gap: 2,
      paint: FLOOR,
      target: standsFor('control-plane'),
    },
    bold(t('form.components.plane'), Math.min(scale.subject, 20), 'var(--t2)'),
    { ...componentBox(picture, 'etcd', 'etcd', recordsBox(picture)), grow: 0 },
    gap,
    componentBox(picture, 'apiserver', APISERVER, loadedBox(picture)),
    gap,
    row(
      { gap: scale.gap, align: 'stretch', padding: [2, 0], grow: 0.5 },
      componentBox(picture, 'controllers', t('form.controllers')),
      componentBox(picture, 'scheduler', 'scheduler'),
    ),
  );
}

/** A link needs both ends. The step's requests are numbered in the order in which a Pod passes them. */
function drawLinks(picture: Picture): void {
  const { sketch, reading, apiserver, etcd, controllers, scheduler, nodes } = picture;
  const [server, { label, subject }] = [sketch.rectOf('apiserver'), sketch.scale];
  const acting = [controllers, scheduler, nodes.find(({ verb }) => verb), etcd].filter((one) => one?.verb);
  const link = (
    component: Component,
    points: readonly Point[],
    mark: Point,
    anchor = ANCHORS.left as readonly [number, number],
  ) => {
    const id = `link:${component.id}:`;
    const evidence = component.link;
    if (component.fault) return sketch.wire(`${id}off`, points, { colour: LINE, isDotted: true });
    if (apiserver.fault) {
      sketch.wire(`${id}cut`, points, { colour: TONES.bad, width: 3, isDotted: true });
      return sketch.label(id, outcomeMark(false, label * 1.2), mark);
    }
    if (!component.verb) return sketch.wire(`${id}idle`, points, { colour: QUIET, width: 2.5, evidence });
    const index = acting.findIndex((one) => one?.verb === component.verb);
    const span = spanOf(index, acting.length);
    sketch.wire(`${id}${component.verb}`, component.verb === 'load' ? points.toReversed() : points, {
      colour: REQUEST_COLOUR,
      width: 4,
      evidence,
      span,
    });
    const verb = trailLabel(
      index,
      reading.t(`form.components.${component.verb}`),
      REQUEST_COLOUR,
      {
        ...sketch.scale,
        subject: label,
      },
      evidence,
    );
    // Alone, the write to etcd is part of kubectl's request, whose lanes have the numbers.
    const isNumbered = acting.length > 1 || component.verb !== 'store';
    if (acting[index] === component && isNumbered && !sketch.isNarrow)
      sketch.label(id, { ...verb, cue: span[0] }, point(mark.x + (anchor[0] === 0 ? 10 : 0), mark.y), anchor);
  };
  const vertical = (component: Component, x: number, from: number, to: number) =>
    link(component, [point(x, from), point(x, to)], point(x, (from + to) / 2));
  vertical(etcd, centreOf(server).x, server.y, bottomOf(sketch.rectOf('etcd')));
  for (const [component, card] of [
    [controllers, sketch.rectOf('controllers')],
    [scheduler, sketch.rectOf('scheduler')],
  ] as const)
    vertical(component, card.x + subject * 1.6, card.y, bottomOf(server));
  for (const [i, node] of nodes.entries()) {
    const card = sketch.rectOf(nodeId(node.id));
    const end = point(rightOf(server), server.y + (server.height * (i + 1)) / (nodes.length + 1));
    const isMiddle = 2 * i + 1 === nodes.length;
    const [x, y] = [end.x + subject * (isMiddle ? 1.3 : 0.9), isMiddle ? end.y : centreOf(card).y];
    const points = isMiddle ? [point(card.x, y), end] : [point(card.x, y), point(x, y), point(x, end.y), end];
    link(
      node,
      points,
      point((x + card.x) / 2 + 4, y - (node.verb && !apiserver.fault ? 4 : 0)),
      ANCHORS.bottom,
    );
  }
}

function clientsBox({ reading: { t }, sketch: { scale, isNarrow }, traffic }: Picture): Child {
  const count = (isOk: boolean, text: string) =>
    row(
      { gap: 4, cue: 0.85 },
      outcomeMark(isOk, scale.label),
      bold(text, scale.label, TONES[isOk ? 'good' : 'bad']),
    );
  return (
    traffic &&
    panel(
      {
        id: 'users',
        evidence: stateOf(CLIENTS),
        align: 'centre',
        padding: scale.gap,
        width: isNarrow ? 0 : scale.subject * 7,
        target: standsFor(CLIENTS),
      },
      scale,
      !isNarrow && icon('users', scale.subject * 2, INK),
      bold(t('form.clients'), scale.subject),
      word(t('form.components.span', { seconds: TRAFFIC_SPAN_IN_SECONDS }), scale.label, 'var(--t2)'),
      count(true, `${traffic.ok} × ${traffic.okStatus}`),
      traffic.failed > 0 &&
        count(
          false,
          t(traffic.hasErrors ? 'form.api.failed' : 'form.components.failed', { count: traffic.failed }),
        ),
    )
  );
}

/** The requests go straight to the Pods. */
function drawTraffic({ sketch, nodes, reading, traffic }: Picture): void {
  const [users, { subject, label }] = [sketch.rectOf('users'), sketch.scale];
  for (const { id, pods, served, isOff } of nodes) {
    const [pod, isFailing] = [pods[0], isOff && (traffic?.failed ?? 0) > 0];
    if (pod === undefined || (served === undefined && !isFailing)) continue;
    const block = sketch.rectOf(podId(podKeyOf(pod)));
    const { y } = centreOf(block);
    const [x, end] = [
      users.x - subject,
      point(isFailing ? rightOf(sketch.rectOf(nodeId(id))) + subject : rightOf(block), y),
    ];
    const points = [point(users.x, centreOf(users).y), point(x, centreOf(users).y), point(x, y), end];
    const colour = isFailing ? TONES.bad : reading.cluster.colourOf(pod);
    sketch.wire(`stream:${id}:${isFailing}`, points, {
      colour,
      width: 5,
      evidence: isFailing ? stateOf(CLIENTS) : served,
      isHeadless: isFailing,
    });
    for (const start of [0.1, 0.3, 0.5])
      sketch.send(envelope(`request:${id}:${start}`, colour, label), points, [start, start + 0.35]);
    if (isFailing) sketch.label(`lost:${id}`, outcomeMark(false, subject * 1.3), end);
  }
}

export const componentsForm = defineForm(declaration, (reading) => {
  const [plane, { command, lanes }] = [planeOf(reading), kubectlRequestOf(reading)];
  const isAsked =
    (command?.prompt.atUs ?? 0) >= reading.sinceUs - 1 ||
    (lanes.isRefused && reading.us - reading.sinceUs < SECOND_IN_US);
  const next = reading.setting('with:command');
  const short = command && {
    ...command,
    prompt: { ...command.prompt, text: command.prompt.text.replace(/ --image=\S+/, ' …') },
    output: command.output.map((line) =>
      line.stream === 'stderr' ? line : { ...line, text: shortResultOf(line.text) },
    ),
  };
  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    const picture: Picture = { ...plane, sketch, reading };
    const width = isNarrow ? area.width * (plane.traffic ? 0.6 : 1) : scale.subject * 9.6;
    const client = terminalPanel(
      scale,
      { width, height: scale.subject * (isNarrow ? 0 : 4), padding: scale.gap, justify: 'centre' },
      next !== undefined && typedBox(next, scale, width - 2 * scale.gap),
      isAsked && short && terminalBox(short, { ...scale, label: scale.label + 2 }, width - 2 * scale.gap),
    );
    const [nodes, clients] = [
      column(
        { gap: scale.gap },
        ...plane.nodes.map((node) => nodeBox(picture, node)),
        moreLine(plane.foldedNodes, scale, reading.t),
      ),
      clientsBox(picture),
    ];
    const gap = (units: number, grow = 0) => row({ width: scale.subject * units, grow });
    if (isNarrow) {
      sketch.fill(
        column(
          { gap: scale.gap },
          row({ gap: scale.gap, align: 'stretch' }, client, clients),
          row({ grow: 1, align: 'stretch' }, planeBox(picture), gap(2.6), nodes),
        ),
      );
      return drawLinks(picture);
    }
    sketch.fill(
      row(
        { align: 'stretch' },
        row({ width }),
        gap(5.6, 1),
        planeBox(picture),
        gap(clients ? 2.4 : 4.8, 0.3),
        nodes,
        ...(clients ? [gap(2.8), centred({}, clients)] : []),
      ),
    );
    const server = sketch.rectOf('apiserver');
    const at = sketch.fill(client, rect(area.x, centreOf(server).y - client.height / 2, width, 0));
    if (isAsked) drawLanes(sketch, lanes, at, server);
    else if (plane.apiserver.fault) sketch.wire('client', wayBetween(at, server), { isDotted: true });
    else connect(sketch, 'client', 'apiserver', { id: 'client', evidence: plane.client });
    drawLinks(picture);
    drawTraffic(picture);
  };
});
