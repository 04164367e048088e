import { describe, expect, test } from 'vitest';
import { recordedFile } from '../../../src/kube/testing/vectors.ts';
import type { Job } from '../../../src/kube/types/batch.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const manifest = (name: string, spec: string, command: string) =>
  `apiVersion: batch/v1\nkind: Job\nmetadata: {name: ${name}}\nspec:\n  ${spec}\n  template: {spec: {restartPolicy: Never, containers: [{name: c, image: "perl:5", command: ${command}}]}}\n`;

const PI = manifest('pi', 'completions: 5\n  parallelism: 2', '[perl, -Mbignum=bpi, -wle, "print bpi(20)"]');

describe('a Job', () => {
  test('computes pi five times, two at a time, as a real cluster does', () => {
    const { apply, wait, type, events, timeline } = terminal();
    apply(PI);
    wait(40);
    expect(type('kubectl get job pi')).toMatch(/pi +Complete +5\/5 +\d+s/);
    expect(type('kubectl logs job/pi')).toContain('3.1415926535897932385');
    expect(events('Job').map((event) => event.replace(/pi-\w+/, 'X'))).toEqual([
      ...new Array<string>(5).fill('SuccessfulCreate Created pod: X'),
      'Completed Job completed',
    ]);
    const described = type('kubectl describe job pi');
    expect(described).toMatch(/Pods Statuses: +0 Active \(0 Ready\) \/ 5 Succeeded \/ 0 Failed/);
    expect(described).toMatch(/Normal +Completed +\d+s +job-controller +Job completed/);
    const asked = timeline.simulator.trace
      .events()
      .flatMap((e) =>
        e.kind === 'hop' && e.role === 'request' && e.label.includes('jobs/pi/status') ? [e.verb] : [],
      );
    expect(asked.length).toBeLessThan(12);
  });

  test('ends with the status that a real cluster recorded', () => {
    const { apply, wait, get } = terminal();
    apply(PI);
    wait(40);
    const last = recordedFile('recordings/job-basic.changes.jsonl')
      .split('\n')
      .findLast((line) => line.includes('/registry/jobs/default/pi'));
    const real = (JSON.parse(last as string) as { object: Job }).object.status;
    const timeless = (value: unknown): unknown =>
      JSON.parse(JSON.stringify(value).replaceAll(/\d{4}-[^"]*Z/g, 'T'));
    expect(timeless(get<Job>('job pi').status)).toEqual(timeless(real));
  });

  test('that fails three times is given up, with longer pauses between', () => {
    const { apply, wait, list, type, events } = terminal();
    apply(manifest('bad', 'backoffLimit: 2', '[sh, -c, "echo no luck; exit 1"]'));
    wait(70);
    expect(type('kubectl get job bad')).toMatch(/bad +Failed +0\/1/);
    const created = list<Pod>('pods')
      .map(({ metadata }) => Date.parse(metadata.creationTimestamp as string) / 1000)
      .sort((a, b) => a - b);
    const pauses = created.slice(1).map((at, i) => at - (created[i] as number));
    expect(pauses).toHaveLength(2);
    expect(pauses[0]).toBeGreaterThanOrEqual(10);
    expect(pauses[1]).toBeGreaterThanOrEqual(20);
    expect(events('Job').at(-1)).toBe('BackoffLimitExceeded Job has reached the specified backoff limit');
  });

  test('without a restart policy is refused in the words of the API', () => {
    const { apply } = terminal();
    const yaml =
      'apiVersion: batch/v1\nkind: Job\nmetadata: {name: x}\nspec: {template: {spec: {containers: [{name: c, image: busybox}]}}}\n';
    expect(apply(yaml)).toContain(
      'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
    );
  });

  test('at its deadline takes its Pods with it', () => {
    const { apply, wait, get, list } = terminal();
    apply(manifest('slow', 'activeDeadlineSeconds: 30', '[sh, -c, "trap exit TERM; sleep 600"]'));
    wait(75);
    expect(get<Job>('job slow').status?.conditions?.map(({ type, reason }) => `${type} ${reason}`)).toEqual([
      'FailureTarget DeadlineExceeded',
      'Failed DeadlineExceeded',
    ]);
    expect(list('pods')).toEqual([]);
  });
});
