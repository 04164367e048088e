/** A node whose kubelet acts on some of its Pods. */
import { isInferred } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, firstFitting, row, SPACER, wrapped } from '../../diagram/box.ts';
import { bold, icon, SMALL, TONES } from '../basics.ts';
import { openPodBox, podBox } from '../pods/pod.ts';
import type { NodeView, PodView } from '../poses/pose.ts';
import { nodeTitle } from '../things/node.ts';
import { mostRelevant, type NodeStyle, nodeOptions, notesOf, otherPods } from './node.ts';
import { programBox } from './tracked-node.ts';

/** How far the arrow from a kubelet runs before it turns down to its Pods. */
export const ELBOW = 14;
/** More would take the subjects' room. */
const KEPT_MAX = 2;

export const hasActingKubelet = ({ agent, pods, barrier }: NodeView): boolean =>
  agent === 'kubelet' && !barrier && pods.some(({ role }) => role === 'subject');

export const podsId = (node: string): string => `pods:${node}`;

/** The room of an arrow that points straight down from a kubelet. */
export const shaftId = (node: string): string => `shaft:${node}`;

/** The Pods that were there before count toward the total, so they are blocks like the new ones. */
function keptOf(named: readonly PodView[], rest: readonly PodView[]): readonly PodView[] {
  const isGrowing = named.every(({ state }) => state === 'starting' || state === 'ready');
  const siblings = rest.filter(
    ({ role, state, isOutdated }) => role === 'related' && state === 'ready' && !isOutdated,
  );
  return isGrowing && siblings.length <= KEPT_MAX ? siblings : [];
}

function keptBox(pods: readonly PodView[], width: number, { scale, cue }: NodeStyle): Child {
  const blocks = pods.map((pod) => podBox(pod, 'block', scale, cue));
  return blocks.length > 0 && wrapped(width, 4, blocks);
}

/** The kubelet, what it does, and below it the Pods that it does it to. */
export function actingNodeBox(node: NodeView, isFull: boolean, style: NodeStyle): Box {
  const { name, pods, action } = node;
  const { scale, cue } = style;
  const width = style.width - 2 * scale.padding;
  const named = mostRelevant(
    pods.filter(({ role, inside }) => role === 'subject' || inside),
    4,
  );
  const rest = pods.filter((pod) => !named.includes(pod));
  const terminating = rest.filter(({ role, state }) => role === 'related' && state === 'terminating');
  // The Pod that is being replaced is part of the story. Several would take the subjects' room.
  const leaving = isFull && terminating.length === 1 ? terminating[0] : undefined;
  const kept = keptOf(named, rest);
  const others = rest.filter((pod) => pod !== leaving && !kept.includes(pod));
  const title = nodeTitle(name, scale.label + 1);
  const share = named.length > 1 ? (width - 6) / 2 : width;
  const blocks = named.map((pod) =>
    isFull && pod.containers && !pod.inside
      ? openPodBox(pod, scale, cue, share)
      : podBox(pod, 'block', scale, cue, isFull || named.length === 1 ? width : undefined),
  );
  const rows = wrapped(width + 0.01, 6, blocks);
  const kubelet = programBox(`kubelet/${name}`, 'kubelet', scale.label, true);
  const ready =
    named.every(({ state }) => state === 'ready') &&
    row({ gap: 2 }, icon('good', SMALL.label, TONES.good), bold('Ready', SMALL.label, TONES.good));
  const label = action && { ...bold(action.text, scale.label), evidence: action.evidence };
  // While the Evidence panel is open, a hollow arrow is long enough to be looked at, and has its label beside it.
  const shaft =
    style.isPanelOpen === true &&
    isInferred(action?.evidence) &&
    row({ grow: 1, height: 26, cue }, row({ id: shaftId(name), width: 4 * ELBOW }), label);
  return column(
    { ...nodeOptions(node), grow: 1, width: style.width, padding: [scale.gap, scale.padding], gap: 3 },
    row(
      { gap: 6 },
      title,
      SPACER,
      others.length > 0 && otherPods(node, others, width - title.width - 12, style, 1),
    ),
    ...notesOf(node, style, width, false),
    row(
      { gap: 2 * ELBOW },
      kubelet,
      !shaft &&
        label &&
        firstFitting([ready, false] as const, { width: width - kubelet.width - 2 * ELBOW }, (mark) =>
          row({ gap: 6, cue }, label, mark),
        ),
    ),
    column(
      { grow: 1 },
      // A hollow arrow needs a shaft, so it gets some of the spare height.
      shaft || (isInferred(action?.evidence) && row({ grow: 0.22 })),
      column(
        { id: podsId(name), grow: 1, padding: [4, 0], gap: 4 },
        ...rows.children.map((one) => ({ ...one, grow: 1 })),
      ),
      keptBox(kept, width, style),
      leaving && podBox(leaving, 'block', scale, cue),
    ),
  );
}
