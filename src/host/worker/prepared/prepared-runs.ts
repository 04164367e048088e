/** Loads the runs that the build has computed. A file that is missing or does not fit is ignored. */
import { memoizeRecent } from '../../../base/collections/memo.ts';
import { GraphError } from '../../../base/graph/format.ts';
import { NotLoadedError } from '../../../base/not-loaded.ts';
import type { World } from '../../../engine/world/world.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import type { SessionRecord, SessionStep } from '../../../protocol/action.ts';
import { PREPARED_FILES_MAX, type PreparedFiles } from '../../../protocol/command.ts';
import type { Update } from '../../../protocol/update.ts';
import { type RecordedTimeline, takeBatch, type TraceLimits } from '../branch-window.ts';
import { decodeRun, restoreRun, type RunFile } from './run-file.ts';

/** Resolves to undefined if the file is not available. */
export type FetchFile = (url: string) => Promise<Uint8Array | undefined>;

type WorldName = Pick<SessionRecord, 'preset' | 'seed'>;

interface Boot {
  readonly world: World;
  readonly main: RecordedTimeline;
}

interface Download {
  readonly done: Promise<void>;
  isDone: boolean;
  bytes: Uint8Array | undefined;
  file?: RunFile | undefined;
  boot?: Boot;
  /** A start can overtake the prefetch of its own run, which then has nothing left to do. */
  isRestored?: boolean;
  /** The branch whose trace the page has. */
  ahead?: RecordedTimeline | undefined;
}

interface RestoredRun {
  readonly run: RecordedTimeline;
  /** Set if the page has its trace, under this URL. */
  readonly sentAs?: string;
}

const urlsOf = (files: PreparedFiles | undefined): readonly string[] =>
  [files?.world, files?.run].filter((url) => url !== undefined);

export class PreparedRuns {
  readonly #limits: TraceLimits;
  readonly #worldOf: (name: WorldName) => World;
  readonly #download: (url: string) => Download;

  constructor(limits: TraceLimits, worldOf: (name: WorldName) => World, fetchFile?: FetchFile) {
    this.#limits = limits;
    this.#worldOf = worldOf;
    this.#download = memoizeRecent(PREPARED_FILES_MAX, (url: string) => {
      const done = Promise.resolve(fetchFile?.(url)).then((bytes) => {
        download.bytes = bytes;
        download.isDone = true;
      });
      const download: Download = { done, isDone: false, bytes: undefined };
      return download;
    });
  }

  load(files: PreparedFiles | undefined): Promise<unknown> {
    return Promise.all(urlsOf(files).map((url) => this.#download(url).done));
  }

  /** Throws NotLoadedError until the downloads have ended, so that the command is held and then repeated. */
  waitFor(files: PreparedFiles | undefined): void {
    if (urlsOf(files).some((url) => !this.#download(url).isDone))
      throw new NotLoadedError('a prepared run', () => this.load(files));
  }

  /** Restores a downloaded run before it is needed, and returns its trace for the page. */
  readAhead(files: PreparedFiles | undefined, name: WorldName): Update | undefined {
    const [boot, file] = [this.bootOf(files, name), this.#runFileOf(files)];
    if (boot === undefined || file === undefined || files?.run === undefined) return undefined;
    const download = this.#download(files.run);
    if (download.isRestored === true || file.root.steps.length === 0) return undefined;
    const ahead = restoreRun(file, boot.world, this.#limits);
    ahead.recorder.settle(ahead.timeline.simulator);
    download.ahead = ahead;
    download.isRestored = true;
    return { kind: 'trace-ahead', run: files.run, trace: takeBatch({ ...ahead, id: '' }, -1) };
  }

  /** The booted cluster. Callers must fork it. */
  bootOf(files: PreparedFiles | undefined, name: WorldName): Boot | undefined {
    const file = files && this.#decode(files.world);
    if (files === undefined || file?.root.preset !== name.preset || file.root.seed !== name.seed)
      return undefined;
    const download = this.#download(files.world);
    if (download.boot !== undefined) return download.boot;
    const world = this.#worldOf(name);
    return (download.boot = { world, main: restoreRun(file, world, this.#limits) });
  }

  /** A new branch with the run, if `steps` begin with the run's own. */
  runOf(
    files: PreparedFiles | undefined,
    name: WorldName,
    steps: readonly SessionStep[],
  ): RestoredRun | undefined {
    const boot = this.bootOf(files, name);
    const file = boot && this.#runFileOf(files);
    if (boot === undefined || file === undefined || files?.run === undefined) return undefined;
    const own = file.root.steps;
    if (own.length === 0 || !jsonEqual(own, steps.slice(0, own.length))) return undefined;
    const download = this.#download(files.run);
    const { ahead } = download;
    download.isRestored = true;
    // A later step could rewind what the page has been sent.
    if (ahead === undefined || steps.length > own.length)
      return { run: restoreRun(file, boot.world, this.#limits) };
    download.ahead = undefined;
    return { run: ahead, sentAs: files.run };
  }

  #runFileOf(files: PreparedFiles | undefined): RunFile | undefined {
    return files?.run === undefined ? undefined : this.#decode(files.run, this.#decode(files.world));
  }

  #decode(url: string, base?: RunFile): RunFile | undefined {
    const download = this.#download(url);
    const { bytes } = download;
    download.bytes = undefined;
    try {
      download.file ??= bytes && decodeRun(bytes, base);
    } catch (error) {
      if (!(error instanceof GraphError)) throw error;
      console.warn(`kube-orrery: simulating instead of restoring ${url}: ${error.message}`);
    }
    return download.file;
  }
}
