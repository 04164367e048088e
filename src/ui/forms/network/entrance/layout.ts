/**
 * Each node is a row: its Pods, a lane, its rules and its port. The lane is on the Pods' side of the rules, so that a
 * request to another node does not pass that node's rules.
 */
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { mix } from '../../../diagram/frame.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { bold, centred, code, INK, inkOf, type Scale, surface } from '../../../shapes/basics.ts';
import { nodeId, nodeShape, nodeTarget } from '../../../shapes/things/node.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { panel, standsFor } from '../../parts/panels.ts';
import { servicePaper } from '../../parts/records.ts';
import { balancerBox, clientsBox, nodeContent, type Picture, portBox, rulesBox } from './boxes.ts';
import type { NodeRow } from './rows.ts';

const TYPES = ['ClusterIP', 'NodePort', 'LoadBalancer'];
const STACKED_BELOW = 860;

/** The clients and the load balancer are above the nodes. */
export const isStacked = ({ area }: Sketch): boolean => area.width < STACKED_BELOW;

/** There is nothing between the clients and the Pods yet. */
const isBare = ({ service, nodePort, externalIp }: Picture): boolean =>
  !service && nodePort === 0 && externalIp === '';

const widest = (boxes: readonly Box[]): number => Math.max(...boxes.map(({ width }) => width));

const recordBox = ({ service, hasTypes, colour, reading }: Picture, scale: Scale): Box | undefined =>
  service &&
  servicePaper({ key: service.key, evidence: reading.cluster.evidenceOf(service.key) }, colour, {
    ...scale,
    ...(hasTypes && { lettersMax: 12 }),
  });

function nodeBox({ reading }: Picture, { name, fault }: NodeRow, content: Box, sketch: Sketch): Box {
  const key = `nodes/${name}`;
  const isLit = fault === '' && reading.subjects.includes(key);
  return panel(
    {
      ...nodeShape(name, { isBroken: fault !== '', outline: isLit && 'var(--barrier)' }),
      grow: name === '' ? 0 : 1,
      padding: [sketch.scale.gap, sketch.scale.padding],
      align: 'start',
      justify: 'centre',
      ...(name !== '' && { target: nodeTarget(name, fault) }),
    },
    sketch.scale,
    content,
  );
}

/** Empty columns that the boxes are placed in. With the types, they have room for those that are yet to come. */
function placeColumns(sketch: Sketch, picture: Picture, nodes: Box): void {
  const { scale, area } = sketch;
  const { rows, hasTypes, externalIp } = picture;
  const [unit, stacked] = [scale.subject, isStacked(sketch)];
  const roomy = { ...picture, externalIp: externalIp || '203.0.113.1' };
  const balancer = hasTypes || externalIp !== '' ? balancerBox(roomy, scale) : row({});
  const clients = clientsBox(picture, scale, stacked);
  const rulesWidth = Math.max(
    hasTypes ? unit * 7.8 + 2 * scale.gap : 0,
    widest(rows.map((one) => rulesBox(picture, one, scale))),
  );
  const own = (id: string, width: number, grow = 0) => row({ id: `column:${id}`, width, grow });
  const above = stacked ? Math.max(clients.height, balancer.height + unit * 3) : 0;
  const outside = stacked
    ? []
    : [own('balancer', balancer.width), own('outside', unit * 3.4, 1), own('clients', clients.width)];
  const columns = isBare(picture)
    ? [
        SPACER,
        own('pods', nodes.width),
        own('lane', 0),
        own('bus', unit * 5, 1),
        ...(stacked ? [] : [own('clients', clients.width)]),
        SPACER,
      ]
    : [
        own('pods', nodes.width - scale.padding),
        own('lane', unit * (stacked ? 2.6 : hasTypes ? 6 : 3.5), 2),
        own('rules', rulesWidth),
        own('gap', unit * 1.2),
        own('ports', portBox(picture, false, scale).width),
        own('bus', unit * 2.6, stacked ? 0 : 1),
        ...outside,
      ];
  const titles = Math.max(
    unit * 1.8 + 9,
    hasTypes ? 0 : (recordBox(picture, scale)?.height ?? 0) + scale.gap * 3,
  );
  const free = area.height - above - titles - 14;
  sketch.fill(
    column(
      { justify: 'centre' },
      row({ id: 'column:above', height: above }),
      row({ height: titles }),
      row(
        { align: 'stretch', height: Math.max(nodes.height, Math.min(free, rows.length * unit * 9)) },
        ...columns,
      ),
      row({ height: 14 }),
    ),
  );
}

function outermostLevelOf(
  service: NonNullable<Picture['service']>,
  { hasTypes, externalIp }: Picture,
): number {
  return Math.min(TYPES.indexOf(service.type), hasTypes || externalIp !== '' ? 2 : 1);
}

