import { expect, test } from 'vitest';
import type { Job } from '../../../src/kube/types/batch.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

test('a CronJob makes a Job each minute and keeps the last two', () => {
  const { apply, wait, list, type, events } = terminal();
  const template =
    '{template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: [date]}]}}}';
  apply(
    `apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: clock}\nspec: {schedule: "* * * * *", successfulJobsHistoryLimit: 2, jobTemplate: {spec: ${template}}}\n`,
  );
  wait(240);
  expect(type('kubectl get cronjob clock')).toMatch(/clock +\* \* \* \* \* +<none> +False +0 +\d+s/);
  const jobs = list<Job>('jobs');
  expect(jobs.map(({ status }) => status?.succeeded)).toEqual([1, 1]);
  expect(events('CronJob').filter((event) => event.startsWith('SuccessfulCreate'))).toHaveLength(4);
  expect(events('CronJob').some((event) => /Unexpected|Missing|Missed/.test(event))).toBe(false);
});

test('a schedule that is none is refused', () => {
  const { apply } = terminal();
  const yaml =
    'apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: x}\nspec: {schedule: "61 * * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}}}\n';
  expect(apply(yaml)).toContain('end of range (61) above maximum (59): 61');
});
