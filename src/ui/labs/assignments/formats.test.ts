import { strToU8, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { LIMITS } from '../../../base/limits.ts';
import { ENCODINGS, gbk } from '../../../base/testing/encodings.ts';
import { testSize } from '../../../base/testing/test-size.ts';
import { assignmentKey } from '../../../labs/assignment.ts';
import { drawExam, latestExam } from '../../../labs/exams.ts';
import { streamOf } from '../../../labs/format/variant.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { deflateText } from '../../storage/link/compress.ts';
import { repairLink } from '../../storage/link/repair-link.ts';
import { assignmentEnvelope } from './assignment-format.ts';
import { handInOfRun, runOf } from './assignment-run.ts';
import { encodeFile, encodeFragment } from './envelope.ts';
import { encodeHandInFile, handInEnvelope } from './hand-in-format.ts';
import { loadAssignment } from './load-assignment.ts';
import { type Input, inputsInFile, inputsInText } from './read-inputs.ts';
import { ASSIGNMENT, handInOf, kubectlRequest, OWN_LAB, randomActions, typed } from './testing/samples.ts';
import './texts.ts';

const SEEDS = Array.from({ length: testSize('FORMAT_SEEDS', 25, 300) }, (_, i) => i + 1);
const PAGE = 'https://example.org/orrery/';
const t = translatorFor('en');
const loaded = await loadAssignment(ASSIGNMENT);
const sample = handInOf(loaded.outline, '张三', {
  answer: [typed(50_000_000, 'ls'), typed(60_000_000, 'pwd')],
});
const sampleFile = encodeFile(handInEnvelope(sample));
const assignmentFile = encodeFile(assignmentEnvelope(ASSIGNMENT));

const read = (content: string | Uint8Array) =>
  inputsInFile('work.json', new Blob([typeof content === 'string' ? content : Uint8Array.from(content)]));
const summaryOf = (input: Input): string => (input.kind === 'refused' ? t.say(input.cause) : input.kind);
const linkTo = async (handIn: typeof sample) => PAGE + (await encodeFragment(handInEnvelope(handIn)));

function randomHandIn(seed: number) {
  const random = streamOf(seed, 'hand-in');
  const student = random.pick(['张三', '=1+1', 'O\'Neil, "Al"', '007', '__proto__']);
  return handInOf(loaded.outline, student, { answer: randomActions(random), other: randomActions(random) });
}

describe('round trip', () => {
  test.each(SEEDS)('hand-in %i, as a link and as a file in any encoding', async (seed) => {
    const handIn = randomHandIn(seed);
    const expected = [{ name: 'work.json', kind: 'hand-in', handIn }];
    const link = await linkTo(handIn);
    const file = await encodeHandInFile(handInEnvelope(handIn));
    expect(repairLink(link)).toBe(link);
    for (const [, encode] of ENCODINGS)
      for (const text of [link, file, file.replaceAll('\n', '\r\n')])
        expect(await read(encode(text))).toEqual(expected);
  });

  test.each(ENCODINGS)('an assignment with its own lab, in %s', async (_name, encode) => {
    const link = PAGE + (await encodeFragment(assignmentEnvelope(ASSIGNMENT)));
    const withCrlfLab = assignmentFile.replaceAll('\\n', '\\r\\n');
    for (const text of [link, assignmentFile.replaceAll('\n', '\r\n'), withCrlfLab])
      expect(await read(encode(text))).toEqual([
        { name: 'work.json', kind: 'assignment', assignment: loaded },
      ]);
  });

  test('keys may be in any order, and the version may be in quotes', async () => {
    const reversed = Object.entries(JSON.parse(sampleFile) as object).toReversed();
    for (const text of [
      JSON.stringify(Object.fromEntries(reversed)),
      sampleFile.replace('In": 1', 'In": "1"'),
    ])
      expect(await read(text)).toMatchObject([{ handIn: sample }]);
  });

  test('GBK is read, another encoding is refused, and a link is found in any encoding', async () => {
    expect(await read(gbk(sampleFile))).toMatchObject([{ handIn: sample }]);
    const latin1 = (text: string) => Buffer.from(text, 'latin1');
    const [refused] = await read(latin1(sampleFile.replace('张三', 'René')));
    expect(summaryOf(refused as Input)).toContain('Line 4 of the file is not UTF-8');
    expect(await read(latin1(`Voilà: ${await linkTo(sample)}`))).toMatchObject([{ handIn: sample }]);
  });

  test('links are found in a quoted email and in an HTML export', async () => {
    const [first, second] = [await linkTo(sample), await linkTo({ ...sample, student: 'Ada' })];
    const wrapped = first.replaceAll(/.{60}/g, '$&\r\n> ');
    const inputs = await inputsInText('mail', `> ${wrapped}. Thanks!\n<a href="${second}">${second}</a>`);
    expect(inputs).toMatchObject([
      { name: 'mail (1)', handIn: { student: '张三' } },
      { name: 'mail (2)', handIn: { student: 'Ada' } },
    ]);
  });

  test("a real kubectl's 4,000 requests make a small file, and no link", async () => {
    const random = streamOf(1, 'requests');
    const actions = Array.from({ length: 4000 }, (_, i) => ({
      atUs: 50_000_000 + i * 900_000 + random.between(0, 800_000),
      action: kubectlRequest(i + 1, `/api/v1/namespaces/shop/pods/web-${random.between(1, 50)}`),
    }));
    const handIn = handInOf(loaded.outline, 'Ada', { answer: actions });
    const file = await encodeHandInFile(handInEnvelope(handIn));
    expect(file.length).toBeLessThan(80_000);
    expect(await read(file)).toEqual([{ name: 'work.json', kind: 'hand-in', handIn }]);
    expect(await encodeFragment(handInEnvelope(handIn))).toBeNull();
  });

  test('there is no link for text that compresses well but is too long to open', async () => {
    const handIn = handInOf(loaded.outline, 'Ada', { answer: [typed(50_000_000, 'x'.repeat(3_000_000))] });
    expect(await encodeFragment(handInEnvelope(handIn))).toBeNull();
  });
});

describe('damaged input', () => {
  const JUNK: unknown[] = [
    null,
    true,
    -1,
    1.5,
    1e300,
    '',
    'x'.repeat(500),
    [],
    [[]],
    {},
    { toString: 1, valueOf: 1 },
  ];

  /** Every object or list in a value, with each of its keys. */
  const placesIn = (value: unknown): readonly (readonly [Record<string, unknown>, string])[] =>
    typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([key, child]) => [
          [value as Record<string, unknown>, key] as const,
          ...placesIn(child),
        ])
      : [];

  test.each(SEEDS)('wrong values never throw, and each refusal has a text (seed %i)', async (seed) => {
    const random = streamOf(seed, 'damage');
    for (let i = 0; i < 20; i += 1) {
      const record: unknown = JSON.parse(
        i % 5 ? encodeFile(handInEnvelope(randomHandIn(seed))) : assignmentFile,
      );
      const [owner, key] = random.pick(placesIn(record));
      owner[key] = random.pick(JUNK);
      const [input] = await read(JSON.stringify(record));
      expect(summaryOf(input as Input)).not.toMatch(/\.bad\.|\{\w+[,}]/);
    }
  });

  test.each(SEEDS)('a cut file or link, or a changed link, is refused (seed %i)', async (seed) => {
    const random = streamOf(seed, 'cut');
    const link = await linkTo(randomHandIn(seed));
    const at = random.between(link.indexOf('=') + 4, link.length - 1);
    const changed = link.slice(0, at) + (link[at] === 'a' ? 'b' : 'a') + link.slice(at + 1);
    for (const text of [
      link.slice(0, at),
      changed,
      sampleFile.slice(0, random.between(0, sampleFile.length - 2)),
    ])
      expect(await read(text)).toMatchObject([{ kind: 'refused' }]);
  });

  const attemptWith = (fields: object) => {
    const record = JSON.parse(sampleFile) as { attempts: object[] };
    return JSON.stringify({ ...record, attempts: [{ ...record.attempts[0], ...fields }] });
  };
  const actionsOf = (...actions: readonly unknown[]) => attemptWith({ actions });
  const assignmentWith = (labs: object[]) => JSON.stringify({ ...JSON.parse(assignmentFile), labs });
  const manyActions = Array.from({ length: LIMITS.handInActions + 1 }, () => [1, 'ls']);

  test.each([
    ['“attempts[0].actions[1]” (line 1) is out of order', actionsOf([9, 'ls'], [8, 'ls'])],
    ['“attempts[0].actions[0]” (line 1) is out of order', actionsOf([9e9, 'ls'])],
    ['students cannot take (heal-all)', actionsOf([9, { kind: 'heal-all' }])],
    [
      'students cannot take (kubectl)',
      actionsOf([9, { kind: 'kubectl', session: 'lab-grader', line: 'ls' }]),
    ],
    ['at most 10,000 items', attemptWith({ actions: manyActions })],
    ['more than the limit of 12 hours', attemptWith({ endUs: 1e18 })],
    ['“attempts[0].hints” (line 1) must be an integer from 0 to 3', attemptWith({ hints: -1 })],
    ['“student” (line 4) must have 1 to 80', sampleFile.replace('张三', '\u200d')],
    ['newer release', sampleFile.replace('HandIn": 1', 'HandIn": 2')],
    ['“kubeOrreryHandIn” must be the format version, 1', sampleFile.replace('HandIn": 1', 'HandIn": "one"')],
    ['not valid JSON at line 5, column 1', '{\n"kubeOrreryAssignment": 1,\n"title": "a",\n"labs": [],\n}'],
    ['not valid JSON at line 1, column 1', `// Week 3\n${assignmentFile}`],
    [
      '“mode” (line 4) must be one of: practice, exam',
      assignmentFile.replace(/"mode": "\w+"/, '"mode": "quiz"'),
    ],
    ['“title” (line 1) is missing', assignmentFile.replace('"title"', '"name"')],
    ['larger than the limit', sampleFile + ' '.repeat(LIMITS.classFileInBytes)],
    ['not a Kube Orrery assignment', '{"score": 100}'],
    ['does not have the following labs: gone, later', assignmentWith([{ id: 'gone' }, { id: 'later' }])],
    ['lists the lab “a” twice', assignmentWith([{ id: 'a' }, { id: 'a' }])],
    ['mine.lab, line 1:', assignmentWith([{ id: 'mine', file: OWN_LAB.replace('standard', 'nowhere') }])],
  ])('says: %s', async (message, text) => {
    expect((await read(text)).map(summaryOf)).toEqual([expect.stringContaining(message)]);
  });

  test('decompression stops at its limit', async () => {
    const attempts = await deflateText(' '.repeat(LIMITS.handInUnpackedInBytes + 1));
    const inputs = await read(JSON.stringify({ ...JSON.parse(sampleFile), attempts }));
    expect(inputs.map(summaryOf)).toEqual([expect.stringContaining('when decompressed')]);
  });
});

