/** Shows a term's definition when the term is hovered or tapped anywhere on the page. */
import { useEffect, useMemo, useState } from 'react';
import { useText } from '../../kit/i18n.ts';
import css from './glossary-tooltip.module.css';
import { definitionOf, type GlossaryTerm, createTermFinder } from './glossary.ts';

/** Longer texts are sentences, not names. */
const LETTERS_MAX = 32;
const SHOWN_AFTER_MS = 450;
const WIDTH = 300;
/** Where text is the reader's own, or what the cluster prints. Below a toggle, a tooltip would cover the next one. */
const LITERAL =
  'input, textarea, .xterm, .cm-editor, pre, code, button[aria-pressed], [role="tooltip"], [role="dialog"], [role="menu"]';

interface Shown {
  readonly word: GlossaryTerm;
  readonly left: number;
  readonly top: number;
  readonly above: boolean;
}

/**
 * Says what a word means wherever it stands alone on the page: on a card, a table's head, a list. It shows while the mouse rests on the word, and
 * when the word is tapped.
 */
export function GlossaryTooltip() {
  const t = useText();
  const find = useMemo(() => createTermFinder(t), [t]);
  const [shown, setShown] = useState<Shown | null>(null);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let pointed: EventTarget | null = null;
    const hide = () => {
      clearTimeout(timer);
      setShown(null);
    };
    const show = (event: PointerEvent, afterMs: number) => {
      hide();
      const found = termUnder(event.target, find);
      if (found !== null) timer = setTimeout(() => setShown(found), afterMs);
    };
    // The browser also reports a term that has moved under a resting pointer, but only as `pointerover`.
    const move = (event: PointerEvent) => {
      if (event.pointerType === 'mouse' && event.target !== pointed) show(event, SHOWN_AFTER_MS);
      pointed = event.target;
    };
    const over = ({ pointerType }: PointerEvent) => {
      pointed = null;
      if (pointerType === 'mouse') hide();
    };
    const up = (event: PointerEvent) => event.pointerType !== 'mouse' && show(event, 0);
    document.addEventListener('pointerover', over);
    document.addEventListener('pointermove', move);
    document.addEventListener('pointerup', up);
    document.addEventListener('pointerdown', hide);
    document.addEventListener('keydown', hide);
    document.addEventListener('wheel', hide, { passive: true });
    return () => {
      clearTimeout(timer);
      document.removeEventListener('pointerover', over);
      document.removeEventListener('pointermove', move);
      document.removeEventListener('pointerup', up);
      document.removeEventListener('pointerdown', hide);
      document.removeEventListener('keydown', hide);
      document.removeEventListener('wheel', hide);
    };
  }, [find]);
  if (shown === null) return null;
  const { word, left, top, above } = shown;
  return (
    <div role="tooltip" className={css.word} data-above={above} style={{ left, top, width: WIDTH }}>
      <strong>{word.name}</strong> {definitionOf(t, word)}
    </div>
  );
}

/** The word that the text right under the pointer names, with a place beside it. */
function termUnder(
  target: EventTarget | null,
  find: (text: string) => GlossaryTerm | undefined,
): Shown | null {
  if (!(target instanceof Element) || target.closest(LITERAL) !== null) return null;
  const named = [target, target.parentElement].find((element) => {
    const text = element?.textContent ?? '';
    return text.length > 0 && text.length <= LETTERS_MAX && find(text) !== undefined;
  });
  const word = named === undefined || named === null ? undefined : find(named.textContent ?? '');
  if (word === undefined || !named) return null;
  const box = named.getBoundingClientRect();
  const above = box.bottom > window.innerHeight - 120;
  return {
    word,
    left: Math.max(8, Math.min(box.left, window.innerWidth - WIDTH - 8)),
    top: above ? box.top - 6 : box.bottom + 6,
    above,
  };
}
