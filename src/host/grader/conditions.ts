/** Tests the conditions of a check on a hidden branch. */
import { matchesWildcard } from '../../base/wildcard.ts';
import type { LabCondition, ObjectCondition } from '../../protocol/lab.ts';
import { viewStateOf } from '../worker/view-state-of.ts';
import { testConnections } from './changed-connections.ts';
import { testNoChanges } from './changed-objects.ts';
import { testNoNewPermissions } from './changed-permissions.ts';
import { testCommand } from './command-conditions.ts';
import { applyWrite, type HiddenBranch } from './hidden-branch.ts';
import { testObjectsNow } from './lasting-readiness.ts';
import { type Objects, testObjects } from './object-conditions.ts';
import { matches } from './patterns.ts';
import { testSurvival } from './survived-faults.ts';
import { allOf, expecting, quotedPattern, type Verdict, verdict } from './verdict.ts';

/** The state when the student took over. */
export interface LabStart {
  readonly atUs: number;
  readonly objects: () => Objects;
}

const CLIENTS = 'clients';

function testResponses(
  { status, percent }: Extract<LabCondition, { kind: 'responses' }>,
  { timeline: { simulator } }: HiddenBranch,
): Verdict {
  const detail = simulator.hasPart(CLIENTS) && viewStateOf(simulator, simulator.indexOf(CLIENTS)).detail;
  const answers = detail && detail.kind === 'clients' ? detail.answers : [];
  const unexpected = answers.filter(({ code }) => !matches(code, status));
  const sumOf = (list: typeof answers): number => list.reduce((sum, { count }) => sum + count, 0);
  const [total, others] = [sumOf(answers), sumOf(unexpected)];
  if (total === 0) return verdict(false, 'no-requests');
  const passed = matches((100 * (total - others)) / total, percent);
  return others === 0
    ? verdict(passed, 'responses', { matching: total, total })
    : verdict(passed, 'other-responses', {
        others,
        total,
        codes: unexpected.map(({ code }) => code).join(', '),
      });
}

/** Tests a condition after every write that can affect it, until the outcome is certain. */
function testHistory(condition: ObjectCondition, branch: HiddenBranch, start: LabStart): Verdict {
  const period = condition.while;
  const isRelevant = (key: string): boolean =>
    [condition, period ?? condition].some(
      (one) =>
        matchesWildcard(key, one.key) || (one.endpoints.length > 0 && key.startsWith('endpointslices.')),
    );
  const objects = new Map([...start.objects()].filter(([key]) => isRelevant(key)));
  const writes = branch.timeline.simulator.trace
    .objectWrites()
    .filter(({ atUs, key }) => atUs > start.atUs && isRelevant(key));
  const test = (): Verdict => {
    const within = period && testObjects(period, objects, start.objects);
    return within?.passed === false
      ? { ...within, passed: condition.when === 'always' }
      : testObjects(condition, objects, start.objects);
  };
  let latest = test();
  for (const write of writes) {
    const { passed, observed } = latest;
    if (passed === (condition.when === 'once'))
      return { ...latest, ...verdict(passed, observed.code, { ...observed.params, earlier: 1 }) };
    applyWrite(objects, write);
    latest = test();
  }
  if (condition.when === 'always') return latest;
  return { ...latest, actual: { ...latest.observed, params: { ...latest.observed.params, never: 1 } } };
}

/** Adds a flag to the expectation, for which its text gets a remark. */
const qualified = (found: Verdict, flag: string): Verdict =>
  found.expected ? expecting(found, found.expected.code, { ...found.expected.params, [flag]: 1 }) : found;

function testCondition(condition: LabCondition, branch: HiddenBranch, start: LabStart): Verdict {
  switch (condition.kind) {
    case 'objects':
      return condition.when === 'now'
        ? testObjectsNow(condition, branch, start.objects)
        : qualified(testHistory(condition, branch, start), condition.when);
    case 'command':
      return testCommand(condition, branch);
    case 'responses':
      return expecting(testResponses(condition, branch), 'responses', {
        status: quotedPattern(condition.status),
        percent: condition.percent.join(' / '),
      });
    case 'no-changes':
      return testNoChanges(condition, branch.objects(), start.objects());
    case 'no-new-permissions':
      return testNoNewPermissions(condition, branch.objects(), start.objects());
    case 'no-new-connections':
    case 'no-lost-connections':
      return testConnections(condition, branch.objects(), start.objects());
    case 'survives':
      return testSurvival(condition, branch);
    case 'any': {
      const verdicts = condition.conditions.map((one) => testCondition(one, branch, start));
      return (
        verdicts.find(({ passed }) => passed) ?? qualified(verdicts[0] ?? NOTHING_TO_TEST, 'alternative')
      );
    }
  }
}

const NOTHING_TO_TEST = verdict(false, 'count', { count: 0, resource: 'conditions' });

/** Commands among the conditions advance the branch. */
export function testConditions(
  conditions: readonly LabCondition[],
  branch: HiddenBranch,
  start: LabStart,
): Verdict {
  function* verdicts(): Iterable<Verdict> {
    for (const [i, one] of conditions.entries()) yield { ...testCondition(one, branch, start), condition: i };
  }
  return allOf(verdicts(), NOTHING_TO_TEST);
}
