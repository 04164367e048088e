/** A model-based test: whatever happens in whatever order, every action that the page has accepted stays saved. */
import 'fake-indexeddb/auto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { streamSeed, WordStream } from '../base/hashing/random-stream.ts';
import { testSize } from '../base/testing/test-size.ts';
import type { SessionStep } from '../protocol/action.ts';
import { BOOT_UNTIL_US } from '../protocol/default-world.ts';
import { terminalInputOf } from '../ui/widgets/terminal-input/terminal-input.ts';
import { draftsOf, MANIFEST_DRAFT, offerOwnDrafts } from '../ui/session/session-drafts.ts';
import { kubectlCommandsOf, openPage } from '../ui/session/testing/open-page.ts';
import { SlowBrowser } from '../ui/session/testing/slow-browser.ts';
import { branchRegistryOf } from '../ui/storage/branch-registry.ts';
import type { SharedMoment } from '../ui/storage/shared-moment.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

const SECOND_IN_US = 1_000_000;
const pass = (inMs: number) => vi.advanceTimersByTimeAsync(inMs);

interface Tab extends ReturnType<typeof openPage> {
  /** The commands that were entered in this tab and not withdrawn, in order. */
  readonly entered: string[];
  /** Those that the tab has shown in a branch's history. */
  readonly seen: Set<string>;
}

/** A moment with three commands: `NAME.1` to `NAME.3`. */
function momentOf(name: string): SharedMoment {
  const steps = [1, 2, 3].map((n): SessionStep => {
    const atUs = (12 + n) * SECOND_IN_US;
    return {
      kind: 'act',
      atUs,
      playedToUs: atUs,
      action: { kind: 'kubectl', session: 't1', line: `${name}.${n}` },
    };
  });
  const place = { seed: 1, preset: 'standard', playheadUs: 20 * SECOND_IN_US, playedTo: {}, bookmarks: [] };
  return { saved: { steps, place }, view: {} };
}

const currentCommandsOf = (steps: readonly SessionStep[]) =>
  kubectlCommandsOf(branchRegistryOf(steps).actions);

/** The commands on each branch. */
function branchesOf(steps: readonly SessionStep[]): readonly (readonly string[])[] {
  return branchRegistryOf(steps).branches.map((branch) =>
    currentCommandsOf([...steps, { kind: 'switch-branch', branch, untilUs: 0 }]),
  );
}

/** The commands that left a branch because the next action overwrote them. Only undo may remove one. */
function overwrittenIn(steps: readonly SessionStep[]): readonly string[] {
  return steps.flatMap((step, i) => {
    if (step.kind !== 'act') return [];
    const after = branchesOf(steps.slice(0, i + 1)).flat();
    return currentCommandsOf(steps.slice(0, i)).filter((line) => !after.includes(line));
  });
}

class User {
  readonly browser = new SlowBrowser();
  readonly allTabs: Tab[] = [];
  readonly files: string[] = [];
  readonly falseNotices: string[] = [];
  openTabs: readonly Tab[] = [];
  readonly #random: WordStream;
  #count = 0;

  constructor(seed: number) {
    this.#random = new WordStream(new Int32Array(streamSeed(seed, 'work-is-never-lost')), 0);
  }

