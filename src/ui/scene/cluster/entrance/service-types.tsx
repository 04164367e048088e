/** The Service types as outlines, each of which contains the one before. */
import type { Pod } from '../../../../kube/types/pod.ts';
import { ease, glide } from '../../../diagram/easing.ts';
import {
  bottomOf,
  centreOf,
  inflate,
  lerp,
  point,
  type Rect,
  rect,
  rectAround,
  rightOf,
} from '../../../diagram/geometry.ts';
import { fitText } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { subjectAttribute } from '../../../kit/subject.ts';
import { useSession } from '../../../session/hooks.ts';
import { Box, Fade, Label, mix, Place } from '../../shapes/basics.tsx';
import { Badge, Trail } from '../../shapes/component.tsx';
import { Paper } from '../../shapes/record.tsx';
import type { Backend } from './entrance.ts';
import {
  along,
  type Geometry,
  type Ground,
  pathPastBalancer,
  pathToPort,
  portOf,
  TEXT_SIZE,
} from './geometry.ts';
import type { Stop } from './outcomes.ts';
import { Cross, PACKET, routeOf } from './stream.tsx';

const TYPES = ['ClusterIP', 'NodePort', 'LoadBalancer'];

/** 0 without a Service, and 3 for a LoadBalancer. */
export const levelOf = (service: Backend | undefined): number => TYPES.indexOf(service?.type ?? '') + 1;

export interface TypesProps {
  readonly service: Backend;
  readonly geometry: Geometry;
  readonly colour: string;
  /** Between two whole numbers while the type changes. */
  readonly level: number;
}

export function TypeOutlines({ geometry: { column, edgeX, busX, balancer }, colour, level }: TypesProps) {
  const left = rightOf(column) + 12;
  const edges = [left, edgeX - 12, busX - 10, rightOf(balancer) + 14];
  return TYPES.map((type, i) => {
    const shown = ease(level, i, i + 1);
    const [from = 0, to = 0] = edges.slice(i);
    const box = inflate(rect(left, column.y + 2, lerp(from, to, shown) - left, column.height - 2), i * 5);
    const isOuter = level <= i + 1;
    return (
      <Fade key={type} opacity={shown * 3}>
        <Box
          box={box}
          radius={12 + i * 4}
          fill={mix('transparent', colour, 0.075)}
          stroke={isOuter ? colour : mix('transparent', colour, 0.5)}
          strokeWidth={isOuter ? 2.5 : 1.25}
        />
        <Fade opacity={ease(shown, 0.6, 1)}>
          <Label
            x={(from + to) / 2 + i * 4}
            y={column.y + 30}
            size={24}
            weight={700}
            anchor="middle"
            fill={isOuter ? colour : 'var(--t1)'}
          >
            {type}
          </Label>
        </Fade>
      </Fade>
    );
  }).toReversed();
}

const clusterIpBoxOf = ({ laneX, nodes, column }: Geometry, node: string) =>
  rectAround(point(laneX, (nodes.get(node) ?? column).y + 76), 190, 36);

