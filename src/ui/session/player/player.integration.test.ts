import { describe, expect, test } from 'vitest';
import type { LogEvent } from '../../../protocol/trace.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { rootOf, type StoryStep, storyStepAt } from '../../narration/story-step.ts';
import { memoryJournal } from '../../storage/journal.ts';
import { PodStory } from '../../story/pod-story.ts';
import { decisionPodOf } from '../canvas.ts';
import { closeOnCanvas } from '../change-canvas.ts';
import { followPod } from '../open-decision.ts';
import { TimedSession } from '../testing/timed-session.ts';
import { type Prompt, promptsIn } from './chapters.ts';

const SECOND = 1_000_000;
const CREATE = 'kubectl create deployment web --image=nginx:1.27 --replicas=2';
const t = translatorFor('en');

/** With reduced motion, each press goes straight to the end of its step. */
async function open(...lines: readonly string[]): Promise<TimedSession> {
  const page = await TimedSession.open();
  page.session.set({ reducedMotion: true });
  for (const line of lines) {
    await page.type(line);
    await page.wait(10, 500);
  }
  return page;
}

const stepOf = ({ session }: TimedSession) => storyStepAt(session.storySteps, session.playhead.us);

const chapterOf = ({ session }: TimedSession): string => {
  const { prompt, story } = session.state.replay ?? {};
  const name = prompt?.kind === 'log' ? prompt.text : (prompt?.code ?? 'Live');
  return story?.chapter.afterUs === undefined ? name : `${name}, continued`;
};

/** The chapters on the way to Live, and the captions of their steps. */
async function pressUntilLive(page: TimedSession) {
  const chapters = new Set<string>();
  const captions: string[] = [];
  for (let left = 100; left > 0 && page.session.player.nextMove().kind !== 'skip'; left -= 1) {
    await page.press(1);
    chapters.add(chapterOf(page));
    const step = stepOf(page);
    if (step !== undefined) captions.push(t.say(step.what));
    expect(step && rootOf(step)).toBe(page.session.state.replay?.root);
  }
  expect(page.session.state).toMatchObject({ isLive: true, playing: true, branches: [{ id: 'main' }] });
  return { chapters: [...chapters], captions };
}

/** Lets a chapter play by itself to its end, and returns what was shown. */
async function watch(page: TimedSession, prompt: Prompt) {
  const { session } = page;
  session.set({ reducedMotion: false });
  await session.player.play([prompt]);
  const planned = session.storySteps.slice(0, -1);
  const steps = new Set<StoryStep | undefined>();
  let phases: readonly string[] = [];
  session.playhead.setSpeed(8);
  for (let frame = 0; frame < 1_000 && session.state.replay !== null; frame += 1) {
    steps.add(planned.find(({ atUs }) => atUs === stepOf(page)?.atUs));
    phases = page.podPhases();
    await page.wait(0.1, 100);
  }
  expect([...steps]).toEqual(planned);
  expect(session.state).toMatchObject({ isLive: true, playing: true, speed: 1, branches: [{ id: 'main' }] });
  return { captions: planned.map(({ what }) => t.say(what)), ending: planned.at(-1)?.ending, phases };
}

test('Heal all is one chapter, however many faults it heals', async () => {
  const page = await open();
  for (const machine of ['node-1', 'node-2']) {
    await page.session.act({ kind: 'fault', fault: { kind: 'power-off', machine } });
    await page.wait(1, 500);
  }
  await page.session.act({ kind: 'heal-all' });
  await page.wait(1, 500);
  expect(promptsIn(page.session.trace)).toHaveLength(3);
});

