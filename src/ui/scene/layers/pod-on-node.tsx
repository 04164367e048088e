/** The Pod of the story on its node: reserved, then opened into its sandbox, then running. */
import { Check, CloudDownload, X } from 'lucide-react';
import { ease, glide, ramp } from '../../diagram/easing.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  lerpRect,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import { fitText, monoWidth } from '../../diagram/text-width.ts';
import { type Frame, type PlacedNode, slotsIn } from '../frame.ts';
import { partsYOf, trackOf } from '../layout.ts';
import { Box, Fade, Glyph, Icon, Label, mix, Place } from '../shapes/basics.tsx';
import { Block, BlockName, FAILED, Ghost, TerminatingBlock, WELL } from '../shapes/block.tsx';
import { Badge, Trail } from '../shapes/component.tsx';
import { ImageLayers } from '../shapes/image-layers.tsx';
import { isOnNode } from '../shots.ts';
import { hasProblem, type Motion, type PodRecord } from '../story/motion.ts';
import type { Cue, Timeline } from '../timeline.ts';
import { kubeletBoxOf, nodeOpennessOf, runtimeBoxOf } from './node-card.tsx';
import { Probes } from './probes.tsx';
import { STAMPED_AT } from './write-path.tsx';

const CRI = 'var(--w-cri)';
const SANDBOX_WIDTH = 190;
/** The narrow form cannot zoom in on the small labels, so it enlarges them. */
const NARROW_SCALE = 1.7;
const UNREADY = ['pending', 'warning', 'failed'] as const;
const CALLS = [
  { kind: 'sandbox', name: 'RunPodSandbox' },
  { kind: 'pull', name: 'PullImage' },
  { kind: 'start', name: 'StartContainer' },
  { kind: 'stop', name: 'StopContainer' },
] as const;

interface Props {
  readonly frame: Frame;
  readonly node: PlacedNode;
}

const line = (fromX: number, fromY: number, toX: number, toY: number) =>
  routeThrough([point(fromX, fromY), point(toX, toY)]);

/** The share of a call's motion at which the call is made. The camera arrives during the first one. */
function callAtOf({ cues }: Timeline, cue: Cue): number {
  const previous = cues[cues.indexOf(cue) - 1];
  return previous !== undefined && isOnNode(previous.motion) ? 0.02 : 0.4;
}

/** The motions since the node last opened. */
function visitOf({ cues }: Timeline): readonly Cue[] {
  const end = cues.findLastIndex(({ motion }) => isOnNode(motion)) + 1;
  return cues.slice(cues.findLastIndex(({ motion }, i) => i < end && !isOnNode(motion)) + 1, end);
}

/** The CRI calls of this visit. The current one is filled. */
function Calls({ frame: { timeline, isNarrow }, node: { box } }: Props) {
  const made = CALLS.flatMap(({ kind, name }) => {
    const cue = timeline.latest(kind);
    const first = visitOf(timeline).find(({ motion }) => motion.kind === kind);
    return cue && first ? [{ name, cue, first, width: monoWidth(name, 10) + 32 }] : [];
  }).sort((a, b) => a.first.motion.fromUs - b.first.motion.fromUs);
  return made.map(({ name, cue, first, width }, i) => {
    const before = made.slice(0, i).reduce((sum, call) => sum + call.width + 5, 0);
    const at = isNarrow
      ? point(box.x + 20, bottomOf(box) + 14 + i * 38)
      : point(box.x + 20 + before, bottomOf(box) + 17);
    const now = timeline.lasting(cue) * (cue === first ? 1 : ease(cue.t, 0, 0.15));
    const ink = mix('var(--t2)', 'var(--pill-ink)', now);
    const { hasFailed } = cue.motion;
    return (
      <Fade key={name} opacity={ease(first.t, callAtOf(timeline, first), callAtOf(timeline, first) + 0.14)}>
        <Place at={at} scale={isNarrow ? NARROW_SCALE : 1}>
          {' '}
          <Box
            box={rect(0, -10, width, 20)}
            radius={10}
            fill={mix('var(--s2)', CRI, now)}
            stroke={mix('var(--line2)', CRI, now)}
            strokeWidth={0.8}
          />
          <Label x={9} y={0} size={10} weight={600} fill={ink} isMono>
            {name}
          </Label>
          <Fade opacity={Math.max(ease(cue.t, 0.92, 1), cue === first ? 0 : 1 - now)}>
            <Icon
              icon={hasFailed ? X : Check}
              x={width - 13}
              y={0}
              size={11}
              colour={mix(hasFailed ? FAILED : 'var(--st-ready)', 'var(--pill-ink)', now)}
            />
          </Fade>
        </Place>
      </Fade>
    );
  });
}

