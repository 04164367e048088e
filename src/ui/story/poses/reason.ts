/** Puts a Reason from the engine into words and shapes. It compares nothing itself. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { formatSeconds } from '../../../kube/notation/time.ts';
import type { Evidence } from '../../../protocol/evidence.ts';
import {
  type AmountReason,
  countOf,
  type Entries,
  type Entry,
  isListReason,
  type Reason,
} from '../../../protocol/reason.ts';
import type { Translate } from '../../kit/i18n.ts';
import en from '../../kit/i18n/en/reason.json';
import zhCN from '../../kit/i18n/zh-CN/reason.json';
import type { Operand, ReasonView } from '../../shapes/poses/reason-pose.ts';
import { registerCaptions } from '../texts.ts';
import { sharedPrefixOf } from '../../shapes/records/record.ts';
import { terminatingCountOf } from './endpoints-reason.ts';
import { shortImage } from '../../kit/short-image.ts';
import { lastSegmentOf, shortLabels } from './names.ts';

registerCaptions(en, zhCN);

type Shape = 'count' | 'usage' | 'timer' | 'clock' | 'tries';
type Part = readonly [reason: Reason, colour: string];
type Verdict = ReasonView['verdict'];
type Operands = readonly [desired: Operand, actual: Operand];

const SHAPES: Readonly<Record<AmountReason['rule'], Shape>> = {
  pods: 'count',
  replicas: 'count',
  rollout: 'count',
  history: 'count',
  completions: 'count',
  bounds: 'count',
  disabled: 'count',
  failures: 'count',
  backoff: 'timer',
  deadline: 'timer',
  ttl: 'timer',
  heartbeat: 'timer',
  toleration: 'timer',
  'toleration.wait': 'timer',
  schedule: 'clock',
  'schedule.wait': 'clock',
  usage: 'usage',
  'usage.hold': 'usage',
  probe: 'tries',
};

/** Any other rule has found a difference, and acts on it. */
const VERDICTS: Readonly<Partial<Record<Reason['rule'], readonly [Verdict['symbol'], Verdict['tone']]>>> = {
  completions: ['=', 'good'],
  schedule: ['=', 'good'],
  ttl: ['due', 'warning'],
  adopt: ['=', 'good'],
  volume: ['=', 'good'],
  available: ['=', 'good'],
  dependents: ['=', 'good'],
  emptied: ['=', 'good'],
  unused: ['=', 'good'],
  failures: ['<', 'bad'],
  deadline: ['due', 'bad'],
  heartbeat: ['due', 'bad'],
  toleration: ['due', 'bad'],
  taint: ['≠', 'bad'],
  probe: ['≠', 'bad'],
  containers: ['≠', 'bad'],
  mount: ['≠', 'bad'],
  metrics: ['≠', 'bad'],
  backoff: ['wait', 'warning'],
  'schedule.wait': ['wait', 'warning'],
  'toleration.wait': ['wait', 'warning'],
  disabled: ['wait', 'warning'],
  paused: ['wait', 'warning'],
  suspended: ['wait', 'warning'],
  order: ['wait', 'warning'],
  consumer: ['wait', 'warning'],
  used: ['wait', 'warning'],
};

/** One more takes the place of the line that would count it. */
const ENTRIES_MAX = 3;
/** The kubelet has nothing to do but wait. */
const WAITING_STAGES = /^(?:unprobed|init|standIn)$/;

const matchesOf = (side: Reason['saw']): number =>
  typeof side === 'number' ? 0 : side.first.filter(({ mark }) => mark === 'match').length;

/** For the rule's texts. */
export const paramsOf = ({
  wanted,
  saw,
  params,
  subject,
}: Reason): Readonly<Record<string, string | number>> => ({
  ...params,
  wanted: countOf(wanted),
  saw: countOf(saw),
  matches: matchesOf(saw),
  name: subject.slice(subject.lastIndexOf('/') + 1),
});

export const isKubeletWaiting = ({ params }: Reason): boolean =>
  WAITING_STAGES.test(String(params?.['stage']));

