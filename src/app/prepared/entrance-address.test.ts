import { expect, test } from 'vitest';
import { ENTRANCES } from '../../ui/session/prepared.ts';
import { entranceOf } from './entrance-address.ts';

test.each([
  ['#canary:1', { name: 'canary', step: 1 }],
  ['#etcd-v2-and-v3:12', { name: 'etcd-v2-and-v3', step: 12 }],
  ['?embed=1#lesson=canary', { name: 'canary', step: 1 }],
  ['?embed=1#lang=zh-CN&step=3&lesson=canary', { name: 'canary', step: 3 }],
  ['?view=architecture', { name: ENTRANCES.map, step: 1 }],
  ['?lang=zh-CN#canary:1', { name: 'canary', step: 1 }],
  ['?view=architecture&lang=en', { name: ENTRANCES.map, step: 1 }],
  ['', undefined],
  ['#canary', { name: 'canary', step: 1 }],
  ['#canary@5', { name: 'canary', step: 5, isPermanent: true }],
  ['?lang=en&utm_source=chat#canary', { name: 'canary', step: 1 }],
  ['?lang=en&embed=1#lesson=canary', { name: 'canary', step: 1 }],
  ['#intro', undefined],
  ['#lessons/canary', undefined],
  ['#run=kubectl+get+nodes', undefined],
  ['#~mine:1', undefined],
  ['#../../index:1', undefined],
  ['?lesson=canary.lesson#canary:1', undefined],
  ['?mode=playground&view=architecture', undefined],
  ['?embed=1#step=2', undefined],
])('the address "%s" names the entrance %o', (address, entrance) => {
  expect(entranceOf(new URL(`http://localhost/${address}`))).toEqual(entrance);
});
