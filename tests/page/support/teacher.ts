/** Uses the Playground as a teacher does, and checks every press of Next. */
import { expect } from 'vitest';
import type { Action } from '../../../src/protocol/action.ts';
import { rootOf, storyStepAt } from '../../../src/ui/narration/story-step.ts';
import { runningPrompt } from '../../../src/ui/trace/terminal-commands.ts';
import type { TestPage } from '../driver/test-page.ts';
import { buttonOf, captionOf } from './regions.ts';
import { promptOf, typeInPrompt, typeLine } from './terminal.ts';
import { actionCount } from './time.ts';

const PRESSES_MAX = 150;

export class Teacher {
  readonly #page: TestPage;
  readonly #moves: string[] = [];

  constructor(page: TestPage) {
    this.#page = page;
  }

  /** The moves so far, for a failure's message. */
  get log(): string {
    return this.#moves.join('; ');
  }

  caption(): string {
    return captionOf(this.#page).locator('h2').elements()[0]?.textContent ?? '';
  }

  async waitForCluster(): Promise<void> {
    await expect(this.#page.locator('[data-place-status="ready"] #transport')).toBeVisible();
    await this.#page.eventually(() => this.#page.session.state.engine).toBe('ready');
  }

  async wait(ms: number): Promise<void> {
    this.#moves.push(`wait ${ms} ms`);
    await this.#page.wait(ms);
  }

  async press(key: string): Promise<void> {
    this.#moves.push(key);
    await this.#page.keyboard.press(key);
    await this.#settle();
  }

  async leaveChapter(): Promise<void> {
    if (this.#page.session.state.replay !== null) await this.press('Escape');
  }

  async togglePresent(): Promise<void> {
    await this.#page.locator('#map').focus();
    await this.press('p');
    await this.waitForCluster();
  }

  async toggleSlowMotion(): Promise<void> {
    this.#moves.push('Slow motion');
    await this.#page.getByRole('switch', { name: 'Slow motion' }).click();
  }

  async reload(): Promise<void> {
    this.#moves.push('reload');
    const count = actionCount(this.#page);
    await this.#page.reload();
    await this.waitForCluster();
    expect(actionCount(this.#page), this.log).toBe(count);
  }

  /** A chapter hides the terminal, unless it is folded to the prompt line. */
  async type(line: string): Promise<void> {
    const page = this.#page;
    const hasPrompt = promptOf(page).elements().length > 0;
    if (!hasPrompt) await this.leaveChapter();
    const { session } = page;
    const isBusy = () => runningPrompt(session.trace, 't1', Math.floor(session.playhead.playedToUs)) !== null;
    if (isBusy() && session.state.replay === null) await this.#act({ kind: 'interrupt', session: 't1' });
    this.#moves.push(line);
    await (hasPrompt ? typeInPrompt(page, line) : typeLine(page, line));
    await this.#pause();
  }

  submit(): Promise<void> {
    return this.#click('Submit');
  }

  addNode(): Promise<void> {
    return this.#click('Add node');
  }

  powerOff(machine: string): Promise<void> {
    return this.#act({ kind: 'fault', fault: { kind: 'power-off', machine } });
  }

  heal(): Promise<void> {
    return this.#act({ kind: 'heal-all' });
  }

  /** Presses the clicker, and lets the motion finish. */
  async next(): Promise<void> {
    const before = this.#position();
    await this.press('PageDown');
    await this.#page.input(() => this.#page.session.playhead.finishMotion());
    await this.#page.until(() => expect(this.#position(), `Next is stuck: ${this.log}`).not.toEqual(before));
    const { state, storySteps, playhead } = this.#page.session;
    if (this.caption() === '') return;
    const step = storyStepAt(storySteps, playhead.us);
    expect(step && rootOf(step), `the caption is another chapter's: ${this.log}`).toBe(
      state.replay?.root ?? 0,
    );
  }

  /** Returns the captions on the way. In the end, time runs and Next has no chapter left. */
  async pressUntilLive(): Promise<readonly string[]> {
    const captions: string[] = [];
    while (this.#page.locator('[data-next="skip"]').elements().length === 0) {
      expect(captions.length, `Live is never reached: ${this.log}`).toBeLessThan(PRESSES_MAX);
      await this.next();
      captions.push(this.caption());
    }
    if (captions.length > 0) expect(this.#page.session.playhead.playing, this.log).toBe(true);
    return captions;
  }

  #position() {
    const { playhead, state } = this.#page.session;
    return {
      caption: this.caption(),
      root: state.replay?.root,
      us: Math.floor(playhead.us),
      isPlaying: playhead.playing,
    };
  }

  async #click(name: string): Promise<void> {
    await this.leaveChapter();
    this.#moves.push(name);
    await buttonOf(this.#page, name).click();
    await this.#pause();
  }

  async #act(action: Action): Promise<void> {
    this.#moves.push(JSON.stringify(action));
    await this.#page.finish(this.#page.session.act(action));
    await this.#pause();
  }

  async #pause(): Promise<void> {
    await this.#page.wait(500);
    await this.#settle();
  }

  async #settle(): Promise<void> {
    await expect(this.#page.locator('[data-next="wait"]')).toHaveCount(0);
  }
}
