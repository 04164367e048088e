/** A ring around the mouse pointer, so that the audience can find it. */
import { useEffect, useRef } from 'react';
import css from './presenter.module.css';

/** A ring around the mouse: from the last row an arrow is not found. A finger needs none, and a clicker hides it. */
export function PointerHighlight() {
  const ring = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const show = (isShown: boolean) => {
      if (ring.current !== null) ring.current.dataset['shown'] = String(isShown);
    };
    const move = ({ clientX, clientY, pointerType }: PointerEvent): void => {
      show(pointerType !== 'touch');
      if (ring.current !== null) ring.current.style.translate = `${clientX}px ${clientY}px`;
    };
    const leave = () => show(false);
    window.addEventListener('pointermove', move, { capture: true, passive: true });
    document.documentElement.addEventListener('pointerleave', leave);
    window.addEventListener('keydown', leave, true);
    return () => {
      window.removeEventListener('keydown', leave, true);
      window.removeEventListener('pointermove', move, true);
      document.documentElement.removeEventListener('pointerleave', leave);
    };
  }, []);
  return <div ref={ring} className={css.halo} aria-hidden />;
}
