import { expect, test } from './support/test-fixture.ts';

test("a lesson's dial reruns the model, and leaves the run and the clicker's keys alone", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#four-are-no-safer@8');
  const dial = page.getByRole('region', { name: 'Experiment' });
  const slider = dial.getByRole('slider', { name: 'etcd members' });
  const figure = dial.getByRole('status');
  await expect(figure).toHaveText('1 can fail before writes stop');
  await expect(dial).toBeInViewport({ ratio: 1 });
  const parts = () => page.evaluate(() => window.__orrery.state.roster.map(({ id }) => id));
  const before = await parts();

  await slider.press('ArrowRight');
  await expect(figure).toHaveText('2 can fail before writes stop');
  const { width = 0 } = (await slider.boundingBox()) ?? {};
  await slider.click({ position: { x: width * (6.5 / 7), y: 20 } });
  await expect(figure).toHaveText('3 can fail before writes stop');
  await expect(slider).not.toBeFocused();
  expect(await parts()).toEqual(before);

  await slider.press('PageUp');
  await expect(dial).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(slider).toHaveAttribute('aria-valuetext', '7');
});
