/** The two sentences of each motion. */
import { podRequestNumbers } from '../../../kube/pods/pod-requests.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import { nodesInOrder, passesFilters } from '../../narration/decision/checks.ts';
import { isCpuTheSubject } from '../model/node-slots.ts';
import { decidingPluginOf, hasPluginText } from '../model/scores.ts';
import { hasProblem, type Motion, wentToNominatedNode } from './motion.ts';

type Params = Readonly<Record<string, string | number>>;

/** Codes under `scene.`, and the parameters of both. */
type Wording = readonly [what: string, why: string, params?: Params];

const plain = (code: string, params: Params = {}): Wording => [code, `${code}.why`, params];

const isController = (client: string): boolean => client.startsWith('kube-controller-manager');

const clientNameOf = (client: string): string => client.split('/')[0] ?? client;

function submitWording(client: string, pod: Pod, motions: readonly Motion[]): Wording {
  const cpu = milliCpuToCores(podRequestNumbers(pod).get('cpu') ?? 0);
  const [owner] = pod.metadata.ownerReferences ?? [];
  const what = cpu > 0 ? 'submit.cpu' : 'submit.plain';
  if (isController(client) && owner !== undefined) return [what, 'submit.owner', { cpu, kind: owner.kind }];
  return [what, isCpuTheSubject(motions) ? 'submit.blocks' : 'submit.tiles', { cpu }];
}

function filterWording(decision: Decision): Wording {
  const rejected = nodesInOrder(decision).filter((node) => !passesFilters(node));
  const count = decision.nodes.length;
  const params = { count, rejected: rejected.length, node: rejected[0]?.name ?? '' };
  if (count === 0) return ['schedule.filter.early', 'schedule.message', { message: decision.message }];
  const isAboutResources = rejected.some(({ filters }) => filters.at(-1)?.lacks !== undefined);
  const why = isAboutResources ? 'schedule.filter.requests' : 'schedule.filter.why';
  if (count < decision.nodesInAll && rejected.length === 0) return ['schedule.filter.subset', why, params];
  if (rejected.length === 0) return ['schedule.filter.all', why, params];
  if (rejected.length === count) return ['schedule.filter.none', why, params];
  return [rejected.length === 1 ? 'schedule.filter.one' : 'schedule.filter.some', why, params];
}

function chooseWording(decision: Decision): Wording {
  const params = { node: decision.chosen, count: decision.tied.length };
  if (decision.tied.length > 1) return plain('schedule.tie', params);
  const plugin = decidingPluginOf(decision);
  if (plugin === undefined) return plain('schedule.only', params);
  const hasRequests = decision.asks.milliCpu + decision.asks.memoryInBytes > 0;
  if (plugin === 'NodeResourcesFit' && !hasRequests)
    return ['schedule.choose', 'schedule.choose.defaults', params];
  return [
    'schedule.choose',
    `schedule.choose.${hasPluginText(plugin) ? plugin : 'other'}`,
    { ...params, plugin },
  ];
}

function preemptWording({ preemption }: Decision): Wording {
  return plain('schedule.preempt', {
    node: preemption?.chosen?.node ?? '',
    count: preemption?.chosen?.pods.length ?? 0,
  });
}

function statusWording({ record }: Motion<'status'>): Wording {
  const params = { status: record.status };
  if (hasProblem(record)) return plain('run.problem', params);
  return ['run.status', record.glyph === 'ready' ? 'run.status.why' : 'run.status.notReady', params];
}

const outcome = (code: string, hasFailed: boolean, params: Params): Wording =>
  hasFailed ? [`${code}.failed`, 'run.retries', params] : plain(code, params);

/** `motions` are those of the same Pod. */
function wordingOf(motion: Motion, motions: readonly Motion[]): Wording {
  switch (motion.kind) {
    case 'submit':
      return submitWording(motion.client, motion.pod, motions);
    case 'reconcile':
      return plain('submit.reconcile', { kind: motion.owner, found: motion.found, desired: motion.desired });
    case 'request':
      return plain('submit.request', { client: clientNameOf(motion.client) });
    case 'admission':
      return plain('submit.admission');
    case 'store':
      return plain(motion.record.node === '' ? 'submit.store' : 'submit.storeBound');
    case 'enqueue':
    case 'retry':
      return plain(`schedule.${motion.kind}`);
    case 'filter':
      return wentToNominatedNode(motion.decision, motions)
        ? plain('schedule.filter.nominated', { node: motion.decision.chosen })
        : filterWording(motion.decision);
    case 'score':
      return plain('schedule.score', { count: motion.decision.nodes.filter(passesFilters).length });
    case 'choose':
      return chooseWording(motion.decision);
    case 'preempt':
      return preemptWording(motion.decision);
    case 'unschedulable':
      return plain('schedule.pending');
    case 'bind':
      return plain('schedule.bind');
    case 'deliver':
      return plain('run.deliver');
    case 'sandbox':
      return outcome('run.sandbox', motion.hasFailed, { runtime: motion.runtime });
    case 'pull':
      return outcome('run.pull', motion.hasFailed, { runtime: motion.runtime, image: motion.image });
    case 'start':
      return outcome('run.start', motion.hasFailed, { runtime: motion.runtime, container: motion.container });
    case 'status':
      return statusWording(motion);
    case 'stall':
    case 'summary':
      return plain(`run.${motion.kind}`);
    case 'whatIf':
      return plain('whatIf.ask');
  }
}

/** `shared` has the parameters that every caption may use. */
export function captionOf(
  motion: Motion,
  motions: readonly Motion[],
  shared: Params,
): { readonly what: Text; readonly why: Text } {
  const [what, why, own] = wordingOf(motion, motions);
  const params = { ...shared, ...own };
  return { what: { code: `scene.${what}`, params }, why: { code: `scene.${why}`, params } };
}
