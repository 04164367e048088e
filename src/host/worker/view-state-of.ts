/** Computes the current view state of a part. */
import { localName } from '../../protocol/cluster-id.ts';
import type { Text } from '../../protocol/text.ts';
import type { ViewState } from '../../protocol/view-state.ts';
import type { Simulator } from '../../engine/world/world.ts';

/** How a part looks now, by its number; one that does not run looks stopped. */
export function viewStateOf(simulator: Simulator, index: number): ViewState {
  const part = simulator.partAt(index);
  const state = simulator.states[index];
  const viewState =
    state === undefined
      ? {
          ...stoppedViewState(simulator, index),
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

/** A part that no fault keeps down cannot be healed: its unit or its Pod has to be repaired. */
function waitingFor(simulator: Simulator, index: number): Text {
  const { id, kind, machine, keeper } = simulator.partAt(index);
  const { service } = simulator.runningOf(index);
  const hasFault = simulator.faults.active.some(
    ({ fault }) =>
      ('part' in fault && fault.part === id) || ('machine' in fault && fault.machine === machine),
  );
  if (keeper !== undefined && !hasFault) return { code: 'waiting.container' };
  if (service === undefined || (hasFault && service.problem === undefined))
    return { code: 'waiting.heal', params: { part: kind } };
  return { code: service.state === 'inactive' ? 'waiting.unit-inactive' : 'waiting.unit-failing' };
}

function stoppedViewState(simulator: Simulator, index: number) {
  const { problem, state = 'active' } = simulator.runningOf(index).service ?? {};
  return {
    ...(state !== 'active' && { unit: state }),
    ...(problem && { problems: [problem] }),
    status: 'stopped' as const,
    waitingFor: waitingFor(simulator, index),
    badges: [],
    gauges: [],
    rows: [],
    charts: [],
    timers: [],
    detail: { kind: 'none' as const },
  };
}
