/** Finds elements as a user would. As in Playwright, a string matches any part of a text, in any case. */
import { queryAllByLabelText, queryAllByRole } from '@testing-library/dom';
import { isShown } from './layout.ts';

export type TextMatch = string | RegExp;
export type Query = (root: HTMLElement) => readonly HTMLElement[];

export interface RoleOptions {
  readonly name?: TextMatch;
  readonly exact?: boolean;
  readonly level?: number;
  readonly checked?: boolean;
  readonly pressed?: boolean;
  readonly selected?: boolean;
  readonly expanded?: boolean;
}

export const normalize = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

/** Ignores spaces, because those between a name's elements depend on the style sheets. */
export function matchesText(text: string, wanted: TextMatch, exact = false): boolean {
  if (wanted instanceof RegExp) return wanted.test(normalize(text));
  const [have, want] = [text.replaceAll(/\s/g, ''), wanted.replaceAll(/\s/g, '')];
  return exact ? have === want : have.toLowerCase().includes(want.toLowerCase());
}

const isAccessible = (element: Element): boolean =>
  isShown(element) && element.closest('[aria-hidden="true"]') === null;

function descendantsOf(root: Element, found: HTMLElement[] = []): HTMLElement[] {
  for (let child = root.firstElementChild; child !== null; child = child.nextElementSibling) {
    found.push(child as HTMLElement);
    descendantsOf(child, found);
  }
  return found;
}

/**
 * Testing Library selects candidates such as `*[role~="link"],a,area`, and then checks the role of each. jsdom is
 * slow at such selectors, so this stand-in for `root` finds them by walking the tree.
 */
function candidatesIn(root: HTMLElement, role: string): HTMLElement {
  const querySelectorAll = (selector: string): HTMLElement[] => {
    const tags = new Set(selector.split(','));
    return descendantsOf(root).filter(
      (element) => element.getAttribute('role')?.includes(role) ?? tags.has(element.localName),
    );
  };
  return { querySelector: () => null, querySelectorAll } as unknown as HTMLElement;
}

/** Browsers name any SVG element after its `title` child. Testing Library does so only for `svg`. */
function titleOf(element: Element): string | undefined {
  const first = element.firstElementChild;
  return first?.localName === 'title' && !element.hasAttribute('aria-label') ? first.textContent : undefined;
}

export const byRole =
  (role: string, { name, exact, ...state }: RoleOptions): Query =>
  (root) =>
    queryAllByRole(candidatesIn(root, role), role, {
      ...state,
      hidden: true,
      ...(name !== undefined && {
        name: (text: string, element: Element) => matchesText(titleOf(element) ?? text, name, exact),
      }),
    }).filter((element) => element !== root && isAccessible(element));

export const byLabel =
  (label: TextMatch, exact?: boolean): Query =>
  (root) =>
    queryAllByLabelText(root, (text) => matchesText(text, label, exact));

export const bySelector =
  (selector: string): Query =>
  (root) => [...root.querySelectorAll<HTMLElement>(selector)];

const TEXT_IS_NOT_SHOWN = new Set(['style', 'script', 'title']);

/** The innermost elements that contain the text. */
export const byText =
  (text: TextMatch, exact?: boolean): Query =>
  (root) => {
    const all = [root, ...descendantsOf(root)].filter(
      (element) => !TEXT_IS_NOT_SHOWN.has(element.localName) && matchesText(element.textContent, text, exact),
    );
    return all.filter((element) => !all.some((other) => other !== element && element.contains(other)));
  };
