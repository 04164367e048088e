/** A storyline's steps in the caption, with the numbers of their trails. */
import type { CSSProperties } from 'react';
import { useText } from '../kit/i18n.ts';
import css from './architecture-view.module.css';
import type { Storyline } from './storylines/player.ts';
import { trailColourOf } from './storylines/step.ts';
import { useStepIndex } from './use-architecture-caption.ts';

export function StepList({ storyline }: { readonly storyline: Storyline }) {
  const t = useText();
  const current = useStepIndex(storyline);
  return (
    <ol className={css.steps} aria-label={t('architecture.steps')}>
      {storyline.steps.map((step, i) => {
        const say = (suffix: string) =>
          t.say({ code: `architecture.step.${step.id}${suffix}`, params: step.params });
        return (
          <li
            key={i}
            title={say('')}
            aria-current={i === current ? 'step' : undefined}
            data-played={i <= current}
            style={
              {
                '--trail': trailColourOf(
                  storyline.id === 'dashboard' ? 'control' : storyline.id,
                  step.isFailure,
                ),
              } as CSSProperties
            }
          >
            <b aria-hidden>{i + 1}</b>
            <span aria-hidden>{say('.name')}</span>
            <span className="unseen">{say('')}</span>
          </li>
        );
      })}
    </ol>
  );
}
