/** A session on the real engine, with a wall clock that the test advances. */
import { cachedHost } from '../../../host/testing/cached-host.ts';
import { DEFAULT_WORLD } from '../../../protocol/default-world.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import type { Update } from '../../../protocol/update.ts';
import type { FrameSource } from '../../playback/frames.ts';
import { type Journal, memoryJournal } from '../../storage/journal.ts';
import { provideStoryReader } from '../player/load-chapter.ts';
import { Session } from '../session.ts';

provideStoryReader(async () => (await import('../../replay/story-reader.ts')).loadStoryReader());

const FRAME_IN_MS = 20;

/** Lets the engine and every pending promise finish. */
const settle = (): Promise<void> => new Promise((resolve) => void setTimeout(resolve));

class TestFrames implements FrameSource {
  count = 0;
  #nowInMs = 0;
  readonly #waiting = new Set<{ readonly tick: (nowInMs: number) => void; readonly dueInMs: number }>();

  readonly nowInMs = (): number => this.#nowInMs;

  readonly request: FrameSource['request'] = (tick, delayInMs = 0) => {
    const entry = { tick, dueInMs: this.#nowInMs + delayInMs };
    this.#waiting.add(entry);
    return () => this.#waiting.delete(entry);
  };

  /** One frame, after a gap. */
  next(gapInMs: number): void {
    this.#nowInMs += gapInMs;
    for (const entry of [...this.#waiting].filter(({ dueInMs }) => dueInMs <= this.#nowInMs)) {
      this.#waiting.delete(entry);
      this.count += 1;
      entry.tick(this.#nowInMs);
    }
  }
}

export class TimedSession {
  readonly frames = new TestFrames();
  readonly session: Session;

  private constructor(journal: Journal, preset: string) {
    let listen: (update: Update) => void = () => undefined;
    const host = cachedHost((update) => listen(update));
    this.session = new Session({
      port: {
        post: (command) => queueMicrotask(() => host.handle(command)),
        onUpdate: (listener) => {
          listen = listener;
        },
        respawn: () => undefined,
      },
      frames: this.frames,
      journal,
      seed: DEFAULT_WORLD.seed,
      preset,
      settings: { place: { kind: 'playground' } },
    });
  }

  static async open(journal = memoryJournal(), preset = 'standard'): Promise<TimedSession> {
    const page = new TimedSession(journal, preset);
    await page.session.start();
    while (page.session.state.engine !== 'ready') await settle();
    return page;
  }

  /** Lets wall-clock time pass, in frames. */
  async wait(seconds: number, frameInMs = FRAME_IN_MS): Promise<void> {
    for (let ms = 0; ms < seconds * 1000; ms += frameInMs) {
      this.frames.next(frameInMs);
      await settle();
    }
  }

  /** Runs a line, without letting time pass. Returns its prompt event. */
  async type(line: string, terminal = 't1'): Promise<LogEvent> {
    await this.session.kubectl(line, terminal);
    await settle();
    const prompt = this.logs(terminal).findLast(({ stream }) => stream === 'prompt');
    if (prompt?.text !== line) throw new Error(`"${line}" did not start`);
    return prompt;
  }

  /** Presses Next or Back, without letting time pass. */
  async press(direction: 1 | -1): Promise<void> {
    this.session.player.step(direction);
    await this.whenLoaded();
  }

  async whenLoaded(): Promise<void> {
    do await settle();
    while (this.session.player.nextMove().kind === 'wait');
  }

  /** What the terminal has printed up to the playhead. */
  logs(terminal = 't1'): readonly LogEvent[] {
    return this.session.wholeTrace.logsOf(terminal, this.session.playhead.us);
  }

  /** The phases of the Pods in the default namespace, at the playhead. */
  podPhases(): readonly string[] {
    const pods = this.session.trace.objectsAt(this.session.playhead.us, 'pods/default/');
    return pods.map(({ object }) => (object as { status: { phase: string } }).status.phase);
  }
}
