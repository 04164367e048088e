/** The view state of server and client processes in containers. */
import type { ViewState } from '../../../protocol/view-state.ts';
import type { ClientProgramConfig, ProgramConfig, ServerConfig } from '../../wires/program.ts';
import type { ServerState } from './types.ts';

type Detail = Extract<ViewState['detail'], { kind: 'process' }>;

function viewStateOf(
  id: string,
  config: ProgramConfig,
  isEnding: boolean,
  more: Pick<Detail, 'ports' | 'open' | 'answers'>,
): ViewState {
  const command = config.argv.join(' ');
  const { container, address } = config;
  return {
    id,
    kind: 'process',
    title: titleOf(config),
    place: config.machine,
    status: isEnding ? 'terminating' : 'ready',
    waitingFor: null,
    badges: [],
    gauges: [],
    rows: [
      { name: 'address', value: address },
      { name: 'command', value: command },
    ],
    charts: [],
    timers: [],
    detail: { kind: 'process', container, address, command, ...more },
  };
}

export function serverViewState(id: string, config: ServerConfig, state: ServerState): ViewState {
  return viewStateOf(id, config, state.isEnding, {
    ports: state.listeners.map(({ port }) => port),
    open: state.open.size,
    answers: [...state.answers].map(([code, count]) => ({ code, count })),
  });
}

export function callerViewState(id: string, config: ClientProgramConfig): ViewState {
  return viewStateOf(id, config, false, { ports: [], open: 0, answers: [] });
}

/** The program's own name, without its folder and without the script that begins it. */
export function titleOf({ argv }: ProgramConfig): string {
  const [first = 'process', second] = argv.map((word) => word.split('/').pop() ?? word);
  return first.endsWith('entrypoint.sh') && second !== undefined ? second : first;
}