  async doSomething(): Promise<void> {
    const tab = this.#pick(this.openTabs);
    this.browser.delayInMs = this.#pick([0, 0, 0, 5, 150, 1_000, 5_000]) ?? 0;
    if (tab === undefined) this.#openTab(null);
    else this.#pick(this.#choicesIn(tab))?.();
    if (this.#random.between(0, 3) > 0) await pass(this.#random.between(1, 4) ** this.#random.between(1, 6));
  }

  /** Repeated entries are more likely. */
  #choicesIn(tab: Tab): readonly (() => unknown)[] {
    const { session, engine } = tab;
    const type = () => terminalInputOf(session, 't1').submit(this.#enter(tab, 'typed'));
    const click = () => session.kubectl(this.#enter(tab, 'clicked'), 't2');
    const wait = () => this.#letTimePass(tab);
    const frequent = [type, type, type, click, click, click, wait, wait, wait, engine.crash, engine.crash];
    return [
      ...frequent,
      () => session.undo(),
      () => session.redo(),
      () => session.switchBranch(this.#pick(session.state.branches)?.id ?? 'main'),
      () => session.playhead.seek(Math.max(BOOT_UNTIL_US, session.playhead.us - 5 * SECOND_IN_US)),
      () => this.#openLink(tab),
      () => this.#dropFile(tab),
      () => session.state.banners.find(({ back }) => back !== undefined)?.back?.go(),
      () => this.openTabs.length < 3 && this.#openTab(this.#pick([null, null, this.#newLink()]) ?? null),
      () => this.#close(tab),
      () => (this.browser.isFull = this.#random.between(0, 1) === 0),
    ];
  }

  #pick<T>(items: readonly T[]): T | undefined {
    return items.length === 0 ? undefined : items[this.#random.between(0, items.length - 1)];
  }

  #name(kind: string): string {
    this.#count += 1;
    return `${kind}-${this.#count}`;
  }

  #newLink(): SharedMoment {
    return momentOf(this.#name('link'));
  }

  #enter(tab: Tab, how: 'typed' | 'clicked'): string {
    const line = `echo ${this.#name(how)}`;
    tab.entered.push(line);
    return line;
  }

  #letTimePass({ session }: Tab): void {
    const us = session.playhead.playedToUs + 3 * SECOND_IN_US;
    if (session.state.engine === 'ready')
      void session.waitForFrontier(us).then(() => session.playhead.seek(us));
  }

  #openLink(tab: Tab): void {
    void tab.session.openShared(this.#newLink());
  }

  #dropFile({ session }: Tab): void {
    const name = this.#name('file');
    this.files.push(name);
    void session.openAsBranch(momentOf(name), name);
  }

  #openTab(link: SharedMoment | null): void {
    const page = openPage(this.browser, this.#random.between(1, 100), link, this.#pick([0, 300, 3_000]));
    const tab: Tab = { ...page, entered: [], seen: new Set() };
    let beforeFailure: readonly string[] = [];
    page.session.store.subscribe((state, before) => {
      const journal = state.branches.find(({ id }) => id === state.branch)?.journal ?? [];
      const lines = journal.flatMap(({ action }) => (action.kind === 'kubectl' ? [action.line] : []));
      for (const line of lines) if (tab.entered.includes(line)) tab.seen.add(line);
      if (state.engine === 'restarting' && before.engine === 'ready') beforeFailure = lines;
      const isRestored = ({ banners }: typeof state) =>
        banners.some(({ text }) => text.code === 'storage.engine.restarted');
      if (state.engine === 'starting') beforeFailure = [];
      if (!isRestored(state) || isRestored(before)) return;
      const overwritten = overwrittenIn(page.engine.steps());
      this.falseNotices.push(...beforeFailure.filter((line) => overwritten.includes(line)));
    });
    this.allTabs.push(tab);
    this.openTabs = [...this.openTabs, tab];
  }

  /** Input that has not run yet goes with the tab. The page asks before that happens. */
  #close(tab: Tab): void {
    if (this.#random.between(0, 1) === 0) tab.reload();
    else tab.kill(this.#random.between(0, 3));
    this.#withdrawWaitingInput(tab);
    this.openTabs = this.openTabs.filter((other) => other !== tab);
  }

  #withdrawWaitingInput({ entered, seen }: Tab): void {
    entered.splice(0, entered.length, ...entered.filter((line) => seen.has(line)));
  }

  /** Lets everything finish, closes all tabs, and visits once more so that pending writes are merged. */
  async finish(): Promise<void> {
    this.browser.isFull = false;
    this.browser.delayInMs = 0;
    await pass(200_000);
    for (const tab of this.openTabs) {
      // After three crashes in a row, the page has given up restarting.
      if (tab.session.state.engine === 'broken') this.#withdrawWaitingInput(tab);
      tab.reload();
    }
    const last = openPage(this.browser);
    await pass(10_000);
    last.reload();
  }
}

const seeds = Array.from({ length: testSize('WORK_SEEDS', 20, 500) }, (_, i) => i + 1);