/** A new call replaces the previous one of its kind: that one is shown until it has faded out. */
function handOver<Kind extends 'pull' | 'start'>(timeline: Timeline, kind: Kind) {
  const [current, previous] = (
    timeline.cues.filter(({ motion }) => motion.kind === kind) as Cue<Kind>[]
  ).toReversed();
  if (current === undefined) return undefined;
  const isLeaving = previous !== undefined && current.t < 0.1;
  return isLeaving
    ? { cue: previous, opacity: 1 - ramp(current.t, 0, 0.1) }
    : { cue: current, opacity: ease(current.t, 0.1, 0.26) };
}

const isAfterStart = ({ kind }: Motion): number | undefined =>
  kind === 'probe' || kind === 'stop' ? 1 : undefined;

/** The registry is outside the node: to its right, or below it in the narrow form. */
const imagePlacesOf = (right: number, y: number, isNarrow: boolean) =>
  isNarrow
    ? ({
        size: 17,
        registry: point(right - 12, y + 172),
        download: line(right - 12, y + 155, right - 12, y + 18),
        label: { x: right - 34, y: y + 172, anchor: 'end' },
        nameX: right - 24,
        nameWidth: 176,
      } as const)
    : ({
        size: 10.5,
        registry: point(right + 66, y - 1),
        download: line(right + 49, y, right + 3, y),
        label: { x: right + 66, y: y + 24, anchor: 'middle' },
        nameX: right,
        nameWidth: 240,
      } as const);

/** The image on the node's disk, and the registry that it comes from. */
function Image({ frame: { timeline, colour, isNarrow, t }, node: { box } }: Props) {
  const pull = handOver(timeline, 'pull');
  const y = partsYOf(box);
  const [x, right] = [rightOf(runtimeBoxOf(box)), rightOf(box) - 20];
  const start = handOver(timeline, 'start');
  const cached = pull === undefined ? (start?.opacity ?? 0) : 0;
  const hasFailed = pull?.cue.motion.hasFailed === true;
  const progress = pull?.cue.t ?? 1;
  const { size, registry, download, label, nameX, nameWidth } = imagePlacesOf(right, y, isNarrow);
  return (
    <Fade opacity={(pull?.opacity ?? cached) * (1 - timeline.level(isAfterStart, 0, 0.1))}>
      <path d={`M${x} ${y}h34`} stroke="var(--line2)" strokeWidth={1.5} />
      <ImageLayers
        x={x + 34}
        y={y}
        width={right - x - 34}
        filled={hasFailed ? 0 : ramp(progress, 0.3, 0.95)}
        colour={colour}
      />
      <Label x={nameX} y={y + 13.5 + size} size={size} anchor="end" fill="var(--t2)">
        {pull === undefined ? t('scene.imageCached') : fitText(pull.cue.motion.image, nameWidth, size)}
      </Label>
      <Trail
        route={line(x + 32, y, x + 2, y)}
        share={glide(start?.cue.t ?? 0, 0.26, 0.4)}
        colour={colour}
        width={2}
      />
      {pull !== undefined && (
        <Fade opacity={0.45 + 0.55 * timeline.lasting(pull.cue)}>
          <Icon icon={CloudDownload} {...registry} size={26} />
          <Label {...label} size={size} fill="var(--t2)">
            {t('scene.registry')}
          </Label>
          <Trail
            route={download}
            share={hasFailed ? 0 : glide(progress, 0.2, 0.32)}
            colour={colour}
            width={2}
          />
          <Fade opacity={hasFailed ? ease(progress, 0.5, 0.7) : 0}>
            <Glyph status="failed" {...download.at(0.3)} size={size + 5.5} />
          </Fade>
        </Fade>
      )}
    </Fade>
  );
}

