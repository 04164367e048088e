/** A slow or failing engine or network. It begins at a chosen point while a place loads, and lasts until it is ended. */
import { isClusterOnScreen } from '../../../src/ui/session/place.ts';
import type { TestBrowser } from '../driver/test-browser.ts';
import type { Model } from './model.ts';
import type { Observer } from './observer.ts';

export const TROUBLES = [
  'a slow engine',
  'a failing engine',
  'a slow download',
  'a failing download',
] as const;

export type TroubleKind = (typeof TROUBLES)[number];

/** What places download. The views inside a place that is ready have error boundaries of their own. */
const PLACE_CHUNK =
  /^(?:(?:learn|lesson|run|snapshot)-place|labs-page|open-(?:from-url|architecture)|architecture-view|copy-cluster|lesson)$/;

export class Trouble {
  kind: TroubleKind | undefined;
  hasBegun = false;
  #spared = 0;
  readonly #browser: TestBrowser;

  constructor(browser: TestBrowser, model: Model, observer: Observer) {
    this.#browser = browser;
    const isLoading = () => observer.session !== undefined && !isClusterOnScreen(observer.session.state);
    browser.engineHoldsAt = () => isLoading() && this.#hits('a slow engine');
    browser.engineBreaksOn = () => {
      const breaks = isLoading() && this.#hits('a failing engine');
      if (breaks) Object.assign(model.tab.load, { hasEngineFailed: true, mayBeBroken: true });
      return breaks;
    };
    browser.chunkWaits = (name) => PLACE_CHUNK.test(name) && this.#hits('a slow download');
    browser.chunkFails = (name) => PLACE_CHUNK.test(name) && this.#hits('a failing download');
  }

  get isStalling(): boolean {
    return this.hasBegun && this.kind?.startsWith('a slow') === true;
  }

  /** The first `spared` commands or downloads still go well. */
  expect(kind: TroubleKind, spared: number): void {
    this.kind = kind;
    this.#spared = spared;
  }

  end(): void {
    this.kind = undefined;
    this.hasBegun = false;
    this.#browser.engineGate.release();
    this.#browser.chunkGate.release();
  }

  #hits(kind: TroubleKind): boolean {
    if (kind !== this.kind) return false;
    this.#spared -= 1;
    this.hasBegun = this.#spared < 0;
    return this.hasBegun;
  }
}
