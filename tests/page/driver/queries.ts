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

export const byRole =
  (role: string, { name, exact, ...state }: RoleOptions): Query =>
  (root) =>
    queryAllByRole(root, role, {
      ...state,
      hidden: true,
      ...(name !== undefined && { name: (text: string) => matchesText(text, name, exact) }),
    }).filter((element) => element !== root && isAccessible(element));

export const byLabel =
  (label: TextMatch, exact?: boolean): Query =>
  (root) =>
    queryAllByLabelText(root, (text) => matchesText(text, label, exact));

export const bySelector =
  (selector: string): Query =>
  (root) => [...root.querySelectorAll<HTMLElement>(selector)];

/** The innermost elements that contain the text. */
export const byText =
  (text: TextMatch, exact?: boolean): Query =>
  (root) => {
    const all = [root, ...bySelector(':not(style, script, title)')(root)].filter((element) =>
      matchesText(element.textContent, text, exact),
    );
    return all.filter((element) => !all.some((other) => other !== element && element.contains(other)));
  };
