/** A node: its Pods, its kubelet and its runtime. In the scheduler's view, its resources and labels instead. */
import type { LucideIcon } from 'lucide-react';
import { ease, ramp } from '../../diagram/easing.ts';
import { bottomOf, clamp, lerp, lerpRect, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { fitText, textWidth } from '../../diagram/text-width.ts';
import { iconOf } from '../../kit/part-icon.tsx';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import { passesFilters } from '../../narration/decision/checks.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { type Frame, type PlacedNode, slotsIn, trackIn } from '../frame.ts';
import { partsYOf } from '../layout.ts';
import type { Slot } from '../model/node-slots.ts';
import { Box, Fade, Glyph, Icon, Label, mix } from '../shapes/basics.tsx';
import { Block, Ghost, TerminatingBlock, WELL } from '../shapes/block.tsx';
import { Panel } from '../shapes/component.tsx';
import { isOnNode, lightAt } from '../shots.ts';
import { NodeEvidence } from './node-evidence.tsx';

const TICKS_MAX = 16;

interface NodeProps {
  readonly frame: Frame;
  readonly node: PlacedNode;
}

/** How far the Pod's own node is open, showing its sandbox. */
export const nodeOpennessOf = ({ timeline }: Frame): number =>
  timeline.cues.reduce(
    (open, { motion, t }) =>
      isOnNode(motion) ? lerp(open, 1, ease(t, 0.15, 0.38)) : open * (1 - ease(t, 0, 0.2)),
    0,
  );

/** The keys of the Pods on a node that the scheduler preempts. */
export function victimsOn({ deciding }: Frame, { name }: PlacedNode): readonly string[] {
  const chosen = deciding?.decision.preemption?.chosen;
  return chosen?.node === name ? chosen.pods.map((key) => `pods/${key}`) : [];
}

function PodSlot({
  frame,
  slot: { pods, isMixed },
  box,
}: {
  readonly frame: Frame;
  readonly slot: Slot;
  readonly box: Rect;
}) {
  const { colours, timeline, deciding, isRelevant, t } = frame;
  const [{ app, object }] = pods;
  const colour = isMixed ? 'var(--t3)' : colours(app);
  const muted =
    ease(timeline.t('request'), 0, 0.3) * (pods.some(isRelevant) ? 1 - (deciding?.openness ?? 0) : 1);
  const isSystem = pods.every((pod) => pod.isSystem);
  const name = isMixed ? t(isSystem ? 'scene.system' : 'scene.others') : app.name;
  const suffix = pods.length > 1 ? ` ×${pods.length}` : '';
  const trouble = pods
    .map((pod) => objectStatus(pod.object))
    .find((one) => one?.glyph !== 'ready' && one?.glyph !== 'pending');
  return (
    <g data-subject={pods.length === 1 ? pods[0].key : undefined}>
      <title>
        {pods.map((pod) => `${pod.object.metadata.name}: ${objectStatus(pod.object)?.word}`).join('\n')}
      </title>
      {pods.every(({ isTerminating }) => isTerminating) ? (
        <TerminatingBlock box={box} name={name} suffix={suffix} colour={colour} />
      ) : object.status?.phase !== 'Running' && pods.length === 1 ? (
        <Ghost box={box} name={name} colour={colour} />
      ) : (
        <Block box={box} name={name} suffix={suffix} colour={colour} muted={muted} />
      )}
      {trouble !== undefined && <Glyph status={trouble.glyph} x={rightOf(box) - 5} y={box.y + 3} size={17} />}
    </g>
  );
}

/** The victims of a preemption leave, and the other Pods close the gap. */
function PodSlots({ frame, node }: NodeProps) {
  const victims = victimsOn(frame, node);
  const preempted =
    victims.length === 0 ? 0 : (frame.deciding?.preempted ?? 0) * (frame.deciding?.openness ?? 0);
  const after = preempted === 0 ? [] : slotsIn(frame, node, victims).others;
  return slotsIn(frame, node).others.map((slot) => {
    const stays = after.find(({ id }) => id === slot.id);
    const box = lerpRect(slot.box, stays?.box ?? slot.box, ramp(preempted, 0.5, 1));
    return (
      <Fade key={slot.id} opacity={stays === undefined ? 1 - ramp(preempted, 0, 0.1) : 1}>
        <PodSlot frame={frame} slot={preempted > 0.5 && stays ? stays : slot} box={box} />
      </Fade>
    );
  });
}

function Track({ frame, node }: NodeProps) {
  const track = trackIn(frame, node);
  const cores = milliCpuToCores(node.allocatable.milliCpu);
  const ticks = frame.showsCpu && cores <= TICKS_MAX ? Math.ceil(cores) - 1 : 0;
  const xs = Array.from({ length: Math.max(0, ticks) }, (_, i) => track.x + ((i + 1) * track.width) / cores);
  const open = node === frame.ownNode ? nodeOpennessOf(frame) : 0;
  return (
    <>
      {/* Around tiles, a track would look like a measure of how full the node is. */}
      <Fade opacity={frame.showsCpu ? frame.podOpacity : open}>
        <Box
          box={{ ...track, x: track.x - 1, width: track.width + 2 }}
          radius={11}
          fill={WELL}
          stroke="var(--line2)"
        />
      </Fade>
      <Fade opacity={1 - open}>
        <path
          d={xs.map((x) => `M${x} ${track.y + 8}v${track.height - 16}`).join('')}
          stroke="var(--line)"
          strokeWidth={1.25}
        />
        <path
          d={xs.map((x) => `M${x} ${bottomOf(track)}v6`).join('')}
          stroke="var(--line3)"
          strokeWidth={1.25}
        />
      </Fade>
      <Fade opacity={(1 - open * 0.75) * frame.podOpacity}>
        <PodSlots frame={frame} node={node} />
      </Fade>
    </>
  );
}

function Chip({
  box,
  icon,
  text,
  focus,
  isLarge,
}: {
  readonly box: Rect;
  readonly icon: LucideIcon;
  readonly text: string;
  readonly focus: number;
  /** The text is larger, and takes the icon's place. */
  readonly isLarge: boolean;
}) {
  const y = box.y + box.height / 2;
  return (
    <>
      <Box box={box} fill="var(--s3)" stroke={mix('var(--s3)', 'var(--now)', focus)} strokeWidth={1.1} />
      {!isLarge && (
        <Icon icon={icon} x={box.x + 17} y={y} size={15} colour={mix('var(--t3)', 'var(--t1)', focus)} />
      )}
      <Label
        x={box.x + (isLarge ? 16 : 31)}
        y={y}
        size={isLarge ? 17 : 15.3}
        fill={mix('var(--t2)', 'var(--t1)', focus)}
      >
        {text}
      </Label>
    </>
  );
}

export const kubeletBoxOf = (box: Rect): Rect => rect(box.x + 20, partsYOf(box) - 15, 96, 30);
export const runtimeBoxOf = (box: Rect): Rect => rect(box.x + 150, partsYOf(box) - 15, 120, 30);

/** While the watch event travels, each kubelet shows the field selector of its watch. */
function Parts({ frame, node }: NodeProps) {
  const { timeline, ownNode, isNarrow, t, runtimeOf } = frame;
  const isOwn = node === ownNode;
  const selector = timeline.during('deliver', 0.1, 0.25);
  const [kubelet, runtime] = [kubeletBoxOf(node.box), runtimeBoxOf(node.box)];
  const y = partsYOf(node.box);
  const isWorking = timeline.level(
    (motion) => Number(isOnNode(motion) || ['deliver', 'terminate', 'status'].includes(motion.kind)),
    0,
    0.3,
  );
  return (
    <>
      <Chip
        box={kubelet}
        icon={iconOf('kubelet')}
        text="kubelet"
        focus={isOwn ? isWorking : 0}
        isLarge={isNarrow}
      />
      <Fade opacity={1 - ramp(selector, 0, 0.5)}>
        <path d={`M${rightOf(kubelet)} ${y}H${runtime.x}`} stroke="var(--line2)" strokeWidth={1.5} />
        <Chip
          box={runtime}
          icon={iconOf('runtime')}
          text={runtimeOf(node.name)}
          focus={isOwn ? nodeOpennessOf(frame) : 0}
          isLarge={isNarrow}
        />
      </Fade>
      <Fade opacity={ramp(selector, 0.5, 1)}>
        <Label x={rightOf(kubelet) + 14} y={y} size={18} fill={isOwn ? 'var(--now)' : 'var(--t3)'}>
          {fitText(t('scene.watches', { node: node.name }), 300, 18)}
        </Label>
      </Fade>
    </>
  );
}

const NAME_WIDTH_MAX = 170;

export const nodeTitleOf = (name: string): string =>
  textWidth(name, 20) <= NAME_WIDTH_MAX ? name : shortName(name, 13);

/** The top right corner: a problem of the node, or else its size. */
function Note({ frame: { t, showsCpu }, node }: NodeProps) {
  const status = objectStatus(node.object);
  const at = { x: rightOf(node.box) - 20, y: node.box.y + 25, size: 16, anchor: 'end' } as const;
  if (status !== undefined && status.glyph !== 'ready')
    return (
      <Label {...at} fill={`var(--st-${status.glyph === 'stopped' ? 'failed' : status.glyph})`}>
        {status.word.split(',')[0] === 'Ready' ? status.word.split(',').at(-1) : status.word.split(',')[0]}
      </Label>
    );
  const withoutRequest = node.pods.filter(
    ({ requests, isSystem }) => requests.milliCpu === 0 && !isSystem,
  ).length;
  const cpu = milliCpuToCores(node.allocatable.milliCpu);
  return (
    <Label {...at} fill="var(--t3)">
      {showsCpu && withoutRequest > 0
        ? t('scene.withoutRequest', { count: withoutRequest })
        : t('scene.cpus', { cpu })}
    </Label>
  );
}

/** At a `detail` of 0, a dimmed node is only a frame with a name. */
export function NodeCard({ frame, node, detail = 1 }: NodeProps & { readonly detail?: number }) {
  const { timeline, deciding, nodes, ownNode } = frame;
  const isOwn = node === ownNode;
  const inView = deciding?.openness ?? 0;
  const open = isOwn ? nodeOpennessOf(frame) : 0;
  const decided = deciding?.decision.nodes.find(({ name }) => name === node.name);
  const isOut = (decided === undefined || !passesFilters(decided)) && victimsOn(frame, node).length === 0;
  const out = isOut ? inView * (deciding?.judged(nodes.indexOf(node), nodes.length) ?? 0) : 0;
  const light = lightAt(timeline, isOwn ? 'node' : 'nodes');
  const box = { ...node.box, height: node.box.height + open * (frame.isNarrow ? 116 : 40) };
  return (
    <Panel box={box} kind="node" title={nodeTitleOf(node.name)} light={light - clamp(light) * out * 0.45}>
      <Fade opacity={Math.max(detail, light)}>
        <Track frame={frame} node={node} />
        <Fade opacity={1 - ramp(inView, 0, 0.5)}>
          <Fade opacity={1 - open}>
            <Note frame={frame} node={node} />
          </Fade>
          <Parts frame={frame} node={node} />
        </Fade>
        <Fade opacity={ramp(inView, 0.5, 1)}>
          <NodeEvidence frame={frame} node={node} nameWidth={textWidth(nodeTitleOf(node.name), 20)} />
        </Fade>
      </Fade>
    </Panel>
  );
}
