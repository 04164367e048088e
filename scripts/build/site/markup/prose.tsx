/** Small pieces of text that all pages use. */
import { ChevronRight, Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { type Translate, useText } from '../../../../src/ui/kit/i18n.ts';
import { CodeText } from '../../../../src/ui/widgets/diagnosis/code-text.tsx';
import type { Caption } from '../content/page-step.ts';

/** Chinese has no space between sentences. */
export const sentenceGapOf = (t: Translate): string => (t.locale === 'en' ? ' ' : '');

/** Both parts of a caption, as running text. */
export function CaptionText({ caption: { what, why } }: { readonly caption: Caption }) {
  const t = useText();
  return (
    <>
      <CodeText text={what} />
      {sentenceGapOf(t)}
      {why && <CodeText text={why} />}
    </>
  );
}

interface FoldProps {
  readonly label: ReactNode;
  readonly className?: string;
  readonly children: ReactNode;
}

export function Fold({ label, className = 'fold', children }: FoldProps) {
  return (
    <details className={className}>
      <summary>
        <ChevronRight aria-hidden />
        {label}
      </summary>
      <div>{children}</div>
    </details>
  );
}

export function PlayLink({ href, children }: { readonly href: string; readonly children: ReactNode }) {
  return (
    <a className="play" href={href}>
      <Play aria-hidden />
      {children}
    </a>
  );
}
