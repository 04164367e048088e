/** The theme for what paints by itself, as a canvas does: CSS does not reach there. */

/** A colour of theme.css as it is in force at an element, in numbers. */
export function colourAt(element: Element, name: string): string {
  const value = getComputedStyle(element).getPropertyValue(name).trim();
  if (value.startsWith('#')) return value;
  // A system colour is only a name until an element wears it.
  const probe = element.appendChild(document.createElement('span'));
  probe.style.color = value;
  const { color } = getComputedStyle(probe);
  probe.remove();
  return color;
}

/** With forced colours the scheme tells whether the system's ground is light or dark. */
const WISHES = ['(prefers-contrast: more)', '(forced-colors: active)', '(prefers-color-scheme: dark)'];

/** Calls back when the system changes the theme's colours; answers how to stop that. */
export function onSystemColoursChange(changed: () => void): () => void {
  const wishes = WISHES.map((wish) => matchMedia(wish));
  for (const wish of wishes) wish.addEventListener('change', changed);
  return () => {
    for (const wish of wishes) wish.removeEventListener('change', changed);
  };
}
