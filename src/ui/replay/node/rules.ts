/** A Service's rule in each node's kernel, and the Pods that it leads to. kube-proxy writes it, and clients use it. */
import { keyOf } from '../../../kube/json/value.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import {
  allOf,
  type Cited,
  type Evidence,
  inferred,
  observed,
  deleted,
  stored,
} from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row, SPACER, text } from '../../diagram/box.ts';
import { bottomOf, centreOf, lerpPoint, type Point, point, rightOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { podKeyOf } from '../../forms/parts/pods.ts';
import type { Translate } from '../../kit/i18n.ts';
import { nodeNameOfPart } from '../../narration/captions/caption-names.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  QUIET,
  surface,
  tint,
  word,
} from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import { packetBox } from '../../shapes/cargo.ts';
import { countWord } from '../../shapes/count.ts';
import { programBox } from '../../shapes/nodes/tracked-node.ts';
import { podLabel } from '../../shapes/pods/pod.ts';
import { cueOf, type Drawing, type Sketch } from '../../shapes/sketch.ts';
import { nodeId, nodeShape, nodeTarget, nodeTitle } from '../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { closedPod, podId, podInk, podTarget } from '../../shapes/things/pod.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel, verbLabel } from '../../shapes/trail-label.ts';
import { endpointsOf } from '../../story/poses/fields.ts';
import type { RulesWork } from '../../story/poses/node-work.ts';
import { podNameOf, podStateOf } from '../../story/poses/nodes.ts';
import { drawOpenNodes, fieldRow, isRoomy, recordCard } from './plane.ts';

const NODES_MAX = 3;
const ADDRESSES_MAX = 5;
const SECOND = { index: 1, count: 2 } as const;

interface Backend {
  readonly address: string;
  readonly pod: Pod | undefined;
}

interface Scene extends RulesWork {
  readonly cluster: Snapshot;
  readonly t: Translate;
  readonly colour: string;
  readonly backends: readonly Backend[];
  /** Clients connect to the node port. */
  readonly isEntered: boolean;
}

const podsMaxOf = ({ isNarrow }: Sketch): number => (isNarrow ? 1 : 2);

const kernelId = (node: string): string => `kernel:${node}`;
const portId = (node: string): string => `port:${node}`;

const backendsOn = ({ backends }: Scene, node: string): readonly Backend[] =>
  backends.filter(({ pod }) => pod?.spec.nodeName === node);

const syncOn = ({ synced }: Scene, node: string): HopEvent =>
  synced.find(({ sync }) => nodeNameOfPart(sync.from) === node)?.sync as HopEvent;

const serviceKeyOf = ({ service }: Scene): string => `services/${keyOf(service)}`;
const sliceKeyOf = ({ slice }: Scene): string => `endpointslices.discovery.k8s.io/${keyOf(slice)}`;
const citedPod = (pod: Pod): Cited => ({ evidence: stored(podKeyOf(pod), pod) });

/** A kernel's view state has no rules, so a rule cites the call that changed it, and what it was made from. */
function rulesOn(scene: Scene, node: string): Evidence {
  const cite = scene.kind === 'removal' ? deleted : stored;
  return allOf(
    observed(syncOn(scene, node)),
    cite(serviceKeyOf(scene), scene.service),
    stored(sliceKeyOf(scene), scene.slice),
  );
}

const addressOf = ({ cluster }: Scene, node: string): string | undefined =>
  cluster.index.get<Node>(`nodes/${node}`)?.status?.addresses?.find(({ type }) => type === 'InternalIP')
    ?.address;