// With 401, the idle replacement of a broken engine fails while a file is being opened.
const actionSeeds = [...new Set([...seeds, 401])];

test.each(actionSeeds)('no accepted action is lost, repeated or mixed up (seed %i)', async (seed) => {
  const user = new User(seed);
  for (let i = 0; i < 60; i += 1) await user.doSomething();
  await user.finish();
  const { sessions } = user.browser;
  const saved = sessions.flatMap(({ steps }) => kubectlCommandsOf(steps));

  expect(user.falseNotices, 'missing after "Your work has been restored"').toEqual([]);
  expect(
    sessions.flatMap(({ steps }) => overwrittenIn(steps)),
    'overwritten',
  ).toEqual([]);
  const entered = user.allTabs.flatMap((tab) => tab.entered);
  expect(
    entered.filter((line) => !saved.includes(line)),
    'lost',
  ).toEqual([]);
  for (const { steps, place } of sessions) {
    const lines = kubectlCommandsOf(steps);
    const early = steps.filter((step) => step.kind === 'act' && step.atUs < BOOT_UNTIL_US);
    expect(early, 'ran in a cluster that was not restored yet').toEqual([]);
    const links = new Set(lines.flatMap((line) => /^link-\d+/.exec(line) ?? []));
    expect(links.size, 'links in one session').toBe(place.guest === undefined ? 0 : 1);
    for (const branch of branchesOf(steps)) expect(branch, 'repeated').toEqual([...new Set(branch)]);
    for (const file of user.files) {
      const from = lines.indexOf(`${file}.1`);
      if (from >= 0)
        expect(lines.slice(from, from + 3), 'mixed').toEqual([1, 2, 3].map((n) => `${file}.${n}`));
    }
    // A terminal holds a line back until the one before has finished, so clicks may overtake it.
    for (const how of ['typed', 'clicked'])
      for (const tab of user.allTabs) {
        const own = tab.entered.filter((line) => line.includes(how) && lines.includes(line));
        expect([...new Set(lines.filter((line) => own.includes(line)))], 'order').toEqual(own);
      }
  }
});

function pickerOf(seed: number, stream: string) {
  const random = new WordStream(new Int32Array(streamSeed(seed, stream)), 0);
  return <T>(items: readonly T[]) => items[random.between(0, items.length - 1)] as T;
}

async function closeInOrder(tabs: readonly Pick<Tab, 'kill' | 'reload'>[], ending: string): Promise<void> {
  for (const tab of tabs) {
    await pass(1_000);
    if (ending === 'killed') tab.kill(0);
    else tab.reload({ isOnScreen: ending === 'reloaded' });
  }
}

const READS = ['kubectl get pods', 'k -n kube-system describe pods | grep Node', 'ls -l'];
const WRITES = ['kubectl create cm ', 'kubectl get pods > ', 'ls | tee ', 'ls; touch ', 'ls\ntouch '];

test.each(seeds)(
  'a visit opens the branch that was used last, and offers the other (seed %i)',
  async (seed) => {
    const pick = pickerOf(seed, 'two-tabs');
    const browser = new SlowBrowser();
    const open = async () => {
      const page = openPage(browser);
      await pass(1_000);
      return { ...page, commands: () => currentCommandsOf(page.engine.steps()) };
    };
    let first = await open();
    for (let round = 0; round < 4; round += 1) {
      const second = await open();
      let [usedLast, hasChanges] = [first, false];
      for (const [i, tab] of [first, second, pick([first, second])].entries()) {
        const writes = tab === first || pick([true, false]);
        void tab.act(writes ? `${pick(WRITES)}x-${round}-${i}` : pick(READS));
        await pass(1_000);
        hasChanges ||= writes && tab === second;
        usedLast = hasChanges ? tab : first;
      }
      const [ofFirst, ofSecond] = [first.commands(), second.commands()];
      const branchCount = first.session.state.branches.length + Number(hasChanges);
      const ending = pick(['closed', 'killed', 'reloaded', 'left for a link', 'taken over'] as const);
      if (ending === 'left for a link') void second.session.openShared(momentOf(`link-${round}`));
      await closeInOrder(ending === 'taken over' ? [first, second] : [second, first], ending);
      const opensSecond = ending === 'taken over' ? hasChanges : ending !== 'reloaded' && usedLast === second;
      const [shown, other] = opensSecond ? [ofSecond, ofFirst] : [ofFirst, ofSecond];

      first = await open();
      expect(first.commands(), 'shown').toEqual(shown);
      expect(first.session.state.branches, 'branches').toHaveLength(branchCount);
      first.session.state.banners.find(({ id }) => id === 'other-tab')?.back?.go();
      await pass(1_000);
      expect(first.commands(), 'offered').toEqual(hasChanges ? other : shown);
    }
  },
);

