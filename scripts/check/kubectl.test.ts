import { expect, test } from 'vitest';
import { findKubectl, type Machine } from './kubectl.ts';

const OLD = { path: '/old/kubectl', version: 'v1.32.4' };
const MATCHING = { path: '/new/kubectl', version: 'v1.36.1' };

const find = (machine: Partial<Machine>) =>
  findKubectl({
    platform: 'linux-x64',
    named: '',
    installed: () => [OLD],
    download: () => 'pinned',
    ...machine,
  });

test('KUBECTL comes first', () => {
  expect(find({ named: '/my/kubectl' })).toBe('/my/kubectl');
});

test('Linux on x64 uses the pinned binary', () => {
  expect(find({})).toBe('pinned');
});

test.each(['darwin-arm64', 'win32-x64', 'linux-arm64'])(
  '%s uses a matching kubectl on the PATH, or says what to install',
  (platform) => {
    expect(find({ platform, installed: () => [OLD, MATCHING] })).toBe(MATCHING.path);
    expect(() => find({ platform })).toThrow(`for ${platform}. /old/kubectl is v1.32.4. Install it`);
    expect(() => find({ platform, installed: () => [] })).toThrow('need kubectl v1.36');
  },
);