function Sandbox({ frame: { timeline, colour, isNarrow, t }, node, box }: Props & { readonly box: Rect }) {
  const sandbox = timeline.latest('sandbox');
  if (sandbox === undefined) return null;
  const { ip, hasFailed } = sandbox.motion;
  const start = handOver(timeline, 'start');
  const stop = timeline.after(start?.cue, 'stop');
  const stopped = stop === undefined || stop.motion.hasFailed ? 0 : ease(stop.t, 0.66, 0.95);
  const filled =
    start === undefined || start.cue.motion.hasFailed ? 0 : ease(start.cue.t, 0.5, 0.9) * (1 - stopped);
  const pause = rect(box.x + 5, box.y + 5, isNarrow ? 58 : 40, box.height - 10);
  const container = { ...pause, x: rightOf(pause) + 4, width: box.width - pause.width - 14 };
  const scale = isNarrow ? 1.48 : 1;
  const note = rect(
    rightOf(node.box) - 52 - 164 * scale,
    node.box.y + 25 - 11 * scale,
    164 * scale,
    22 * scale,
  );
  const noteY = centreOf(note).y;
  const stemX = clamp(note.x + 20, box.x + 12, rightOf(box) - 12);
  if (hasFailed)
    return (
      <Fade opacity={ease(sandbox.t, 0.62, 0.8)}>
        <Glyph status="failed" x={rightOf(box) - 4} y={box.y + 2} size={16} />
      </Fade>
    );
  return (
    <>
      <Fade opacity={ease(sandbox.t, 0.62, 0.8)}>
        <Box box={box} fill={mix(WELL, colour, 0.16)} stroke={colour} strokeWidth={1.5} />
        <Box box={pause} radius={4.5} fill={mix(WELL, colour, 0.4)} />
        <Label {...centreOf(pause)} size={isNarrow ? 17 : 10} anchor="middle" isMono>
          pause
        </Label>
        <Box
          box={container}
          radius={4.5}
          fill={WELL}
          stroke={mix(WELL, colour, 0.6)}
          strokeWidth={0.8}
          strokeDasharray="2.5 3"
        />
        <Fade opacity={start?.opacity ?? 0}>
          <Box
            box={{
              ...container,
              y: bottomOf(container) - container.height * filled,
              height: container.height * filled,
            }}
            radius={4.5}
            fill={colour}
          />
          <Fade opacity={ramp(filled, 0.7, 1)}>
            <BlockName box={container} name={start?.cue.motion.container ?? ''} fill="var(--pill-ink)" />
          </Fade>
        </Fade>
      </Fade>
      <Fade opacity={ease(sandbox.t, 0.82, 0.98)}>
        <path d={`M${stemX} ${box.y}V${noteY}H${note.x}`} stroke={colour} strokeWidth={1.5} />
        <Box
          box={note}
          radius={note.height / 2}
          fill={mix('var(--s2)', colour, 0.12)}
          stroke={colour}
          strokeWidth={1.2}
        />
        <Label x={note.x + 11} y={noteY} size={12 * scale} weight={600} fill={colour}>
          {t('scene.sandbox')}
        </Label>
        <Label x={rightOf(note) - 10} y={noteY} size={11.5 * scale} weight={600} anchor="end" isMono>
          {ip}
        </Label>
      </Fade>
    </>
  );
}

