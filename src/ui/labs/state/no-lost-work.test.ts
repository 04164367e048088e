/** Random use of Labs in several tabs, against a model of the work that the student was told is there. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { testSize } from '../../../base/testing/test-size.ts';
import { splitLabFile } from '../../../labs/format/lab-file.ts';
import type { JournalEntry } from '../../../protocol/action.ts';
import { OWN_LAB } from '../assignments/testing/samples.ts';
import { FakeBrowser } from '../testing/fake-browser.ts';
import { fakeTimers, type LabsTab, openTab, pass, restoreGlobals } from '../testing/labs-tab.ts';
import type { LabRun } from './run.ts';

const SEEDS = testSize('LAB_WORK_SEEDS', 3, 150);
const STEPS = testSize('LAB_WORK_STEPS', 60);
const TABS_MAX = 3;

const { source } = splitLabFile('answer.lab', OWN_LAB);
const labOf = (seed: number) => ({ id: source.id, seed, source });
const EXAM: LabRun = {
  title: 'Exam',
  mode: 'exam',
  limitInSeconds: 3_600,
  labs: [1, 2, 3, 4].map(labOf),
  handIn: { assignment: '{}', student: 'Ada' },
};
const PRACTICE: LabRun = {
  title: 'Practice',
  mode: 'practice',
  limitInSeconds: null,
  labs: [5, 6].map(labOf),
};

const linesOf = (journal: readonly JournalEntry[]) =>
  journal.flatMap(({ action }) => (action.kind === 'kubectl' ? [action.line] : []));

/** A tab's work as facts, such as `Exam 2: echo 17` and `Exam 2: submitted`. */
function factsOf(tab: LabsTab): readonly string[] {
  const { run, tasks } = tab.state();
  return tasks.flatMap(({ attempt, grade }, i) =>
    [...linesOf(attempt.actions), ...(attempt.isSubmitted ? [`submitted, ${grade?.score}`] : [])].map(
      (fact) => `${run?.title} ${i}: ${fact}`,
    ),
  );
}

/** The lines that the engine has answered, which the terminal shows. */
function acknowledgedIn(tab: LabsTab): readonly string[] {
  const { run, current, session } = tab.state();
  return linesOf(session?.state.branches[0]?.journal ?? []).map(
    (line) => `${run?.title} ${current}: ${line}`,
  );
}

class Model {
  readonly log: string[] = [];
  readonly #browser: FakeBrowser;
  readonly #hasBroadcasts: boolean;
  #random: number;
  #tabs: LabsTab[] = [];
  /** By run, the tab that opened it last. */
  readonly #owners = new Map<LabRun, LabsTab>();
  /** What a tab has shown without a warning. */
  readonly #promised = new Set<string>();

  constructor(seed: number) {
    this.#random = seed;
    // The seeds take turns: a secure page, one on plain HTTP, and one whose tabs hear nothing of each other.
    this.#hasBroadcasts = seed % 3 !== 0;
    this.#browser = new FakeBrowser({ hasLocks: seed % 3 === 1, hasBroadcasts: this.#hasBroadcasts });
  }

  #pick<T>(choices: readonly T[]): T {
    this.#random = (Math.imul(this.#random, 1_664_525) + 1_013_904_223) >>> 0;
    return choices[(this.#random >>> 12) % choices.length] as T;
  }

  async #start(tab: LabsTab, run: LabRun, options = {}): Promise<void> {
    // A tab that keeps its run also keeps what it could not save.
    const before = tab.state().run?.title === run.title && this.#owners.get(run) === tab ? factsOf(tab) : [];
    await tab.start(run, options);
    if (tab.state().tasks.length === 0) return;
    await pass(100);
    if (tab.state().tasks.length === 0) return;
    this.#owners.set(run, tab);
    const facts = factsOf(tab);
    const due = [...this.#promised, ...before].filter((fact) => fact.startsWith(run.title));
    expect(
      due.filter((fact) => !facts.includes(fact)),
      `lost after ${this.log.join(', ')}`,
    ).toEqual([]);
    expect(new Set(facts).size, 'an action is repeated').toBe(facts.length);
  }

  async #open(run: LabRun, options = {}): Promise<void> {
    const tab = await openTab(this.#browser);
    this.#tabs.push(tab);
    await this.#start(tab, run, options);
  }

  #close(tab: LabsTab, options = {}): void {
    tab.close(options);
    this.#tabs = this.#tabs.filter((other) => other !== tab);
  }

