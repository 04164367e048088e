/** DOM buttons over the painted messages, for pointer, keyboard and screen reader access. */
import type { EventId } from '../../../protocol/ids.ts';
import type { MapMessage } from '../graph/messages.ts';

/** Real buttons over the painted tokens, so that every message can be clicked, focused and heard of. */
export interface MessageButtons {
  readonly show: (tokens: readonly MapMessage[], paused: boolean) => void;
  readonly clear: () => void;
}

export interface MessageButtonOptions {
  readonly container: HTMLElement;
  readonly className: string;
  readonly labelOf: (token: MapMessage) => string;
}

/** While playing, more buttons than this would cost frames; a pause brings them all. */
const MOVING_MAX = 40;

const firstHop = (token: MapMessage): EventId => token.hops[0]?.id ?? 0;

/**
 * Keeps one button per token and moves it with its token. Outside React, because it runs every frame: a button is made when its message
 * appears, and only its transform changes on the way. A button in use (focused or under the pointer) outlives its message.
 */
export function makeMessageButtons({ container, className, labelOf }: MessageButtonOptions): MessageButtons {
  const buttons = new Map<EventId, HTMLButtonElement>();
  const show = (tokens: readonly MapMessage[], paused: boolean): void => {
    const wanted = tokens.filter((token) => token.kind !== 'faint' && token.hops.length > 0);
    const shown = paused || wanted.length <= MOVING_MAX ? wanted : [];
    const seen = new Set<EventId>();
    for (const token of shown) {
      const id = firstHop(token);
      seen.add(id);
      const button = buttons.get(id) ?? create(id);
      placeButton(button, token, labelOf);
    }
    for (const [id, button] of buttons) {
      if (seen.has(id)) continue;
      // Its message is gone: what is left to be clicked must not be drawn as if something were there.
      button.dataset['gone'] = '';
      if (button.matches(':focus, :hover')) continue;
      button.remove();
      buttons.delete(id);
    }
  };
  const create = (id: EventId): HTMLButtonElement => {
    const button = document.createElement('button');
    button.type = 'button';
    button.className = className;
    button.tabIndex = -1;
    button.dataset['hop'] = String(id);
    button.dataset['focus'] = `hop:${id}`;
    const after = [...buttons.keys()].find((other) => other > id);
    container.insertBefore(button, (after === undefined ? null : buttons.get(after)) ?? null);
    buttons.set(id, button);
    return button;
  };
  return {
    show,
    clear: () => {
      for (const button of buttons.values()) button.remove();
      buttons.clear();
    },
  };
}

function placeButton(
  button: HTMLButtonElement,
  token: MapMessage,
  labelOf: (token: MapMessage) => string,
): void {
  delete button.dataset['gone'];
  const look = `${token.width} ${token.height} ${token.text} ${token.hops.length} ${token.selected} ${token.spokenOf}`;
  if (button.dataset['look'] !== look) {
    button.dataset['look'] = look;
    const label = labelOf(token);
    button.setAttribute('aria-label', label);
    button.setAttribute('aria-pressed', String(token.selected));
    if (token.spokenOf) button.setAttribute('aria-current', 'step');
    else button.removeAttribute('aria-current');
    button.title = label;
    button.style.setProperty('--width', `${token.width}px`);
    button.style.setProperty('--height', `${token.height}px`);
  }
  button.style.transform = `translate(${token.x}px, ${token.y}px)`;
}
