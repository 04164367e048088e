/** Replays a run and notes what an export has to know: the files that were read, and the Secrets. */
import { isTerminalBusy, observingReads } from '../../engine/inspect/terminal-files.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import { isEditablePath, versionOf } from '../../protocol/editable-files.ts';
import type { RunSurvey, StoredSecret, SurveyRequest } from '../../protocol/run-survey.ts';
import { checkLab } from '../grader/grader.ts';
import { advance } from '../worker/branch-window.ts';
import type { Branches } from '../worker/branches.ts';
import { addTermsOf } from './terms.ts';

/** Few enough that the trace drops no event before it is looked at. */
const ENTRIES_PER_SLICE = 500;
const FOLLOW_STEP_IN_US = 5_000_000;
const FOLLOW_MAX_IN_US = 120_000_000;
/** Helm's record is an archive of what the other objects hold. */
const HELM_RELEASE = 'helm.sh/release.v1';
const TOKEN = /[\w+/.-]{16,}=*/g;

class Surveyor {
  readonly #branches: Branches;
  /** The texts that came with an action. */
  readonly #supplied = new Set<string>();
  readonly #read = new Set<string>();
  readonly #derivedFiles: RunSurvey['derivedFiles'][number][] = [];
  readonly #secrets: StoredSecret[] = [];
  readonly #terms = new Set<string>();
  readonly #tokenSeenAtUs = new Map<string, number>();
  #place: number;

  constructor(branches: Branches) {
    this.#branches = branches;
    for (const [key, object] of branches.world.objects) this.#noteObject(key, object, 0);
    const { trace } = branches.current.timeline.simulator;
    for (const { key, object, atUs } of trace.objectWrites()) this.#noteObject(key, object, atUs);
    this.#place = trace.size;
  }

  get result(): RunSurvey {
    return {
      readVersions: [...this.#read].map(versionOf),
      derivedFiles: this.#derivedFiles,
      secrets: this.#secrets,
      terms: [...this.#terms],
      tokenSeenAtUs: [...this.#tokenSeenAtUs],
    };
  }

  play({ record: { journal }, untilUs, grading }: SurveyRequest): void {
    const { current, world } = this.#branches;
    const { timeline } = current;
    for (const { atUs, action } of journal) {
      this.#runTo(atUs);
      if (action.kind === 'kubectl')
        for (const text of Object.values(action.files ?? {})) this.#supplied.add(text);
      this.#branches.takeAgain({ kind: 'act', atUs, playedToUs: atUs, action });
    }
    const endUs = Math.max(untilUs, timeline.frontierUs) + FOLLOW_MAX_IN_US;
    do this.#runTo(timeline.frontierUs + FOLLOW_STEP_IN_US);
    while (timeline.frontierUs < endUs && isTerminalBusy(timeline.simulator));
    if (grading === undefined) return;
    this.#runTo(grading.atUs);
    checkLab(world, timeline, grading);
  }

  noteRead(path: string, text: string): void {
    if (this.#read.has(text)) return;
    this.#read.add(text);
    if (this.#supplied.has(text)) return;
    const atUs = this.#branches.current.timeline.simulator.nowUs;
    this.#noteTokens(text, atUs);
    if (isEditablePath(path)) this.#derivedFiles.push({ path, text, atUs });
  }

  #runTo(untilUs: number): void {
    const { current } = this.#branches;
    const { trace } = current.timeline.simulator;
    do {
      advance(current, untilUs, ENTRIES_PER_SLICE);
      for (; this.#place < trace.size; this.#place += 1) {
        const event = trace.otherAt(this.#place);
        if (event?.kind === 'object') this.#noteObject(event.key, trace.versionOf(event).object, event.atUs);
        else if (event?.kind === 'log' && event.stream === 'stdout') this.#noteTokens(event.text, event.atUs);
      }
    } while (current.timeline.frontierUs < untilUs);
  }

  #noteTokens(text: string, atUs: number): void {
    for (const [token] of text.matchAll(TOKEN))
      if (!this.#tokenSeenAtUs.has(token)) this.#tokenSeenAtUs.set(token, atUs);
  }

  #noteObject(key: string, stored: unknown, atUs: number): void {
    if (stored === null) return;
    const object = stored as KubeObject;
    if (object.kind === 'Event' || object.kind === 'Lease') return;
    this.#terms.add(key);
    addTermsOf(object, this.#terms);
    if (object.kind !== 'Secret' || object['type'] === HELM_RELEASE) return;
    const data = (object['data'] ?? {}) as StoredSecret['data'];
    this.#secrets.push({ name: object.metadata.name ?? '', data, atUs });
  }
}

/** Nothing may have been done on `branches`. */
export function surveyRun(branches: Branches, request: SurveyRequest): RunSurvey {
  const surveyor = new Surveyor(branches);
  observingReads(
    (path, text) => surveyor.noteRead(path, text),
    () => surveyor.play(request),
  );
  return surveyor.result;
}
