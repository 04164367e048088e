/** The arrows inside an open node. */
import { elbowBetween } from '../../diagram/elbow.ts';
import type { Wire } from '../../diagram/frame.ts';
import { bottomOf, centreOf, clamp, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { CHANGE_SHARE } from '../../diagram/tween.ts';
import type { Path } from '../../diagram/wiring.ts';
import { ELBOW, podsId, shaftId } from '../../shapes/nodes/acting-node.ts';
import type { CloseUp, RuntimeView } from '../../shapes/poses/close-up-pose.ts';
import { TONES } from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import { CALL, CALLED_AT } from '../../shapes/nodes/open-node.ts';
import type { Ports } from './ports.ts';

function upwards(from: Rect, to: Rect): Path {
  const [{ x }, y] = [centreOf(from), from.y - 12];
  const endX = clamp(x, to.x + 24, rightOf(to) - 24);
  return [point(x, from.y), point(x, y), point(endX, y), point(endX, bottomOf(to))];
}

/** The kubelet calls the runtime, which then acts. */
export function callWires(
  ports: Ports,
  { nodes, pod }: CloseUp,
  { action, hasFailed, calls, containers, evidence }: RuntimeView,
): readonly Wire[] {
  const node = nodes.find(({ isSubject }) => isSubject);
  const container = containers.findIndex(({ isSubject }) => isSubject);
  const [kubelet, runtime, subject] = [
    partId(`kubelet/${node?.name}`),
    partId(`${node?.runtime}/${node?.name}`),
    container < 0 ? `pod:${pod.key}` : `container:${container}`,
  ];
  const colour = hasFailed ? TONES.bad : CALL;
  const arrow = (from: string, to: string, own: string, start: number, end: number): readonly Wire[] => {
    const [a, b] = [ports.find(from), ports.find(to)];
    return a && b
      ? [
          {
            id: `arrow:${calls.at(-1)?.text}:${from}`,
            points: to === subject ? upwards(a, b) : elbowBetween(a, b),
            colour: own,
            ...(from === kubelet &&
              to === runtime && {
                target: { kind: 'group', id: `${from}~${to}`.replaceAll(partId(''), ''), label: '' },
              }),
            width: 4,
            evidence,
            span: [start, end],
          },
        ]
      : [];
  };
  if (action === 'probe') return arrow(kubelet, subject, TONES[hasFailed ? 'bad' : 'good'], 0.35, CALLED_AT);
  if (action === 'pull')
    return [
      ...arrow(kubelet, runtime, CALL, 0.1, 0.26),
      ...arrow(runtime, 'image', CALL, 0.22, 0.32).map((wire) => ({ ...wire, isHeadless: true, width: 2 })),
      ...arrow('registry', 'image', colour, 0.3, 0.44),
    ];
  return [
    ...arrow(kubelet, runtime, CALL, 0.3, 0.46),
    ...arrow('image', runtime, colour, 0.44, 0.58),
    ...arrow(runtime, subject, colour, 0.56, CALLED_AT),
  ];
}

/** From each acting kubelet to its Pods. */
export const actionWires = (ports: Ports): readonly Wire[] =>
  ports.style.pose.nodes.flatMap(({ name, action }) => {
    const [kubelet, pods] = [ports.rectOf(partId(`kubelet/${name}`)), ports.find(podsId(name))];
    if (action === undefined || pods === undefined) return [];
    const [x, { y }, cue] = [rightOf(kubelet), centreOf(kubelet), ports.style.cues.nodes];
    const shaft = ports.find(shaftId(name));
    const turnX = shaft ? centreOf(shaft).x : x + ELBOW;
    const start = shaft ? [point(turnX, bottomOf(kubelet))] : [point(x, y), point(turnX, y)];
    return {
      id: `action:${name}:${action.text}`,
      points: [...start, point(turnX, pods.y + 4)],
      colour: CALL,
      width: 2.5,
      evidence: action.evidence,
      span: [cue, cue + CHANGE_SHARE],
    };
  });