function browserWithDrafts(scope: string): SlowBrowser {
  // IndexedDB needs the real setImmediate.
  vi.useRealTimers().useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] });
  vi.stubGlobal('window', new EventTarget()).stubGlobal('BroadcastChannel', undefined);
  return Object.assign(new SlowBrowser(), { draftScope: scope });
}

const leaveLink = ({ session }: Pick<Tab, 'session'>) =>
  session.state.banners.find(({ id }) => id === 'session')?.back?.go();

test.each(seeds.slice(0, Math.ceil(seeds.length / 4)))(
  'the user and each shared moment have their own drafts (seed %i)',
  async (seed) => {
    const pick = pickerOf(seed, 'drafts');
    const browser = browserWithDrafts(`seed-${seed}`);
    const names = [MANIFEST_DRAFT, ':/root/pod.yaml', 'code/bin-packing'];
    const expected = new Map<string, string>();
    let page = openPage(browser);
    const reload = (link: SharedMoment | null) => {
      page.reload();
      page = openPage(browser, 10, link);
    };
    const choices: readonly (() => unknown)[] = [
      () => reload(null),
      () => reload(momentOf(pick(['link-1', 'link-2']))),
      () => page.session.openShared(momentOf(pick(['link-1', 'link-2']))),
      () => page.session.openAsBranch(momentOf(pick(['file-1', 'file-2'])), 'file'),
      () => page.session.switchBranch(pick(page.session.state.branches).id),
      () => page.session.fork('copy'),
      () => page.session.reset(),
      () => page.session.openOwn('standard'),
      () => leaveLink(page),
    ];
    for (let i = 0; i < 25; i += 1) {
      await pass(1_000);
      const steps = page.engine.steps();
      const link = kubectlCommandsOf(steps).find((line) => line.startsWith('link'));
      const owner = currentCommandsOf(steps)[0] ?? link ?? 'user';
      const drafts = draftsOf(page.session);
      await drafts.loaded;
      for (const name of names) expect(drafts.read(name)?.text, owner).toBe(expected.get(owner + name));
      const [name, text] = [pick(names), `${owner} ${i}`];
      drafts.write(name, { base: '', text });
      expected.set(owner + name, text);
      pick(choices)();
    }
  },
);

test.each([false, true])(
  'a user with only a draft can return to it (link saved earlier: %s)',
  async (isOld) => {
    const browser = browserWithDrafts(`only-a-draft-${isOld}`);
    const own = openPage(browser);
    draftsOf(own.session).write(MANIFEST_DRAFT, { base: '', text: 'mine' });
    own.reload();
    const link = openPage(browser, 10, momentOf('link'));
    await pass(1_000);
    link.kill(0);
    if (isOld) for (const { place } of browser.sessions) Reflect.deleteProperty(place, 'hasOwnDrafts');
    const page = openPage(browser);
    await pass(1_000);
    const drafts = draftsOf(page.session);
    await drafts.loaded;
    expect(drafts.read(MANIFEST_DRAFT)?.text).toBe(isOld ? 'mine' : undefined);
    drafts.write(MANIFEST_DRAFT, { base: '', text: 'changed in the link' });
    await offerOwnDrafts(page.session);
    leaveLink(page);
    await pass(1_000);
    expect(draftsOf(page.session).read(MANIFEST_DRAFT)?.text).toBe('mine');
  },
);
