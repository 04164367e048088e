/** A poster has a React root of its own, because it is shown before the page has a cluster, or an embed a session. */
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import type { Session } from '../../ui/session/session.ts';
import { goToStep } from '../steps/go-to-step.ts';
import { type Landing, pictureOnPage } from './landing.ts';
import type { Poster } from './poster-file.ts';
import { type PosterSettings, PosterView } from './poster.tsx';

/** The canvas is measured in one frame, and drawn in the next. A hidden tab has no frames. */
const whenDrawn = (): Promise<void> =>
  new Promise((resolve) => {
    if (document.hidden) resolve();
    else requestAnimationFrame(() => requestAnimationFrame(() => resolve()));
  });

export class MountedPoster {
  isShown = true;
  readonly #poster: Poster;
  readonly #settings: PosterSettings;
  readonly #element = document.body.appendChild(document.createElement('div'));
  readonly #root = createRoot(this.#element);
  /** Set once the user has gone on to the second step. It resolves at the end of that motion. */
  #motion: Promise<void> | undefined;
  #endMotion = (): void => undefined;
  #isWaiting = false;
  #landing: Landing | undefined;
  #endLanding = (): void => undefined;

  constructor(poster: Poster, settings: PosterSettings) {
    this.#poster = poster;
    this.#settings = settings;
    flushSync(() => this.#render());
  }

  #render(): void {
    const settings = this.#settings;
    this.#root.render(
      <PosterView
        {...settings}
        poster={this.#poster}
        isAtNext={this.#motion !== undefined}
        isWaiting={this.#isWaiting}
        landing={this.#landing}
        onNext={this.#press}
        onLanded={this.#endLanding}
        onMotionEnd={this.#endMotion}
      />,
    );
  }

  readonly #press = (): void => {
    if (this.#poster.next === undefined || this.#motion !== undefined) this.#isWaiting = true;
    else this.#motion = new Promise((resolve) => (this.#endMotion = resolve));
    this.#render();
  };

  /** Brings the session to the poster's step and uncovers it. Calls `next` if a press is waiting. */
  async handOver(session: Session, next: () => void): Promise<void> {
    await whenDrawn();
    if (this.#motion !== undefined && this.isShown)
      await Promise.all([goToStep(session, 2).then(whenDrawn), this.#motion]);
    if (this.isShown && !this.#settings.reducedMotion && !document.hidden) await this.#land(session);
    if (!this.isShown) return;
    this.remove();
    if (this.#isWaiting) next();
  }

  #land(session: Session): Promise<void> {
    const fromBox = this.#element.querySelector('svg')?.getBoundingClientRect();
    if (fromBox === undefined) return Promise.resolve();
    return new Promise((resolve) => {
      this.#endLanding = resolve;
      this.#landing = { fromBox, to: pictureOnPage(session) };
      this.#render();
    });
  }

  remove(): void {
    if (!this.isShown) return;
    this.isShown = false;
    this.#endMotion();
    this.#endLanding();
    this.#root.unmount();
    this.#element.remove();
  }
}
