/** A teacher projects the panel, so it shows a Secret's values only on request. */
import { Eye, EyeOff } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { DiffLine } from '../../../../protocol/update.ts';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import type { Selection } from '../../../session/state.ts';
import { usePanel } from '../panel-context.ts';
import css from '../panel.module.css';
import { hiddenDiff, hiddenText, type Secrecy } from './hidden-values.ts';

export interface Body {
  readonly text: string;
  readonly diff: readonly DiffLine[];
}

/** The body to show, and the switch if it has anything to hide. The choice lasts until the page changes. */
export function useHiddenValues(body: Body, secrecy: Secrecy): Body & { readonly toggle: ReactNode } {
  const t = useText();
  const { selection } = usePanel();
  const [shownFor, setShownFor] = useState<Selection>();
  const text = hiddenText(body.text, secrecy);
  const diff = hiddenDiff(body.diff, secrecy);
  const isSame = text === body.text && diff.every((line, i) => line.text === body.diff[i]?.text);
  if (isSame) return { ...body, toggle: null };
  const isShown = shownFor === selection;
  const toggle = (
    <div className={css.secret}>
      <span>{t(isShown ? 'evidence.secret.shown' : 'evidence.secret.hidden')}</span>
      <Button icon={isShown ? EyeOff : Eye} onClick={() => setShownFor(isShown ? undefined : selection)}>
        {t(isShown ? 'evidence.secret.hide' : 'evidence.secret.show')}
      </Button>
    </div>
  );
  return { ...(isShown ? body : { text, diff }), toggle };
}
