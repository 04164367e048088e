/** Random walks through the page, and planted faults that prove their checks. See walk/README.md. */
import { expect, type Page, test } from '@playwright/test';
import { check, type Memory } from './walk/checks.ts';
import { makeMove, type Move } from './walk/moves.ts';
import { openPage, type Setup } from './walk/page.ts';
import { shrink } from './walk/shrink.ts';
import { walkSeed } from './walk/walk.ts';

const SHORT_SEEDS = [35, 45, 48];
const LONG_SEEDS = [63, 65, 66, 68, 70];

const WALKS = [
  ...SHORT_SEEDS.map((seed) => ({ seed, moveCount: 10, tag: [] })),
  ...LONG_SEEDS.map((seed) => ({ seed, moveCount: 25, tag: ['@full'] })),
];

for (const { seed, moveCount, tag } of WALKS)
  test(
    `random walk ${seed} finds no fault in ${moveCount} moves`,
    { tag },
    async ({ browser, baseURL }, info) => {
      const { failures } = await walkSeed(
        { browser, baseURL: String(baseURL), folder: info.outputDir },
        seed,
        moveCount,
      );
      expect(failures, `To shrink it: npm run walk -- ${seed} --moves ${moveCount}`).toEqual([]);
    },
  );

interface PastFault extends Pick<Setup, 'size' | 'entrance'> {
  readonly name: string;
  /** Opens what was at fault. Unlike a walk's click, it fails if its control is missing. */
  readonly open: (page: Page) => Promise<void>;
  readonly thenMove?: Move;
}

const PAST_FAULTS: readonly PastFault[] = [
  {
    name: 'no menu is left off screen when the window gets narrower',
    size: '1280x720',
    entrance: '/?mode=playground',
    open: async (page) => {
      await page.getByRole('button', { name: /^kube-scheduler/ }).click();
      await page.locator('[data-actions-menu]').waitFor();
    },
    thenMove: { kind: 'resize', size: '768x1024' },
  },
  {
    name: 'on a phone, the map’s toolbar has room above the Evidence panel',
    size: '390x844',
    entrance: '/?view=architecture',
    open: async (page) => {
      await page.getByRole('radio', { name: 'Federation' }).click();
      await page.locator('[data-focus^="evidence:"]').first().dispatchEvent('click');
      await page.locator('[data-evidence-panel]').waitFor();
    },
  },
  {
    name: 'in Present, Next is disabled at the end of the map’s last layer',
    size: '1366x768',
    entrance: '/?view=architecture',
    open: async (page) => {
      const next = page.getByRole('button', { name: 'Next' });
      await page.getByRole('button', { name: 'Present' }).click();
      await page.getByRole('radio', { name: 'Federation' }).click();
      await page.getByText('Karmada is just another API client').first().waitFor();
      await expect(next).toBeEnabled();
      await expect(async () => {
        await page.keyboard.press('PageDown');
        expect(await next.isDisabled()).toBe(true);
      }).toPass({ intervals: [100], timeout: 60_000 });
    },
  },
  {
    name: 'in Present, a long notice does not widen a tablet’s page',
    size: '768x1024',
    entrance: '/#intro',
    open: async (page) => {
      await page.getByRole('button', { name: 'Present' }).click();
      await page.locator('[data-for-presenter]').waitFor();
      await expect(page.getByRole('button', { name: 'Add node' })).toBeInViewport({ ratio: 0.99 });
    },
  },
  {
    name: 'on a tablet, the traffic buttons leave a full row of Services uncovered',
    size: '768x1024',
    entrance: '/?view=architecture',
    open: async (page) => {
      await page.getByRole('radio', { name: 'Cluster', exact: true }).click();
      await page.getByRole('button', { name: 'Stop', exact: true }).waitFor();
      await page.getByRole('button', { name: 'Show all Services' }).click();
    },
  },
  {
    name: 'on a phone, the top bar has room for the way back to a lesson',
    size: '390x844',
    entrance: '/#just-a-client:2',
    open: async (page) => {
      await page.getByRole('banner').getByRole('button', { name: 'More' }).click();
      await page.getByRole('menuitem', { name: 'Playground' }).click();
      await page.getByRole('banner').getByRole('button', { name: 'Back to the lesson' }).waitFor();
    },
  },
  {
    name: 'Compare runtimes opens the comparison, and covers no node',
    size: '1280x720',
    entrance: '/?mode=playground',
    open: async (page) => {
      const button = page
        .getByRole('group', { name: 'Zoom' })
        .getByRole('button', { name: 'Compare runtimes' });
      await page.evaluate(() => window.__orrery.changeWorld('standard+runtimes'));
      await button.click();
      await expect
        .poll(() => page.evaluate(() => window.__orrery.state.canvas))
        .toMatchObject({ kind: 'inside', part: 'runtimes' });
      await page.keyboard.press('Escape');
      await button.waitFor();
    },
  },
  {
    name: 'a notice moves off the control that has the keyboard’s focus',
    size: '1280x720',
    entrance: '/#a-draw-in-etcd:2',
    open: async (page) => {
      await page.getByRole('button', { name: /^Terminal/ }).click();
      await page.locator('.xterm').click();
      for (const name of ['a', 'b', 'c']) {
        await page.keyboard.type(`kubectl run ${name} --image=nginx:1.27\n`);
        await page.getByRole('button', { name: `Replay: kubectl run ${name}` }).waitFor();
      }
      await page.getByText('You changed the cluster').waitFor();
      await page.getByRole('button', { name: 'Replay: kubectl run b' }).focus();
    },
    thenMove: { kind: 'press', key: 'Tab', times: 1 },
  },
  ...(['1366x768', '1920x1080'] as const).map(
    (size): PastFault => ({
      name: `a lab’s Evidence panel and terminal fit ${size}`,
      size,
      entrance: '/?lab=canary-release&seed=1',
      open: async (page) => {
        await page
          .getByRole('button', { name: /^kubelet, / })
          .nth(1)
          .click();
        await expect(page.locator('[data-evidence-panel]')).toBeInViewport({ ratio: 0.99 });
      },
    }),
  ),
];