function kernelBox(scene: Scene, node: string, { scale }: Sketch): Box {
  const { kind, service, slice, backends, colour, isEntered, t } = scene;
  const [{ clusterIP, ports: [port] = [] }, isRemoved] = [service.spec, kind === 'removal'];
  const targetPort = slice.ports?.find(({ name = '' }) => name === (port?.name ?? ''))?.port;
  const target =
    backends.length > 1
      ? t('scene.rules.oneOf', { count: backends.length })
      : [backends[0]?.address, targetPort].filter(Boolean).join(':');
  const line = (start: Box, content: string, ink: string) =>
    row(
      { gap: 6 },
      centred({ width: 30 }, start),
      text(content, {
        size: scale.subject,
        colour: isRemoved ? QUIET : ink,
        isMono: true,
        isBold: true,
        isStruck: isRemoved,
      }),
    );
  const own = isRemoved ? QUIET : colour;
  const address = line(packetBox(isRemoved), `${clusterIP}:${port?.port}`, INK);
  return column(
    {
      id: kernelId(node),
      padding: scale.gap,
      gap: scale.gap,
      paint: surface('var(--s3)', { radius: 10, stroke: 'var(--line3)' }),
    },
    panelTitle('kernel', t('scene.rules.kernel'), scale.label),
    column(
      {
        evidence: rulesOn(scene, node),
        width: address.width + 2 * scale.gap,
        padding: [3, scale.gap],
        ...(!isEntered && { cue: cueOf(SECOND) }),
        paint: surface(tint(own), { stroke: own, strokeWidth: 1.6, isDashed: isRemoved }),
      },
      line(
        { ...packetBox(isRemoved), id: `packet:${node}` },
        isEntered ? `:${port?.nodePort}` : `${clusterIP}:${port?.port}`,
        inkOf(colour),
      ),
      line(icon('plain', scale.subject, own), target, INK),
    ),
  );
}

function podsBox(scene: Scene, node: string, sketch: Sketch): Box {
  const [own, { scale, isNarrow }] = [backendsOn(scene, node), sketch];
  const width = scale.subject * (isRoomy(sketch) ? 10.5 : 9);
  const blocks = own.slice(0, podsMaxOf(sketch)).map(({ address, pod: given }) => {
    const pod = given as Pod;
    const [key, look] = [
      podKeyOf(pod),
      { state: podStateOf(pod), colour: scene.cluster.colourOf(pod), ...citedPod(pod) } as const,
    ];
    return closedPod(
      key,
      look,
      { target: podTarget(key), width, padding: [2, 6] },
      podLabel(podNameOf(pod), scale, width - 12, podInk(look)),
      row({ gap: 6 }, word('Pod IP', scale.label, podInk(look)), code(address, scale.label, podInk(look))),
    );
  });
  const hidden = own.slice(blocks.length).map(({ pod }) => citedPod(pod as Pod));
  return (isNarrow ? row : column)(
    { id: `backends:${node}`, width, gap: 4, justify: 'centre' },
    ...blocks,
    hidden.length > 0 && countWord('+', hidden, scale.label),
  );
}

function portBox(scene: Scene, node: string, { scale }: Sketch): Box {
  const { cluster, service, colour } = scene;
  const address = addressOf(scene, node);
  return centred(
    {
      id: portId(node),
      evidence: allOf(stored(serviceKeyOf(scene), service), cluster.evidenceOf(`nodes/${node}`)),
      padding: [2, scale.padding],
      paint: surface(GROUND, { stroke: colour, strokeWidth: 2 }),
    },
    word('NodePort', scale.label, 'var(--t2)'),
    address !== undefined && code(address, scale.label),
    code(`:${service.spec.ports?.[0]?.nodePort}`, scale.subject, inkOf(colour)),
  );
}

function nodeBox(scene: Scene, node: string, sketch: Sketch): Box {
  const { scale, isNarrow } = sketch;
  const [title, kernel, pods] = [
    nodeTitle(node, scale.label + 1),
    kernelBox(scene, node, sketch),
    podsBox(scene, node, sketch),
  ];
  const port = portBox(scene, node, sketch);
  const proxy = programBox(`kube-proxy/${node}`, 'proxy', (scale.subject + scale.label) / 2, true);
  const entry = scene.isEntered ? port : proxy;
  const own = {
    ...nodeShape(node),
    target: nodeTarget(node),
    grow: 1,
    padding: [scale.gap, scale.padding],
  } as const;
  if (isNarrow)
    return column(
      { ...own, align: 'centre', justify: 'centre' },
      row({ width: sketch.area.width - 30 }, title),
      entry,
      row({ height: scale.label + 32 }),
      kernel,
      row({ height: 24 }),
      pods,
    );
  const gap = (width: number) => row({ width, grow: 1 });
  const middle = (box: Box) => column({ justify: 'centre' }, box);
  // The rule and the Pods keep their places when the port takes that of kube-proxy.
  const width = Math.max(proxy.width, port.width);
  const parts = [
    column(
      { width },
      title,
      SPACER,
      row({ height: port.height }, entry),
      SPACER,
      row({ height: title.height }),
    ),
    gap(scale.label * 8.5),
    middle(kernel),
    gap(50),
    pods,
  ];
  return row({ ...own, align: 'stretch' }, ...parts);
}

