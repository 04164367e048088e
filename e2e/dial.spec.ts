import { expect, test } from './support/test-fixture.ts';

test("a lesson's dial reruns the model, and leaves the run and the clicker's keys alone", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // This lesson has been merged, and its address leads to the end of the one that replaces it.
  await page.goto('/#four-are-no-safer@8');
  const dial = page.getByRole('region', { name: 'Experiment' });
  const slider = dial.getByRole('slider', { name: 'etcd members' });
  const main = page.getByRole('main');
  await expect(main).toContainText(/2 of 4 running.*Writes stop/, { timeout: 60_000 });
  await expect(dial).toBeInViewport({ ratio: 1 });
  const parts = () => page.evaluate(() => window.__orrery.state.roster.map(({ id }) => id));
  const before = await parts();

  await slider.press('ArrowLeft');
  await expect(main).toContainText('1 of 3 running');
  const { width = 0 } = (await slider.boundingBox()) ?? {};
  await slider.click({ position: { x: width * (2.5 / 3), y: 10 } });
  await expect(main).toContainText(/3 of 5 running.*Writes continue/);
  await expect(slider).not.toBeFocused();
  expect(await parts()).toEqual(before);

  await slider.press('PageUp');
  await expect(dial).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(slider).toHaveAttribute('aria-valuetext', '5');
});