/** The variant for a Service whose Pods are not all Ready. */
function partlyReadyOf(reason: Reason): 'gained' | 'mixed' | 'unlisted' | 'unready' {
  if (matchesOf(reason.saw) === 0) return 'unready';
  if (terminatingCountOf(reason) > 0) return reason.params?.['gained'] === undefined ? 'mixed' : 'gained';
  return reason.params?.['unlisted'] === undefined ? 'mixed' : 'unlisted';
}

const isPullFailure = ({ saw }: Reason): boolean =>
  typeof saw !== 'number' &&
  saw.first.some(({ name }) => name === 'ErrImagePull' || name === 'ImagePullBackOff');

/** Of the rule's texts. Some rules have variants. */
export function prefixOf(reason: Reason): string {
  const { rule, params = {}, wanted, saw } = reason;
  if (rule === 'probe') return `reason.probe.${params['probe']}`;
  if (params['stage'] === 'create') return `reason.containers.${isPullFailure(reason) ? 'pull' : 'waiting'}`;
  if (isKubeletWaiting(reason) || params['stage'] === 'final') return `reason.containers.${params['stage']}`;
  if (params['stage'] === 'published') return 'reason.endpoints.published';
  if (rule === 'endpoints' && matchesOf(saw) < countOf(saw))
    return `reason.endpoints.${partlyReadyOf(reason)}`;
  const hasSurplus = (rule === 'ordinals' || rule === 'pods') && countOf(saw) >= countOf(wanted);
  if (params['policy'] === 'Parallel' && !hasSurplus) return 'reason.ordinals.parallel';
  return `reason.${rule}${hasSurplus ? '.surplus' : ''}`;
}

/** As on the Pod's own card, without the names of its owners. */
const shortName = (name: string): string =>
  name.includes('=')
    ? shortLabels(name)
    : lastSegmentOf(name).replace(/^.+-[b-df-hj-np-tv-xz\d]{8,10}-(?=[a-z\d]{5}$)/, 'Pod ');

function clockOf(seconds: number, nowSeconds: number, note: string): Operand {
  const [time, today] = [formatSeconds(seconds), formatSeconds(nowSeconds).slice(0, 10)];
  const text = time.slice(11, 16);
  return {
    kind: 'clock',
    text,
    note: time.startsWith(today) ? note : time.slice(0, 10),
    minutes: (seconds / 60) % 720,
  };
}

function amountsOf({ rule, wanted, saw, params = {} }: AmountReason, t: Translate): Operands {
  const slots = Math.max(wanted, saw);
  const bar = (amount: number, text: string): Operand => ({
    kind: 'bar',
    text,
    share: amount / (slots || 1),
    limit: wanted / (slots || 1),
  });
  switch (SHAPES[rule]) {
    case 'count':
      return [
        { kind: 'count', count: wanted, slots, limit: wanted },
        { kind: 'count', count: saw, slots, limit: wanted },
      ];
    case 'usage':
      return [bar(wanted, String(params['target'])), bar(saw, String(params['reading']))];
    case 'timer':
      return [
        bar(wanted, t('stage.seconds', { seconds: wanted })),
        bar(saw, t('stage.seconds', { seconds: saw })),
      ];
    case 'clock':
      return [clockOf(wanted, saw, String(params['schedule'])), clockOf(saw, saw, t('reason.now'))];
    case 'tries':
      return [
        {
          kind: 'tries',
          text: t('reason.probe.limit', { n: wanted }),
          cells: Array.from({ length: Math.min(wanted, 99) }, (_, i) => String(i + 1)),
        },
        {
          kind: 'tries',
          text: t('reason.probe.streak', { n: saw }),
          cells: Array.from({ length: Math.min(saw, 99) }, () => String(params['statusCode'])),
        },
      ];
  }
}

/** Their entries are named after images. */
const IMAGE_RULES = new Set<Reason['rule']>(['template', 'paused', 'revision', 'containers']);

const shortenerOf = ({ rule }: Reason) => (IMAGE_RULES.has(rule) ? shortImage : shortName);

function listOf({ first, count }: Entries, empty: string, shorten: typeof shortName, t: Translate): Operand {
  const entries = first.slice(0, ENTRIES_MAX + Number(count === ENTRIES_MAX + 1)).map((entry) => ({
    ...entry,
    name: entry.name.includes(' ') ? entry.name : shorten(entry.name),
  }));
  const more = count > entries.length ? t('reason.more', { n: count - entries.length }) : '';
  return { kind: 'list', entries, rest: count === 0 ? empty : more };
}

