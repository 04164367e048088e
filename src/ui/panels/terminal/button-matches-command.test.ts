import { afterEach, expect, test, vi } from 'vitest';
import { kubectlCommandsOf, openPage } from '../../session/testing/open-page.ts';
import { SlowBrowser } from '../../session/testing/slow-browser.ts';
import { terminalInputOf } from '../../widgets/terminal-input/terminal-input.ts';

afterEach(() => void vi.useRealTimers());

test('the line of a button, typed into the terminal, gives the engine the very same steps as the button', async () => {
  vi.useFakeTimers();
  const [clicked, typed] = [openPage(new SlowBrowser()), openPage(new SlowBrowser())];
  void clicked.session.runFirstPod();
  await vi.advanceTimersByTimeAsync(400);
  const input = terminalInputOf(typed.session, 't1');
  input.write(kubectlCommandsOf(clicked.engine.steps()).join());
  input.press('\r');
  await vi.advanceTimersByTimeAsync(400);
  expect(typed.engine.steps()).toHaveLength(1);
  expect(typed.engine.steps()).toEqual(clicked.engine.steps());
});
