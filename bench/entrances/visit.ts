/** One visit with an empty cache, timed inside the page. */
import type { Browser } from '@playwright/test';

/** A moment of a visit. It is over when every selector matches. */
interface Stage {
  readonly shown: readonly string[];
  /** What the user gets while the place is still loading: a poster, the prompt or a recorded motion. */
  readonly early?: string;
  /** The page must also have this text. */
  readonly text?: string;
  /** The text of a control that is clicked as soon as it exists. */
  readonly click?: string;
  /** The address's new fragment. */
  readonly hash?: string;
}

export interface Entrance {
  readonly name: string;
  readonly path: string;
  /** The time counts from navigation, or with several stages from the start of the last. */
  readonly stages: readonly Stage[];
}

export interface Waits {
  readonly firstInMs: number;
  /** Until the place has its cluster, and draws it. */
  readonly readyInMs: number;
}

const PICTURE = '#map svg text';
const POSTER = '[data-poster] svg text';
const RECORDED_MOTION = '[data-motion="recorded"] text';
const MAP = '[data-architecture] [data-subject~="etcd"]';
const EMBED = '/?embed=1#lesson=canary&step=1';
const TERMINAL = '.xterm-helper-textarea';
const LAB_TERMINAL = `[data-lab-workspace] ${TERMINAL}`;
const TIMEOUT_IN_MS = 90_000;
/** A user looks at the page before going on, so it may prepare what comes next. */
const READING_IN_MS = 5000;

const LESSONS = ['readiness-takes-a-pod-out', 'canary', 'where-logs-live'];
/** The second pair changes the cluster. */
const NEXT_LESSONS = [
  ['it-comes-back', 'how-the-scheduler-chooses'],
  ['service-types', 'name-of-another-namespace'],
] as const;

const lessonOf = (id: string): readonly string[] => [`[data-lesson-id="${id}"][data-step]`, PICTURE];

/** The other waits are measured against the first. The selectors also hold for b75ab29a. */
export const ENTRANCES: readonly Entrance[] = [
  { name: 'first-picture', path: '/', stages: [{ shown: [PICTURE] }] },
  ...LESSONS.map((id) => ({
    name: `lesson:${id}`,
    path: `/#${id}:1`,
    stages: [{ shown: lessonOf(id), early: POSTER }],
  })),
  { name: 'map', path: '/?view=architecture', stages: [{ shown: [MAP], early: POSTER }] },
  { name: 'embed', path: EMBED, stages: [{ shown: [PICTURE], early: POSTER }] },
  {
    name: 'first-motion',
    path: '/',
    stages: [
      {
        click: 'Run your first Pod',
        shown: ['section[data-motion] svg text'],
        early: RECORDED_MOTION,
      },
    ],
  },
  {
    name: 'lesson-motion',
    path: '/#canary:1',
    stages: [{ click: 'Next', shown: [], text: 'Step 2 of', early: RECORDED_MOTION }],
  },
  { name: 'prompt', path: '/?mode=playground', stages: [{ shown: [TERMINAL, PICTURE], early: TERMINAL }] },
  {
    name: 'lab',
    path: '/?lab=service-unreachable&seed=1',
    stages: [{ shown: [LAB_TERMINAL, '[data-check][data-state="pending"]'], early: LAB_TERMINAL }],
  },
  {
    name: 'first-page-to-playground',
    path: '/',
    stages: [{ shown: [PICTURE] }, { click: 'Skip to the Playground', shown: ['[data-prompt]', PICTURE] }],
  },
  ...NEXT_LESSONS.map(([from, to]) => ({
    name: `next-lesson:${to}`,
    path: `/#${from}:1`,
    stages: [{ shown: lessonOf(from) }, { hash: `#${to}:1`, shown: lessonOf(to) }],
  })),
];

/** Runs in the page, because polling from outside would add load and delay. */
async function timeStages([stages, readingInMs]: readonly [readonly Stage[], number]): Promise<void> {
  const sleep = (inMs: number) => new Promise((wake) => setTimeout(wake, inMs));
  // A timer would queue behind the page's long tasks, and miss the frame that first shows the change.
  const until = (isSo: () => boolean) =>
    new Promise<void>((resolve) => {
      const observer = new MutationObserver(check);
      function check() {
        if (!isSo()) return;
        observer.disconnect();
        resolve();
      }
      observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
      check();
    });
  const controlOf = (text: string) =>
    [...document.querySelectorAll<HTMLElement>('button:enabled, a')].find(({ textContent }) =>
      textContent.includes(text),
    );
  const has = (selector: string) => document.querySelector(selector) !== null;
  const paintedInMs = () =>
    new Promise(requestAnimationFrame).then(() => Math.round(performance.now() - startMs));
  let startMs = 0;
  let waits: Waits | undefined;
  for (const [i, { shown, early, text, click, hash }] of stages.entries()) {
    if (i > 0) await sleep(readingInMs).then(() => (startMs = performance.now()));
    if (hash !== undefined) location.assign(hash);
    if (click !== undefined) {
      while (controlOf(click) === undefined) await sleep(20);
      controlOf(click)?.click();
    }
    const isReady = () =>
      shown.every(has) &&
      !has('[data-place-status="loading"], [data-loading="true"]') &&
      (text === undefined || document.body.textContent.includes(text));
    await until(() => isReady() || (early !== undefined && has(early)));
    const wasReady = isReady();
    const firstInMs = await paintedInMs();
    waits = { firstInMs, readyInMs: wasReady ? firstInMs : await until(isReady).then(paintedInMs) };
  }
  console.info(`entrance ${JSON.stringify(waits)}`);
}

export async function timeVisit(browser: Browser, url: string, { path, stages }: Entrance): Promise<Waits> {
  const context = await browser.newContext({
    viewport: { width: 1366, height: 768 },
    serviceWorkers: 'block',
  });
  try {
    // tsx wraps named functions in `__name`, also those that are sent to the browser.
    await context.addInitScript('window.__name = (fn) => fn');
    await context.addInitScript(timeStages, [stages, READING_IN_MS] as const);
    const page = await context.newPage();
    const report = page.waitForEvent('console', {
      predicate: (message) => message.text().startsWith('entrance '),
      timeout: TIMEOUT_IN_MS,
    });
    const [message] = await Promise.all([
      report,
      page.goto(new URL(path, url).href, { waitUntil: 'commit' }),
    ]);
    return JSON.parse(message.text().split(' ')[1] ?? '') as Waits;
  } finally {
    await context.close();
  }
}