/** The kubelet calls the runtime, and the runtime acts on the sandbox. */
function CallTrails({
  frame: { timeline, colour },
  node: { box },
  sandbox,
}: Props & { readonly sandbox: Rect }) {
  const [kubelet, runtime, y] = [kubeletBoxOf(box), runtimeBoxOf(box), partsYOf(box)];
  // A call about a container points past the pause container.
  const upTo = ({ kind }: Motion) => {
    const x = clamp(runtime.x + 60, sandbox.x + (kind === 'sandbox' ? 14 : 84), rightOf(sandbox) - 14);
    return line(clamp(x, runtime.x + 14, rightOf(runtime) - 14), runtime.y - 1, x, bottomOf(sandbox) + 2);
  };
  return timeline.cues
    .filter(({ motion }) => CALLS.some(({ kind }) => kind === motion.kind))
    .map((cue) => {
      const at = callAtOf(timeline, cue);
      return (
        <Fade key={cue.motion.fromUs} opacity={timeline.lasting(cue, [], 0.05)}>
          <Trail
            route={line(rightOf(kubelet) + 1, y, runtime.x - 1, y)}
            share={glide(cue.t, at, at + 0.16)}
            colour={CRI}
            width={2}
          />
          {cue.motion.kind !== 'pull' && (
            <Trail
              route={upTo(cue.motion)}
              share={glide(cue.t, Math.max(0.38, at + 0.15), Math.max(0.5, at + 0.26))}
              colour={colour}
              width={2}
            />
          )}
        </Fade>
      );
    });
}

export function PodOnNode({ frame, node }: Props) {
  const { timeline, subject, colour, deciding } = frame;
  const slot = slotsIn(frame, node).subject;
  const track = trackOf(node.box);
  const open = nodeOpennessOf(frame);
  // An open Pod needs room for its containers, so there its width no longer means CPU.
  const width = Math.max(SANDBOX_WIDTH, slot.width);
  const x = clamp(slot.x, track.x + 3, rightOf(track) - 3 - width);
  const box = lerpRect(slot, { ...slot, x, width }, open);
  const hasStarted = timeline.cues.some(({ motion }) => motion.kind === 'start' && !motion.hasFailed);
  const reported = (test: (record: PodRecord) => boolean) =>
    timeline.level(
      (motion) => (motion.kind === 'status' ? Number(test(motion.record)) : undefined),
      0.02,
      0.2,
    );
  const running = reported((record) => hasStarted && !hasProblem(record));
  const stalled = timeline.level(({ kind }) => Number(kind === 'stall'), 0.5, 0.9);
  const terminating = ease(timeline.t('delete'), STAMPED_AT, 1);
  const present = 1 - ease(timeline.t('remove'), STAMPED_AT, 1);
  const corner = { x: rightOf(box) - 5, y: box.y + 3, size: 20 };
  const isFirstVisit = visitOf(timeline)[0]?.motion.kind === 'sandbox';
  // A Pod whose Binding fails goes back to the queue.
  const placing = timeline.latest('choose', 'deliver', 'retry');
  const isPlaced = placing !== undefined && placing.motion.kind !== 'retry';
  return (
    <Fade opacity={isPlaced ? (1 - (deciding?.openness ?? 0)) * frame.podOpacity * present : 0}>
      <g data-subject={subject.key}>
        <Fade opacity={1 - terminating}>
          <Fade opacity={1 - running}>
            <Ghost box={box} name={subject.app.name} colour={colour} />
          </Fade>
          <Fade opacity={running}>
            <Block box={box} name={subject.app.name} colour={colour} />
          </Fade>
          <Fade opacity={1 - open}>
            {UNREADY.map((glyph) => (
              <Fade key={glyph} opacity={reported((record) => record.glyph === glyph)}>
                <circle cx={corner.x} cy={corner.y} r={13} fill="var(--s2)" />
                <Glyph status={glyph} {...corner} />
              </Fade>
            ))}
          </Fade>
        </Fade>
        <Fade opacity={terminating}>
          <TerminatingBlock box={box} name={subject.app.name} colour={colour} />
          <Fade opacity={1 - open}>
            <Glyph status="terminating" {...corner} />
          </Fade>
        </Fade>
        <Fade opacity={stalled}>
          <Glyph status="warning" {...corner} />
        </Fade>
      </g>
      <Fade opacity={ramp(open, 0.6, 1)}>
        <Sandbox frame={frame} node={node} box={box} />
        <Image frame={frame} node={node} />
        <CallTrails frame={frame} node={node} sandbox={box} />
        <Calls frame={frame} node={node} />
        <Probes frame={frame} node={node} sandbox={box} />
        <Badge
          at={point(rightOf(node.box) - 28, node.box.y + 25)}
          number={7}
          shown={Number(isFirstVisit)}
          scale={frame.isNarrow ? 1 : 0.6}
        />
      </Fade>
    </Fade>
  );
}
