/** The request as a rectangle inside one node: CPU is its width, and memory its height. */
import { MoveDiagonal } from 'lucide-react';
import type { KeyboardEvent, PointerEvent } from 'react';
import type { ResourceAmounts } from '../../../protocol/view-state.ts';
import { clamp } from '../../diagram/geometry.ts';
import { useText } from '../../kit/i18n.ts';
import { milliCpuToCores, formatMemory } from '../../narration/decision/captions.ts';
import { ARROW_KEY_DIRECTIONS } from '../../canvas/input/keyboard.ts';
import controls from '../controls/controls.module.css';
import css from './composer.module.css';
import type { WorkloadDraft } from './draft.ts';

const STEP = { milliCpu: 250, memoryInMi: 256 } as const;
const MEBIBYTE = 2 ** 20;

const snap = (value: number, step: number, max: number): number =>
  clamp(Math.round(value / step), 1, Math.ceil(max / step)) * step;

export function SizeGrid({
  draft: { milliCpu, memoryInMi },
  name,
  node,
  onChange,
}: {
  readonly draft: WorkloadDraft;
  readonly name: string;
  readonly node: ResourceAmounts;
  readonly onChange: (change: Partial<WorkloadDraft>) => void;
}) {
  const t = useText();
  const max = {
    milliCpu: Math.max(1000, node.milliCpu),
    memoryInMi: Math.max(1024, node.memoryInBytes / MEBIBYTE),
  };
  const resize = (cpu: number, memory: number) =>
    onChange({
      milliCpu: snap(cpu, STEP.milliCpu, max.milliCpu),
      memoryInMi: snap(memory, STEP.memoryInMi, max.memoryInMi),
    });
  const drag = ({ currentTarget, clientX, clientY, pointerId, type }: PointerEvent<HTMLElement>) => {
    if (type === 'pointerdown') currentTarget.setPointerCapture(pointerId);
    else if (!currentTarget.hasPointerCapture(pointerId)) return;
    const { left, bottom, width, height } = currentTarget.getBoundingClientRect();
    resize(((clientX - left) / width) * max.milliCpu, ((bottom - clientY) / height) * max.memoryInMi);
  };
  const press = (event: KeyboardEvent) => {
    const way = ARROW_KEY_DIRECTIONS[event.key];
    if (way === undefined) return;
    event.preventDefault();
    resize(milliCpu + way.x * STEP.milliCpu, memoryInMi - way.y * STEP.memoryInMi);
  };
  const [cpu, memory] = [
    t('scene.cpus', { cpu: milliCpuToCores(milliCpu) }),
    formatMemory(memoryInMi * MEBIBYTE),
  ];
  const [width, height] = [clamp(milliCpu / max.milliCpu), clamp(memoryInMi / max.memoryInMi)];
  return (
    <div className={css.size}>
      <span>{t('hands.requests')}</span>
      <div
        role="slider"
        tabIndex={0}
        className={css.grid}
        style={{ backgroundSize: `${100_000 / max.milliCpu}% 25%` }}
        aria-label={t('hands.size')}
        aria-valuemin={STEP.milliCpu}
        aria-valuemax={max.milliCpu}
        aria-valuenow={milliCpu}
        aria-valuetext={`${cpu}, ${memory}`}
        onPointerDown={drag}
        onPointerMove={drag}
        onKeyDown={press}
      >
        <small>{t('hands.oneNode')}</small>
        <div className={controls.ghost} style={{ width: `${width * 100}%`, height: `${height * 100}%` }}>
          {width > 0.15 && height > 0.12 && name}
          <b className={css.cpu}>{cpu}</b>
          <b className={css.memory}>
            {memory}
            <small>{t('scene.memory')}</small>
          </b>
          <MoveDiagonal size={30} aria-hidden />
        </div>
      </div>
    </div>
  );
}
