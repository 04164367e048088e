/** What can be done to a node. */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { labelValueErrors, qualifiedNameErrors } from '../../../kube/notation/names.ts';
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { ActiveFault } from '../../../protocol/fault.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Gesture } from '../../session/state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Mark } from '../../shapes/poses/pose.ts';
import { shortLabelKey } from '../../story/poses/constraints.ts';
import { shortTaintText, userLabelsOf, userTaintsOf } from '../../story/poses/marks.ts';
import { commandGesture } from '../controls/gesture-button.tsx';

/** Has the flags without which kubectl would refuse, and says what they cost. */
export function drainGestureAt(trace: TraceWindow, us: number, node: string, t: Translate): Gesture {
  const pods = trace
    .objectsAt(us, 'pods/')
    .map(({ object }) => object as Pod)
    .filter((pod) => pod.spec.nodeName === node && !isPodTerminal(pod));
  const hasBarePods = pods.some((pod) => controllerOf(pod) === undefined);
  const hasLocalData = pods.some(({ spec }) => spec.volumes?.some(({ emptyDir }) => emptyDir));
  const flags = ['--ignore-daemonsets', hasBarePods && '--force', hasLocalData && '--delete-emptydir-data'];
  return commandGesture(`kubectl drain ${node} ${flags.filter(Boolean).join(' ')}`, {
    hint: [hasBarePods && t('hands.drain.force'), hasLocalData && t('hands.drain.data')]
      .filter(Boolean)
      .join(' · '),
  });
}

export function powerGesture(faults: readonly ActiveFault[], machine: string, t: Translate): Gesture {
  const active = faults.find(({ fault }) => fault.kind === 'power-off' && fault.machine === machine);
  return active
    ? {
        action: { kind: 'heal', fault: active.id },
        comment: t('hands.powerOn.comment', { machine }),
        trigger: 'click',
      }
    : {
        action: { kind: 'fault', fault: { kind: 'power-off', machine } },
        comment: t('hands.powerOff.comment', { machine }),
        trigger: 'click',
      };
}

/** Why `key=value` is no valid label or taint, in Kubernetes' words. */
export function pairError(pair: string): string | undefined {
  const [key = '', ...value] = pair.split('=');
  return [...qualifiedNameErrors(key), ...labelValueErrors(value.join('='))][0];
}

/** With an effect it adds a taint, and otherwise a label. Undefined for an invalid pair. */
export function markGesture({ metadata, spec }: Node, pair: string, effect?: string): Gesture | undefined {
  if (pairError(pair) !== undefined) return undefined;
  const [key = '', value = ''] = pair.split('=');
  const [line, exists] = effect
    ? [
        `kubectl taint node ${metadata.name} ${pair}:${effect}`,
        spec.taints?.some((one) => one.key === key && one.effect === effect),
      ]
    : [`kubectl label node ${metadata.name} ${key}=${value}`, Object.hasOwn(metadata.labels ?? {}, key)];
  return commandGesture(exists ? `${line} --overwrite` : line);
}

export const removalsOf = (node: Node): readonly (readonly [Mark, Gesture])[] => [
  ...userTaintsOf(node).map(
    (taint) =>
      [
        { kind: 'taint', text: shortTaintText(taint), state: 'set' },
        commandGesture(`kubectl taint node ${node.metadata.name} ${taint.key}:${taint.effect}-`),
      ] as const,
  ),
  ...userLabelsOf(node).map(
    ([key, value]) =>
      [
        { kind: 'label', text: `${shortLabelKey(key)}=${value}`, state: 'set' },
        commandGesture(`kubectl label node ${node.metadata.name} ${key}-`),
      ] as const,
  ),
];
