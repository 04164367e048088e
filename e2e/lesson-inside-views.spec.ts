import { subjectProblems } from '../scripts/browser/subject-problems.ts';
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

test.use({ viewport: { width: 1366, height: 768 } });

test("a teacher's lesson shows the subjects of its inside views", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await dropCustomLesson(page, (text) => `${text.replace(/^(?=  - say: asked$)/m, STEPS)}\n${TEXTS}`);
  const running = page.locator('[data-step]');
  await expect(running).toBeAttached();
  for (const name of NAMES) {
    await page.keyboard.press('PageDown');
    await expect(running).toHaveAttribute('data-step', name);
    await expect.poll(() => subjectProblems(page), name).toEqual([]);
  }
  await expect(page.locator('[data-subject^="termination:pods/default/shop-"]').first()).toBeVisible();
});
