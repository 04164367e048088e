/** Assertions about a locator. Each lets time pass until it holds. */
import { expect, type MatcherState } from 'vitest';
import { isShown } from './layout.ts';
import { isEnabled, type Locator } from './locator.ts';
import { normalize, type TextMatch } from './queries.ts';

interface LocatorMatchers {
  toBeVisible(): Promise<void>;
  toBeHidden(): Promise<void>;
  toBeEnabled(): Promise<void>;
  toBeDisabled(): Promise<void>;
  toBeChecked(): Promise<void>;
  toBeFocused(): Promise<void>;
  toHaveCount(count: number): Promise<void>;
  toContainText(text: TextMatch): Promise<void>;
  /** With a list, the texts of all matching elements. */
  toHaveText(text: TextMatch | readonly TextMatch[]): Promise<void>;
  toHaveValue(value: TextMatch): Promise<void>;
  toHaveAttribute(name: string, value?: TextMatch): Promise<void>;
}

declare module 'vitest' {
  interface Matchers extends LocatorMatchers {}
}

type Verdict = readonly [holds: boolean, found: unknown];

const isEqual = (text: string, wanted: TextMatch): boolean =>
  wanted instanceof RegExp ? wanted.test(text) : normalize(text) === normalize(wanted);

/** Throws if the element is missing, so that a negated assertion cannot pass for that reason. */
function required(locator: Locator): HTMLElement {
  const element = locator.current();
  if (element === undefined) throw new Error(`${locator.description} is not on the page`);
  return element;
}

function state(locator: Locator, test: (element: HTMLElement) => boolean): Verdict {
  const element = required(locator);
  return [test(element), element.outerHTML.slice(0, 300)];
}

function visibility(locator: Locator, wanted: boolean): Verdict {
  const element = locator.current();
  const isVisible = element !== undefined && isShown(element);
  return [isVisible === wanted, isVisible ? 'visible' : element === undefined ? 'no element' : 'hidden'];
}

const CHECKS: {
  readonly [Name in keyof LocatorMatchers]: (
    locator: Locator,
    ...expected: Parameters<LocatorMatchers[Name]>
  ) => Verdict;
} = {
  toBeVisible: (locator) => visibility(locator, true),
  toBeHidden: (locator) => visibility(locator, false),
  toBeEnabled: (locator) => state(locator, isEnabled),
  toBeDisabled: (locator) => state(locator, (element) => !isEnabled(element)),
  toBeChecked: (locator) => state(locator, (element) => element.matches(':checked, [aria-checked="true"]')),
  toBeFocused: (locator) => state(locator, (element) => element === element.ownerDocument.activeElement),
  toHaveCount: (locator, count) => {
    const { length } = locator.elements();
    return [length === count, length];
  },
  toContainText: (locator, wanted) => {
    const text = normalize(required(locator).textContent);
    return [wanted instanceof RegExp ? wanted.test(text) : text.includes(normalize(wanted)), text];
  },
  toHaveText: (locator, wanted) => {
    const all = [wanted].flat();
    const elements = Array.isArray(wanted) ? locator.elements() : [required(locator)];
    const texts = elements.map(({ textContent }) => normalize(textContent));
    return [texts.length === all.length && all.every((one, i) => isEqual(texts[i] ?? '', one)), texts];
  },
  toHaveValue: (locator, wanted) => {
    const { value } = required(locator) as HTMLInputElement;
    return [isEqual(value, wanted), value];
  },
  toHaveAttribute: (locator, name, wanted = /^/) => {
    const value = required(locator).getAttribute(name);
    return [value !== null && isEqual(value, wanted), value];
  },
};

const waiting = (name: string, check: (locator: Locator, ...expected: never[]) => Verdict) =>
  async function matcher(this: MatcherState, locator: Locator, ...expected: unknown[]) {
    const isNot = Boolean(this.isNot);
    try {
      await locator.host.until(() => {
        const [holds, found] = check(locator, ...(expected as never[]));
        const claim = `${isNot ? 'not.' : ''}${name}(${expected.join(', ')})`;
        if (holds === isNot)
          throw new Error(`${locator.description}: expected ${claim}, found ${JSON.stringify(found)}`);
      });
      return { pass: !isNot, message: () => '' };
    } catch (error) {
      return { pass: isNot, message: () => (error as Error).message };
    }
  };

export function addLocatorMatchers(): void {
  expect.extend(
    Object.fromEntries(Object.entries(CHECKS).map(([name, check]) => [name, waiting(name, check)])),
  );
}
