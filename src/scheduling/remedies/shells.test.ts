import { expect, test } from 'vitest';
import { lineFor } from './shells.ts';

const PATCH = {
  args: ['patch', 'pod', 'web', '-p', JSON.stringify({ a: `it's "b"` })],
  outputFile: 'web.yaml',
};
const CREATE = { args: ['create', '-f', '-'], input: '{"a":"é"}' };

test('a POSIX shell gets quoted words, joined with &&', () => {
  expect(lineFor('posix', [PATCH, CREATE])).toBe(
    String.raw`kubectl patch pod web -p '{"a":"it'\''s \"b\""}' > web.yaml && echo '{"a":"é"}' | kubectl create -f -`,
  );
});

test('PowerShell gets a patch with escaped quotes and no spaces, and stops at a failure', () => {
  expect(lineFor('powershell', [PATCH, CREATE])).toBe(
    "& { $PSNativeCommandArgumentPassing = 'Legacy'; [Console]::OutputEncoding = [Text.UTF8Encoding]::new(); " +
      `kubectl patch pod web -p '{\\"a\\":\\"it''s\\u0020\\\\\\"b\\\\\\"\\"}' > 'web.yaml'; ` +
      `if ($?) { '{"a":"\\u00e9"}' | kubectl create -f '-' } }`,
  );
});

test('words from a snapshot stay text in PowerShell', () => {
  const label = (...words: readonly string[]) => lineFor('powershell', [{ args: ['label', ...words] }]);
  expect(label('$(id)', '1e3', '--', 'a=b,c=d', 'x\u2019; id')).toBe(
    "kubectl label '$(id)' '1e3' '--' 'a=b,c=d' 'x\u2019\u2019; id'",
  );
  expect(label('a" --all "')).toBe('');
});
