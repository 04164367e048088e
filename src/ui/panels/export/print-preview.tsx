/** A full-window preview of an export. Nothing else on the page is printed. */
import { Dialog } from 'radix-ui';
import type { ReactNode } from 'react';
import { ArrowLeft } from 'lucide-react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import css from './paper.module.css';

/** Something to take home, seen before it is taken: it has the whole window, and a printer sees nothing else. */
export function PrintPreview({
  title,
  bar,
  onClose,
  children,
}: {
  readonly title: string;
  readonly bar: ReactNode;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const t = useText();
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Content id="take-home-paper" className={css.view} aria-describedby={undefined}>
          <header className={css.bar}>
            <Button look="quiet" icon={ArrowLeft} onClick={onClose}>
              {t('takeHome.back')}
            </Button>
            <Dialog.Title>{title}</Dialog.Title>
            {bar}
          </header>
          <div className={css.preview}>{children}</div>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

/** An SVG element that was made elsewhere, put where it is looked at. */
export function SvgHost({ svg, label }: { readonly svg: SVGSVGElement; readonly label: string }) {
  return (
    <div
      className={css.drawing}
      role="img"
      aria-label={label}
      ref={(box) => {
        box?.replaceChildren(svg);
      }}
    />
  );
}
