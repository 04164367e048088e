/** Speaks CRI with a kubelet and Docker's API with dockerd: cri-dockerd, or dockershim inside a kubelet up to 1.23. */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { Context, Delivery, Part } from '../../sim/part.ts';
import { type CriRequest, type CriResponse, keepsCallOpen } from '../../wires/cri.ts';
import { createdId, type DockerRequest, type DockerResponse } from '../../wires/docker.ts';
import { adapterViewState } from './view-state.ts';
import { type DockerCall, type Checkpoint, dockerRequestOf, startContainerCall } from './translate.ts';
import type { AdapterConfig, AdapterState } from './types.ts';

const WORK_IN_US = 700;
const IS_SILENT: ReadonlySet<string> = new Set(['Interrupt']);

function ask(
  { dockerd }: AdapterConfig,
  { method, path, body }: DockerCall,
  call: CriRequest | null,
  exchange: EventId,
  subject: string,
  context: Context,
): void {
  const request: DockerRequest = { id: exchange, method, path, body, call };
  context.send({
    to: dockerd,
    wire: 'docker',
    verb: method,
    label: path,
    body: request,
    role: call !== null && IS_SILENT.has(call.method) ? 'event' : 'request',
    subject: subject === '' ? undefined : subject,
    afterInUs: context.work(WORK_IN_US),
  });
}

const subjectOf = (pod: Pick<Checkpoint, 'namespace' | 'name'> | undefined): string =>
  pod === undefined ? '' : `pods/${pod.namespace}/${pod.name}`;

const NO_KUBELET =
  'connection error: desc = "transport: Error while dialing: dial unix /run/dockershim.sock: connect: connection refused"';

function onCall(
  state: AdapterState,
  call: CriRequest,
  { from, exchange }: { readonly from: PartId; readonly exchange: EventId },
  config: AdapterConfig,
  context: Context,
): AdapterState {
  // Its socket is the kubelet's.
  if (
    config.kind === 'dockershim' &&
    from !== config.kubelet &&
    context.exitCodeOf(config.kubelet) !== null
  ) {
    const body = { method: 'error', id: call.id, code: 'Unavailable', message: NO_KUBELET } as const;
    answer(
      { ...state, others: state.others.with(String(exchange), from) },
      config,
      exchange,
      body,
      '',
      context,
    );
    return state;
  }
  const others = from === config.kubelet ? state.others : state.others.with(String(exchange), from);
  const next = { ...state, others, calls: state.calls + 1 };
  if (call.method === 'RunPodSandbox') {
    ask(config, dockerRequestOf(call), null, exchange, subjectOf(call), context);
    return { ...next, creating: state.creating.with(String(exchange), call) };
  }
  const pod = 'sandbox' in call ? state.checkpoints.get(call.sandbox) : undefined;
  ask(config, dockerRequestOf(call, pod), call, exchange, subjectOf(pod), context);
  return call.method === 'RemovePodSandbox'
    ? { ...next, checkpoints: state.checkpoints.without(call.sandbox) }
    : next;
}

function answer(
  { others }: AdapterState,
  { kubelet }: AdapterConfig,
  exchange: EventId,
  body: CriResponse,
  subject: string,
  context: Context,
): void {
  const isError = body.method === 'error';
  context.send({
    to: others.get(String(exchange)) ?? kubelet,
    wire: 'cri',
    verb: isError ? 'error' : 'ok',
    label: isError ? body.message : '',
    body,
    role: keepsCallOpen(body) ? 'event' : 'answer',
    exchange,
    subject: subject === '' ? undefined : subject,
    afterInUs: context.work(WORK_IN_US),
  });
}

function onAnswer(
  state: AdapterState,
  response: DockerResponse,
  config: AdapterConfig,
  context: Context,
): AdapterState {
  const { id, result } = response;
  const creating = state.creating.get(String(id));
  if (creating === undefined) {
    if (result !== null) answer(state, config, id, result, '', context);
    const goesOn = result !== null && keepsCallOpen(result);
    return goesOn || !state.others.has(String(id))
      ? state
      : { ...state, others: state.others.without(String(id)) };
  }
  const subject = subjectOf(creating);
  if (result !== null) {
    answer(state, config, id, result, subject, context);
    return { ...state, creating: state.creating.without(String(id)) };
  }
  // The pause container is there and has no process yet.
  const sandbox = createdId(response);
  const { namespace, name, uid, attempt } = creating;
  ask(config, startContainerCall(sandbox), { ...creating, sandbox }, id, subject, context);
  return {
    ...state,
    checkpoints: state.checkpoints.with(sandbox, { namespace, name, uid, attempt }),
  };
}

const NO_DOCKER =
  'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?';

function refused(
  state: AdapterState,
  { id, call }: DockerRequest,
  config: AdapterConfig,
  context: Context,
): AdapterState {
  const asked = call ?? state.creating.get(String(id));
  const body = { method: 'error', id: asked?.id ?? 0, code: 'Unknown', message: NO_DOCKER } as const;
  answer(state, config, id, body, '', context);
  const key = String(id);
  return { ...state, creating: state.creating.without(key), others: state.others.without(key) };
}

/** The kubelet asks for the runtime's status every few seconds; here it is told when it has become another one. */
function notifyRuntimeDown({ kubelet }: AdapterConfig, context: Context): void {
  const ready = { type: 'RuntimeReady', status: false, reason: 'DockerDaemonNotReady', message: NO_DOCKER };
  const body: CriResponse = { method: 'Status', id: 0, conditions: [ready] };
  context.send({
    to: kubelet,
    wire: 'cri',
    verb: 'Status',
    label: 'RuntimeReady=false',
    body,
    role: 'event',
  });
}

function handle(
  state: AdapterState,
  delivery: Delivery,
  config: AdapterConfig,
  context: Context,
): AdapterState {
  switch (delivery.kind) {
    case 'message':
      return delivery.wire === 'cri'
        ? onCall(state, delivery.body as CriRequest, delivery, config, context)
        : onAnswer(state, delivery.body as DockerResponse, config, context);
    case 'refused':
      return refused(state, delivery.body as DockerRequest, config, context);
    case 'reset':
      if (delivery.peer === config.dockerd) notifyRuntimeDown(config, context);
      return delivery.peer === config.dockerd || delivery.peer === config.kubelet
        ? { ...state, creating: SortedMap.empty() }
        : state;
    case 'timer':
      // What the runtime rings is for whoever lists containers.
      context.stir(config.kubelet, delivery.name, delivery.data as string);
      return state;
    default:
      return state;
  }
}

export function createCriDockerd(config: AdapterConfig): Part<AdapterState> {
  return {
    id: config.id,
    kind: config.kind,
    title: config.kind,
    machine: config.machine,
    start: (disk) => ({
      checkpoints: (disk as AdapterState['checkpoints'] | undefined) ?? SortedMap.empty(),
      creating: SortedMap.empty(),
      others: SortedMap.empty(),
      calls: 0,
    }),
    handle: (state, delivery, context) => handle(state, delivery, config, context),
    survive: ({ checkpoints }) => checkpoints,
    viewState: (state) => adapterViewState(config, state),
  };
}
