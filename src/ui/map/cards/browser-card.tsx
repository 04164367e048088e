import { memo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { Card } from './card.tsx';
import card from './card.module.css';
import type { CardProps } from './card-data.ts';
import css from './browser-card.module.css';

/** The browser in which the dashboard's page is open. */
export const BrowserCard = memo(function BrowserCard({ data }: CardProps) {
  const t = useText();
  const { node, form } = data;
  const name = t('canvas.browser');
  return (
    <Card
      parts={node.parts}
      shown={node.parts[0] ?? ''}
      label={name}
      className={form === 'story' ? `${css.browser} ${css.story}` : (css.browser ?? '')}
    >
      <span className={css.name}>
        {form !== 'compact' && <PartIcon kind="browser" size={form === 'story' ? 18 : 14} />}
        <span className={card.clip}>{name}</span>
      </span>
    </Card>
  );
});
