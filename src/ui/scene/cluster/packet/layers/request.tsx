/** A request on its way: out of the client, through the kernel's rules, and to its server or to where it fails. */
import { Dice5, RotateCw } from 'lucide-react';
import { ease, ramp } from '../../../../diagram/easing.ts';
import { centreOf, clamp, type Point, point, rightOf } from '../../../../diagram/geometry.ts';
import type { Route } from '../../../../diagram/route.ts';
import { textWidth } from '../../../../diagram/text-width.ts';
import { useText } from '../../../../kit/i18n.ts';
import { addressOf } from '../../../../trace/traffic/connection.ts';
import { shortName } from '../../../../widgets/objects/short-name.ts';
import { Fade, Icon, Label, mix, Place } from '../../../shapes/basics.tsx';
import { FAILED, WELL } from '../../../shapes/block.tsx';
import { Trail } from '../../../shapes/component.tsx';
import { showsChoice } from '../model/lights.ts';
import { hasFailed, isDirect } from '../model/packet-step.ts';
import { GATE_X, type Legs, type Phase, rowOf, spanOf } from '../model/paths.ts';
import { type OpenNode, rowCountOf, vethOf } from '../model/picture.ts';
import { AT, ENDPOINTS_MAX, endpointYOf, podBoxOf, TEXT, WIDTH, within } from '../model/stage.ts';
import { Conntrack } from './kernel.tsx';
import type { RequestMotionProps } from './motion.ts';
import { Capsule, Mark, PACKET, Pill } from './shapes.tsx';

export interface RequestProps extends RequestMotionProps {
  readonly legs: Legs;
  readonly at: (phase: Phase) => number;
}

/** Names the veth and the bridge, clear of a packet that waits below the Pod. */
export function BridgeLabels({ row, pod }: { readonly row: OpenNode; readonly pod: string }) {
  const t = useText();
  const [top, bottom] = vethOf(row, pod);
  if (bottom === undefined) return null;
  const bridgeX = top.x - row.x < 250 ? AT.kernelX - 50 : 150;
  return (
    <>
      <Label x={top.x - 11} y={top.y + 12} size={TEXT} weight={600} anchor="end">
        veth
      </Label>
      <Label {...within(row, bridgeX, AT.laneY - 21)} size={TEXT} weight={600} anchor="middle">
        {t('packet.bridge')}
      </Label>
    </>
  );
}

/** Marks every address that is not the packet's. */
function NoOwner({ picture, progress }: Pick<RequestProps, 'picture' | 'progress'>) {
  const spots = picture.rows.flatMap((row) =>
    row.shown.map((_, slot) => within(row, rightOf(podBoxOf(slot)) - 2, AT.podsY - 1)),
  );
  return spots.map((at, i) => (
    <Place
      key={i}
      at={at}
      scale={ease(progress, 0.5 + (0.35 * i) / spots.length, 0.65 + (0.35 * i) / spots.length)}
    >
      <circle r={12} fill="var(--now)" stroke="var(--s2)" strokeWidth={2} />
      <path d="M-6-2.5h12M-6 2.5h12M3-7-3 7" stroke="var(--nowink)" strokeWidth={1.8} />
    </Place>
  ));
}

function Dnat({ picture, row, connection, legs, at }: RequestProps) {
  const t = useText();
  const isClose = picture.step.part === 'dnat';
  const isRoundRobin = row.mode === 'ipvs';
  const choice = t('packet.choice', { how: t(isRoundRobin ? 'packet.roundRobin' : 'packet.random') });
  const hasChoice = showsChoice(picture.step, row);
  const count = row.rules ? rowCountOf(row.rules) : 0;
  const first = Number(hasChoice);
  const [x, tracked] = [AT.forkX + 28, connection.isTracked ? 1 : at('track')];
  return (
    <Place at={row}>
      {hasChoice && (
        <Fade opacity={ramp(at('match'), 0.5, 1)}>
          <Mark at={point(x, 36)} number={1} shown={1} text={choice} />
          <g transform={`translate(${x + 26 + textWidth(choice, TEXT)} 36) rotate(${at('choose') * 360})`}>
            <Icon icon={isRoundRobin ? RotateCw : Dice5} x={0} y={0} size={22} colour="var(--t1)" />
          </g>
        </Fade>
      )}
      {legs.has('choose') && count < ENDPOINTS_MAX && isClose && (
        <Mark
          at={point(AT.endpointX - 30, endpointYOf(0, count) - 29)}
          number={first + 1}
          shown={at('rewrite')}
          text="DNAT"
        />
      )}
      <Fade opacity={tracked}>
        {isClose && legs.has('choose') ? (
          <Mark at={point(x, 108)} number={first + 2} shown={1} text="conntrack" />
        ) : (
          <Label
            x={x - 12}
            y={108}
            size={TEXT}
            weight={600}
            fill={connection.isTracked ? 'var(--t1)' : 'var(--t3)'}
          >
            conntrack
          </Label>
        )}
        <Conntrack
          from={connection.destination}
          to={connection.newDestination}
          light={Number(isClose || connection.isTracked)}
        />
      </Fade>
    </Place>
  );
}

