/** Assignments and hand-ins for tests. */
import type { RandomStream } from '../../../../base/hashing/random-stream.ts';
import { type Assignment, type AssignmentOutline, seedFor } from '../../../../labs/assignment.ts';
import { splitLabFile } from '../../../../labs/format/lab-file.ts';
import { LAB_REVISION } from '../../../../labs/format/lab.ts';
import type { HandIn } from '../../../../labs/hand-in.ts';
import type { Action, JournalEntry } from '../../../../protocol/action.ts';
import { RELEASE } from '../../../../protocol/release.ts';

/** The code has so many values that no two test names share a variant. */
export const OWN_LAB = `world: standard
vars:
  code: { from: 100000, to: 999999 }
checks:
  created:
    expect: { object: configmaps/default/answer }
  value:
    expect: { object: configmaps/default/answer, has: { data.code: '<<code>>' } }
solutions:
  - kubectl create configmap answer --from-literal=code=<<code>>
--- en
# Create a ConfigMap

## task
Create the ConfigMap \`answer\` with \`code=<<code>>\`.

## check.created
The ConfigMap exists

## check.value
It has the right value
`;

export const ASSIGNMENT: Assignment = {
  title: 'Week 3: Services',
  mode: 'exam',
  limitInSeconds: 1800,
  dueInMs: Date.UTC(2026, 8, 30, 18),
  labs: [{ id: 'service-unreachable' }, { id: 'answer', source: splitLabFile('answer.lab', OWN_LAB).source }],
};

export const typed = (atUs: number, line: string): JournalEntry => ({
  atUs,
  action: { kind: 'kubectl', session: 't1', line, hasEditor: true },
});

/** A punctual hand-in with these actions, by lab ID. */
export function handInOf(
  assignment: AssignmentOutline,
  student: string,
  work: Readonly<Record<string, readonly JournalEntry[]>>,
): HandIn {
  const attempts = Object.entries(work).map(([id, actions]) => ({
    id,
    seed: seedFor(student, id),
    actions,
    endUs: (actions.at(-1)?.atUs ?? 0) + 10_000_000,
    hints: 0,
    spentInSeconds: 240,
    isSubmitted: true,
    revision: LAB_REVISION,
  }));
  return { release: RELEASE, student, madeInMs: Date.UTC(2026, 8, 29), assignment, attempts };
}

const PIECES = [
  'a',
  'Z',
  '7',
  ' ',
  '"',
  "'",
  '\\',
  '\n',
  '\r\n',
  '#',
  '%',
  '=',
  '€', // Three bytes in UTF-8, like a Chinese character.
  'é',
  '🙂',
  '\u0000',
  '{',
];

const randomText = (random: RandomStream): string =>
  Array.from({ length: random.between(0, 30) }, () => random.pick(PIECES)).join('');

/** A request like the ones that a real kubectl sends. */
export const kubectlRequest = (id: number, uri: string, body = ''): Action => ({
  kind: 'http',
  request: {
    id,
    method: body === '' ? 'GET' : 'POST',
    uri,
    headers: [
      ['user-agent', 'kubectl/v1.36.0 (linux/amd64) kubernetes/ecf6dec'],
      ['accept', 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json'],
      ['content-type', 'application/json'],
      ['kubectl-command', 'kubectl get'],
    ],
    body,
  },
});

export function randomActions(random: RandomStream): readonly JournalEntry[] {
  const text = () => randomText(random);
  const makers: readonly (() => Action)[] = [
    () => typed(0, text()).action,
    () => ({ kind: 'kubectl', session: 't1', line: text() }),
    () => ({ kind: 'kubectl', session: 't1', line: text(), hasEditor: true, missing: [text()] }),
    () => ({ kind: 'kubectl', session: 't2', line: text(), files: { [text()]: text() } }),
    () => ({ kind: 'editor', session: 't1', save: { path: text(), text: text() }, closes: true }),
    () => ({ kind: 'interrupt', session: 't1' }),
    () => kubectlRequest(random.between(1, 99), text(), text()),
    () => ({ kind: 'http-cancel', request: random.between(1, 99) }),
  ];
  let atUs = 50_000_000;
  return Array.from({ length: random.between(0, 12) }, () => {
    atUs += random.between(0, 9_000_000);
    return { atUs, action: random.pick(makers)() };
  });
}
