/** Computes the current view state of a part. */
import { localName } from '../../protocol/cluster-id.ts';
import type { ViewState } from '../../protocol/view-state.ts';
import type { Simulator } from '../../engine/world/world.ts';

/** How a part looks now, by its number; one that does not run looks stopped. */
export function viewStateOf(simulator: Simulator, index: number): ViewState {
  const part = simulator.partAt(index);
  const state = simulator.states[index];
  const viewState =
    state === undefined
      ? {
          ...stoppedViewState(part),
          id: localName(part.id),
          kind: part.kind,
          title: part.title,
          place: localName(part.machine),
        }
      : part.viewState(state, simulator.nowUs);
  return simulator.runningOf(index).status === 'paused'
    ? { ...viewState, status: 'stopped', badges: [...viewState.badges, { code: 'face.paused' }] }
    : viewState;
}

function stoppedViewState(part: { readonly kind: string }) {
  return {
    status: 'stopped' as const,
    waitingFor: { code: 'waiting.heal', params: { part: part.kind } },
    badges: [],
    gauges: [],
    rows: [],
    charts: [],
    timers: [],
    detail: { kind: 'none' as const },
  };
}
