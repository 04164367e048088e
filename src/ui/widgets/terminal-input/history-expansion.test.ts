/** The expected results were recorded from an interactive bash 5.2. */
import { expect, test } from 'vitest';
import { expandHistory } from './history-expansion.ts';

const history = { first: 1, lines: ['echo one "two words" | cat', 'echo a b /tmp/x.yaml'] };

test.each([
  ['!!', 'echo a b /tmp/x.yaml'],
  [': !! c', ': echo a b /tmp/x.yaml c'],
  ['!1', 'echo one "two words" | cat'],
  ['!-2', 'echo one "two words" | cat'],
  ['!ec', 'echo a b /tmp/x.yaml'],
  ['!?two?', 'echo one "two words" | cat'],
  [': !$ !^ !*', ': /tmp/x.yaml a a b /tmp/x.yaml'],
  [': !1:2 !!:1-2 !:2* !!:1-', ': "two words" a b b /tmp/x.yaml a b'],
  [': !$:h !$:t !$:r !$:e', ': /tmp x.yaml /tmp/x .yaml'],
  ['^a^z', 'echo z b /tmp/x.yaml'],
  ['!!:gs/a/&&/', 'echo aa b /tmp/x.yaaml'],
  [': "\'!$\'"', ': "\'/tmp/x.yaml\'"'],
  ['!nope', 'bash: !nope: event not found'],
  ['!9', 'bash: !9: event not found'],
  [': "hi!there"', 'bash: !there: event not found'],
  [': !!:7', 'bash: :7: bad word specifier'],
  ['^q^z', 'bash: :s^q^z: substitution failed'],
])('%s gives %s', (typed, text) => {
  expect(expandHistory(typed, history)).toEqual(
    text.startsWith('bash:') ? { message: text } : { line: text },
  );
});

test.each([
  ': \'!!\' \\!! a!=b "hi!" $! ${!HOME*} [!a] # !!',
  '! true',
  ': "$(echo \'!x\')"',
  ": <<EOF\n#!/bin/sh\nit's !!\nEOF",
])('%s stays as it is', (line) => {
  expect(expandHistory(line, history)).toEqual({ line });
});
