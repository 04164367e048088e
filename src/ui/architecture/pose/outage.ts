/** The map while a fault is on: the command and the records that wait, and the users' path. */
import { appOf } from '../../../kube/relations/app.ts';
import { lastFaultUsOf } from '../fault-story.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { firstMessage } from '../../trace/connections.ts';
import { connectionOf } from './lines.ts';
import { observed } from '../../../protocol/evidence.ts';
import { type LineId, LINES } from '../../pictures/map/lines.ts';
import { PURPOSES } from '../../pictures/map/look.ts';
import type { MapPose, Stop } from '../../pictures/map/map-pose.ts';
import { TONES } from '../../shapes/basics.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import type { Outage } from '../outage.ts';
import type { Reading } from './reading.ts';

const COMMAND_COLOURS = { succeeds: PURPOSES.api.colour, waits: TONES.warning, fails: TONES.bad } as const;
const USERS_LINES: readonly LineId[] = ['route', 'entry', 'forward', 'dns', 'call', 'deliver'];

/** What the latest command has asked for, and what the controllers have made of it. */
function commandStopsOf(
  { command, replicas, createdCount }: Outage,
  lines: readonly LineId[],
  t: Reading['t'],
): Record<string, Stop> {
  if (command === undefined) return {};
  const action =
    command === 'succeeds' && replicas !== undefined
      ? t('architecture.command.scales', { n: replicas })
      : t(`architecture.command.${command}`);
  return {
    kubectl: { action, colour: COMMAND_COLOURS[command] },
    'load-balancer': {},
    ...(lines.includes('write') &&
      createdCount > 0 && {
        'controller-manager': { action: t('architecture.command.creates', { n: createdCount }) },
      }),
  };
}

/** A line is lit only if something has passed it since the fault. In the control plane, heartbeats do not count. */
function passedLineOf(reading: Reading, id: LineId, sinceUs: number) {
  const connection = connectionOf(reading, id);
  const test = (hop: HopEvent) =>
    connection.test(hop) && (LINES[id].purpose === 'traffic' || !hop.background);
  const hop = firstMessage(reading.world.trace, { ...connection, test }, sinceUs, reading.us);
  return hop ? [{ id, evidence: observed(hop) }] : [];
}

export function outagePoseOf(reading: Reading, base: MapPose, outage: Outage): MapPose {
  const { world, us, t, cards } = reading;
  const { waits, command, users } = outage;
  const isUp = (id: LineId) =>
    [LINES[id].from, LINES[id].to].every((end) => base.stations[end] && !base.stations[end].fault);
  const reached = waits.map(({ reason }) => reason);
  const control: readonly LineId[] = [
    ...(command ? (['kubectl'] as const) : []),
    ...(command === 'succeeds' ? (['etcd', 'controllersWatch', 'write'] as const) : []),
    ...(command === 'succeeds' && !reached.includes('unobserved')
      ? (['schedulerWatch', 'bind'] as const)
      : []),
  ];
  const traffic = users
    ? (['user', ...USERS_LINES.filter((id) => base.usedLines.includes(id))] as const)
    : [];
  const sinceUs = lastFaultUsOf(world.trace, us);
  const lit = [...control, ...traffic].filter(isUp).flatMap((id) => passedLineOf(reading, id, sinceUs));
  const lines = lit.map(({ id }) => id);
  const stops: Record<string, Stop> = Object.fromEntries([
    ...lines.flatMap((id) =>
      [LINES[id].from, LINES[id].to].map((end) => [
        end,
        { colour: PURPOSES[LINES[id].purpose === 'traffic' ? 'traffic' : 'api'].colour },
      ]),
    ),
    // Running Pods are not affected, wherever they are.
    ...['front', 'back', ...cards.flatMap(({ id, kind }) => (kind === 'app' ? id : []))].map((id) => [
      id,
      {},
    ]),
  ]);
  Object.assign(stops, commandStopsOf(outage, lines, t));
  if (users)
    stops['users'] = {
      action: t(`architecture.users.${users}`),
      colour: users === 'served' ? TONES.good : TONES.bad,
    };
  if (waits.length > 0)
    stops['etcd'] = { action: t('architecture.waiting', { n: waits.length }), colour: TONES.warning };
  return {
    ...base,
    corner: { kind: 'none' },
    light:
      lines.length === 0 && !command && !users && waits.length === 0
        ? undefined
        : { colour: PURPOSES.api.colour, stops, lines: lit },
    waiting: waits.slice(0, 2).map(({ object, evidence, reason, params, status }) => ({
      evidence,
      kind: object.kind ?? '',
      name: object.metadata.name ?? '',
      colour: appColoursOf(world.trace)(appOf(object)),
      fields: [[t.say({ code: `architecture.wait.${reason}`, params }), status]],
    })),
  };
}