for (const { name, size, entrance, open, thenMove } of PAST_FAULTS)
  test(name, { tag: '@full' }, async ({ browser, baseURL }) => {
    const setup = { size, entrance, locale: 'en', theme: 'light', cpuSlowdown: 1 } as const;
    const walkPage = await openPage(browser, String(baseURL), setup);
    const memory: Memory = { work: [], screenWithNext: undefined };
    expect(await check(walkPage, undefined, memory)).toEqual([]);
    await open(walkPage.page);
    if (thenMove !== undefined) await makeMove(walkPage, thenMove);
    expect(await check(walkPage, thenMove, memory)).toEqual([]);
    await walkPage.page.context().close();
  });

test('shrinking keeps only the moves that a failure needs', async () => {
  const failsAfter = async (moves: readonly string[]) =>
    /c.*k/.exec(moves.join('')) ? moves.indexOf('k') + 1 : undefined;
  expect(await shrink('abcdefghijk'.split(''), failsAfter)).toEqual(['c', 'k']);
});

test('each check of the walk finds a planted fault', async ({ browser, baseURL }) => {
  const walkPage = await openPage(browser, String(baseURL), {
    size: '1366x768',
    locale: 'en',
    theme: 'dark',
    entrance: '/?mode=playground',
    cpuSlowdown: 1,
  });
  const { page } = walkPage;
  const memory: Memory = { work: [], screenWithNext: undefined };
  const kindsAfter = async (move?: Move): Promise<readonly string[]> => {
    if (move !== undefined) await makeMove(walkPage, move);
    return [...new Set((await check(walkPage, move, memory)).map(({ kind }) => kind))];
  };
  const kindsWithStyle = async (content: string, move?: Move): Promise<readonly string[]> => {
    const style = await page.addStyleTag({ content });
    const kinds = await kindsAfter(move);
    await style.evaluate((element: Element) => element.remove());
    return kinds;
  };
  expect(await kindsAfter()).toEqual([]);
  expect(await kindsAfter({ kind: 'type', lines: ['kubectl create namespace mine'] })).toEqual([]);

  await test.step('errors and lost work', async () => {
    await page.evaluate(() => {
      reportError(new Error('planted'));
      window.__orrery.savedClusters = () => [];
    });
    expect(await kindsAfter()).toEqual(['work: a command is in no saved cluster', 'error: planted']);
  });

  await test.step('text', async () => {
    expect(await kindsWithStyle('h1 { width: 30px; overflow: hidden }')).toEqual(['text clipped: (brand)']);
    await page.evaluate(() => document.body.insertAdjacentHTML('beforeend', '<div class="box"></div>'));
    expect(
      await kindsWithStyle(
        '.box { position: fixed; inset: 0 auto auto 0; width: 140px; height: 48px; z-index: 99; background: red }',
      ),
    ).toEqual(['text covered: (brand) by (box)']);
  });

  await test.step('width', async () => {
    expect(
      await kindsWithStyle('#root::after { content: ""; display: block; width: 120vw; height: 1px }'),
    ).toEqual(['width: the page is wider than the window']);
  });

  await test.step('focus', async () => {
    const tab: Move = { kind: 'press', key: 'Tab', times: 1 };
    await page.getByRole('button', { name: 'Present' }).focus();
    expect(await kindsWithStyle(':focus { outline: none !important }', tab)).toEqual([
      'focus has no ring: (button)',
    ]);
    await page.getByRole('button', { name: 'Present' }).focus();
    expect(await kindsWithStyle(':focus { translate: 0 -200px }', tab)).toEqual([
      'focus is out of sight: (button)',
    ]);
  });

  await test.step('wires', async () => {
    const shifted = '[data-focus^="edge:"] { translate: 25px 25px }';
    expect(await kindsWithStyle(shifted)).toEqual(['wire: loose at rest']);
    // The last frames with the style are all that is left of it.
    expect(await kindsAfter()).toEqual(['wire: loose in a motion']);
  });

  await test.step('the way forward', async () => {
    await page.evaluate(() => {
      window.__orrery.player.step = () => {};
    });
    expect(await kindsAfter({ kind: 'press', key: 'PageDown', times: 1 })).toEqual([
      'way: Next does nothing',
    ]);
    expect(await kindsWithStyle('* { pointer-events: none !important }')).toEqual([
      'way: nothing can be clicked',
    ]);
  });

  await test.step('arrows', async () => {
    expect(await kindsAfter({ kind: 'open', address: '/?view=architecture' })).toEqual([]);
    const shifted = 'path[transform*="rotate"] { translate: 0 -2000px }';
    expect(await kindsWithStyle(shifted)).toEqual(['wire: an arrow points at nothing']);
  });
  await page.context().close();
});
