import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useText } from '../../kit/i18n.ts';
import type { StageState } from '../../trace/api-requests/stage-state.ts';
import css from './stages.module.css';

interface StageCardProps {
  readonly number: number;
  readonly title: string;
  readonly hint?: string;
  readonly state: StageState;
  /** The side on which the arrow from the previous stage arrives. */
  readonly arrow?: 'left';
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

/** One numbered stage of a pipeline or loop. Render it in an `ol`. */
export function StageCard(props: StageCardProps): ReactNode {
  const { number, title, hint, state, arrow, className = '', children } = props;
  const t = useText();
  return (
    <li
      className={`${css.stage} ${className}`}
      data-state={state}
      aria-current={state === 'now' ? 'step' : undefined}
    >
      {arrow !== undefined && <i className={css.arrow} data-side={arrow} />}
      <h3>
        <span className={css.number} aria-hidden>
          {number}
        </span>
        {title}
        <small>{hint}</small>
        <StageMark state={state} />
        <span className="unseen">{t(`xray.stage.${state}`)}</span>
      </h3>
      <div className={css.content}>{children}</div>
    </li>
  );
}

export function StageMark({ state }: { readonly state: StageState }): ReactNode {
  if (state !== 'done' && state !== 'failed') return null;
  const Icon = state === 'done' ? Check : X;
  return <Icon className={css.mark} data-state={state} size="1.15em" strokeWidth={3} aria-hidden />;
}