  #type(tab: LabsTab): void {
    const state = tab.state();
    if (state.tasks[state.current]?.attempt.isSubmitted === false)
      void state.session?.kubectl(`echo ${this.log.length}`);
  }

  #promise(tab: LabsTab): void {
    if (tab.hasWarning() || tab.state().tasks.length === 0) return;
    for (const fact of [...factsOf(tab), ...acknowledgedIn(tab)]) this.#promised.add(fact);
  }

  #operations(tab: LabsTab, run: LabRun): Record<string, () => unknown> {
    const browser = this.#browser;
    const reload = () => {
      this.#close(tab);
      return this.#open(run);
    };
    return {
      type: () => this.#type(tab),
      submit: () => tab.submit(),
      'show a task': () =>
        tab.state().tasks.length > 0 && tab.labs.showTask(this.#pick([...tab.state().tasks.keys()])),
      'crash the worker': () => {
        this.#type(tab);
        if (tab.state().session !== null) tab.crashWorker();
      },
      reload,
      'type and reload at once': async () => {
        if (browser.full !== 'nothing' || this.#owners.get(run) !== tab) return;
        tab.stallDatabase();
        this.#type(tab);
        await pass(50);
        this.#promise(tab);
        await reload();
      },
      'open a tab': () => this.#tabs.length < TABS_MAX && this.#open(run),
      'open the link again': () => this.#start(tab, run),
      'open a run': () => this.#start(tab, this.#pick([EXAM, PRACTICE])),
      'take over': () => this.#start(tab, run, { takesOver: true }),
      leave: () => tab.labs.leaveRun('index'),
      close: () => this.#close(tab),
      kill: () => {
        for (const one of this.#tabs) this.#close(one, { isKilled: true });
        browser.restart();
      },
      'fill or free storage': () => {
        browser.full =
          browser.full === 'nothing' ? this.#pick(['database', 'everything'] as const) : 'nothing';
      },
      wait: async () => {
        await pass(7_000);
        browser.flushLocalStorage();
        if (browser.full !== 'nothing') return;
        expect(this.#tabs.filter((one) => one.hasWarning()).length, 'a warning has stayed').toBe(0);
        const playing = this.#tabs.flatMap((one) => (one.state().tasks.length > 0 ? [one.state().run] : []));
        if (this.#hasBroadcasts) expect(new Set(playing).size, 'two tabs play one run').toBe(playing.length);
      },
    };
  }

  async step(): Promise<void> {
    if (this.#tabs.length === 0) await this.#open(EXAM);
    const tab = this.#pick(this.#tabs);
    const operations = this.#operations(tab, tab.state().run ?? EXAM);
    const name = this.#pick([...Object.keys(operations), ...Array<string>(6).fill('type')]);
    this.log.push(`${name} (tab ${this.#tabs.indexOf(tab)})`);
    await operations[name]?.();
    await pass(100);
    for (const one of this.#tabs) this.#promise(one);
  }

  async finish(): Promise<void> {
    for (const tab of this.#tabs) this.#close(tab);
    for (const run of [EXAM, PRACTICE]) await this.#open(run);
    expect(this.#tabs.map((tab) => tab.state().tasks.length)).toEqual([
      EXAM.labs.length,
      PRACTICE.labs.length,
    ]);
  }
}

beforeEach(fakeTimers);
afterEach(restoreGlobals);

test.each(Array.from({ length: SEEDS }, (_, i) => i + 1))(
  'no acknowledged work is lost, seed %i',
  async (seed) => {
    const model = new Model(seed);
    for (let i = 0; i < STEPS; i += 1) await model.step();
    await model.finish();
  },
);