/** Every kernel leads to every Pod, on whichever node it is. */
function drawForwarding(scene: Scene, nodes: readonly string[], sketch: Sketch): void {
  const { isEntered, colour } = scene;
  const span = isEntered ? spanOf(1, 2) : ([cueOf(SECOND), 1] as const);
  for (const from of nodes)
    for (const { pod } of nodes.flatMap((node) => backendsOn(scene, node).slice(0, podsMaxOf(sketch)))) {
      const id = podId(podKeyOf(pod as Pod));
      const [kernel, block] = [sketch.rectOf(kernelId(from)), sketch.rectOf(id)];
      const [start, end] = [centreOf(kernel), centreOf(block)];
      const trunk = block.x - 28;
      const points = sketch.isNarrow
        ? [
            point(start.x, bottomOf(kernel)),
            point(start.x, block.y - 16),
            point(end.x, block.y - 16),
            point(end.x, block.y),
          ]
        : [
            point(rightOf(kernel), start.y),
            point(trunk, start.y),
            point(trunk, end.y),
            point(block.x, end.y),
          ];
      const evidence = allOf(rulesOn(scene, from), citedPod(pod as Pod).evidence);
      sketch.wire(`forward:${from}:${scene.kind}:${id}`, points, { colour, width: 3, evidence, span });
    }
}

function recordsOf(scene: Scene, sketch: Sketch): readonly Box[] {
  const { kind, service, slice, backends, colour, isEntered } = scene;
  const { scale, isNarrow } = sketch;
  const look = { colour, width: scale.subject * 11, state: kind === 'removal' ? 'gone' : 'stored' } as const;
  const field = (name: string, value: unknown) => fieldRow(name, code(String(value), scale.label), sketch);
  const card = recordCard(
    serviceKeyOf(scene),
    service,
    look,
    sketch,
    ...(isEntered
      ? [field('type', service.spec.type), field('nodePort', service.spec.ports?.[0]?.nodePort)]
      : [field('clusterIP', service.spec.clusterIP)]),
    kind === 'pendingBalancer' && field('external IP', '<pending>'),
    kind === 'removal' && bold(scene.t('stage.gone'), scale.label),
  );
  // The control plane is equally wide with and without the clients below it.
  const own = { ...card, width: Math.max(card.width, isRoomy(sketch) ? scale.subject * 12.5 : 0) };
  if (isEntered || isNarrow || kind === 'removal') return [own];
  const count = backends.length > ADDRESSES_MAX ? ADDRESSES_MAX - 1 : ADDRESSES_MAX;
  const addresses = backends.slice(0, count).map(({ address }) => code(address, scale.label));
  const more = backends.length > count && word(`+${backends.length - count}`, scale.label);
  return [own, recordCard(sliceKeyOf(scene), slice, look, sketch, ...addresses, more)];
}

/** The second arrow, from a box on a node into its kernel. */
function drawIntoKernel(
  sketch: Sketch,
  from: string,
  node: string,
  { verb, colour, evidence, label }: Cited & Readonly<{ verb: string; colour: string; label: Box }>,
): void {
  const span = spanOf(1, 2);
  const way = wayBetween(sketch.rectOf(from), sketch.rectOf(kernelId(node)));
  sketch.wire(`${verb}:${node}`, way, { colour, width: 3, evidence, span });
  sketch.label(`${verb}:${node}`, { ...label, cue: span[0] }, lerpPoint(...way, 0.44));
}

/** Nobody has connected yet. */
function connectionTo(scene: Scene, node: string): Evidence {
  const { service } = scene;
  const test = `curl http://${addressOf(scene, node)}:${service.spec.ports?.[0]?.nodePort}/`;
  return inferred('routing', [rulesOn(scene, node)], test);
}