/** Says why the request failed, at the node where it did. */
function Failure({ picture, row, connection, tip }: RequestProps & { readonly tip: Point }) {
  const t = useText();
  const { outcome, newDestination, serverNode } = connection;
  if (outcome === 'answered' || outcome === 'waiting') return null;
  const last = (outcome === 'lost' ? undefined : rowOf(picture, serverNode)) ?? row;
  const reason =
    outcome === 'dropped' && last.policies.length > 0
      ? 'policy'
      : outcome === 'left' && picture.step.service
        ? 'noRule'
        : outcome;
  const seconds = Math.round((picture.step.us - connection.first.atUs) / 1_000_000);
  const text = t(`packet.failure.${reason === 'lost' && seconds > 0 ? 'waited' : reason}`, {
    seconds,
    port: newDestination.slice(addressOf(newDestination).length + 1),
  });
  const half = textWidth(text, TEXT) / 2 + 18;
  // On another node, the lane has room beside the packet.
  const laneX = outcome === 'dropped' ? GATE_X - 26 - half : WIDTH - 14 - half;
  const below = point(clamp(tip.x, last.x + half, last.x + WIDTH - half), last.y + AT.belowY);
  const onNode = last === row ? below : within(last, laneX, AT.laneY);
  const at = outcome === 'lost' && !picture.isNarrow ? within(row, AT.kernelX - 126, AT.laneY) : onNode;
  return (
    <g data-subject="packet:drop">
      <Pill at={at} text={text} height={28} fill={mix(WELL, FAILED, 0.1)} stroke={FAILED} ink={FAILED} />
    </g>
  );
}

/** The route between two nodes. Without a Service's rules, the kernel lists its routes instead. */
function RouteLabel({ picture, row, connection }: RequestProps) {
  const t = useText();
  const target = rowOf(picture, connection.serverNode);
  const isAbove = (target?.y ?? 0) < row.y;
  if (!target || target === row || !row.rules || (isAbove && connection.client === '')) return null;
  const text = t('packet.route', { cidr: target.podCidr, node: target.node });
  const at = point(
    picture.spineX - 22 - textWidth(text, TEXT) / 2,
    row.y + (isAbove ? AT.aboveY : AT.belowY),
  );
  return <Pill at={at} text={text} height={28} stroke="var(--line3)" />;
}

/** The packet, and a dashed copy with the addresses that it was sent with. */
function Packet({
  picture,
  row,
  connection,
  legs,
  at,
  tip,
  failed,
}: RequestProps & { readonly tip: Point; readonly failed: number }) {
  const t = useText();
  const { source, destination, newDestination, first } = connection;
  // Between two Pods, the point is that neither address changes.
  const hasSource = isDirect(connection) && first.verb !== 'ping';
  const shared = {
    span: spanOf(picture, row),
    word: t(first.verb === 'ping' ? 'packet.ping' : hasSource ? 'packet.from' : 'packet.to'),
    address: hasSource ? `${source} ${t('packet.to')} ${destination}` : destination,
  };
  const hasCopy = hasSource && connection.serverNode !== row.node && !hasFailed(connection);
  const isCovered = connection.serverNode === row.node && connection.client !== '' ? at('deliver') : 0;
  return (
    <>
      <Fade
        opacity={
          legs.has('rewrite') ? ramp(at('match'), 0.3, 1) * (1 - isCovered) : Number(hasCopy) * at('arrive')
        }
      >
        <Capsule {...shared} at={(legs.get('send') as Route).at(1)} look="ghost" />
      </Fade>
      <Capsule
        {...shared}
        at={tip}
        newAddress={hasSource ? shared.address : newDestination}
        flip={at('rewrite')}
        colour={mix(PACKET, FAILED, failed)}
        scale={ramp(at('send'), 0, 0.5)}
      />
    </>
  );
}

