/** What a class does with the page, as steps that any driven browser can take. Each starts where the last one ended. */
import type { PageUser } from './page-user.ts';

export interface JobStep {
  readonly name: string;
  readonly run: (user: PageUser, address: string) => Promise<void>;
}

const PLAYER = '[data-caption]';
const PROMPT = '[aria-label="Command line"]';

async function typeInPrompt(user: PageUser, line: string): Promise<void> {
  await user.click(`${PROMPT} input`);
  await user.typeLine(line);
}

export const FIRST_POD: JobStep = {
  name: 'the first Pod',
  async run(user, address) {
    await user.visit(address);
    await user.click('button', 'Run your first Pod');
    await user.see('[data-motion="request"]');
    await user.stepUntil('[data-motion="summary"]', 'Running');
  },
};

export const MAIN_JOB: readonly JobStep[] = [
  FIRST_POD,
  {
    name: 'Submit',
    async run(user) {
      await user.click('button', 'Playground');
      await user.click('button', 'Submit');
      await user.see(PLAYER, 'shop');
      await user.stepUntil('button', 'Submit');
      await user.until(
        'Pod shop to run',
        `const { trace, playhead } = window.__orrery;
         return trace.objectAt('pods/default/shop', playhead.us)?.object.status.phase === 'Running';`,
      );
    },
  },
  {
    name: 'a typed command and its Replay',
    async run(user) {
      await typeInPrompt(user, 'kubectl create deployment hello --image=nginx:1.27');
      await user.see(PLAYER, 'hello');
      await user.stepUntil(PLAYER, 'creates Deployment hello, and');
      await user.click('button', 'Back to Live');
      await user.see(PROMPT, 'deployment.apps/hello created');
      await user.click(`${PROMPT} button`, 'Replay');
      await user.see(PLAYER, 'hello');
      await user.click('#transport button', 'Live');
      await user.see('button', 'Submit');
    },
  },
  {
    name: 'a reload',
    async run(user) {
      await user.reload();
      await user.see('button', 'Submit');
      await user.click(`${PROMPT} input, .xterm-screen`);
      await user.typeLine('kubectl get pod/shop deploy/hello -o name');
      await user.until(
        'the Pod and the Deployment',
        String.raw`const { trace, playhead } = window.__orrery;
         return trace.logsOf('t1', playhead.us).map(({ text }) => text).join('\n').includes('pod/shop\ndeployment.apps/hello');`,
      );
    },
  },
  {
    name: "a lesson's task",
    async run(user, address) {
      await user.visit(`${address}#it-comes-back:12`);
      await user.click('input', 'spec.replicas');
      await user.browser.press(['3']);
      await user.click('input', 'image');
      await user.browser.press('nginx:1.27'.split(''));
      await user.click('button', 'Apply');
      // "All checks passed" is shown only until the engine has computed the next step.
      await user.see('[data-step="from-a-file"]');
      await user.see('#map', '3/3 ready');
    },
  },
  {
    name: 'a lab',
    async run(user, address) {
      await user.visit(`${address}?lab=service-unreachable&seed=1`);
      await user.see('[data-check="request"][data-state="pending"]');
      const solution = await user.browser.run(
        'return window.__orreryLabs.getState().tasks[0].lab.problems[0].solutions[0][0].line.trim();',
      );
      await user.click('.xterm-screen');
      await user.typeLine(String(solution));
      await user.see('[data-check="request"][data-state="passing"]');
      await user.click('button', 'Submit task');
      await user.see('[data-verdict]', '100 of 100');
    },
  },
];

/** Clicks a button that saves a file, and returns the file's first bytes and its size. */
async function download(user: PageUser, button: string): Promise<{ start: string; sizeInBytes: number }> {
  await user.browser.run(`
    window.saved = undefined;
    const blobs = new Map();
    const { createObjectURL } = URL;
    URL.createObjectURL = (blob) => {
      const url = createObjectURL(blob);
      blobs.set(url, blob);
      return url;
    };
    HTMLAnchorElement.prototype.click = async function () {
      const blob = blobs.get(this.href);
      window.saved = { start: await blob.slice(0, 200).text(), sizeInBytes: blob.size };
    };`);
  await user.click('button', button);
  return (await user.until(`the file of "${button}"`, 'return window.saved;')) as {
    start: string;
    sizeInBytes: number;
  };
}

/** A blank picture takes a few kilobytes. */
const PICTURE_MIN_IN_BYTES = 30_000;

/** The steps that only the full run takes. */
export const TEACHERS_JOB: readonly JobStep[] = [
  {
    name: 'a demo in Present',
    async run(user, address) {
      await user.visit(`${address}?mode=playground`);
      await user.click('button', 'Present');
      await user.click('button', 'Submit');
      await user.see('[data-presenter][data-look="projector"]');
      await user.stepUntil('[data-stage="true"]', 'and the Pod is running');
    },
  },
  {
    name: 'a PNG and an SVG',
    async run(user) {
      await user.browser.run(`window.__orrery.set({ overlay: 'take-home' });`);
      await user.click('button', 'Video, transcript, trace');
      for (const [format, mark] of [
        ['PNG', 'PNG'],
        ['SVG', '<svg'],
      ] as const) {
        const { start, sizeInBytes } = await download(user, `Picture of the scene, ${format}`);
        if (!start.includes(mark) || sizeInBytes < PICTURE_MIN_IN_BYTES)
          throw new Error(`The ${format} is damaged or blank: ${sizeInBytes} bytes.`);
      }
    },
  },
];
