/** The tested remedies. Pointing at one shows the cluster with it. */
import { CircleCheck, FlaskConical } from 'lucide-react';
import type { Remedy, Explanation, SpreadCounts } from '../../../../scheduling/explanation.ts';
import { type Box, row } from '../../../diagram/box.ts';
import { useText, type Translate } from '../../../kit/i18n.ts';
import type { Gesture } from '../../../session/state.ts';
import { CodeText } from '../../../widgets/diagnosis/code-text.tsx';
import { MEDIUM, SMALL } from '../../stage/shapes/basics.ts';
import { markBox } from '../../stage/shapes/marks.ts';
import { trackBox } from '../../stage/shapes/track.ts';
import { BoxView } from '../controls/box-view.tsx';
import controls from '../controls/controls.module.css';
import { pointingHandlers } from '../controls/gesture-button.tsx';
import { smallDomainsBox } from '../fit/domains.ts';
import { fitPoseOf, type FitOptions, blockingSpreadOf } from '../fit/fit-pose.ts';
import css from './pending.module.css';

export const remedyGesture = ({ action, changes }: Remedy, t: Translate): Gesture => ({
  action,
  trigger: 'click',
  ...(action.kind === 'kubectl' && action.files && { hint: changes.map(({ field }) => field).join(', ') }),
  ...(action.kind === 'add-machine' && {
    comment: t('hands.addNode.comment', { machine: action.machine }),
    isInstant: true,
  }),
});

const PICTURE = { width: 226, height: 30 } as const;

function destinationBox({ after }: Remedy, spread: SpreadCounts | undefined, options: FitOptions): Box {
  if (spread) return smallDomainsBox(spread, after, options.colour, PICTURE);
  const shown = fitPoseOf(after, options).rows.find(({ name }) => after.best.includes(name));
  const ticket = shown?.ticket && markBox(shown.ticket, SMALL.label, 70);
  return row(
    { gap: 4 },
    shown &&
      trackBox(
        shown.name,
        shown.track,
        { ...PICTURE, width: PICTURE.width - (ticket ? ticket.width + 4 : 0) },
        MEDIUM,
        0,
      ),
    ticket,
  );
}

interface RemediesProps {
  readonly remedies: readonly Remedy[];
  readonly explanation: Explanation;
  readonly options: FitOptions;
  readonly onPoint: (id: string | undefined) => void;
  /** Without it, the remedies can only be previewed. */
  readonly onApply: ((remedy: Remedy) => void) | undefined;
}

export function Remedies({ remedies, explanation, options, onPoint, onApply }: RemediesProps) {
  const t = useText();
  const spread = explanation.spread.find(({ topologyKey }) => topologyKey === blockingSpreadOf(explanation));
  return (
    <div className={css.remedies}>
      <h3>
        <FlaskConical size={18} aria-hidden /> {t('hands.remedies')}
      </h3>
      {remedies.length === 0 && (
        <p>
          {t(
            explanation.nodes.every(({ obstacles }) => obstacles.some(({ kind }) => kind === 'volume'))
              ? 'hands.remedies.volume'
              : 'hands.remedies.none',
          )}
        </p>
      )}
      {remedies.map((remedy) => {
        const { id, changes, sideEffect, after } = remedy;
        const title = changes.map((change) => t.say(change.title).replaceAll('`', '')).join('\n+ ');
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
            <BoxView box={destinationBox(remedy, spread, options)} />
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
