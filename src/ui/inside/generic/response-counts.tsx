/** A bar chart of response counts by kind. */
import { useText } from '../../kit/i18n.ts';
import { Bar, Card } from './card.tsx';
import css from './generic-xray.module.css';

interface AnswersProps {
  /** By code, and by error for those that got none. */
  readonly answers: readonly { readonly code: string; readonly count: number }[];
}

/** How many answers there were of each sort, the most frequent as the whole bar. */
export function ResponseCounts({ answers }: AnswersProps) {
  const t = useText();
  const most = Math.max(1, ...answers.map(({ count }) => count));
  return (
    <Card
      title={t('xray.answers')}
      count={answers.reduce((sum, { count }) => sum + count, 0)}
      empty={t('xray.answers.none')}
    >
      {answers.map(({ code, count }) => (
        <div key={code} className={css.gauge}>
          <span>{code}</span>
          <b>{new Intl.NumberFormat(t.locale).format(count)}</b>
          <Bar share={count / most} />
        </div>
      ))}
    </Card>
  );
}