function verdictOf(reason: Reason): readonly [Verdict['symbol'], Verdict['tone']] {
  const { rule, wanted, saw } = reason;
  const sign = wanted < saw ? '<' : wanted > saw ? '>' : '=';
  if (rule === 'usage') return [sign, 'warning'];
  if (rule === 'usage.hold') return [sign, 'good'];
  if (isKubeletWaiting(reason) || prefixOf(reason) === 'reason.endpoints.unready') return ['wait', 'warning'];
  if (prefixOf(reason) === 'reason.endpoints.published') return ['=', 'warning'];
  if (rule === 'endpoints') return countOf(saw) > 0 ? ['=', 'good'] : ['≠', 'warning'];
  return VERDICTS[rule] ?? ['≠', 'warning'];
}

/** One row for each object, so that two apps never read as one. */
function rowsOf(parts: readonly Part[], side: 'wanted' | 'saw', empty: string, t: Translate): Operand {
  const prefix = sharedPrefixOf(parts.map(([part]) => String(paramsOf(part)['name'])));
  const distinct = (text: string) => (prefix ? text.replace(prefix, '…') : text);
  const isShared = ({ name }: Entry) =>
    parts.every(
      ([{ wanted }]) => typeof wanted !== 'number' && wanted.first.some((one) => one.name === name),
    );
  const contentOf = (part: Reason) => {
    const { rule, [side]: value } = part;
    if (typeof value === 'number') return { value: t('reason.podCount', { n: value }) };
    if (rule !== 'endpoints')
      return { value: value.first.map(({ name }) => shortenerOf(part)(name)).join(',') || empty };
    if (side === 'wanted') {
      // Of a selector, the label that sets it apart.
      const { name = empty } = value.first.find((one) => !isShared(one)) ?? value.first[0] ?? {};
      return { value: distinct(shortName(name)) + (value.count > 1 ? ` +${value.count - 1}` : '') };
    }
    const states = [...groupBy(value.first, (pod) => pod.value)];
    return {
      value: states.map(([state, pods]) => `${pods.length} ${state}`).join(', ') || empty,
      marks: value.first.flatMap(({ mark }) => mark ?? []),
    };
  };
  const entries = parts.map(([part, colour]) => ({
    name: distinct(String(paramsOf(part)['name'])),
    colour,
    ...contentOf(part),
  }));
  return { kind: 'list', entries, rest: '' };
}

/** With `parts`, the Reason is their sum. */
export function reasonView(
  reason: Reason,
  evidence: Evidence,
  colour: string,
  t: Translate,
  parts: readonly Part[] = [],
): ReasonView {
  const terminating = terminatingCountOf(reason);
  const params = { ...paramsOf(reason), terminating };
  const say = (part: string) => {
    const code = [
      ...(parts.length > 1 ? [`reason.${reason.rule}.joint`] : []),
      ...(reason.subject.startsWith('jobs.batch/') ? [`reason.${reason.rule}.job`] : []),
      ...(terminating > 0 ? [`${prefixOf(reason)}.terminating`] : []),
      prefixOf(reason),
      `reason.${reason.rule}`,
    ]
      .map((prefix) => `${prefix}.${part}`)
      .find((one) => t.has(one));
    return t.say({ code: code ?? `reason.${part}`, params });
  };
  const [nothing, none] = [say('nothing'), say('none')];
  const [desired, actual] =
    parts.length > 1
      ? [rowsOf(parts, 'wanted', nothing, t), rowsOf(parts, 'saw', none, t)]
      : isListReason(reason)
        ? [
            listOf(reason.wanted, nothing, shortenerOf(reason), t),
            listOf(reason.saw, none, shortenerOf(reason), t),
          ]
        : amountsOf(reason, t);
  const [symbol, tone] = verdictOf(reason);
  return {
    kind: 'reason',
    evidence,
    colour,
    desired: {
      title: say('desired'),
      source: say('wanted'),
      operand: desired,
    },
    actual: { title: say('actual'), source: say('saw'), operand: actual },
    verdict: { symbol, tone, finding: say('finding'), action: say('action') },
  };
}