/** The control plane takes no part in a connection, so no trail touches it. */
function drawEntered(scene: Scene, nodes: ReadonlyMap<string, Box>, sketch: Sketch): void {
  const { cluster, t, colour } = scene;
  const { scale, isNarrow } = sketch;
  const names = [...nodes.keys()];
  const clients = centred(
    { id: 'users', padding: [scale.gap, scale.padding], paint: panelPaint({}) },
    panelTitle('users', t('scene.rules.clients'), scale.subject),
    word(t('scene.rules.outside'), scale.label, 'var(--t2)'),
  );
  drawOpenNodes(sketch, { cluster, t, records: recordsOf(scene, sketch), nodes, callers: clients });
  const users = sketch.rectOf('users');
  const inlets = names.map((node) => {
    const port = sketch.rectOf(portId(node));
    const [from, to] = [centreOf(users), centreOf(port)];
    const x = sketch.rectOf(nodeId(node)).x - 18;
    const across = [point(rightOf(users), from.y), point(x, from.y), point(x, to.y), point(port.x, to.y)];
    return isNarrow ? wayBetween(users, port) : across;
  });
  const span = spanOf(0, 2);
  const connections = names.map((node) => connectionTo(scene, node));
  for (const [i, points] of inlets.entries())
    sketch.wire(`connect:${names[i]}`, points, { colour: INK, width: 3, evidence: connections[i], span });
  const label = { ...trailLabel(0, t('scene.rules.connect'), INK, scale, connections[0]), cue: span[0] };
  const [start, end] = inlets[0] as readonly [Point, Point];
  sketch.label('connect', label, lerpPoint(start, end, isNarrow ? 0.3 : 0.5));
  const verb = t('scene.rules.forward');
  for (const node of names) {
    const evidence = rulesOn(scene, node);
    const own = verbLabel(verb, colour, (scale.subject + scale.label) / 2, evidence);
    drawIntoKernel(sketch, portId(node), node, { verb, colour, evidence, label: own });
  }
  drawForwarding(scene, names, sketch);
}

function drawWritten(scene: Scene, nodes: ReadonlyMap<string, Box>, sketch: Sketch): void {
  const [{ kind, cluster, t, colour, synced }, names] = [scene, [...nodes.keys()]];
  const delivery = { messages: synced.map(({ event }) => event), verb: 'watch', colour };
  drawOpenNodes(sketch, { cluster, t, records: recordsOf(scene, sketch), nodes, delivery });
  const verb = t(kind === 'removal' ? 'scene.rules.remove' : 'scene.rules.write');
  const syncs = synced.map(({ sync }) => sync);
  for (const node of names) {
    const sync = syncOn(scene, node);
    // The number stands for the same hop on all nodes.
    const label = trailLabel(1, verb, INK, sketch.scale, observed(sync, ...syncs));
    drawIntoKernel(sketch, partId(sync.from), node, { verb, colour: INK, evidence: observed(sync), label });
  }
  if (kind !== 'removal') drawForwarding(scene, names, sketch);
}

export function rulesDrawing(work: RulesWork, cluster: Snapshot, t: Translate): Drawing {
  const { kind, service, slice } = work;
  const backends = endpointsOf(slice)
    .filter(({ conditions }) => conditions?.ready !== false)
    .map(({ addresses: [address = ''], targetRef }) => ({
      address,
      pod: cluster.index.get<Pod>(`pods/${service.metadata.namespace}/${targetRef?.name}`),
    }));
  const isEntered = kind === 'nodePort' || kind === 'pendingBalancer';
  const scene: Scene = { ...work, cluster, t, backends, isEntered, colour: cluster.colourOf(service) };
  const hasPods = (node: string) => Number(backendsOn(scene, node).length > 0);
  const ranked = [...new Set(work.nodes)].toSorted((a, b) => hasPods(b) - hasPods(a) || compareNames(a, b));
  return (sketch) => {
    const shown = ranked.slice(0, sketch.isNarrow ? 1 : NODES_MAX).toSorted(compareNames);
    const nodes = new Map(shown.map((node) => [node, nodeBox(scene, node, sketch)]));
    if (isEntered) drawEntered(scene, nodes, sketch);
    else drawWritten(scene, nodes, sketch);
  };
}
