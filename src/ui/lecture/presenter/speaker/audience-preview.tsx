/** A small live copy of the page that the audience sees. */
import { useEffect, useRef } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { shareStyles } from './share-styles.ts';
import css from './speaker.module.css';

const COPIED_EVERY_MS = 500;

/** What the class sees, small: the page's own elements, copied whenever they have changed. */
export function AudiencePreview() {
  const t = useText();
  const frame = useRef<HTMLIFrameElement>(null);
  useEffect(() => (frame.current === null ? undefined : copyInto(frame.current)), []);
  return (
    <div className={css.copy}>
      <iframe ref={frame} title={t('speaker.copy')} tabIndex={-1} inert />
    </div>
  );
}

function copyInto(frame: HTMLIFrameElement): () => void {
  const page = document.querySelector('#root');
  if (page === null) return () => undefined;
  let paper: Document | null = null;
  let stopStyles = (): void => undefined;
  let hasChanged = true;
  const observer = new MutationObserver(() => {
    hasChanged = true;
  });
  observer.observe(page, { subtree: true, childList: true, attributes: true, characterData: true });
  const look = (): void => {
    fitInto(frame);
    const now = frame.contentDocument;
    if (now === null || (!hasChanged && now === paper)) return;
    // Some browsers give a frame its lasting document only after a while.
    if (now !== paper) {
      stopStyles();
      stopStyles = shareStyles(now);
      paper = now;
    }
    hasChanged = false;
    copyPage(page, paper);
  };
  look();
  const timer = setInterval(look, COPIED_EVERY_MS);
  return () => {
    clearInterval(timer);
    observer.disconnect();
    stopStyles();
  };
}

/** The frame is as large as the class's page, and scaled down: what depends on a window's size is as it is there. */
function fitInto(frame: HTMLIFrameElement): void {
  const { innerWidth, innerHeight } = window;
  const box = frame.parentElement;
  if (box === null) return;
  frame.style.width = `${innerWidth}px`;
  frame.style.height = `${innerHeight}px`;
  frame.style.scale = String(box.clientWidth / innerWidth);
  box.style.aspectRatio = `${innerWidth} / ${innerHeight}`;
}

function copyPage(page: Element, paper: Document): void {
  Object.assign(paper.documentElement.dataset, document.documentElement.dataset);
  const copy = paper.importNode(page, true);
  const drawn = page.querySelectorAll('canvas');
  // A copied canvas is empty.
  copy.querySelectorAll('canvas').forEach((canvas, i) => {
    const original = drawn[i];
    if (original !== undefined && original.width > 0 && original.height > 0)
      canvas.getContext('2d')?.drawImage(original, 0, 0);
  });
  paper.body.replaceChildren(copy);
}
