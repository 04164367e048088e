/** A Pod from close up: its sandbox with the IP address, and the containers in it. */
import { useCallback } from 'react';
import { type Rect, rect } from '../../../diagram/geometry.ts';
import { fitText, MONO_ADVANCE_IN_EM, monoWidth } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { useThrottledAtPlayhead } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { Box, Label, mix } from '../../shapes/basics.tsx';
import { WELL } from '../../shapes/block.tsx';
import { rowOf } from '../model/anchors.ts';
import { type InnerContainer, podInsideAt } from '../model/pod-inside.ts';
import type { PodView } from '../model/pod-view.ts';
import type { Machine } from '../model/topology.ts';

const TEXT_SIZE = 8.5;
const PADDING = 5;
/** A container narrower than this has no room for its name. */
const CONTAINER_WIDTH_MIN = 36;
const NOT_YET = new Set(['ContainerCreating', 'PodInitializing']);

interface ContainerProps {
  readonly box: Rect;
  readonly container: InnerContainer;
  readonly colour: string;
}

function Container({ box, container: { name, state, pulled }, colour }: ContainerProps) {
  const t = useText();
  const isRunning = state === 'Running';
  const word = pulled === null ? state : t('clusterScene.pulling');
  const hasWord = !isRunning && !NOT_YET.has(word);
  const isTall = box.height > 2.4 * TEXT_SIZE;
  const lines = !hasWord ? [name] : isTall ? [name, word] : [`${name} · ${word}`];
  const size = isTall && !hasWord ? 11 : TEXT_SIZE;
  return (
    <g data-container={name} data-state={state}>
      <Box box={box} radius={4} fill={isRunning ? colour : WELL} />
      <Box box={{ ...box, width: box.width * (pulled ?? 0) }} radius={4} fill={mix(WELL, colour, 0.45)} />
      <Box
        box={box}
        radius={4}
        stroke={colour}
        strokeWidth={0.8}
        strokeDasharray={NOT_YET.has(state) ? '2.5 2.5' : undefined}
      />
      {lines.map((line, i) => (
        <Label
          key={line}
          x={box.x + box.width / 2}
          y={box.y + box.height / 2 + (i - (lines.length - 1) / 2) * (size + 2)}
          size={size}
          weight={i === 0 ? 700 : 500}
          anchor="middle"
          fill={isRunning ? 'var(--pill-ink)' : 'var(--t1)'}
        >
          {fitText(line, box.width - 4, size)}
        </Label>
      ))}
    </g>
  );
}

interface OpenPodProps {
  readonly box: Rect;
  readonly pod: PodView;
  readonly machine: Machine;
  readonly colour: string;
}

export function OpenPod({ box, pod: { key, name, word, status }, machine, colour }: OpenPodProps) {
  const t = useText();
  const { sandbox, ip, containers } = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => podInsideAt(trace, us, machine, key), [machine, key]),
  );
  const top = box.height > 40 ? 19 : 15;
  const area = rect(PADDING, top, box.width - 2 * PADDING, box.height - top - PADDING + 1);
  const note = status === 'terminating' ? word : sandbox === 'ready' ? ip : '';
  const letters = Math.floor(
    (area.width - monoWidth(note, TEXT_SIZE) - 12) / (TEXT_SIZE * MONO_ADVANCE_IN_EM),
  );
  const room = Math.floor(area.width / CONTAINER_WIDTH_MIN);
  // Init containers come first, and are the first to make room.
  const shown = sandbox === 'creating' ? [] : containers.slice(-room);
  const boxes = rowOf(area, shown.length, 3);
  return (
    <g data-sandbox={sandbox}>
      <Box
        box={box}
        fill={mix(WELL, colour, sandbox === 'none' ? 0 : 0.14)}
        stroke={colour}
        strokeWidth={sandbox === 'ready' ? 1.4 : 0.9}
        strokeDasharray={sandbox === 'ready' ? undefined : '4 4'}
      />
      <Label x={PADDING + 2} y={top / 2 + 0.5} size={TEXT_SIZE} weight={700} fill={colour} isMono>
        {shortName(name, letters)}
      </Label>
      <Label x={box.width - PADDING - 6} y={top / 2 + 0.5} size={TEXT_SIZE} anchor="end" isMono>
        {note}
      </Label>
      {shown.map((container, i) => (
        <Container key={container.name} box={boxes[i] as Rect} container={container} colour={colour} />
      ))}
      {shown.length === 0 && (
        <Label x={box.width / 2} y={area.y + area.height / 2 - 1} size={10} anchor="middle" fill="var(--t2)">
          {fitText(sandbox === 'creating' ? t('clusterScene.creatingSandbox') : word, area.width, 10)}
        </Label>
      )}
    </g>
  );
}
