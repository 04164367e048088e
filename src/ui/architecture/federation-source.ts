/** The federation that the Federation layer and the tour show: the user's, or else a run of its own. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { appOf } from '../../kube/relations/app.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { clusterOf } from '../../protocol/cluster-id.ts';
import type { Federation } from '../pictures/federation/overview.ts';
import type { DisposableEngine } from '../session/engine-port.ts';
import type { Session } from '../session/session.ts';
import { SideRun } from '../session/side-run.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { applyAction, federatedAppOf, placedPodOf } from './sample-app.ts';

export interface FederationSource {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly federation: Federation;
  /** The trace whose colours the members' other apps have. */
  readonly shownTrace: TraceWindow;
}

type SideState =
  | { readonly status: 'idle' | 'running' | 'failed' }
  | { readonly status: 'done'; readonly source: FederationSource; readonly copies: string };

/** Each member has as many nodes as the sample cluster. */
const PRESET = 'federation-3';
const MEMBER_NODE = /^node-[1-3]$/;
const COPIES_MAX = 9;
const FEDERATED_NAME = 'shop';
const DEPLOYED_IN_US = 6_000_000;

const stores = new WeakMap<Session, StoreApi<SideState>>();

export function sideFederationOf(session: Session): StoreApi<SideState> {
  const store = stores.get(session) ?? createStore<SideState>(() => ({ status: 'idle' }));
  stores.set(session, store);
  return store;
}

/** One Pod for each app on each of the first nodes, so that the first member looks like the cluster on the map. */
function copiedPodsOf({ trace, playhead }: Session): string {
  const pods = trace.objectsAt(playhead.us, 'pods/default/').map(({ object }) => object as Pod);
  const copies = pods.flatMap((pod) => {
    const [app, node = ''] = [appOf(pod).name, pod.spec.nodeName];
    const isLasting = (pod.spec.restartPolicy ?? 'Always') === 'Always';
    return isLasting && MEMBER_NODE.test(node) && app !== FEDERATED_NAME ? placedPodOf(app, node) : [];
  });
  return [...new Set(copies)].toSorted().slice(0, COPIES_MAX).join('---\n');
}

async function run(
  engine: Pick<DisposableEngine, 'post' | 'onUpdate'>,
  session: Session,
  copies: string,
): Promise<FederationSource> {
  const side = new SideRun(engine);
  await side.start(PRESET);
  if (copies !== '') await side.act(applyAction('pods.yaml', copies, ' --context east'));
  await side.wait(DEPLOYED_IN_US);
  await side.act(applyAction('shop.yaml', federatedAppOf(FEDERATED_NAME)));
  await side.wait(DEPLOYED_IN_US);
  const { trace, roster, us } = side;
  const members = new Set(roster.flatMap(({ id, kind }) => (kind === 'kubelet' ? [clusterOf(id)] : [])));
  return {
    trace,
    us,
    shownTrace: session.trace,
    federation: { names: ['karmada', ...[...members].sort()], world: { roster, links: [] } },
  };
}

/** Computes the run again only for other Pods to copy. It fails where no second engine can be started. */
export async function startSideFederation(session: Session, connect = session.connectAnother): Promise<void> {
  const store = sideFederationOf(session);
  const [state, copies] = [store.getState(), copiedPodsOf(session)];
  const isDue = state.status === 'idle' || (state.status === 'done' && state.copies !== copies);
  if (!isDue || session.state.clusters.length > 0) return;
  const engine = connect?.();
  store.setState({ status: engine ? 'running' : 'failed' }, true);
  if (engine === undefined) return;
  const source = await run(engine, session, copies).catch(() => undefined);
  engine.end();
  store.setState(source ? { status: 'done', source, copies } : { status: 'failed' }, true);
}

export function federationSourceOf(session: Session): FederationSource | undefined {
  const { state, wholeTrace, playhead, clusters } = session;
  if (state.clusters.length > 0)
    return {
      trace: wholeTrace,
      shownTrace: wholeTrace,
      us: playhead.us,
      federation: { names: state.clusters, world: clusters.world },
    };
  const side = sideFederationOf(session).getState();
  return side.status === 'done' ? side.source : undefined;
}
