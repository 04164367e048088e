/** jsdom has no layout, and the page's style sheets are not loaded. This supplies enough for it to render. */
import type { DOMWindow } from 'jsdom';

export interface Screen {
  readonly width: number;
  readonly height: number;
  /** The media features that match, such as `prefers-reduced-motion: reduce`. */
  readonly media: readonly string[];
}

/** What the page's bars leave of the window's height. */
const CONTENT_SHARE = 0.7;
const TERMINAL = { columns: 120, rows: 50, cellWidth: 8, cellHeight: 16 };

function matches(query: string, { width, height, media }: Screen): boolean {
  return query.split(',').some((alternative) =>
    [...alternative.matchAll(/\(([^)]+)\)/g)].every(([, feature = '']) => {
      const [, bound, axis, limit] = /^(min|max)-(width|height): *([\d.]+)px$/.exec(feature) ?? [];
      if (bound === undefined) return media.includes(feature);
      const size = axis === 'width' ? width : height;
      return bound === 'min' ? size >= Number(limit) : size <= Number(limit);
    }),
  );
}

/** Every element is as large as the page's content area, unless that would keep something from being drawn. */
function sizeOf(element: Element, { width, height }: Screen): readonly [number, number] {
  if (element.classList.contains('xterm-char-measure-element'))
    return [TERMINAL.cellWidth * element.textContent.length, TERMINAL.cellHeight];
  // CodeMirror renders only the lines that fit.
  if (element.classList.contains('cm-line')) return [width, TERMINAL.cellHeight];
  // The scene keeps clear of the view switch.
  if (element.hasAttribute('data-view-switch')) return [240, 32];
  return [width, Math.round(height * CONTENT_SHARE)];
}

/** The inline style, with the size of a terminal for its container. */
function styleOf(element: HTMLElement): CSSStyleDeclaration {
  if (element.firstElementChild?.classList.contains('xterm') === true) {
    const { style } = element.ownerDocument.createElement('div');
    style.width = `${TERMINAL.columns * TERMINAL.cellWidth}px`;
    style.height = `${TERMINAL.rows * TERMINAL.cellHeight}px`;
    return style;
  }
  if (element.classList.contains('xterm')) element.style.padding = '0px';
  return element.style;
}

function observerClass(window: DOMWindow, entryOf: (target: Element) => object) {
  return class {
    readonly #targets = new Set<Element>();
    readonly #notify: (entries: readonly object[]) => void;

    constructor(notify: (entries: readonly object[]) => void) {
      this.#notify = notify;
    }

    observe(target: Element): void {
      this.#targets.add(target);
      window['setImmediate'](() => this.#targets.has(target) && this.#notify([entryOf(target)]));
    }

    unobserve(target: Element): void {
      this.#targets.delete(target);
    }

    disconnect(): void {
      this.#targets.clear();
    }
  };
}

export function installLayout(window: DOMWindow, screen: Screen): void {
  const ignore = (): void => undefined;
  const rectOf = (element: Element): DOMRect => new window['DOMRect'](0, 0, ...sizeOf(element, screen));
  const length = (axis: 0 | 1): PropertyDescriptor => ({
    get(this: Element) {
      return sizeOf(this, screen)[axis];
    },
  });
  Object.defineProperties(window.Element.prototype, { clientWidth: length(0), clientHeight: length(1) });
  Object.defineProperties(window.HTMLElement.prototype, { offsetWidth: length(0), offsetHeight: length(1) });
  Object.assign(window.Element.prototype, {
    getBoundingClientRect(this: Element) {
      return rectOf(this);
    },
    checkVisibility(this: Element) {
      return isShown(this);
    },
    getAnimations: () => [],
    getScreenCTM: () => null,
    hasPointerCapture: () => false,
    setPointerCapture: ignore,
    releasePointerCapture: ignore,
    scrollIntoView: ignore,
    scrollTo: ignore,
    scrollBy: ignore,
  });
  Object.assign(window.Range.prototype, {
    getClientRects: () => [],
    getBoundingClientRect: () => new window['DOMRect'](),
  });
  window.HTMLCanvasElement.prototype.getContext = () => null;
  Object.assign(window.document, {
    elementFromPoint: () => null,
    fonts: Object.assign(new EventTarget(), { ready: Promise.resolve(), load: () => Promise.resolve([]) }),
  });
  Object.assign(window, {
    innerWidth: screen.width,
    innerHeight: screen.height,
    scrollTo: ignore,
    scrollBy: ignore,
    getComputedStyle: styleOf,
    matchMedia: (query: string) =>
      Object.assign(new EventTarget(), {
        matches: matches(query, screen),
        addListener: ignore,
        removeListener: ignore,
      }),
    ResizeObserver: observerClass(window, (target) => ({ target, contentRect: rectOf(target) })),
    IntersectionObserver: observerClass(window, (target) => ({ target, isIntersecting: true })),
    // React Flow reads only the zoom.
    DOMMatrixReadOnly: class {
      readonly m22 = 1;
    },
  });
}

/** Whether the markup shows an element. A style sheet may still hide it in a browser. */
export function isShown(element: Element): boolean {
  for (let at: Element | null = element; at !== null; at = at.parentElement) {
    const { display, visibility } = at.hasAttribute('style')
      ? (at as HTMLElement).style
      : { display: '', visibility: '' };
    const isFolded = at.parentElement?.localName === 'details' && !at.parentElement.hasAttribute('open');
    if (at.hasAttribute('hidden') || display === 'none' || visibility === 'hidden') return false;
    if (isFolded && at.localName !== 'summary') return false;
  }
  return element.isConnected;
}
