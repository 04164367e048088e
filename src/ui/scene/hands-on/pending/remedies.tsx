/** The tested remedies. Pointing at one shows the cluster with it. */
import { CircleCheck, FlaskConical } from 'lucide-react';
import type { Remedy } from '../../../../scheduling/explanation.ts';
import { useText, type Translate } from '../../../kit/i18n.ts';
import type { Gesture } from '../../../session/state.ts';
import { CodeText } from '../../../widgets/diagnosis/code-text.tsx';
import { MEDIUM } from '../../stage/shapes/basics.ts';
import { trackBox } from '../../stage/shapes/track.ts';
import { BoxView } from '../controls/box-view.tsx';
import controls from '../controls/controls.module.css';
import { pointingHandlers } from '../controls/gesture-button.tsx';
import { fitPoseOf, type FitOptions } from '../fit/fit-pose.ts';
import css from './pending.module.css';

export const remedyGesture = ({ action, changes }: Remedy, t: Translate): Gesture => ({
  action,
  trigger: 'click',
  ...(action.kind === 'kubectl' && { hint: changes.map(({ field }) => field).join(', ') }),
  ...(action.kind === 'add-machine' && {
    comment: t('hands.addNode.comment', { machine: action.machine }),
    isInstant: true,
  }),
});

function Destination({
  remedy: { after },
  options,
}: {
  readonly remedy: Remedy;
  readonly options: FitOptions;
}) {
  const shown = fitPoseOf(after, options).rows.find(
    ({ name }) => after.best.includes(name) || name === after.preemption?.node,
  );
  return shown && <BoxView box={trackBox(shown.name, shown.track, { width: 232, height: 28 }, MEDIUM, 0)} />;
}

interface RemediesProps {
  readonly remedies: readonly Remedy[];
  readonly options: FitOptions;
  readonly onPoint: (id: string | undefined) => void;
  /** Without it, the remedies can only be previewed. */
  readonly onApply: ((remedy: Remedy) => void) | undefined;
}

export function Remedies({ remedies, options, onPoint, onApply }: RemediesProps) {
  const t = useText();
  return (
    <div className={css.remedies}>
      <h3>
        <FlaskConical size={18} aria-hidden /> {t('hands.remedies')}
      </h3>
      {remedies.length === 0 && <p>{t('hands.remedies.none')}</p>}
      {remedies.map((remedy) => {
        const { id, changes, sideEffect, after } = remedy;
        const title = changes.map((change) => t.say(change.title).replaceAll('`', '')).join(' + ');
        return (
          <div
            key={id}
            role="group"
            aria-label={title}
            className={css.remedy}
            {...pointingHandlers((isPointed) => onPoint(isPointed ? id : undefined))}
          >
            <div>
              <b>{title}</b>
              <p>
                <CodeText text={sideEffect} />
              </p>
            </div>
            {changes.length === 1 && <Destination remedy={remedy} options={options} />}
            <footer>
              <CircleCheck size={18} aria-hidden />
              {after.best.length > 1
                ? t('hands.oneOf', { n: after.best.length })
                : (after.best[0] ?? after.preemption?.node)}
              <button
                type="button"
                className={controls.plain}
                onClick={() => (onApply ? onApply(remedy) : onPoint(id))}
              >
                {t(onApply ? 'hands.apply' : 'hands.preview')}
              </button>
            </footer>
          </div>
        );
      })}
    </div>
  );
}
