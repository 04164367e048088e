/** Applies the engine's updates to the trace, and routes the rest to the collaborator in charge. */
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import type { Update } from '../../protocol/update.ts';
import { commandRefusedBanner, showBanner } from './banners.ts';
import type { BranchHistory } from './branch-history.ts';
import type { UpdateOf } from './engine-port.ts';
import type { EngineRecovery } from './engine-recovery.ts';
import type { Inspection } from './inspection.ts';
import type { Core } from './session-core.ts';
import type { Topology } from './topology.ts';
import type { WorldLifecycle } from './world-lifecycle.ts';

interface Deps
  extends Core<
    'store' | 'engine' | 'trace' | 'beside' | 'clusters' | 'playhead' | 'positions' | 'detailLoader'
  > {
  readonly world: WorldLifecycle;
  readonly topology: Topology;
  readonly inspection: Inspection;
  readonly history: BranchHistory;
  readonly recovery: EngineRecovery;
}

export function handleUpdate(deps: Deps, update: Update): void {
  const { store, beside, clusters, playhead, detailLoader, world, topology, inspection } = deps;
  if (!world.accept(update)) return;
  switch (update.kind) {
    case 'started':
      return topology.onStarted(update);
    case 'trace':
      return onTrace(deps, update);
    case 'told-again':
      return topology.onTraceResent(update);
    case 'compared':
      if (update.trace.branch === store.getState().compare) beside.apply(clusters.seenBeside(update.trace));
      return;
    case 'branches':
      return deps.history.onBranches(update);
    case 'frontier':
      return onFrontier(deps, update);
    case 'close-up':
      detailLoader?.came(clusters.seenClosely(update.closeUp));
      return playhead.fetched();
    case 'detail':
      return inspection.onDetail(update);
    case 'fault-impact':
      return inspection.onFaultImpact(update);
    case 'refused':
      deps.history.onRefused(update.id);
      return onRefused(deps, update);
    case 'step-begun':
      deps.recovery.stepsBegun = update.count;
      return;
    case 'progress':
      return onProgress(deps, update);
    case 'broken':
      return deps.recovery.onFailure(
        update.isLoadFailure && deps.recovery.stepsBegun === 0 ? 'startup' : 'broken',
      );
    default:
      return;
  }
}

function onProgress({ store }: Deps, { progress }: UpdateOf<'progress'>): void {
  // A slow boot is not a replay.
  store.setState({ progress: progress !== null && progress.toUs > BOOT_UNTIL_US ? progress : null });
}

function onRefused({ store, engine, playhead, recovery }: Deps, update: UpdateOf<'refused'>): void {
  // An engine without a world refuses everything, and a banner already says why.
  if (recovery.isDown && update.text === undefined) return;
  engine.endRun();
  playhead.answered();
  playhead.ran();
  showBanner(store, commandRefusedBanner(update));
}

function onTrace(deps: Deps, update: UpdateOf<'trace'>): void {
  const { store, engine, trace, clusters, playhead, positions, detailLoader, world } = deps;
  const isFirst = trace.frontierUs === 0;
  const isBranchSwitch = !isFirst && update.branch !== trace.branch;
  const isRewind = update.rewindToUs >= 0;
  if (isRewind) {
    deps.inspection.dropDetailsFrom(update.rewindToUs);
  }
  if (isRewind || update.window !== undefined) detailLoader?.forget();
  if (isBranchSwitch) positions.markPlayed(trace.branch, playhead.playedToUs);
  trace.apply(clusters.seen(update));
  store.setState({ frontierUs: update.frontierUs, branch: update.branch });
  positions.follow(update, isBranchSwitch);
  // An undo or a redo can move the window away from the playhead.
  if (!world.isBooting && playhead.destinationUs < trace.startUs) playhead.seek(playhead.destinationUs);
  if (isRewind) playhead.answered();
  else playhead.catchUp();
  deps.history.onTrace();
  if (world.isBooting) world.tryFinishBoot();
  if (world.isBooting && isFirst) world.continueBoot();
  engine.wakeWaiters();
}

function onFrontier({ store, engine, playhead, world, recovery }: Deps, update: UpdateOf<'frontier'>): void {
  engine.endRun(update.id);
  if (world.isBooting) return world.continueBoot();
  recovery.onFrontier(update.frontierUs);
  playhead.ran(update.id);
  store.setState({ frontierUs: update.frontierUs });
  engine.wakeWaiters();
}
