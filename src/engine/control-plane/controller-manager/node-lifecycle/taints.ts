/** Which taints the conditions of a node ask for, and the requests that bring them about. Models node_lifecycle_controller.go and controller_utils.go. */
import { conditionOf } from '../../../../kube/pods/pod-status.ts';
import { readyCondition } from '../../../../kube/api/ready-condition.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { Node, Taint } from '../../../../kube/types/node.ts';
import { type Answer, NOTHING_TO_DO, type Plan, type View } from '../../../client-go/controller.ts';
import { entriesOf, listReason } from '../../../client-go/reasons.ts';

export const NOT_READY = 'node.kubernetes.io/not-ready';
export const UNREACHABLE = 'node.kubernetes.io/unreachable';
const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';

/** Condition type, its status, and the taint that follows from it. */
const TAINTS_OF_CONDITIONS: readonly (readonly [type: string, status: string, key: string])[] = [
  ['Ready', 'False', NOT_READY],
  ['Ready', 'Unknown', UNREACHABLE],
  ['MemoryPressure', 'True', 'node.kubernetes.io/memory-pressure'],
  ['DiskPressure', 'True', 'node.kubernetes.io/disk-pressure'],
  ['NetworkUnavailable', 'True', 'node.kubernetes.io/network-unavailable'],
  ['PIDPressure', 'True', 'node.kubernetes.io/pid-pressure'],
];

const OWN_KEYS: ReadonlySet<string> = new Set([
  UNSCHEDULABLE,
  ...TAINTS_OF_CONDITIONS.map(([, , key]) => key),
]);

/** Taints to be put on a node, then taints to be taken off: each of the two is a request of its own. */
export interface TaintSwap {
  readonly add: readonly Taint[];
  readonly remove: readonly Taint[];
}

const same = (a: Taint) => (b: Taint) => a.key === b.key && a.effect === b.effect;

export function hasTaint(node: Node, key: string, effect: string): boolean {
  return node.spec.taints?.some(same({ key, effect })) === true;
}

/** What new Pods have to know of a node. Models doNoScheduleTaintingPass. */
export function noScheduleSwap(node: Node): TaintSwap {
  const wanted = TAINTS_OF_CONDITIONS.filter(
    ([type, status]) => conditionOf(node.status, type)?.status === status,
  ).map(([, , key]): Taint => ({ key, effect: 'NoSchedule' }));
  if (node.spec.unschedulable) wanted.push({ key: UNSCHEDULABLE, effect: 'NoSchedule' });
  const there = (node.spec.taints ?? []).filter(
    ({ key, effect }) => effect === 'NoSchedule' && OWN_KEYS.has(key),
  );
  return {
    add: wanted.filter((taint) => !there.some(same(taint))),
    remove: there.filter((taint) => !wanted.some(same(taint))),
  };
}

/** What the Pods on a node have to know: it is not ready or not reachable, never both. Models doNoExecuteTaintingPass. */
export function noExecuteSwap(node: Node): TaintSwap {
  const status = readyCondition(node)?.status;
  if (status !== 'False' && status !== 'Unknown') return { add: [], remove: [] };
  const [key, opposite] = status === 'False' ? [NOT_READY, UNREACHABLE] : [UNREACHABLE, NOT_READY];
  return {
    add: hasTaint(node, key, 'NoExecute') ? [] : [{ key, effect: 'NoExecute' }],
    remove: hasTaint(node, opposite, 'NoExecute') ? [{ key: opposite, effect: 'NoExecute' }] : [],
  };
}

/** Models markNodeAsReachable. */
export function reachableSwap(node: Node): TaintSwap {
  const remove = [UNREACHABLE, NOT_READY].filter((key) => hasTaint(node, key, 'NoExecute'));
  return { add: [], remove: remove.map((key) => ({ key, effect: 'NoExecute' })) };
}

/** What is left to be done of a swap, and whether the node as it now is has been asked for. */
interface SwapStep extends TaintSwap {
  readonly asked: boolean;
}

/** Reads the node as it now is, and goes on with `proceedSwap`. Models SwapNodeControllerTaint. */
export function planSwap(name: string, swap: TaintSwap): Plan {
  if (swap.add.length + swap.remove.length === 0) return NOTHING_TO_DO;
  const then: SwapStep = { ...swap, asked: true };
  return {
    batches: [
      {
        actions: [
          {
            method: 'GET',
            path: `/api/v1/nodes/${name}`,
            query: [['resourceVersion', '0']],
            subject: `nodes/${name}`,
            ignore: ['NotFound'],
          },
        ],
      },
    ],
    saw: swap.add.length > 0 ? swap.add.map(taintText) : swap.remove.map((taint) => `${taintText(taint)}-`),
    then,
  };
}

const taintText = ({ key, effect }: Taint) => `${key}:${effect}`;

export function proceedSwap<M>(name: string, view: View<M>, then: unknown, answers: readonly Answer[]): Plan {
  const { add, remove, asked } = then as SwapStep;
  if (!asked) return planSwap(name, { add, remove });
  const [answer] = answers;
  if (answer === undefined || answer.code !== 200) return NOTHING_TO_DO;
  const node = answer.body as Node;
  const old = node.spec.taints ?? [];
  const timeAdded = timeText(view.nowUs, view.epochSeconds);
  const taints =
    add.length > 0
      ? [
          ...old.filter((taint) => !add.some(same(taint))),
          ...add.map((taint): Taint => ({ ...taint, timeAdded })),
        ]
      : old.filter((taint) => !remove.some(same(taint)));
  const rest = add.length > 0 && remove.length > 0 ? { add: [], remove, asked: false } : undefined;
  return {
    batches: [
      {
        actions: [
          {
            method: 'PATCH',
            path: `/api/v1/nodes/${name}`,
            contentType: 'application/strategic-merge-patch+json',
            // The resourceVersion makes sure that nobody else's taints are lost.
            body: {
              metadata: { resourceVersion: node.metadata.resourceVersion },
              spec: { taints: taints.length > 0 ? taints : null },
            },
            subject: `nodes/${name}`,
          },
        ],
      },
    ],
    saw: [],
    reason: listReason(
      'conditions',
      node,
      entriesOf(add, (taint) => ({ name: taintText(taint) })),
      entriesOf(add.length > 0 ? [] : remove, (taint) => ({ name: taintText(taint), mark: 'miss' })),
    ),
    ...(rest ? { then: rest } : {}),
  };
}
