import { expect, test } from 'vitest';
import { lessonFolders, readLessonFolder } from '../../../scripts/build/lesson-files.ts';
import { sceneOf } from './scene.ts';

const sceneIn = (id: string) =>
  sceneOf(readLessonFolder(lessonFolders().find((folder) => folder.endsWith(`/${id}`)) ?? '').lesson);

test('a lesson takes place where its plan has something to do, and breaks what it switches off', () => {
  expect(sceneIn('etcd-loses-members')).toEqual({ lit: ['etcd-1'], broken: ['etcd-2', 'etcd-3'], pods: 1 });
  expect(sceneIn('it-comes-back')).toEqual({ lit: [], broken: ['kube-controller-manager'], pods: 3 });
  expect(sceneIn('node-unplugged')).toMatchObject({ broken: ['node-1'], pods: 3 });
  expect(sceneIn('is-docker-gone')).toMatchObject({ lit: ['node-3'], broken: ['node-1', 'node-2'] });
});
