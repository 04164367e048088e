/** How rules get into the kernels: a program on each node watches kube-apiserver and writes them. */
import { glide, ramp } from '../../../../diagram/easing.ts';
import { centreOf, type Point, point, rightOf } from '../../../../diagram/geometry.ts';
import { monoWidth, textWidth } from '../../../../diagram/text-width.ts';
import { useText } from '../../../../kit/i18n.ts';
import { useSession } from '../../../../session/hooks.ts';
import { shortName } from '../../../../widgets/objects/short-name.ts';
import { Fade, Label, Place } from '../../../shapes/basics.tsx';
import { Trail } from '../../../shapes/component.tsx';
import { Paper } from '../../../shapes/record.tsx';
import { partFaultOn } from '../../model/part-fault.ts';
import { routeOf } from '../model/paths.ts';
import { AT, PROXY_BOX, TEXT, within } from '../model/stage.ts';
import type { MotionProps } from './motion.ts';
import { Mark, Pill } from './shapes.tsx';

/** The share of the motion by which the rules have been written. */
export const WRITTEN = 0.85;

interface RecordProps {
  readonly at: Point;
  readonly kind: string;
  readonly name: string;
  readonly colour: string;
  readonly isCopy?: boolean;
}

function Record({ at, kind, name, colour, isCopy = false }: RecordProps) {
  const shown = shortName(name, 13);
  const width = Math.max(textWidth(kind, TEXT) + 16, monoWidth(shown, TEXT + 2)) + 24;
  return (
    <Place at={at} scale={isCopy ? 0.7 : 1}>
      <Paper width={width} height={68} fold={16} colour={colour} isCopy={isCopy} />
      <Label x={12 - width / 2} y={-14} size={TEXT} fill="var(--t2)">
        {kind}
      </Label>
      <Label x={12 - width / 2} y={14} size={TEXT + 2} weight={700} fill={colour} isMono>
        {shown}
      </Label>
    </Place>
  );
}

interface SyncProps extends MotionProps {
  readonly hub: Point;
  readonly writer: string;
  readonly colour: string;
}

export function Sync({ picture: { rows, step }, progress, children, hub, writer, colour }: SyncProps) {
  const t = useText();
  const { trace } = useSession();
  const isPolicy = step.part === 'policy';
  const names = isPolicy
    ? [
        ...step.subjects.filter((key) => key.startsWith('networkpolicies.')),
        ...rows.flatMap(({ policies }) => policies.map(({ name }) => name)),
      ]
    : [step.service?.key ?? ''];
  const record = {
    kind: isPolicy ? 'NetworkPolicy' : 'Service',
    name: names[0]?.split('/').at(-1) ?? '',
    colour,
  };
  const source = point(hub.x + 20, hub.y - 164);
  const { x } = centreOf(PROXY_BOX);
  const watches = rows
    .filter(({ node }) => partFaultOn(trace, step.us, `${writer}/${node}`) === null)
    .map((row) => {
      const gutter = [
        point(source.x, hub.y),
        point(row.x - 34, hub.y),
        within(row, -34, AT.aboveY),
        within(row, x, AT.aboveY),
      ];
      return {
        row,
        route: routeOf([point(source.x, source.y + 34), ...gutter, within(row, x, PROXY_BOX.y)]),
      };
    });
  const [watched, written] = [glide(progress, 0, 0.62), glide(progress, 0.64, WRITTEN)];
  const writes = watches.filter(({ row }) => !isPolicy || row.policies.length > 0);
  const { y } = centreOf(PROXY_BOX);
  return (
    <>
      {watches.map(({ row, route }) => (
        <Trail key={row.node} route={route} share={watched} colour={colour} isWatch />
      ))}
      {children}
      {writes.map(({ row }) => {
        const ends = isPolicy
          ? [within(row, AT.forkX + 6, y)]
          : [
              within(row, AT.forkX, y),
              within(row, AT.forkX, AT.serviceY - 34),
              within(row, AT.forkX + 40, AT.serviceY - 34),
              within(row, AT.forkX + 40, AT.serviceY - 14),
            ];
        return (
          <Trail
            key={row.node}
            route={routeOf([within(row, rightOf(PROXY_BOX), y), ...ends])}
            share={written}
            colour={colour}
          />
        );
      })}
      <Pill at={point(hub.x + 2, hub.y - 50)} width={180} text="kube-apiserver" stroke="var(--line3)" />
      <g
        data-subject={[
          isPolicy ? '' : 'packet:rules',
          ...step.subjects.filter((key) => key.endsWith(`/${record.name}`) && !key.startsWith('pods/')),
        ].join(' ')}
      >
        <Record {...record} at={source} />
      </g>
      <Mark
        at={point(source.x - 30, hub.y + 34)}
        number={1}
        shown={ramp(watched, 0.2, 0.35)}
        text="watch"
        colour={colour}
      />
      {writes[0] && !isPolicy && (
        <Mark
          at={within(writes[0].row, AT.forkX + 30, AT.serviceY + 35)}
          number={2}
          shown={written}
          text={t('packet.write')}
          colour={colour}
        />
      )}
      <Fade opacity={ramp(watched, 0.02, 0.1) * ramp(watched, 1, 0.9)}>
        {watches.map(({ row, route }) => (
          <Record key={row.node} {...record} at={route.at(watched)} isCopy />
        ))}
      </Fade>
    </>
  );
}
