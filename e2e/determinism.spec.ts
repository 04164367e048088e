import { BROWSER_FLAGS, findBrowser } from '../scripts/browser/browser.ts';
import { computeFirstPodLifecycle, performAndAdvance } from '../scripts/browser/moments.ts';
import { hashesInNode } from './support/node.ts';
import { runInTerminal } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { advanceBy, hashesAt, nowUs } from './support/time.ts';

// An extension must not see the browser's time zone.
test.use({ timezoneId: 'Asia/Shanghai' });
// The hashes must also hold in fully optimized code, which the other tests turn off.
test.use({ launchOptions: { executablePath: findBrowser(), args: BROWSER_FLAGS } });

/** Extensions that read the clock, or exceed a limit of the sandbox. */
const FILES = {
  'clock.js': 'throw `${new Date()} ${Math.random()} ${Math.sin(1e9)}`',
  'json.js': 'JSON.parse("[".repeat(1e5))',
  'parser.js': 'eval("(".repeat(1e5))',
  'pattern.js': 'new RegExp("(".repeat(1e5))',
  'proxy.js': 'let p = {}; for (let i = 0; i < 1e4; i++) p = new Proxy(p, {}); p.x',
  'depth.js': 'let n = 0; const f = () => { n++; f() }; try { f() } catch {} throw n',
  'memory.js': 'const all = []; for (;;) all.push(new Uint8Array(1e5))',
  'loop.js': 'for (;;) {}',
};

test('a journal gives the same hashes in Chromium and in Node, straight through and after seeks', async ({
  stage: page,
}) => {
  await computeFirstPodLifecycle(page);
  await advanceBy(page, 9_123_456);
  await performAndAdvance(page, { kind: 'fault', fault: { kind: 'isolate', part: 'etcd-2' } }, 2_000_000);
  await runInTerminal(page, 'kubectl create deployment shop --image=nginx:1.27 --replicas=3');
  await advanceBy(page, 20_000_000);
  const beforeExtensionsUs = (await nowUs(page)) - 1;

  const line = `for file in ${Object.keys(FILES).join(' ')}; do orrery load $file; done`;
  await performAndAdvance(page, { kind: 'kubectl', session: 't1', line, files: FILES }, 3_000_000);
  const { journal, output } = await page.evaluate(() => {
    const { state, trace, playhead } = window.__orrery;
    return {
      journal: state.branches.find(({ id }) => id === state.branch)?.journal ?? [],
      output: trace.logsOf('t1', playhead.us).map(({ text }) => text),
    };
  });
  expect(journal.map(({ action }) => action.kind)).toEqual(['kubectl', 'fault', 'kubectl', 'kubectl']);
  expect(output.join(' ')).toMatch(/loop\.js.*the call was stopped/);

  // Each seek past the extensions would run them again, which is slow.
  const seeks = [beforeExtensionsUs, 0, 12_345_678, beforeExtensionsUs - 1, 1_000_000, 22_000_000];
  const instants = [await nowUs(page), ...seeks, beforeExtensionsUs];
  const inChromium = await hashesAt(page, instants);
  const [afterSeeks, straight, withoutFirst] = hashesInNode(
    [journal, instants],
    [journal.slice(0, 3), [beforeExtensionsUs]],
    [journal.slice(1, 3), [beforeExtensionsUs]],
  );
  expect(afterSeeks).toEqual(inChromium);
  expect(straight).toEqual(inChromium.slice(-1));
  expect(withoutFirst).not.toEqual(straight);
});
