/** The view state of an OCI tool: containers with their processes. */
import type { ViewState } from '../../../protocol/view-state.ts';
import type { ToolBehavior, ToolConfig, ToolState } from './types.ts';

const ROWS_MAX = 40;

/** Containers with their processes, as the page sees them. */
export const toolViewState = (
  { id, machine }: ToolConfig,
  { kind, title }: ToolBehavior,
  { containers, pendingCalls }: ToolState,
): ViewState => ({
  id,
  kind,
  title,
  place: machine,
  status: 'ready',
  waitingFor: null,
  badges: [],
  gauges: [],
  rows: [
    { name: 'containers', value: String(containers.size) },
    { name: 'underWay', value: String(pendingCalls.open.size) },
    ...[...containers.values()].slice(0, ROWS_MAX).map(({ name, status, pid }) => ({
      name,
      value: pid === 0 ? status : `${status}, PID ${pid}`,
    })),
  ],
  charts: [],
  timers: [],
  detail: {
    kind: 'oci-tool',
    pids: Object.fromEntries(
      [...containers.values()]
        .slice(0, ROWS_MAX)
        .filter(({ status }) => status === 'running')
        .map(({ name, pid }) => [name, pid]),
    ),
  },
});
