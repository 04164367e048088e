/** Shows the shared state as a short code that can be written on a board or read aloud. */
import { useText } from '../../ui/kit/i18n.ts';
import css from './share.module.css';
import type { ShareData } from './use-shared-moment.ts';

/** Twelve groups of four, enough for the first Pod in the default cluster. Longer codes invite typing mistakes. */
export const SHORT_CODE_MAX = 59;

/** The same state as a short text: to write on a board, or to read aloud. */
export function ShortCode({ shared: { typed, step } }: { readonly shared: ShareData }) {
  const t = useText();
  if (typed === '') return null;
  const length = typed.replaceAll('-', '').length;
  const isShort = step > 0 || typed.length <= SHORT_CODE_MAX;
  return (
    <div className={css.typed}>
      <span>{t('state.type')}</span>
      {isShort && <output className={css.letters}>{typed}</output>}
      <span>
        {step > 0
          ? t('state.type.step', { step })
          : isShort
            ? t('state.type.own')
            : t('state.type.long', { length })}
      </span>
    </div>
  );
}
