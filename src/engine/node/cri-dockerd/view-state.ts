/** The view state of cri-dockerd or dockershim. */
import type { ViewState } from '../../../protocol/view-state.ts';
import type { AdapterConfig, AdapterState } from './types.ts';

export const adapterViewState = (
  { id, kind, machine }: AdapterConfig,
  { checkpoints, calls }: AdapterState,
): ViewState => ({
  id,
  kind,
  title: kind,
  place: machine,
  status: 'ready',
  waitingFor: null,
  badges: [],
  gauges: [],
  rows: [
    { name: 'sandboxes', value: String(checkpoints.size) },
    { name: 'criCalls', value: String(calls) },
  ],
  charts: [],
  timers: [],
  detail: { kind: 'none' },
});
