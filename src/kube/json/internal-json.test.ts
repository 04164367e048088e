import { expect, test } from 'vitest';
import { internalDiff, internalPodSpec } from './internal-json.ts';
import { unifiedDiff } from '../../base/go/unified-diff.ts';

test('a change stands between three lines of what stayed, and near changes stand together', () => {
  const text = (lines: readonly (string | number)[]) => lines.join('\n');
  const old = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16];
  const next = old.map((line) => (line === 2 ? 'two' : line === 8 ? 'eight' : line));
  expect(unifiedDiff(text(old), text(next)).split('\n')).toEqual([
    '@@ -1,11 +1,11 @@',
    ' 1',
    '-2',
    '+two',
    ...[3, 4, 5, 6, 7].map((line) => ` ${line}`),
    '-8',
    '+eight',
    ' 9',
    ' 10',
    ' 11',
    '',
  ]);
  expect(unifiedDiff(text(old), text(old))).toBe('');
  expect(unifiedDiff(text(old), text([...old, 17]))).toBe('@@ -14,3 +14,4 @@\n 14\n 15\n 16\n+17\n');
});

test('the server writes every field of its own types, and calls them by their names in Go', () => {
  const before = { accessModes: ['ReadWriteOnce'], storageClassName: 'std' };
  expect(internalDiff('PersistentVolumeClaimSpec', before, { ...before, storageClassName: 'other' })).toBe(
    [
      '@@ -8,7 +8,7 @@',
      '   "Requests": null',
      '  },',
      '  "VolumeName": "",',
      '- "StorageClassName": "std",',
      '+ "StorageClassName": "other",',
      '  "VolumeMode": null,',
      '  "DataSource": null,',
      '  "DataSourceRef": null,',
      '',
    ].join('\n'),
  );
});

test('what a Pod shares with its node is part of its security context', () => {
  const spec = { containers: [] };
  const diff = internalDiff('PodSpec', internalPodSpec(spec), internalPodSpec({ ...spec, hostPID: true }));
  expect(diff).toContain('-  "HostPID": false,\n+  "HostPID": true,\n');
});
