import { type ReactNode, useState } from 'react';
import type { Evidence } from '../../../../protocol/evidence.ts';
import { useText } from '../../../kit/i18n.ts';
import css from '../panel.module.css';
import { SourceCard } from './source-card.tsx';

const SOURCES_SHOWN = 30;

interface SourceListProps {
  readonly title: string;
  readonly sources: readonly Evidence[];
  readonly atUs: number;
  readonly children?: ReactNode;
}

export function SourceList({ title, sources, atUs, children }: SourceListProps) {
  const t = useText();
  const [isWhole, setIsWhole] = useState(false);
  const shown = isWhole ? sources : sources.slice(0, SOURCES_SHOWN);
  if (sources.length === 0 && children === undefined) return null;
  return (
    <section>
      <h3 className={css.heading}>{title}</h3>
      <ul className={css.sources}>
        {shown.map((evidence, i) => (
          <SourceCard key={i} {...{ evidence, atUs }} />
        ))}
        {children}
      </ul>
      {shown.length < sources.length && (
        <button type="button" className={css.link} onClick={() => setIsWhole(true)}>
          {t('object.related.all', { n: sources.length })}
        </button>
      )}
    </section>
  );
}