/** The address is a dashed label in every kernel, because no machine has it. */
export function TypeLabels({ service, geometry, colour, level }: TypesProps) {
  const t = useText();
  const { nodes, clients, edgeX, outside } = geometry;
  const { y } = centreOf(clients);
  const record = rect(rightOf(outside) - 160, outside.y + 4, 160, 76);
  return (
    <g data-subject={subjectAttribute('service', service.key)}>
      <Fade opacity={ease(level, 0.6, 1)}>
        {[...nodes.keys()].map((node) => {
          const box = clusterIpBoxOf(geometry, node);
          return (
            <g key={node}>
              <Box box={box} fill="var(--bg)" stroke={colour} strokeWidth={1.5} strokeDasharray="5 4" />
              <Label
                {...centreOf(box)}
                size={Math.min(TEXT_SIZE, 284 / service.clusterIP.length)}
                weight={600}
                anchor="middle"
                fill={colour}
                isMono
              >
                {service.clusterIP || 'None'}
              </Label>
            </g>
          );
        })}
      </Fade>
      <Fade opacity={ease(level, 0.6, 1) - ease(level, 1, 1.3)}>
        <path
          d={`M${clients.x} ${y}H${edgeX + 26}`}
          stroke="var(--t3)"
          strokeWidth={2.5}
          strokeDasharray="0.1 8"
        />
        <Cross at={point(edgeX + 26, y)} />
        <Label x={(clients.x + edgeX + 40) / 2} y={y - 24} size={TEXT_SIZE} anchor="middle" fill="var(--t2)">
          {t('entrance.noRoute')}
        </Label>
      </Fade>
      <Place at={centreOf(record)}>
        <Paper width={record.width} height={record.height} fold={18} colour={colour} />
      </Place>
      <Label x={record.x + 14} y={record.y + 23} size={TEXT_SIZE} fill="var(--t2)">
        Service
      </Label>
      <Label x={record.x + 14} y={record.y + 52} size={TEXT_SIZE} weight={700} fill={colour} isMono>
        {fitText(service.name, record.width - 24, TEXT_SIZE)}
      </Label>
    </g>
  );
}

/** Before there is a Service, Pods have only their own addresses. */
export function PodAddresses({
  tiles,
}: {
  readonly tiles: readonly { readonly pod: string; readonly box: Rect }[];
}) {
  const { trace, playhead } = useSession();
  return tiles.map(({ pod, box }) => (
    <Label key={pod} x={centreOf(box).x} y={bottomOf(box) + 22} size={TEXT_SIZE} anchor="middle" isMono>
      {(trace.objectAt(pod, playhead.us)?.object as Pod | undefined)?.status?.podIP}
    </Label>
  ));
}

interface AddressesProps {
  readonly ground: Ground;
  /** A Pod that could call the Service. */
  readonly caller: Stop | undefined;
  readonly progress: number;
}

/** One numbered arrow after another: to the ClusterIP from inside, to a node port and to the load balancer. */
export function Addresses({ ground, caller, progress }: AddressesProps) {
  const { nodes, clients, balancer } = ground;
  const [first = ''] = nodes.keys();
  const from = caller ?? { node: first, pod: '' };
  const label = clusterIpBoxOf(ground, from.node);
  const inside = ground.approachOf(from).toReversed();
  const { x } = centreOf(label);
  const below = bottomOf(balancer) + 64;
  const paths = [
    [...inside, point(x, inside.at(-1)?.y ?? 0), point(x, bottomOf(label))],
    pathPastBalancer(ground, first),
    [
      point(centreOf(clients).x, bottomOf(clients)),
      point(centreOf(clients).x, below),
      point(centreOf(balancer).x, below),
      point(centreOf(balancer).x, bottomOf(balancer)),
    ],
  ];
  return paths.map((points, i) => {
    const [route, share] = [routeOf(points), glide(progress, i / 3, (i + 1) / 3)];
    return (
      <g key={i}>
        <Trail route={route} share={share} colour={PACKET} width={4} />
        <Badge
          at={route.at(0.45)}
          number={i + 1}
          shown={ease(share, 0.4, 0.6)}
          colour={PACKET}
          scale={1.35}
        />
      </g>
    );
  });
}

/** The ways that a NodePort offers: to every node's port, and from there to every ready endpoint. */
export function NodePortWays({
  ground,
  service,
  progress,
}: Pick<TypesProps, 'service'> & Omit<AddressesProps, 'caller'>) {
  const ready = service.endpoints.filter(({ isReady }) => isReady);
  return [...ground.nodes.keys()].map((node) => {
    const start = point(portOf(ground, node).x, centreOf(portOf(ground, node)).y);
    return (
      <g key={node}>
        <Trail
          route={routeOf(pathToPort(ground, node))}
          share={glide(progress, 0.3, 0.6)}
          colour={PACKET}
          width={4}
        />
        {ready.map((end) => (
          <Trail
            key={end.pod}
            route={routeOf(along(ground.laneX, start, ground.approachOf(end)))}
            share={glide(progress, 0.6, 1)}
            colour={PACKET}
            width={4}
          />
        ))}
      </g>
    );
  });
}
