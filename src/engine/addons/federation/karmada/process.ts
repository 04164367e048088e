/** A process of several controllers, one of which leads by a Lease: what Karmada's two programs have in common. Models controller-runtime's manager. */
import type { PartId } from '../../../../protocol/ids.ts';
import { randomUid } from '../../../../kube/notation/names.ts';
import type { Context, Delivery } from '../../../sim/part.ts';
import { channelOf, type ClientConfig } from '../../../client-go/client.ts';
import type { Controller } from '../../../client-go/controller.ts';
import { handleHealthRequest } from '../../../os/healthz.ts';
import {
  addInformer,
  closeInformers,
  createInformers,
  handleInformers,
  type InformerConfig,
  type InformerSet,
  removeInformer,
  startInformers,
} from '../../../client-go/informer.ts';
import {
  type ElectionState,
  handleElection,
  isLeading,
  leaveElection,
  startElection,
} from '../../../client-go/lease-election.ts';
import {
  closeLoop,
  createLoop,
  handleLoop,
  type LoopState,
  observe,
  startLoop,
  processWorkQueue,
} from '../../../client-go/reconcile.ts';
import { KARMADA_SYSTEM } from './names.ts';

export interface KarmadaConfig {
  /** `karmada/karmada-scheduler/cp-1`: whatever the world calls it. */
  readonly id: PartId;
  readonly machine: string;
  /** The API server of Karmada's own control plane. */
  readonly apiserver: PartId;
  /** Member clusters: where the API server of each is reached. */
  readonly members: ReadonlyMap<string, PartId>;
}

/** What a program is made of. */
export interface Program {
  /** `karmada-scheduler`: its name, its Lease's and its Events'. */
  readonly name: string;
  readonly controllers: readonly Controller[];
  /** What has to be there before anybody works. */
  readonly informers: readonly InformerConfig[];
}

export interface ProcessState {
  readonly informers: InformerSet;
  readonly election: ElectionState;
  /** In the order of the program's controllers. */
  readonly loops: readonly LoopState[];
}

const VERSION = 'v1.17.5';
/** The certificate that karmadactl init makes for all of them. */
const USER = 'kubernetes-admin';
/** Channels 0 and 1 are the informers' and the election's. */
const FIRST_CHANNEL = 2;
/** --kube-api-qps and --kube-api-burst. */
const QPS = 40;
const BURST = 60;

function clientOf(config: KarmadaConfig, program: Program, name: string, channel: number): ClientConfig {
  const isLimited = channel >= FIRST_CHANNEL;
  return {
    name,
    channel,
    apiserver: config.apiserver,
    others: [...config.members.values()],
    userAgent: `${program.name}/${VERSION}`,
    credential: USER,
    qps: isLimited ? QPS : 0,
    burst: isLimited ? BURST : 0,
  };
}

const identityOf = ({ machine }: KarmadaConfig, context: Context): string =>
  `${machine}_${randomUid(() => context.random.next())}`;

const leaseOf = ({ name }: Program): string => `${KARMADA_SYSTEM}/${name}`;

export function startProcess(config: KarmadaConfig, program: Program, context: Context): ProcessState {
  const client = (name: string, channel: number) => clientOf(config, program, name, channel);
  return {
    informers: createInformers(client('informers', 0), program.informers),
    election: startElection(client('election', 1), leaseOf(program), identityOf(config, context), context),
    loops: program.controllers.map((controller, i) =>
      createLoop(controller, client(controller.name, FIRST_CHANNEL + i)),
    ),
  };
}

/** Whoever lost the Lease exits and is started again. */
function restart(
  config: KarmadaConfig,
  program: Program,
  state: ProcessState,
  context: Context,
): ProcessState {
  const { client, lease } = leaveElection(state.election, context);
  return {
    informers: closeInformers(state.informers, context),
    election: startElection(client.config, lease, identityOf(config, context), context, client.nextId),
    loops: state.loops.map((loop, i) => closeLoop(program.controllers[i] as Controller, loop, context)),
  };
}

/** Whether the program's own informers have seen their lists; nobody waits for those that controllers add. */
export const areInformersSynced = ({ informers: own }: Program, { informers }: ProcessState): boolean =>
  own.every(({ name }) => informers.informers.get(name)?.synced === true);

