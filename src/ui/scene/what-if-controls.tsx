/** The request slider, on the same scale as the tracks, and each node's switches. They lie in the scene. */
import type { CSSProperties } from 'react';
import { type Rect, rect, rightOf } from '../diagram/geometry.ts';
import { milliCpuToCores } from '../narration/decision/captions.ts';
import type { Frame } from './frame.ts';
import { binOf } from './layers/funnel.tsx';
import { COLUMN_NODES_MAX, TRACK_WIDTH, VERDICT_X } from './layout.ts';
import css from './scene.module.css';
import type { WhatIf } from './use-what-if.ts';

const STEP_IN_MILLI_CPU = 100;

export const placedAt = ({ x, y, width, height }: Rect): CSSProperties => ({
  left: x,
  top: y,
  width,
  height,
});

const toggled = (names: readonly string[], name: string): readonly string[] =>
  names.includes(name) ? names.filter((one) => one !== name) : [...names, name];

export function WhatIfControls({
  frame,
  whatIf: { changes, change },
}: {
  readonly frame: Frame;
  readonly whatIf: WhatIf;
}) {
  const { nodes, largest, deciding, subject, view, isNarrow, t } = frame;
  // In the narrow form, the slider takes the place of the view's title, and its value is above it.
  const slider = rect(840, view.y - (isNarrow ? 8 : 62), TRACK_WIDTH, 52);
  const value = isNarrow ? rect(view.x + 14, view.y - 68, 196, 52) : { ...slider, x: VERDICT_X };
  const share = Math.min(1, changes.milliCpu / largest.milliCpu);
  const request = t('scene.whatIf.request', { cpu: milliCpuToCores(changes.milliCpu) });
  const toggle = (field: 'tainted' | 'cordoned', name: string) => ({
    type: 'button' as const,
    'aria-pressed': changes[field].includes(name),
    'aria-label': t(`scene.whatIf.${field}.label`, { node: name }),
    onClick: () => change({ ...changes, [field]: toggled(changes[field], name) }),
  });
  return (
    <div className={`${css.controls} nopan`} style={{ opacity: deciding?.whatIf }}>
      <div className={css.slider} style={placedAt(slider)}>
        <span style={{ width: share * TRACK_WIDTH }}>{share > 0.2 && subject.app.name}</span>
        <input
          type="range"
          min={0}
          max={largest.milliCpu}
          step={STEP_IN_MILLI_CPU}
          value={changes.milliCpu}
          aria-label={t('scene.whatIf.slider')}
          aria-valuetext={request}
          onChange={({ target }) => change({ ...changes, milliCpu: target.valueAsNumber })}
        />
      </div>
      <p className={css.request} style={placedAt(value)} aria-hidden>
        {request}
      </p>
      {nodes.map(({ name, box }, i) =>
        nodes.length > COLUMN_NODES_MAX ? (
          <button
            key={name}
            className={css.target}
            style={placedAt(binOf(frame, i, nodes.length))}
            {...toggle('tainted', name)}
          />
        ) : (
          <div
            key={name}
            className={css.switches}
            style={placedAt(rect(rightOf(box) - 260, box.y + 8, 246, 34))}
          >
            <button {...toggle('tainted', name)}>{t('scene.whatIf.tainted')}</button>
            <button {...toggle('cordoned', name)}>{t('scene.whatIf.cordoned')}</button>
          </div>
        ),
      )}
      <p className="unseen" role="status">
        {deciding?.decision.chosen
          ? t('scene.whatIf.chosen', { node: deciding.decision.chosen })
          : deciding?.decision.message}
      </p>
    </div>
  );
}
