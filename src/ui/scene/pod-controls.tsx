/** Invisible HTML controls over what the frame has drawn: What if's slider and switches. */
import type { Frame } from '../diagram/frame.ts';
import { useText } from '../kit/i18n.ts';
import { milliCpuToCores } from '../narration/decision/captions.ts';
import { placeIn } from '../hands-on/controls/box-view.tsx';
import type { DecisionView } from '../shapes/poses/close-up-pose.ts';
import { SLIDER } from '../shapes/scheduling/scheduler-view.ts';
import { nodeId } from '../shapes/things/node.ts';
import { switchId } from '../story/poses/decision.ts';
import type { WhatIf } from './use-what-if.ts';
import css from './scene.module.css';

const STEP_IN_MILLI_CPU = 100;

interface WhatIfProps {
  readonly frame: Frame;
  readonly view: DecisionView;
  readonly whatIf: WhatIf;
}

export function WhatIfControls({
  frame,
  view: { candidates, slider },
  whatIf: { changes, change },
}: WhatIfProps) {
  const t = useText();
  const toggle = (field: 'tainted' | 'cordoned', node: string) => {
    const own = placeIn(frame, switchId(field, node));
    // In a funnel, a node is its own switch.
    const style = own ?? (field === 'tainted' ? placeIn(frame, nodeId(node)) : undefined);
    const isOn = changes[field].includes(node);
    const names = isOn ? changes[field].filter((one) => one !== node) : [...changes[field], node];
    return (
      style && (
        <button
          key={switchId(field, node)}
          type="button"
          className={css.target}
          data-switch={own && true}
          style={style}
          aria-label={t(`scene.whatIf.${field}.label`, { node })}
          aria-pressed={isOn}
          onClick={() => change({ ...changes, [field]: names })}
        />
      )
    );
  };
  return (
    <div className={`${css.controls} nopan`}>
      <div className={css.slider} style={placeIn(frame, SLIDER)}>
        <input
          type="range"
          min={0}
          max={slider?.maxInMilliCpu}
          step={STEP_IN_MILLI_CPU}
          value={changes.milliCpu}
          aria-label={t('scene.whatIf.slider')}
          aria-valuetext={t('scene.whatIf.request', { cpu: milliCpuToCores(changes.milliCpu) })}
          onChange={({ target }) => change({ ...changes, milliCpu: target.valueAsNumber })}
        />
      </div>
      {candidates.flatMap(({ name }) => [toggle('tainted', name), toggle('cordoned', name)])}
    </div>
  );
}