describe('a chapter that plays by itself', () => {
  test('shows every step until the Pods run, returns to now, and can be repeated', async () => {
    const page = await open(CREATE);
    await page.wait(10, 500);
    const nowUs = page.session.playhead.us;
    const prompt = page.logs()[0] as LogEvent;
    const shown = await watch(page, prompt);
    expect(shown).toMatchObject({ ending: 'done', phases: ['Running', 'Running'] });
    expect(shown.captions).toContain('kube-scheduler binds 2 Pods to nodes.');
    expect(page.session.playhead.us - nowUs).toBeLessThanOrEqual(SECOND / 10);
    expect(await watch(page, prompt)).toEqual(shown);
  });

  test('moves now to its end if its effects are still going on', async () => {
    const page = await open();
    const prompt = await page.type(CREATE);
    await page.wait(0.3, 100);
    await watch(page, prompt);
    expect(page.podPhases()).toEqual(['Running', 'Running']);
  });

  test('of a deletion includes the grace period and the replacement', async () => {
    const page = await open('kubectl create deployment idle --image=busybox:1.36 -- sleep 3600');
    const { captions, ending, phases } = await watch(
      page,
      await page.type('kubectl delete pods -l app=idle'),
    );
    expect({ ending, phases }).toEqual({ ending: 'done', phases: ['Running'] });
    expect(captions.join('\n')).toMatch(/kube-scheduler binds[^]*has not exited after the stop signal/);
  });

  test('leaves out a command that overlaps it', async () => {
    const page = await open();
    const first = await page.type('kubectl run first --image=nginx:1.27');
    const second = await page.type('kubectl run second --image=redis:7', 't2');
    await page.wait(20, 500);
    for (const [prompt, name, other] of [
      [first, 'first', 'second'],
      [second, 'second', 'first'],
    ] as const) {
      const { captions, ending } = await watch(page, prompt);
      expect([captions.at(-2), ending]).toEqual([`Pod ${name} is Running and Ready.`, 'done']);
      expect(captions.join('\n')).not.toContain(`Pod ${other}`);
    }
  });

  test.each([
    ['kubectl get nodes', 'done'],
    ['kubectl get pod missing', 'refused'],
    ['nonsense', 'refused'],
    ['kubectl get pods -w', 'done'],
    ['kubectl run typo --image=ngnix:nope', 'waits'],
  ])('ends: %s', async (line, ending) => {
    const page = await open();
    expect((await watch(page, await page.type(line))).ending).toBe(ending);
  });

  test('follows the cluster of its command', async () => {
    const page = await TimedSession.open(memoryJournal(), 'federation');
    const [first = '', member = ''] = page.session.state.clusters;
    const line = `kubectl --context ${member} run web --image=nginx:1.27`;
    await page.session.actAsIs({ kind: 'kubectl', session: 't1', line });
    await page.wait(1, 100);
    page.session.lookInto(first);
    await page.wait(0.5, 100);
    expect((await watch(page, page.logs()[0] as LogEvent)).phases).toEqual(['Running']);
  });
});

async function powerOff(page: TimedSession): Promise<void> {
  await page.session.act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-2' } });
  await page.wait(1, 100);
}

async function pressUntil(page: TimedSession, caption: RegExp): Promise<void> {
  const isThere = () => caption.test(t.say(stepOf(page)?.what ?? { code: 'shell.next' }));
  for (let left = 20; left > 0 && !isThere(); left -= 1) await page.press(1);
  expect(isThere()).toBe(true);
}

describe('Next', () => {
  const THREE = 'kubectl create deployment web --image=nginx:1.27 --replicas=3';

  test('plays the latest action, and says beforehand which waits it skips', async () => {
    const page = await open(THREE);
    await powerOff(page);
    expect(page.session.player.nextMove()).toMatchObject({ chapter: { prompt: { code: 'root.fault' } } });
    await pressUntil(page, /NotReady/);
    const move = page.session.player.nextMove();
    expect(move.kind === 'step' && Math.round(move.skipsInUs / SECOND)).toBe(300);
    const { chapters, captions } = await pressUntilLive(page);
    expect(chapters).toEqual(['root.fault', 'Live']);
    expect(captions.join()).toMatch(/evicted.*new Pods? starts? on/);
  });

  test('plays an action from the middle of a story, and then the rest of that story', async () => {
    const page = await open(THREE);
    await powerOff(page);
    await pressUntil(page, /NotReady/);
    const heldUs = page.session.playhead.us;
    await page.press(-1);
    const SCALE = 'kubectl scale deployment web --replicas=4';
    expect((await page.type(SCALE)).atUs, 'it runs at the furthest instant played').toBe(heldUs);
    const { chapters, captions } = await pressUntilLive(page);
    expect(chapters).toEqual([SCALE, 'root.fault, continued', 'Live']);
    expect(captions.join()).toContain('evicted');
  });

  test('does not continue the story of a fault that has been repaired', async () => {
    const page = await open(THREE);
    await powerOff(page);
    await pressUntil(page, /NotReady/);
    await page.session.act({ kind: 'heal-all' });
    await page.wait(0.1, 100);
    expect((await pressUntilLive(page)).chapters).toEqual(['root.fault', 'Live']);
  });

  test('continues a story that a later command has overtaken in Live, but none that is over', async () => {
    const page = await open(THREE);
    await powerOff(page);
    await page.type('kubectl get nodes');
    await page.wait(1, 100);
    expect((await pressUntilLive(page)).chapters).toEqual([
      'kubectl get nodes',
      'root.fault, continued',
      'Live',
    ]);
  });

  test('continues a long story that was left, and leaving a short one goes to its result', async () => {
    const page = await open();
    await page.type(THREE);
    await page.press(1);
    page.session.player.leave();
    expect(page.podPhases()).toEqual(['Running', 'Running', 'Running']);
    await powerOff(page);
    const nowUs = page.session.playhead.us;
    await page.press(1);
    page.session.player.leave();
    expect(page.session.playhead.us).toBe(nowUs);
    await page.type('kubectl get nodes');
    await page.press(1);
    page.session.player.leave();
    expect((await pressUntilLive(page)).chapters).toEqual(['root.fault, continued', 'Live']);
  });

  test('skips two minutes of an idle cluster, and says that nothing has changed', async () => {
    const page = await open();
    const fromUs = page.session.playhead.us;
    await page.press(1);
    expect(page.session.playhead.us).toBe(fromUs + 120 * SECOND);
    expect(page.session.state.skipped).toMatchObject({ changed: undefined });
  });
});

