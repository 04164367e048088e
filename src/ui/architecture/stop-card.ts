/** Stop it, and Restore everything. */
import { setArchitecture } from '../session/change-canvas.ts';
import type { Session } from '../session/session.ts';
import { stopFaultsOf } from './card-faults.ts';
import type { ComponentKind } from './model/components.ts';
import type { Card } from './model/inventory.ts';
import { scaleUpAction } from './sample-app.ts';

/** How many Pods the sample app gets after these stop, so that something needs them. On a node, one must land there. */
const ADDED_REPLICAS: Partial<Readonly<Record<ComponentKind, number>>> = {
  'load-balancer': 2,
  apiserver: 2,
  etcd: 2,
  'controller-manager': 2,
  scheduler: 2,
  kubelet: 3,
  runtime: 3,
};

/** In the user's own cluster, it runs no command. */
export async function stop(session: Session, card: Card): Promise<void> {
  const { trace, playhead, state } = session;
  const isSample = state.place.kind === 'architecture' && state.place.cluster === 'sample';
  const added = isSample ? ADDED_REPLICAS[card.kind] : undefined;
  const scaleUp = added === undefined ? undefined : scaleUpAction(trace, playhead.us, added);
  const faults = stopFaultsOf(session, card);
  session.select(null);
  if (state.place.kind !== 'lesson') setArchitecture(session, { layer: 'overview' });
  await session.act({ kind: 'faults', begin: faults, heal: [] });
  if (scaleUp !== undefined) await session.act(scaleUp);
}

export const startAll = (session: Session): Promise<void> => session.act({ kind: 'heal-all' });
