/** A storyline's steps in the caption, with the numbers of their trails. */
import type { CSSProperties } from 'react';
import { useText } from '../kit/i18n.ts';
import css from './architecture-view.module.css';
import type { Storyline, StorylineId } from './storylines/player.ts';
import type { Step } from './storylines/step.ts';
import { useStepIndex } from './use-architecture-caption.ts';

const COLOURS: Partial<Record<StorylineId, string>> = {
  traffic: 'var(--w-packet)',
  metrics: 'var(--w-cri)',
  usage: 'var(--w-cri)',
  logs: 'var(--w-etcd)',
  federation: 'var(--w-raft)',
};

export const trailColourOf = (id: StorylineId, step?: Pick<Step, 'isFailure'>): string =>
  step?.isFailure ? 'var(--st-failed)' : (COLOURS[id] ?? 'var(--now)');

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
            style={{ '--trail': trailColourOf(storyline.id, step) } as CSSProperties}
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