function drawOutlines(sketch: Sketch, picture: Picture): void {
  const [{ scale }, { service, hasTypes, colour }] = [sketch, picture];
  const record = recordBox(picture, scale);
  if (!service || !record) return;
  const at = (id: string): Rect => sketch.rectOf(`column:${id}`);
  const [rules, stacked] = [at('rules'), isStacked(sketch)];
  const edges = [
    rules.x - scale.gap,
    rightOf(rules) + scale.gap,
    rightOf(at('ports')) + scale.subject * 0.8,
    stacked ? rightOf(at('bus')) - 8 : rightOf(at('balancer')) + scale.padding,
  ] as const;
  const outline = (title: string, level: number, titleFrom: number, isOuter: boolean) => {
    const [inset, right] = [4 * level, edges[level + 1] ?? 0];
    const top =
      stacked && level === 2 ? at('above').y + scale.subject : rules.y - scale.subject * 1.8 - inset;
    const look = { stroke: mix('transparent', colour, isOuter ? 1 : 0.5), strokeWidth: isOuter ? 2.5 : 1.3 };
    const box = column(
      {
        id: `outline:${title}`,
        align: 'end',
        padding: [4 + (stacked && level === 2 ? 0 : inset), 0],
        paint: surface(mix('transparent', colour, 0.07), { ...look, radius: 10 + inset, isGrowing: true }),
        target: standsFor('service'),
      },
      centred(
        { width: right - titleFrom, cue: 0.42 },
        bold(title, scale.subject, isOuter ? inkOf(colour) : INK),
      ),
    );
    sketch.fill(
      box,
      rect(edges[0] - inset, top, right - edges[0] + inset, bottomOf(rules) + 4 + inset - top),
    );
  };
  const outer = outermostLevelOf(service, picture);
  for (let level = outer; level >= 0; level--)
    outline(TYPES[level] ?? '', level, edges[stacked && level === 2 ? 0 : level] ?? 0, level === outer);
  if (!hasTypes) {
    const sheet = sketch.place('record', record, point(at('pods').x, rules.y - scale.gap), [0, 1]);
    const y = rules.y - scale.subject;
    if (outer >= 0)
      sketch.wire('type', [point(rightOf(sheet), y), point(edges[0] - 4 * outer, y)], {
        colour,
        isDotted: true,
      });
  }
  if (stacked || !hasTypes) return;
  const top = rules.y - scale.subject * 1.8 - 8;
  const { x } = sketch.place('record', record, point(rightOf(at('clients')), top), [1, 0]);
  if (outer < 0) return;
  const [y, edge] = [top + scale.subject * 1.2, edges[outer + 1] ?? x];
  sketch.wire('type', [point(x, y), point(edge, y)], { colour, isDotted: true });
  sketch.label('type', code('type', scale.label, inkOf(colour)), point((x + edge) / 2, y - 2), [0.5, 1]);
}

function placeOutside(sketch: Sketch, picture: Picture): void {
  const { scale } = sketch;
  const at = (id: string): Rect => sketch.rectOf(`column:${id}`);
  const [clients, balancer] = [clientsBox(picture, scale, isStacked(sketch)), balancerBox(picture, scale)];
  const above = at('above');
  if (isStacked(sketch)) sketch.fill(clients, { ...above, width: 0 });
  else sketch.place('outside', clients, centreOf(at('clients')));
  if (picture.externalIp === '') return;
  const centre = isStacked(sketch)
    ? point((at('rules').x + rightOf(at('ports'))) / 2, bottomOf(above) - balancer.height / 2 - 2)
    : centreOf(at('balancer'));
  sketch.place('balancer', balancer, centre);
}

export function placeBoxes(sketch: Sketch, picture: Picture): void {
  const { scale } = sketch;
  const { rows, service, nodePort } = picture;
  const contents = rows.map((one) => nodeContent(picture, one, sketch));
  const width =
    widest(contents) * (isBare(picture) && !sketch.isNarrow ? (picture.replacement ? 1.8 : 1.4) : 1);
  const height = Math.max(
    ...contents.map((one) => one.height),
    ...rows.map((one) => rulesBox(picture, one, scale).height),
  );
  const nodes = column(
    { gap: scale.gap * 1.5 },
    ...rows.map((one, i) =>
      nodeBox(
        picture,
        one,
        {
          ...(contents[i] as Box),
          width,
          height: one.name === '' ? Math.max(scale.subject * 2.8, contents[i]?.height ?? 0) : height,
        },
        sketch,
      ),
    ),
  );
  placeColumns(sketch, picture, nodes);
  const [pods, rules, ports] = ['pods', 'rules', 'ports'].map((id) => sketch.rectOf(`column:${id}`)) as [
    Rect,
    Rect,
    Rect,
  ];
  sketch.fill(nodes, isBare(picture) ? pods : { ...pods, width: centreOf(ports).x - pods.x });
  drawOutlines(sketch, picture);
  for (const one of rows) {
    const box = rulesBox(picture, one, scale);
    const { y } = centreOf(sketch.rectOf(nodeId(one.name)));
    if (service)
      sketch.fill({ ...box, cue: 0.4 }, rect(rules.x, y - box.height / 2, rules.width, box.height));
    const level = service ? centreOf(sketch.rectOf(`rules:${one.name}`)).y : y;
    if (nodePort > 0)
      sketch.place(
        `port:${one.name}`,
        { ...portBox(picture, one.isOff, scale), cue: 0.4, target: standsFor(`port:${one.name}`) },
        point(centreOf(ports).x, level),
      );
  }
  placeOutside(sketch, picture);
}
