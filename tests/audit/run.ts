/** `npm run audit` checks pictures against their runs, and sums up what it finds. */
import { loadStepPictures } from '../../scripts/screens/load-step-pictures.ts';
import { groupBy } from '../../src/base/collections/group-by.ts';
import { exitWithUsage, parseCommandLine } from '../../src/host/node/command-line.ts';
import type { Finding, Report } from './checks/audit.ts';
import type { Audited } from './subjects.ts';

// The pictures import style sheets, which Node can skip only after this.
await loadStepPictures();
const { findingText } = await import('./held-frames.ts');
const { SUBJECTS } = await import('./subjects.ts');

const COMMAND = {
  name: 'npm run audit --',
  operands: '<subject> [name]...',
  description:
    `Check each held frame against the trace and the API's history. The subject is one of: ${[...SUBJECTS.keys()].join(', ')}. ` +
    'Names choose among its cases. For "lines", they are commands or faults to play in an untidy cluster.',
  flags: [
    {
      name: 'seeds',
      value: 'RANGE',
      default: '1-3',
      description: 'For "random" and "forms", such as 1-500 or 7,12',
    },
    { name: 'preset', value: 'NAME', default: 'standard+dns+fast-metrics', description: 'For "lines"' },
    { name: 'all', description: 'Print every finding, not one of each sort' },
  ],
} as const;

const { values, positionals } = parseCommandLine(COMMAND);
const [name = '', ...names] = positionals;
const subject = SUBJECTS.get(name) ?? exitWithUsage(COMMAND, `There is no subject "${name}".`);
if (!/^\d+(?:-\d+)?(?:,\d+(?:-\d+)?)*$/.test(values.seeds))
  exitWithUsage(COMMAND, `"${values.seeds}" is not a range of seeds.`);
const seeds = values.seeds.split(',').flatMap((range) => {
  const [from = 1, to = from] = range.split('-').map(Number);
  return Array.from({ length: to - from + 1 }, (_, i) => from + i);
});

/** Equal for findings that differ only in names and numbers. */
const sortOf = ({ check, caption, id, message }: Finding): string =>
  [
    check,
    name === 'forms' ? caption : '',
    check === 'captions' ? id : /^[a-z -]*/.exec(id)?.[0],
    message.replaceAll(/"[^"]*"|\S*[\d/]\S*/g, ''),
  ].join();

const audited: Audited[] = [];
const seen = new Set<string>();
for await (const one of subject({ names, seeds, preset: values.preset })) {
  audited.push(one);
  const news = one.report.findings.filter((finding) => {
    const isNew = values.all || !seen.has(sortOf(finding));
    seen.add(sortOf(finding));
    return isNew;
  });
  if (news.length > 0)
    console.log([one.title, ...news.map((finding) => `  ${findingText(finding)}`)].join('\n'));
}

function summaryOf(some: readonly Audited[]): Record<string, number> {
  const sum = (read: (report: Report) => number) =>
    some.reduce((total, { report }) => total + read(report), 0);
  return {
    stories: some.length,
    failed: sum(({ findings }) => Number(findings.length > 0)),
    steps: sum(({ steps }) => steps),
    exempted: sum(({ exempted }) => exempted),
    arrows: sum(({ arrows }) => arrows),
    inferred: sum(({ inferredArrows }) => inferredArrows),
    'with a named end': sum(({ namedArrows }) => namedArrows),
  };
}

const kinds = [...groupBy(audited, ({ kind }) => kind), ['all', audited] as const];
console.table(Object.fromEntries(kinds.map(([kind, some]) => [kind, summaryOf(some)])));
const failures = audited.flatMap(({ report }) => [...new Set(report.findings.map(({ check }) => check))]);
for (const [check, same] of groupBy(failures, String)) console.log(`${check}: ${same.length} failed`);
process.exitCode = failures.length > 0 || audited.length === 0 ? 1 : 0;
