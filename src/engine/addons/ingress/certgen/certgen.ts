/** kube-webhook-certgen as the program of a container. */
import { timeText } from '../../../../kube/notation/time.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import {
  type ClientEvent,
  type ClientState,
  createClient,
  handleDelivery,
  request,
} from '../../../client-go/client.ts';
import { printOutput } from '../../../os/container-output.ts';
import { serviceAccountUserOf } from '../../../os/service-account.ts';
import type { Context, Delivery, DynamicComponent, Part } from '../../../sim/part.ts';
import { PROGRAM_TIMERS, type ServerConfig } from '../../../wires/program.ts';
import { type Reply, runCommand } from './commands.ts';
import { readFlags } from './flags.ts';
import { formatEntry } from './log.ts';

const NAME = 'kube-webhook-certgen';
const TIMEOUT_IN_US = 30_000_000;

interface CertgenState {
  readonly client: ClientState;
  /** One for each step so far. A generator is not plain data, so these are replayed to resume the command. */
  readonly replies: readonly Reply[];
}

/** Runs the command until its next request or its end. */
function resume(config: ServerConfig, state: CertgenState, context: Context): CertgenState {
  const exit = (code: number) => {
    context.exit(code);
    return state;
  };
  const flags = readFlags(config.argv.slice(1));
  if (typeof flags === 'string') {
    printOutput(config, 'stderr', flags, 0, context);
    return exit(1);
  }
  const { nowUs, epochSeconds } = context;
  const script = runCommand(flags, config, epochSeconds + Math.floor(nowUs / 1_000_000));
  const replies = [...state.replies];
  let step = script.next();
  for (const reply of replies) step = script.next(reply);
  for (; !step.done; step = script.next({})) {
    if ('method' in step.value) {
      const spec = { ...step.value, purpose: { for: NAME }, timeoutInUs: TIMEOUT_IN_US };
      return { client: request(state.client, context, spec), replies };
    }
    const line = formatEntry(step.value, flags, timeText(nowUs, epochSeconds));
    if (line !== undefined) printOutput(config, 'stdout', line, replies.length, context);
    if (step.value.level === 'fatal') return exit(1);
    replies.push({});
  }
  return exit(0);
}

function replyOf(event: ClientEvent): Reply {
  if (event.kind === 'timeout') return { error: 'i/o timeout' };
  if (event.kind === 'reset') return { error: 'read: connection reset by peer' };
  if (event.kind !== 'answer') return { error: 'connect: connection refused' };
  const { code, body } = event.response;
  return code < 300
    ? { code, body }
    : { code, error: (body as { readonly message?: string } | null)?.message ?? 'unknown' };
}

function handle(
  config: ServerConfig,
  state: CertgenState,
  delivery: Delivery,
  context: Context,
): CertgenState {
  if (delivery.kind === 'timer' && delivery.name === PROGRAM_TIMERS.term) {
    // The exit code of a Go program that runs as PID 1 without a signal handler.
    context.exit(2);
    return state;
  }
  const { client, event } = handleDelivery(state.client, delivery, context);
  if (event === null) return { ...state, client };
  return resume(config, { client, replies: [...state.replies, replyOf(event)] }, context);
}

export function createCertgen(
  { id, kind, config: given }: DynamicComponent,
  apiserver: PartId,
): Part<CertgenState> {
  const config = given as ServerConfig;
  const client = createClient({
    name: 'client',
    channel: 0,
    apiserver,
    userAgent: `${NAME}/v0.0.0 (linux/amd64)`,
    credential: serviceAccountUserOf(config),
    qps: 0,
    burst: 0,
  });
  return {
    id,
    kind,
    title: NAME,
    machine: config.machine,
    keeper: config.runtime,
    joinedTo: [{ peer: apiserver, wire: 'http' }],
    start: (_disk, context) => resume(config, { client, replies: [] }, context),
    handle: (state, delivery, context) => handle(config, state, delivery, context),
    survive: () => undefined,
    viewState: () => ({
      id,
      kind,
      title: NAME,
      place: config.machine,
      status: 'ready',
      waitingFor: null,
      badges: [],
      gauges: [],
      rows: [],
      charts: [],
      timers: [],
      detail: { kind: 'none' },
    }),
  };
}
