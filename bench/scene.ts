/** The scene's frame time in a story and in Live, and how soon What if answers. The goals are 17 ms and 100 ms. */
import type { Page } from '@playwright/test';
import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import { openPageHarness } from '../scripts/browser/page.ts';
import { openScene } from '../scripts/browser/scene.ts';
import { SCENE_EXAMPLES, type SceneExample } from '../src/ui/scene/testing/examples.ts';
import { FRAMES, type Frames, type FrameTimer, giveTimer, WARM_FRAMES, withWork } from './frame-timer.ts';
import { medianOf } from './statistics.ts';

const REQUESTS_IN_MILLI_CPU = [500, 1000, 2000, 2500, 3000, 1500, 700];

/** Goes through every motion once within the timed frames. */
const timeMotions = (page: Page): Promise<Frames> =>
  page.evaluate(
    ([warm, frames]) => {
      const { playhead, state } = window.__orrery;
      // Reaching a replay's last step would end it.
      const storySteps = window.__orrery.storySteps.slice(0, state.replay ? -1 : undefined);
      let frame = 0;
      return (window as unknown as { __timeFrames: FrameTimer }).__timeFrames(warm, frames, () => {
        frame += 1;
        const position = ((frame % frames) / frames) * storySteps.length;
        const step = storySteps[Math.floor(position)];
        if (step !== undefined) playhead.seek(step.atUs + (step.standUs - step.atUs) * (position % 1));
      });
    },
    [WARM_FRAMES, FRAMES] as const,
  );

/** From a move of the slider to the frame after the scheduler's answer. */
const timeWhatIf = (page: Page, milliCpu: number): Promise<number> =>
  page.evaluate(async (value) => {
    const slider = document.querySelector('[data-motion] input[type="range"]') as HTMLInputElement;
    const picture = document.querySelector('[data-answered]') as Element;
    const changed = new Promise((seen) =>
      new MutationObserver(
        () => picture.getAttribute('data-answered') === String(value) && seen(true),
      ).observe(picture, { attributes: true }),
    );
    const startInMs = performance.now();
    // React ignores a value that is set through the element's own property.
    Reflect.set(HTMLInputElement.prototype, 'value', String(value), slider);
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    await changed;
    await new Promise(requestAnimationFrame);
    return performance.now() - startInMs;
  }, milliCpu);

const CLUSTERS = [
  { preset: 'ha+dns', pods: 12 },
  { preset: 'nodes-100', pods: 2_000 },
] as const;

/** The whole cluster in Live, while a rollout replaces its Pods. */
async function timeLive(page: Page, { preset, pods }: (typeof CLUSTERS)[number]): Promise<Frames> {
  const kubectl = (line: string, spanInUs: number) =>
    performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, spanInUs);
  await waitForWorld(page);
  await page.evaluate((name) => window.__orrery.changeWorld(name), preset);
  await waitForWorld(page);
  await kubectl(
    `kubectl create deployment shop --image=nginx:1.27 --replicas=${pods}`,
    20_000_000 + pods * 55_000,
  );
  await kubectl('kubectl rollout restart deployment shop', 10_000);
  await page.evaluate(() => window.__orrery.playhead.play());
  return withWork(page, (live) =>
    live.evaluate(
      ([warm, frames]) =>
        (window as unknown as { __timeFrames: FrameTimer }).__timeFrames(warm, frames, () => undefined),
      [WARM_FRAMES, FRAMES] as const,
    ),
  );
}

/** From the click to the first frame of the stage, including the loading of its code. */
const timeOpening = (page: Page): Promise<number> =>
  page.getByRole('button', { name: /^Replay:/ }).evaluate(async (button: HTMLElement) => {
    const startInMs = performance.now();
    button.click();
    while (document.querySelector('[data-form="stage"] text') === null)
      await new Promise(requestAnimationFrame);
    return Math.round(performance.now() - startInMs);
  });

async function timeReplay(page: Page, preset: string, replicas: number) {
  await waitForWorld(page);
  await page.evaluate((name) => window.__orrery.changeWorld(name), preset);
  await waitForWorld(page);
  const line = `kubectl create deployment shop --image=nginx:1.27 --replicas=${replicas}`;
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 20_000_000);
  const openInMs = await timeOpening(page);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  return { open_ms: openInMs, ...(await withWork(page, timeMotions)) };
}

export async function run(): Promise<void> {
  const harness = await openPageHarness();
  try {
    for (const name of ['first-pod', 'hundred']) {
      const page = await harness.open({ viewport: { width: 1366, height: 768 } }, async (blank) => {
        await blank.addInitScript(giveTimer);
      });
      await openScene(page, SCENE_EXAMPLES[name] as SceneExample);
      const frames = await withWork(page, timeMotions);
      await page.evaluate(() =>
        window.__orrery.playhead.seek(window.__orrery.storySteps.at(-1)?.standUs ?? 0),
      );
      await page.getByRole('slider', { name: 'CPU request' }).waitFor();
      const answers: number[] = [];
      for (const milliCpu of REQUESTS_IN_MILLI_CPU) answers.push(await timeWhatIf(page, milliCpu));
      const result = { bench: 'scene', example: name, ...frames, what_if_ms: Math.round(medianOf(answers)) };
      process.stdout.write(`${JSON.stringify(result)}\n`);
      await page.context().close();
    }
    for (const [preset, replicas] of [
      ['ha+dns', 3],
      ['nodes-100', 30],
    ] as const) {
      const page = await harness.open(
        { viewport: { width: 1366, height: 768 } },
        async (blank) => {
          await blank.addInitScript(giveTimer);
        },
        '/?mode=playground',
      );
      process.stdout.write(
        `${JSON.stringify({ bench: 'scene', replay: preset, ...(await timeReplay(page, preset, replicas)) })}\n`,
      );
      await page.context().close();
    }
    for (const cluster of CLUSTERS) {
      const page = await harness.open(
        { viewport: { width: 1366, height: 768 } },
        async (blank) => {
          await blank.addInitScript(giveTimer);
        },
        '/?mode=playground',
      );
      process.stdout.write(
        `${JSON.stringify({ bench: 'scene', ...cluster, ...(await timeLive(page, cluster)) })}\n`,
      );
      await page.context().close();
    }
  } finally {
    await harness.close();
  }
}