test('Back leads from Live to the Outcome, and on through the earlier actions', async () => {
  const page = await open('kubectl get nodes', 'kubectl get namespaces');
  await page.press(-1);
  expect([chapterOf(page), stepOf(page)?.ending]).toEqual(['kubectl get namespaces', 'done']);
  for (let left = 10; left > 0; left -= 1) await page.press(-1);
  expect(chapterOf(page)).toBe('kubectl get nodes');
  expect((await pressUntilLive(page)).chapters.slice(-2)).toEqual(['kubectl get namespaces', 'Live']);
});

test('a chapter that interrupts another one still returns to now, and so does a reload', async () => {
  const journal = memoryJournal();
  const page = await TimedSession.open(journal);
  const { player, playhead } = page.session;
  const prompt = await page.type(CREATE);
  await page.wait(20, 500);
  const nowUs = playhead.us;
  await Promise.all([player.play([prompt]), player.play([prompt])]);
  await page.wait(3, 100);
  await page.session.saveNow();
  const reloaded = await TimedSession.open(journal);
  player.leave();
  expect([playhead.us, reloaded.session.playhead.us]).toEqual([nowUs, nowUs]);
  expect((await pressUntilLive(reloaded)).chapters).toEqual([CREATE, 'Live']);
});

test('going back before a chapter leaves it, and Next then leads back to Live', async () => {
  const page = await open('kubectl get nodes');
  await page.press(1);
  page.session.playhead.home();
  expect(page.session.state).toMatchObject({ replay: null, playheadUs: 0, playing: false });
  await page.press(1);
  expect([page.session.playhead.isInPast, page.session.playhead.playing]).toEqual([false, true]);
});

function runLarge(name: string, priorityClassName: string): string {
  const containers = [{ name, image: 'nginx:1.27', resources: { requests: { cpu: '3' } } }];
  const overrides = JSON.stringify({ spec: { priorityClassName, containers } });
  return `kubectl run ${name} --image=nginx:1.27 --overrides='${overrides}'`;
}

describe('Follow this Pod', () => {
  const WEB = 'pods/default/web';

  /** The scene supplies the steps, as it does on the page. */
  function follow({ session }: TimedSession): void {
    followPod(session, WEB);
    session.narrateScene(new PodStory(WEB, t));
    const stop = session.store.subscribe((state) => {
      if (decisionPodOf(state) !== null) return;
      stop();
      session.narrateScene(null);
    });
  }

  test.each([
    ['a Pod that fits', 'enqueue filter score tie bind', ['kubectl run web --image=nginx:1.27']],
    [
      'a Pod that fits nowhere',
      'enqueue filter pending',
      [`kubectl run web --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`],
    ],
    [
      'a Pod that preempts another',
      'enqueue filter preempt retry filter only bind',
      [
        'kubectl create priorityclass urgent --value=1000',
        'kubectl cordon node-2 node-3',
        runLarge('batch', ''),
        runLarge('web', 'urgent'),
      ],
    ],
  ])('plays the whole path of %s, and returns to Live', async (_name, motions, lines) => {
    const page = await open(...lines);
    follow(page);
    const codes: string[] = [];
    for (let left = 40; left > 0 && !page.session.state.isLive; left -= 1) {
      codes.push(stepOf(page)?.what.code ?? '');
      await page.press(1);
    }
    expect(codes.join()).toMatch(/^,?scene\.submit\./);
    expect(codes.flatMap((code) => /^scene\.schedule\.(\w+)/.exec(code)?.[1] ?? []).join(' ')).toBe(motions);
    expect(page.session.state).toMatchObject({ isLive: true, playing: true, canvas: { kind: 'cluster' } });
  });

  test('returns to the step of the chapter from which it was opened', async () => {
    const page = await open('kubectl run web --image=nginx:1.27');
    await pressUntil(page, /binds/);
    const step = stepOf(page);
    follow(page);
    await page.press(1);
    expect(stepOf(page)?.kind).toBe('motion');
    closeOnCanvas(page.session, 'decision');
    await page.whenLoaded();
    expect(stepOf(page)).toMatchObject({ what: step?.what, standUs: page.session.playhead.us });
  });

  test('leaves no branch if the user acts in it', async () => {
    const page = await open('kubectl run web --image=nginx:1.27');
    follow(page);
    await page.type('kubectl get pods');
    expect(page.session.state).toMatchObject({
      isLive: true,
      canvas: { kind: 'cluster' },
      branches: [{ id: 'main' }],
    });
  });
});
