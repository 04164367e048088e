/** A way to find elements, with the names that Playwright uses. Each use looks for them again. */
import { fireEvent } from '@testing-library/dom';
import type { UserEvent } from '@testing-library/user-event';
import { chordKeys } from './input.ts';
import { isShown } from './layout.ts';
import {
  byLabel,
  byRole,
  bySelector,
  byText,
  matchesText,
  normalize,
  type Query,
  type RoleOptions,
  type TextMatch,
} from './queries.ts';

/** What a locator needs of its page. */
export interface LocatorHost {
  readonly root: HTMLElement;
  /** Lets time pass until `attempt` no longer throws. */
  until<T>(attempt: () => T | Promise<T>): Promise<T>;
  /** Gives input, and lets a frame pass. */
  input(action: (user: UserEvent) => unknown): Promise<void>;
}

export const isEnabled = (element: Element): boolean =>
  !element.matches(':disabled') && element.closest('[aria-disabled="true"]') === null;

export abstract class Finder {
  /** The elements that `query` finds inside this one. */
  protected abstract descendants(description: string, query: Query): Locator;

  getByRole(role: string, options: RoleOptions = {}): Locator {
    return this.descendants(
      options.name === undefined ? role : `${role} "${options.name}"`,
      byRole(role, options),
    );
  }

  getByText(text: TextMatch, { exact = false } = {}): Locator {
    return this.descendants(`text "${text}"`, byText(text, exact));
  }

  getByLabel(label: TextMatch, { exact = false } = {}): Locator {
    return this.descendants(`label "${label}"`, byLabel(label, exact));
  }

  locator(selector: string): Locator {
    return this.descendants(selector, bySelector(selector));
  }
}

interface Filter {
  readonly hasText?: TextMatch;
  readonly has?: Locator;
}

export class Locator extends Finder {
  readonly host: LocatorHost;
  readonly description: string;
  readonly #query: Query;

  constructor(host: LocatorHost, description: string, query: Query) {
    super();
    this.host = host;
    this.description = description;
    this.#query = query;
  }

  protected descendants(description: string, query: Query): Locator {
    return this.#derive(description, (found) => [...new Set(found.flatMap(query))]);
  }

  filter({ hasText, has }: Filter): Locator {
    return this.#derive(`with ${hasText ?? has?.description}`, (found) =>
      found.filter(
        (element) =>
          (hasText === undefined || matchesText(element.textContent, hasText)) &&
          (has === undefined || has.#query(element).length > 0),
      ),
    );
  }

  nth(index: number): Locator {
    return this.#derive(`#${index}`, (found) => found.slice(index, index + 1 || undefined));
  }

  first(): Locator {
    return this.nth(0);
  }

  last(): Locator {
    return this.nth(-1);
  }

  /** The elements that match now. */
  elements(): readonly HTMLElement[] {
    return this.#query(this.host.root);
  }

  /** The element that matches now, if any. Throws if several do. */
  current(): HTMLElement | undefined {
    const found = this.elements();
    if (found.length > 1)
      throw new Error(
        `${this.description} matches ${found.length} elements:\n${found
          .slice(0, 5)
          .map((one) => one.outerHTML.slice(0, 200))
          .join('\n')}`,
      );
    return found[0];
  }

  /** Waits for the element. */
  element(): Promise<HTMLElement> {
    return this.#waitFor('is not on the page', () => true);
  }

  async text(): Promise<string> {
    return normalize((await this.element()).textContent);
  }

  async getAttribute(name: string): Promise<string | null> {
    return (await this.element()).getAttribute(name);
  }

  async inputValue(): Promise<string> {
    return ((await this.element()) as HTMLInputElement).value;
  }

  click({ button = 'left' }: { readonly button?: 'left' | 'right' } = {}): Promise<void> {
    return this.#act((user, target) =>
      button === 'left' ? user.click(target) : user.pointer({ target, keys: '[MouseRight]' }),
    );
  }

  dblclick(): Promise<void> {
    return this.#act((user, target) => user.dblClick(target));
  }

  hover(): Promise<void> {
    return this.#act((user, target) => user.hover(target));
  }

  focus(): Promise<void> {
    return this.#act((_, target) => target.focus());
  }

  press(chord: string): Promise<void> {
    return this.#act((user, target) => {
      target.focus();
      return user.keyboard(chordKeys(chord));
    });
  }

  /** Replaces the text of a field, or sets a slider or a date. */
  fill(text: string): Promise<void> {
    return this.#act(async (user, target) => {
      target.focus();
      if (target.matches('[type="range"], [type^="date"]')) return setValue(target, text);
      if (target.matches('input, textarea')) await user.clear(target);
      else await user.keyboard(chordKeys('Control+a'));
      if (text !== '') await user.paste(text);
    });
  }

  /** Chooses an option by its value or its label. */
  selectOption(option: string): Promise<void> {
    return this.#act((user, target) => user.selectOptions(target, option));
  }

  async setInputFiles(...files: readonly File[]): Promise<void> {
    const target = await this.element();
    await this.host.input((user) => user.upload(target, [...files]));
  }

  #derive(description: string, select: (found: readonly HTMLElement[]) => readonly HTMLElement[]): Locator {
    return new Locator(this.host, `${this.description} > ${description}`, (root) =>
      select(this.#query(root)),
    );
  }

  #waitFor(problem: string, isReady: (element: HTMLElement) => boolean): Promise<HTMLElement> {
    return this.host.until(() => {
      const element = this.current();
      if (element === undefined) throw new Error(`${this.description} is not on the page`);
      if (!isReady(element)) throw new Error(`${this.description} ${problem}`);
      return element;
    });
  }

  async #act(action: (user: UserEvent, target: HTMLElement) => unknown): Promise<void> {
    const target = await this.#waitFor(
      'is hidden, disabled or inert',
      (element) => isShown(element) && isEnabled(element) && element.closest('[inert]') === null,
    );
    await this.host.input((user) => action(user, target));
  }
}

const setValue = (target: HTMLElement, value: string): void =>
  void fireEvent.input(target, { target: { value } });