test('a zip file gives its hand-ins, and names the files that it cannot use', async () => {
  const zip = zipSync({
    '张三_17_assignsubmission_file/work.json': strToU8(sampleFile),
    'Ada_18/onlinetext.html': strToU8(`<p>${await linkTo({ ...sample, student: 'Ada' })}</p>`),
    'Bob_19/essay.pdf': strToU8('%PDF-1.7'),
    'Eve_20/huge.json': new Uint8Array(LIMITS.classFileInBytes + 1),
    '__MACOSX/._work.json': strToU8('x'),
  });
  expect((await read(zip)).map(({ name, kind }) => [name, kind])).toEqual([
    ['Eve_20/huge.json', 'refused'],
    ['张三_17_assignsubmission_file/work.json', 'hand-in'],
    ['Ada_18/onlinetext.html', 'hand-in'],
    ['Bob_19/essay.pdf', 'refused'],
  ]);
  expect((await read(zip.slice(0, 200))).map(summaryOf)).toEqual([
    expect.stringContaining('zip file is damaged'),
  ]);
});

describe('a mock exam as an assignment', () => {
  const mockExam = latestExam('cka', 7);
  const labs = drawExam(mockExam).map(({ id }) => ({ id }));
  const exam = { ...ASSIGNMENT, mode: 'exam', mockExam, labs } as const;
  const file = encodeFile(assignmentEnvelope(exam));

  test('keeps its number from the file to the run and the hand-in', async () => {
    const [input] = await read(file);
    if (input?.kind !== 'assignment') throw new Error('The assignment was refused.');
    const { outline } = input.assignment;
    const run = runOf(input.assignment, 'Ada');
    expect(run).toMatchObject({ mockExam, labs });
    const handIn = handInOfRun(run.handIn as NonNullable<typeof run.handIn>, [], sample);
    expect(await read(await linkTo(handIn))).toMatchObject([{ handIn: { assignment: outline } }]);
    // Without its number, the same tasks would have hints.
    expect(assignmentKey({ ...outline, mockExam: undefined })).not.toBe(assignmentKey(outline));
  });

  test.each([
    ['cka-1000000007', 'cks-1', 'must name a mock exam'],
    ['cka-1000000007', 'cka-7', 'exactly the tasks of its number'],
    ['"exam"', '"practice"', 'needs the mode'],
  ])('is refused if %s becomes %s', async (from, to, cause) => {
    expect((await read(file.replace(from, to))).map(summaryOf)).toEqual([expect.stringContaining(cause)]);
  });
});
