import { useText } from '../../kit/i18n.ts';
import { isCloseUp } from '../../session/canvas.ts';
import { useSessionState } from '../../session/hooks.ts';
import { type PresenterController, usePresenterState } from './presenter-controller.ts';
import css from './presenter.module.css';

/** The last keys that were pressed, and what they did: a class can follow, and do the same. */
export function PressedKeys({ controller }: { readonly controller: PresenterController }) {
  const t = useText();
  const pressed = usePresenterState(controller, (state) => state.pressed);
  const isInside = useSessionState(isCloseUp);
  return (
    <ul className={css.pressed} data-inside={isInside} aria-hidden>
      {pressed.map(({ id, key, does }) => (
        <li key={id}>
          <kbd>{key}</kbd>
          {t(does)}
        </li>
      ))}
    </ul>
  );
}
