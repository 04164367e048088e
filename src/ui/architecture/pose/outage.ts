/** The map while a fault is on: the command and the records that wait, and the users' path. */
import { appOf } from '../../../kube/relations/app.ts';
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

export function outagePoseOf({ world, t, cards }: Reading, base: MapPose, outage: Outage): MapPose {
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
  const lines = [...control, ...traffic].filter(isUp);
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
        : { colour: PURPOSES.api.colour, stops, lines: lines.map((id) => ({ id })) },
    waiting: waits.slice(0, 2).map(({ object, reason, params, status }) => ({
      kind: object.kind ?? '',
      name: object.metadata.name ?? '',
      colour: appColoursOf(world.trace)(appOf(object)),
      fields: [[t.say({ code: `architecture.wait.${reason}`, params }), status]],
    })),
  };
}
