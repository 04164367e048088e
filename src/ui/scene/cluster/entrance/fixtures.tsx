/** What requests pass on their way in: the clients, the load balancer, the node ports and the nodes' kernels. */
import { bottomOf, centreOf, point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { fitText } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { iconOf } from '../../../kit/part-icon.tsx';
import { subjectAttribute } from '../../../kit/subject.ts';
import { useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { useTrafficDiagnosis } from '../../../widgets/diagnosis/use-traffic-diagnosis.ts';
import { Box, Icon, Label, mix } from '../../shapes/basics.tsx';
import { PartTarget } from '../../stage/canvas/target.tsx';
import { balancerTargetsAt } from '../model/cloud-balancer.ts';
import { USERS } from '../model/topology.ts';
import type { Backend } from './entrance.ts';
import { type Geometry, pathToPort, portOf, TEXT_SIZE } from './geometry.ts';
import { Cross, routeOf } from './stream.tsx';

/** It stays legible when the camera also shows the control plane. */
const CLIENTS_SIZE = 26;
const CARD = { radius: 14, fill: 'var(--s2)', stroke: 'var(--t3)', strokeWidth: 1.5 } as const;

export function Clients({ box }: { readonly box: Rect }) {
  const t = useText();
  const { health, isFailing, showDiagnosis } = useTrafficDiagnosis();
  const { y } = centreOf(box);
  return (
    <PartTarget
      part={USERS}
      box={box}
      radius={box.height / 2}
      label={`${t('traffic.clients')}, ${t(`traffic.health.${health}`)}`}
      onClick={isFailing ? showDiagnosis : undefined}
    >
      <Box box={box} {...CARD} radius={box.height / 2} />
      <Icon icon={iconOf('clients')} x={box.x + 29} y={y} size={26} colour="var(--t1)" />
      <Label x={box.x + 50} y={y} size={CLIENTS_SIZE} weight={600}>
        {t('traffic.clients')}
      </Label>
    </PartTarget>
  );
}

/** The load balancer's lines to the node ports. A node that fails its health check has a cross. */
export function BalancerLines({ geometry }: { readonly geometry: Geometry }) {
  return useThrottledAtPlayhead(balancerTargetsAt).map(({ node, isHealthy }) => {
    const path = pathToPort(geometry, node);
    const end = path.at(-1) ?? point(0, 0);
    return (
      <g key={node}>
        <path
          d={routeOf(path).pathTo(1)}
          stroke="var(--line3)"
          strokeWidth={1.5}
          strokeDasharray={isHealthy ? undefined : '2 6'}
        />
        {!isHealthy && <Cross at={point(geometry.busX, end.y)} />}
      </g>
    );
  });
}

export function Balancer({ box, address }: { readonly box: Rect; readonly address: string }) {
  const t = useText();
  const { x, y } = centreOf(box);
  return (
    <g data-subject="cloud-load-balancer">
      <Box box={box} {...CARD} />
      <Label x={x} y={y - 13} size={TEXT_SIZE} weight={600} anchor="middle">
        {t('traffic.balancer')}
      </Label>
      <Label x={x} y={y + 14} size={TEXT_SIZE} anchor="middle" fill="var(--t2)" isMono>
        {address}
      </Label>
    </g>
  );
}

export function Kernels({ geometry: { nodes, edgeX } }: { readonly geometry: Geometry }) {
  return [...nodes].map(([name, node]) => (
    <path
      key={name}
      data-subject={`kernel/${name}`}
      d={`M${rightOf(node)} ${node.y + 8}H${edgeX - 10}q10 0 10 10V${bottomOf(node) - 14}q0 10-10 10H${rightOf(node)}`}
      fill={mix('var(--bg)', 'var(--s2)', 0.45)}
      stroke="var(--line2)"
      strokeWidth={1.25}
    />
  ));
}

interface PortsProps {
  readonly geometry: Geometry;
  readonly port: number;
  /** Undefined for a port that no Service has opened. */
  readonly colour: string | undefined;
}

export function NodePorts({ geometry, port, colour }: PortsProps) {
  return [...geometry.nodes.keys()].map((node) => {
    const box = portOf(geometry, node);
    return (
      <g key={node}>
        <Box
          box={box}
          fill={mix('var(--bg)', colour ?? 'var(--bg)', 0.12)}
          stroke={colour ?? 'var(--t3)'}
          strokeWidth={2}
          strokeDasharray={colour ? undefined : '3 5'}
        />
        <Label
          {...centreOf(box)}
          size={TEXT_SIZE}
          weight={600}
          anchor="middle"
          fill={colour ?? 'var(--t3)'}
          isMono
        >
          {`:${port}`}
        </Label>
      </g>
    );
  });
}

interface ServiceOutlineProps {
  readonly geometry: Geometry;
  readonly service: Backend;
  readonly colour: string;
}

/** A Service is dashed and spans all nodes, because it is the same rules in each kernel. */
export function ServiceOutline({ geometry, service: { key, name, endpoints }, colour }: ServiceOutlineProps) {
  const t = useText();
  const { column, edgeX } = geometry;
  const box = rect(rightOf(column) + 7, column.y - 4, edgeX + 102 - rightOf(column), column.height + 10);
  const { x } = centreOf(box);
  return (
    <g data-subject={subjectAttribute('service', key)}>
      <Box
        box={box}
        radius={14}
        fill={mix('transparent', colour, 0.07)}
        stroke={colour}
        strokeWidth={1.5}
        strokeDasharray="6 6"
      />
      <Label x={x} y={box.y + 32} size={TEXT_SIZE} anchor="middle" fill="var(--t2)">
        Service
      </Label>
      <Label x={x} y={box.y + 59} size={TEXT_SIZE} weight={700} anchor="middle" fill={colour} isMono>
        {fitText(name, box.width - 16, TEXT_SIZE)}
      </Label>
      {!endpoints.some(({ isReady }) => isReady) && (
        <Label x={x} y={box.y + 88} size={TEXT_SIZE} weight={600} anchor="middle" fill="var(--st-warning)">
          {t('traffic.noEndpoints')}
        </Label>
      )}
    </g>
  );
}
