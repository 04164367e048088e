/** Some Pods as one of the scene's blocks, in a box of the Architecture view. */
import { arrange } from '../../diagram/box.ts';
import type { Rect } from '../../diagram/geometry.ts';
import { useText } from '../../kit/i18n.ts';
import type { Pods } from '../../scene/cluster/model/pod-names.ts';
import { InteractiveFrame } from '../../scene/stage/canvas/interactive-frame.tsx';
import type { NamedPod } from '../../scene/stage/cluster-pose.ts';
import { namedPodOf } from '../../scene/stage/overview/pods.ts';
import { LARGE } from '../../scene/stage/shapes/basics.ts';
import { namedPodBox, stacked } from '../../scene/stage/shapes/named-pod.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';

interface PodBlockProps {
  readonly box: Rect;
  readonly pods: Pods;
  readonly size: number;
  /** It only counts the Pods that got no block. */
  readonly isRest: boolean;
  readonly isDead: boolean;
}

export function PodBlock({ box, pods, size, isRest, isDead }: PodBlockProps) {
  const t = useText();
  const colours = useAppColours();
  const [first] = stacked(pods.map((pod) => namedPodOf(t, pod, colours(pod.app), isDead))) as [NamedPod];
  const rest = {
    name: `+${pods.length}`,
    suffix: '',
    words: [],
    colour: 'var(--t3)',
    state: 'ready',
    label: t('canvas.story.more', { n: pods.length }),
  } as const;
  const pod: NamedPod = {
    ...first,
    role: 'subject',
    isMuted: false,
    keys: pods.map(({ key }) => key),
    ...(pods.length === 1 && { suffix: '' }),
    ...(isRest && rest),
  };
  const shape = namedPodBox(
    pod,
    pod.words.length > 0 ? 'large' : 'line',
    { ...LARGE, subject: size, label: 15 },
    box.width,
  );
  return <InteractiveFrame frame={{ items: arrange(shape, box) }} />;
}
