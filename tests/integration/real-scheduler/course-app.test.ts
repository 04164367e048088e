/** The file that learners download must work on a real cluster. */
import { expect, onTestFinished, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { IS_FULL_RUN } from '../../../src/base/testing/test-size.ts';
import type { KubeObject } from '../../../src/kube/json/value.ts';
import { courseAppAt } from '../../../src/lessons/course-app.ts';
import { COURSE } from '../../../src/lessons/course.ts';
import { ControlPlane } from './control-plane.ts';
import { collectionOf } from './objects.ts';

test.runIf(IS_FULL_RUN)(
  'a real kube-apiserver accepts shop.yaml after every lesson',
  async () => {
    const plane = new ControlPlane();
    onTestFinished(() => plane.stop());
    await plane.start();
    const create = (object: KubeObject) =>
      plane.call<KubeObject>(
        'POST',
        `${collectionOf(object.kind).path}?dryRun=All&fieldValidation=Strict`,
        object,
      );
    const objects = COURSE.flatMap((_, i) =>
      parseAllDocuments(courseAppAt({ lesson: i + 1, isSolved: true })),
    ).map((document) => document.toJS() as KubeObject);
    const created = await Promise.all(objects.map(create));
    expect(created.map(({ kind }) => kind)).toEqual(objects.map(({ kind }) => kind));
    await expect(create({ ...(objects[0] as KubeObject), sepc: {} })).rejects.toThrow('unknown field');
  },
  400_000,
);