export function Request(props: RequestProps) {
  const { picture, row, connection, legs, at, progress, children } = props;
  const { part, service } = picture.step;
  const routes = [...legs].flatMap(([phase, route]) => (route ? [[phase, route] as const] : []));
  const [phase, route] =
    routes.findLast(([one]) => one !== 'arrive' && at(one) > 0) ?? (routes[0] as (typeof routes)[number]);
  const tip = route.at(at(phase));
  const isOver = part === 'route' || part === 'drop';
  const failed = isOver && hasFailed(connection) ? ramp(at([...legs.keys()].at(-1) as Phase), 0.9, 1) : 0;
  const target = rowOf(picture, connection.serverNode);
  const isVirtual = service !== undefined && connection.client !== '';
  return (
    <>
      {routes.map(([one, leg]) => (
        <Trail
          key={one}
          route={leg}
          share={at(one) * (one === 'arrive' ? 1 : 1 + 4 / leg.length)}
          colour={one === 'arrive' && connection.outcome === 'lost' ? FAILED : PACKET}
          hasHead={one === 'arrive'}
          width={3.5}
        />
      ))}
      {children}
      {legs.has('rewrite') && <Dnat {...props} />}
      {part === 'send' && (
        <Fade opacity={at('send')}>
          <BridgeLabels row={row} pod={connection.client} />
          {isVirtual && <NoOwner picture={picture} progress={progress} />}
        </Fade>
      )}
      {!hasFailed(connection) && (
        <>
          <Fade opacity={ramp(at('deliver'), 0.1, 0.25)}>
            <RouteLabel {...props} />
          </Fade>
          {target && connection.client !== '' && !isDirect(connection) && (
            <Fade opacity={at('arrive')}>
              <BridgeLabels row={target} pod={connection.server} />
            </Fade>
          )}
        </>
      )}
      <g
        data-subject={`packet:send${at('rewrite') === 1 ? ' packet:dnat' : ''}${isOver ? ' packet:route' : ''}`}
      >
        <Packet {...props} tip={tip} failed={failed} />
      </g>
      <Fade opacity={failed}>
        <Failure {...props} tip={tip} />
      </Fade>
    </>
  );
}

/** How many requests each endpoint has received, beside its veth. */
export function Counts({
  rows,
  counts,
}: {
  readonly rows: readonly OpenNode[];
  readonly counts: ReadonlyMap<string, number>;
}) {
  return rows.flatMap((row) =>
    row.shown.map(({ view }, slot) => {
      const count = counts.get(view.key);
      const at = within(row, centreOf(podBoxOf(slot)).x + 12, AT.laneY - 28);
      return (
        count !== undefined && (
          <Label
            key={view.key}
            {...at}
            size={TEXT + 2}
            weight={700}
            fill={count > 0 ? PACKET : 'var(--t2)'}
            isMono
          >
            ×{count}
          </Label>
        )
      );
    }),
  );
}

/** Names each Pod's namespace beside its veth, if they differ. */
export function Namespaces({
  pods,
}: {
  readonly pods: readonly { readonly row: OpenNode; readonly pod: string }[];
}) {
  const namespaces = pods.map(({ pod }) => pod.split('/')[1] ?? '');
  if (new Set(namespaces).size < 2) return null;
  return pods.map(({ row, pod }, i) => {
    const [{ x, y }] = vethOf(row, pod);
    return (
      <Label key={pod} x={x + 9} y={y + 16} size={TEXT} weight={600} isMono>
        {shortName(namespaces[i] ?? '', 10)}
      </Label>
    );
  });
}
