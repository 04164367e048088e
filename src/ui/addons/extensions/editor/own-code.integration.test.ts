/** Starters, Try it buttons and hints for code that is not an example. */
import { expect, test } from 'vitest';
import type { ExtensionKind } from '../../../../protocol/addons/extensions.ts';
import { TimedSession } from '../../../session/testing/timed-session.ts';
import { clusterFactsAt } from '../cluster-facts.ts';
import type { Trial } from '../extension-view.ts';
import { trialsFor, VIEWS } from './views.ts';

async function load(kind: ExtensionKind, source = VIEWS[kind].starter) {
  const page = await TimedSession.open();
  const { session } = page;
  const run = async ({ line, files }: Pick<Trial, 'line' | 'files'>, seconds = 3) => {
    const from = page.logs().length;
    await session.kubectl(line, 't1', files);
    await page.wait(seconds, 500);
    return page
      .logs()
      .slice(from)
      .map(({ text }) => text)
      .join('\n');
  };
  const output = await run({ line: 'orrery load mine.js', files: { 'mine.js': source } }, 8);
  const trials = () =>
    trialsFor({ name: 'mine', kind, source }, clusterFactsAt(session.trace, session.playhead.us, 'mine'));
  return { run, output, trials, first: trials()[0] as Trial };
}

const LOGS = { line: 'kubectl logs mine -n orrery-extensions' };
const webhookFor = (resources: string) =>
  load('webhook', VIEWS.webhook.starter.replace("['pods']", resources));

test('the starter plugin schedules Pods', async () => {
  const { run, first } = await load('plugin');
  await run(first);
  expect(await run({ line: 'kubectl get pods -o wide' })).toContain('node-1');
});

test("a custom kind gets a CRD that fits the controller's rules, and an object with the fields that it reads", async () => {
  const source = VIEWS.controller.starter
    .replaceAll('Widget', 'Proxy')
    .replaceAll('widgets', 'proxies')
    .replace('example.com', 'uni.example');
  const { run, first, trials } = await load('controller', source);
  expect(await run(first)).toContain('proxy.uni.example/demo created');
  expect(await run(LOGS)).toContain('0 of 2 Pods');
  expect(trials()).toEqual([]);
});

test('updateStatus names the missing subresource', async () => {
  const { run, first } = await load(
    'controller',
    VIEWS.controller.starter.replace(/console.*/, 'api.updateStatus(widget)'),
  );
  const files = Object.entries(first.files ?? {}).map(([name, text]) => [
    name,
    text.replace(/subresources.*/, ''),
  ]);
  await run({ ...first, files: Object.fromEntries(files) });
  expect(await run(LOGS)).toContain('"demo" not found; updateStatus needs "subresources: { status: {} }"');
});

test('a webhook is offered the requests that its rules match', async () => {
  const { run, output, trials } = await webhookFor(
    "['deployments', 'services', 'configmaps', 'secrets', 'namespaces', 'jobs']",
  );
  expect(output).not.toContain('Warning');
  expect(trials()).toHaveLength(6);
  for (const trial of trials()) expect(await run(trial, 1)).toContain(`Warning: reviewed ${trial.kind}`);
});

test.each(["['deployment']", "['deployments'], apiGroups: ['']"])(
  'a rule with resources: %s gets a warning',
  async (resources) => {
    const { output, trials } = await webhookFor(resources);
    expect(output).toContain("Did you mean apiGroups: ['apps'], resources: ['deployments']?");
    expect(trials()).toEqual([]);
  },
);
