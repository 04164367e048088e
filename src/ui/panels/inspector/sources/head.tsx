/** The top of a page: the clicked label, the sort of evidence, and what it claims. */
import { Check } from 'lucide-react';
import { isInferred } from '../../../../protocol/evidence.ts';
import { useText } from '../../../kit/i18n.ts';
import type { Citation } from '../../../session/state.ts';
import { Badge, Pill } from '../page-parts.tsx';
import css from '../panel.module.css';

const HOLLOW_ARROW = (
  <svg
    className={css.hollow}
    viewBox="0 0 50 22"
    fill="none"
    stroke="currentColor"
    strokeWidth={1.8}
    aria-hidden
  >
    <path d="M0 7.5H35M0 14.5H35" strokeDasharray="4 3.5" />
    <path d="M48 11L35 2V20z" strokeLinejoin="round" />
  </svg>
);

interface HeadProps {
  readonly cited: Citation;
  readonly badge: string;
  readonly title: string;
  readonly lead: string;
}

export function Head({ cited, badge, title, lead }: HeadProps) {
  const t = useText();
  const isPrediction = isInferred(cited.evidence);
  const label = cited.label?.text ? cited.label : undefined;
  const heading = <h2 className={css.title}>{title}</h2>;
  return (
    <>
      <div className={label ? css.row : css.titleRow}>
        {label ? <Pill label={label} isInferred={isPrediction} /> : heading}
        <Badge
          icon={isPrediction ? HOLLOW_ARROW : <Check aria-hidden />}
          tone={isPrediction ? 'plain' : 'good'}
        >
          {isPrediction ? t('evidence.notObserved') : badge}
        </Badge>
      </div>
      <div>
        {label && heading}
        <p className={css.lead}>{lead}</p>
      </div>
    </>
  );
}
