import { expect, test } from 'vitest';
import { exportBypasses } from './export-rule.ts';

const EXPORT_RUN = 'src/ui/storage/privacy/export-run.ts';

const bypassesOf = (path: string, source: string, imports: string[] = []) =>
  exportBypasses(new Map([[path, imports]]), () => source);

test.each([
  ['saveFile', 'src/ui/kit/save-file.ts'],
  ['encodeMomentHash', 'src/ui/storage/link/url-hash.ts'],
  ['formatRunLink', 'src/ui/storage/link/run-link.ts'],
])('%s needs an export', (name, from) => {
  const source = `import { ${name} as write } from '…';`;
  expect(bypassesOf('src/ui/panels/new.tsx', source, [from])).toEqual([
    expect.stringContaining(`uses ${name}`),
  ]);
  expect(bypassesOf('scripts/cli/new.ts', source, [from])).toHaveLength(1);
  expect(bypassesOf('src/ui/panels/new.tsx', source, [from, EXPORT_RUN])).toEqual([]);
});

test('the Export dialog opens only with the session of an export', () => {
  const dialog = ['src/ui/panels/export/figure/figure-dialog.tsx'];
  expect(bypassesOf('src/app/new.tsx', '', dialog)).toHaveLength(1);
  expect(bypassesOf('src/app/share/export-sheet.tsx', '', dialog)).toEqual([]);
});
