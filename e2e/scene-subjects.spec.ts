import type { Page } from '@playwright/test';
import { performAndAdvance } from '../scripts/browser/moments.ts';
import { subjectProblems } from '../scripts/browser/subject-problems.ts';
import { subjectSelector } from '../src/ui/kit/subject.ts';
import { expectAccessible } from './support/axe.ts';
import { dropCustomLesson } from './support/custom-lesson.ts';
import { expect, test } from './support/test-fixture.ts';

const STEPS = `  - say: kubelet
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    xray: { part: kubelet, about: "pods/default/shop-*" }
    subjects: [image, status]
  - say: controller
    xray: { part: kube-controller-manager, about: "controller:replicaset POST" }
    subjects: [desired, actual, write]
  - { say: watches, xray: { part: kube-apiserver, view: watches }, subjects: [watch-cache] }
  - { say: etcd, xray: { part: etcd }, subjects: [leader] }
  - { say: service, do: { kubectl: "create service nodeport shop --tcp=80 --node-port=30080" }, wait: 3s }
  - { say: traffic, do: { traffic: "http://192.0.2.10:30080/", per-second: 40 }, wait: 1s }
  - say: termination
    do: { kubectl: "rollout restart deployment/shop" }
    wait: 7s
    xray: { part: lost-requests }
`;
const NAMES = Array.from(STEPS.matchAll(/say: (\w+)/g), ([, name = '']) => name);
const TEXTS = NAMES.map((name) => `## ${name}\n\nWhat happens.\n\nWhy it happens.\n`).join('\n');

const drawn = (page: Page, subject: string) => page.locator(subjectSelector(subject));

async function showSubjects(page: Page, subjects: readonly string[]): Promise<void> {
  await page.evaluate((all) => {
    const session = window.__orrery;
    const { us } = session.playhead;
    const text = { code: 'transport.live.caption', sources: {} };
    const base = { atUs: us, standUs: us, what: text, why: text, event: 0, lights: [], subject: '' } as const;
    const lesson = { kind: 'lesson', position: { step: 1, of: 1 }, hops: [], motionInSeconds: 0 } as const;
    const flags = { isInside: false, hasEvidence: false, asksForCard: false };
    const steps = [{ ...base, ...lesson, ...flags, chapter: 'end' as const, subjects: all }];
    session.playhead.setLive(false);
    session.tellBy({ storySteps: () => steps });
    session.set({ subjects: all });
  }, subjects);
  await expect.poll(() => subjectProblems(page)).toEqual([]);
}

test('whatever a teacher’s step points at is drawn, highlighted and unclipped', async ({ stage: page }) => {
  await test.step('the scene unfolds the subjects of a step', async () => {
    const line = 'kubectl run web --image=nginx:1.27';
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line }, 20_000_000);
    const dns = await page.evaluate(() => {
      const { trace, playhead } = window.__orrery;
      return trace.objectsAt(playhead.us, 'pods/kube-system/coredns-')[0]?.key ?? '';
    });

    await showSubjects(page, ['etcd-1~etcd-3', 'kubelet/node-2~kube-apiserver']);
    await showSubjects(page, [
      `pods/default/web~${dns}`,
      'kube-proxy/node-1',
      'services/kube-system/kube-dns',
    ]);
    await expect(page.locator('[data-pod]').filter({ has: drawn(page, dns) })).toContainText('CoreDNS');
    await expectAccessible(page, 'the scene with subjects');
  });

  await test.step('the inside views of an older lesson file open forms', async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.evaluate(() => {
      window.__orrery.tellBy(null);
      window.__orrery.set({ subjects: [], reducedMotion: true });
    });
    await dropCustomLesson(page, (text) => `${text.replace(/^(?=  - say: asked$)/m, STEPS)}\n${TEXTS}`);
    const running = page.locator('[data-step]');
    await expect(running).toBeAttached();
    for (const name of NAMES) {
      await page.keyboard.press('PageDown');
      await expect(running).toHaveAttribute('data-step', name);
      await expect.poll(() => subjectProblems(page), name).toEqual([]);
    }
    await expect(page.locator('[data-subject^="termination:"]').first()).toBeVisible();
  });
});
