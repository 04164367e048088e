import { expect, test } from 'vitest';
import { readTranscript } from './transcript.ts';

test.each([
  ['output', 'sh', "$ ls\nit's `here\n\n$ pwd\n/\n$", 'ls\npwd'],
  ['a continuation', 'sh', '$ ls \\\n  -l |\nwc\n1', 'ls \\\n  -l |\nwc'],
  ['a here-document', 'sh', '$ cat <<EOF\n> a\n$ b\nEOF\n> a', 'cat <<EOF\n> a\n$ b\nEOF'],
  ['second prompts', 'console', '$ cat <<EOF\n> a:\n>   b\n>\n> EOF\n> c', 'cat <<EOF\na:\n  b\n\nEOF'],
  ['a flag after a second prompt', 'console', '$ ls \\\n> -l\na', 'ls \\\n-l'],
  ['a redirection', 'sh', '$ ls \\\n> a.txt', 'ls \\\n> a.txt'],
  ['an indented prompt in the output', 'console', '$ helm status a\n  $ helm get a', 'helm status a'],
  ['another prompt in the output', 'console', '$ ls\nme@example.org 5% used', 'ls'],
  ['a greeting', 'console', 'Last login: today\n$ ls', 'ls'],
  ['commands before the first prompt', 'sh', 'ls\n$ pwd\n/', 'ls\npwd'],
  ['a host name', 'sh', '[root@cp-1 ~]# ls\na\n[root@cp-1 tmp]# pwd', 'ls\npwd'],
  ['a user name', 'sh', 'me@box:~/a$ echo $ b\n$ b', 'echo $ b'],
  ['a host without a folder', 'sh', 'me@box$ ls\na', 'ls'],
  ['an arrow', 'sh', '➜  ~ ls\n$ a\n➜  shop git:(main) ✗ pwd', 'ls\npwd'],
  ["root's prompt", 'console', '# kubectl get ns\nNAME', 'kubectl get ns'],
  ['an unfinished command', 'sh', "$ echo 'a\nb", "echo 'a\nb"],
])('finds the input of a block with %s', (_, language, code, input) => {
  expect(readTranscript(code.split('\n'), language).input.join('\n')).toBe(input);
});

test.each(['ls\npwd', 'cat <<EOF\n$ a\nEOF\nls', '# kubectl lists them\nkubectl get ns'])(
  'a block without prompts has no output: %j',
  (code) => expect(readTranscript(code.split('\n'), 'console').input.join('\n')).toBe(code),
);