/** What controllers want to have watched besides, each only once. */
function wantedBy({ controllers }: Program, { loops }: ProcessState): ReadonlyMap<string, InformerConfig> {
  const wanted = new Map<string, InformerConfig>();
  controllers.forEach(({ watches }, i) => {
    for (const config of watches?.((loops[i] as LoopState).memory) ?? []) wanted.set(config.name, config);
  });
  return wanted;
}

function watchAsWanted(
  program: Program,
  before: ProcessState,
  after: ProcessState,
  context: Context,
): ProcessState {
  const isSame = program.controllers.every(
    ({ watches }, i) =>
      watches === undefined ||
      watches((before.loops[i] as LoopState).memory) === watches((after.loops[i] as LoopState).memory),
  );
  if (isSame) return after;
  const [old, wanted] = [wantedBy(program, before), wantedBy(program, after)];
  let set = after.informers;
  for (const name of old.keys()) if (!wanted.has(name)) set = removeInformer(set, name, context);
  for (const config of wanted.values()) set = addInformer(set, config, context);
  return { ...after, informers: set };
}

type LoopChange = (loop: LoopState, controller: Controller, index: number) => LoopState;

function mapLoops({ controllers }: Program, state: ProcessState, change: LoopChange): ProcessState {
  const loops = state.loops.map((loop, i) => change(loop, controllers[i] as Controller, i));
  return loops.every((loop, i) => loop === state.loops[i]) ? state : { ...state, loops };
}

/** Controllers act only when leading and with filled caches. */
function work(program: Program, state: ProcessState, context: Context): ProcessState {
  if (state.loops.every(({ queue }) => queue.order.length === 0)) return state;
  if (!isLeading(state.election) || !areInformersSynced(program, state)) return state;
  return mapLoops(program, state, (loop, controller) =>
    loop.queue.order.length === 0 ? loop : processWorkQueue(controller, loop, state.informers, context),
  );
}

interface Step {
  readonly state: ProcessState;
  readonly mine: boolean;
}

function onInformers(program: Program, state: ProcessState, delivery: Delivery, context: Context): Step {
  const { set, changes, mine } = handleInformers(state.informers, delivery, context);
  if (set === state.informers && changes.length === 0) return { state, mine };
  const next = mapLoops(program, { ...state, informers: set }, (loop, controller) =>
    changes.reduce(
      (now, change) =>
        controller.hearsAll || controller.informers.includes(change.informer)
          ? observe(controller, now, change, set, context)
          : now,
      loop,
    ),
  );
  return { state: next, mine };
}

function onElection(
  config: KarmadaConfig,
  program: Program,
  state: ProcessState,
  delivery: Delivery,
  context: Context,
): Step {
  const { election, mine, outcome } = handleElection(state.election, delivery, context);
  const next = election === state.election ? state : { ...state, election };
  if (outcome === null) return { state: next, mine };
  context.comeForward();
  const { lease, identity } = election;
  context.note(outcome === 'won' ? 'leader.won' : 'leader.lost', { lease, identity });
  if (outcome === 'lost') return { state: restart(config, program, next, context), mine };
  const watching = { ...next, informers: startInformers(next.informers, context) };
  return {
    state: mapLoops(program, watching, (loop, controller) => startLoop(controller, loop, context)),
    mine,
  };
}

function onLoops(program: Program, state: ProcessState, delivery: Delivery, context: Context): ProcessState {
  const index = channelOf(delivery) - FIRST_CHANNEL;
  let mine = false;
  return mapLoops(program, state, (loop, controller, i) => {
    if (mine || (index >= 0 && i !== index)) return loop;
    const step = handleLoop(controller, loop, delivery, state.informers, context);
    ({ mine } = step);
    return step.loop;
  });
}

function handled(
  config: KarmadaConfig,
  program: Program,
  state: ProcessState,
  delivery: Delivery,
  context: Context,
): ProcessState {
  if (channelOf(delivery) >= FIRST_CHANNEL) return onLoops(program, state, delivery, context);
  const watched = onInformers(program, state, delivery, context);
  if (watched.mine) return watched.state;
  const elected = onElection(config, program, watched.state, delivery, context);
  return elected.mine ? elected.state : onLoops(program, elected.state, delivery, context);
}

export function handleProcess(
  config: KarmadaConfig,
  program: Program,
  state: ProcessState,
  delivery: Delivery,
  context: Context,
): ProcessState {
  if (handleHealthRequest(delivery, context)) return state;
  const after = work(program, handled(config, program, state, delivery, context), context);
  return watchAsWanted(program, state, after, context);
}
