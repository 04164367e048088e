/** Which resource the width of a track stands for. */
import type { ResourceAmounts } from '../../../protocol/view-state.ts';
import type { Explanation, NodeFit, Obstacle } from '../../../scheduling/explanation.ts';
import type { Translate } from '../../kit/i18n.ts';
import { formatMemory, milliCpuToCores } from '../../narration/decision/captions.ts';
import { largestOf } from '../../story/poses/node-usage.ts';

export type Resource = keyof ResourceAmounts;

/** Without a resource, Pods are equal tiles. */
export type Measure = Resource | 'tiles';

/** A smaller request is too narrow to see. */
const REQUEST_SHARE_MIN = 0.06;

export const RESOURCES = {
  milliCpu: { name: 'cpu', label: 'scene.cpu', unit: 1000, other: 'memoryInBytes' },
  memoryInBytes: { name: 'memory', label: 'scene.memory', unit: 2 ** 30, other: 'milliCpu' },
} as const;

export const isLackOf = (resource: Resource, obstacle: Obstacle): boolean =>
  obstacle.kind === 'resource' && obstacle.resource === RESOURCES[resource].name;

/** The resource that most nodes lack, or that the Pod's own node lacks. */
export function measureOf({ nodes, requests }: Explanation, ownNode?: string): Measure {
  const scarcest = (fits: readonly NodeFit[]): Resource | undefined => {
    const [cpu = 0, memory = 0] = (['milliCpu', 'memoryInBytes'] as const).map(
      (resource) => fits.filter(({ obstacles }) => obstacles.some((one) => isLackOf(resource, one))).length,
    );
    return memory > cpu ? 'memoryInBytes' : cpu > 0 ? 'milliCpu' : undefined;
  };
  return (
    scarcest(nodes.filter(({ name }) => name === ownNode)) ??
    scarcest(nodes) ??
    (requests.milliCpu / largestOf(nodes).milliCpu >= REQUEST_SHARE_MIN ? 'milliCpu' : 'tiles')
  );
}

export const freeText = (resource: Resource, amount: number, t: Translate): string =>
  resource === 'milliCpu'
    ? t('scene.cpusFree', { cpu: milliCpuToCores(amount) })
    : t('hands.memoryFree', { amount: formatMemory(amount) });
