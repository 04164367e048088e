/** The records beside the nodes: the subject with its rules, an Event, the PriorityClasses and the user's plugin. */
import { keyOf, type KubeObject } from '../../../../kube/json/value.ts';
import { formatLabelSelector } from '../../../../kube/notation/labels.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod, PodSpec } from '../../../../kube/types/pod.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { stored, type Cited } from '../../../../protocol/evidence.ts';
import { moreLine } from '../../parts/fold.ts';
import { type Box, type Child, column, firstFitting, row, SPACER } from '../../../diagram/box.ts';
import { elide, wrapText, MONO_ADVANCE_IN_EM } from '../../../diagram/measure-text.ts';
import { milliCpuToCores } from '../../../narration/decision/captions.ts';
import type { Field, Mark } from '../../../shapes/poses/pose.ts';
import { bold, code, INK, type Scale, SMALL, TONES, word } from '../../../shapes/basics.ts';
import { markBox } from '../../../shapes/nodes/marks.ts';
import { valueBox } from '../../../shapes/records/record.ts';
import { recordPaint } from '../../../shapes/things/record.ts';
import { shortLabelKey } from '../../../story/poses/constraints.ts';
import { plain, specOf, statusField } from '../../../story/poses/fields.ts';
import { marksOf, userTaintsOf } from '../../../story/poses/marks.ts';
import { fullNameOf, shortLabels } from '../../../story/poses/names.ts';
import { scenePodOf } from '../../../story/poses/node-usage.ts';
import { HIGHLIGHT } from '../../parts/marks.ts';
import { paper } from '../../parts/records.ts';
import { isNewlyBound, nominationOf, type Placement, tolerationOf } from '../read-placement.ts';
import { nodeRuleOf, podRulesOf, preferredRuleOf, ruleCountOf } from '../rules.ts';
import { keyBox, priorityBars, tagBox } from '../tile.ts';
import type { Reading } from './declaration.ts';

export const RULE_ID = 'rule';
const CLASSES_MAX = 4;
const MARKS_MAX = 2;

type Entry = readonly [name: string, value: Field | Box] | false | undefined;

const stamp = (value: string | number): Field => ({ ...plain('', value), look: 'stamp' });
const blank = (value: string): Field => ({ ...plain('', value), look: 'blank' });

/** Whether the first spread constraint, or else the first Pod affinity rule, is preferred or required. */
function ruleStrengthOf(spec: PodSpec): string {
  const [[podRule], [spread]] = [podRulesOf(spec), spec.topologySpreadConstraints ?? []];
  const isSoft = spread ? spread.whenUnsatisfiable === 'ScheduleAnyway' : podRule?.isRequired === false;
  return isSoft ? 'preferred' : 'required';
}

/** The first rule of each kind, and a count of the others. */
function topologyEntries(spec: PodSpec, { reading: { t } }: Placement, label: number): readonly Entry[] {
  const [rule, [podRule], [spread]] = [
    nodeRuleOf(spec),
    podRulesOf(spec),
    spec.topologySpreadConstraints ?? [],
  ];
  const preferred = preferredRuleOf(spec);
  const term = spread ?? podRule?.term;
  const hasStrength = term !== undefined || (rule?.field === 'nodeAffinity' && rule.labelKey !== '');
  const count = ruleCountOf(spec) - [rule, podRule, spread, preferred].filter(Boolean).length;
  return [
    podRule && [
      podRule.field,
      tagBox(elide(shortLabels(formatLabelSelector(podRule.term.labelSelector ?? {})), 18), label),
    ],
    spread && ['maxSkew', plain('', spread.maxSkew)],
    term && ['topologyKey', plain('', shortLabelKey(term.topologyKey))],
    hasStrength && [t('form.placement.rule'), plain('', ruleStrengthOf(spec))],
    preferred && [t('form.placement.prefers'), tagBox(elide(preferred.text, 18), label)],
    count > 0 && [t('form.placement.moreRules'), plain('', count)],
  ];
}

function ruleEntries(spec: PodSpec, placement: Placement, { label }: Scale): readonly Entry[] {
  const { nodes, reading } = placement;
  const rule = nodeRuleOf(spec);
  const tolerated = tolerationOf(spec, placement);
  const none = markBox({ kind: 'taint', text: reading.t('form.placement.none'), state: 'preview' }, label);
  return [
    rule && [rule.field, { ...tagBox(elide(rule.text, 18), label), id: RULE_ID }],
    (tolerated !== '' || nodes.some(({ object }) => userTaintsOf(object).length > 0)) && [
      'tolerations',
      tolerated === '' ? none : keyBox(elide(tolerated, 16), label),
    ],
    ...topologyEntries(spec, placement, label),
  ];
}

function podEntries(pod: Pod, { reading, trackInMilliCpu, priorities, decision }: Placement) {
  const { t } = reading;
  const { nodeName, priority = 0 } = pod.spec;
  const nominated = nominationOf(pod, reading);
  const cpu = milliCpuToCores(scenePodOf(pod).requests.milliCpu);
  const status = (decision || nodeName) && statusField(pod);
  const first: readonly Entry[] = [
    trackInMilliCpu > 0 && ['requests', plain('', t('scene.cpus', { cpu }))],
    priorities.length > 0 && ['priority', plain('', priority)],
  ];
  const last: readonly Entry[] = [
    [
      'nodeName',
      nodeName
        ? isNewlyBound(pod, reading)
          ? stamp(nodeName)
          : plain('', nodeName)
        : blank(t('stage.noNode')),
    ],
    nominated === ''
      ? !!status && ['status', status.value === 'Pending' ? { ...status, tone: 'warning' } : status]
      : ['nominatedNodeName', { ...valueBox(stamp(nominated), '', { ...SMALL, subject: 20 }), id: RULE_ID }],
  ];
  return [first, last] as const;
}

function workloadEntries(object: KubeObject, { reading: { trace, key, sinceUs, t } }: Placement) {
  const { replicas } = specOf(object);
  const before = specOf(trace.objectAt(key, sinceUs)?.object as KubeObject | undefined).replicas ?? replicas;
  const value =
    replicas === undefined
      ? blank(t('form.placement.noField'))
      : before === replicas
        ? plain('', replicas)
        : stamp(replicas);
  const first: readonly Entry[] = [object.kind !== 'Job' && ['replicas', value]];
  return [first, []] as const;
}

export function subjectCard(placement: Placement<Reading>, scale: Scale, width: number): Child {
  const { object, spec, reading } = placement;
  if (!object || !spec || reading.has('hide:record')) return false;
  const colour = reading.cluster.colourOf(object);
  const inner = width - 2 * scale.padding;
  const small = { ...scale, subject: Math.min(scale.subject, 20), lettersMax: 18 };
  const [first, last] =
    object.kind === 'Pod' ? podEntries(object as Pod, placement) : workloadEntries(object, placement);
  const lines = [...first, ...ruleEntries(spec, placement, scale), ...last].flatMap((entry) => {
    if (!entry) return [];
    const [name, value] = [
      word(entry[0], scale.label, 'var(--t2)'),
      'look' in entry[1] ? valueBox(entry[1], colour, small) : entry[1],
    ];
    const forms = [
      row({ height: small.subject * 1.35 }, name, row({ width: 6, grow: 1 }), value),
      column({}, name, row({}, SPACER, value)),
    ];
    return firstFitting(forms, { width: inner }, (form) => form);
  });
  const name = elide(fullNameOf(object), Math.floor(inner / scale.subject / MONO_ADVANCE_IN_EM));
  return paper(
    {
      key: reading.key,
      evidence: reading.cluster.evidenceOf(reading.key),
      kind: object.kind ?? '',
      name,
      colour,
    },
    scale,
    ...lines,
  );
}

/** The taints and labels of the node that the form is about. Those that the step has added are marked. */
export function nodeCard({ reading, nodes }: Placement, scale: Scale, width: number): Child {
  const { key, t, trace, sinceUs } = reading;
  const node = nodes.find(({ name }) => key === `nodes/${name}`);
  if (node === undefined) return false;
  const marks = marksOf(node.object, t);
  const before = marksOf((trace.objectAt(key, sinceUs)?.object as Node | undefined) ?? node.object, t);
  const lines = (name: string, own: readonly Mark[], none: string) => [
    word(name, scale.label, 'var(--t2)'),
    own.length === 0 && row({ padding: 4 }, valueBox(blank(none), '', scale)),
    ...own
      .slice(0, MARKS_MAX)
      .map((mark) =>
        row(
          {},
          row(
            { padding: 6, ...(before.every(({ text: old }) => old !== mark.text) && { paint: HIGHLIGHT }) },
            markBox(mark, scale.subject > 16 ? 20 : SMALL.label, width - 2 * scale.padding - 12),
          ),
        ),
      ),
    own.length > MARKS_MAX && word(t('form.pods.more', { n: own.length - MARKS_MAX }), scale.label),
  ];
  return paper(
    { key, evidence: stored(key, node.object), kind: 'Node', name: node.name, colour: 'var(--t2)' },
    scale,
    ...lines(
      'taints',
      marks.filter(({ kind }) => kind !== 'label'),
      t('form.placement.none'),
    ),
    ...lines(
      'labels',
      marks.filter(({ kind }) => kind === 'label'),
      t('form.placement.builtIn'),
    ),
  );
}

export const sheet = (
  { id, evidence }: Cited & { readonly id: string },
  colour: string,
  { gap, padding }: Scale,
  ...content: readonly Child[]
): Box =>
  column(
    {
      id,
      evidence,
      gap: gap / 2,
      padding: [padding * 0.7, padding],
      paint: recordPaint({ colour }),
    },
    ...content,
  );

/** The latest FailedScheduling Event, without the sentence about preemption. */
export function eventCard({ reading, followed }: Placement<Reading>, scale: Scale, width: number): Child {
  if (!reading.has('with:event')) return false;
  const event = reading.trace
    .objectsAt(reading.us, 'events')
    .map(({ key, object }) => ({ key, ...(object as { reason?: string; message?: string; note?: string }) }))
    .findLast(
      ({ key, reason }) =>
        reason === 'FailedScheduling' &&
        followed &&
        key.replace(/\.[^.]*$/, '').endsWith(`/${keyOf(followed)}`),
    );
  const [sentence = ''] = (event?.message ?? event?.note ?? '').split(/(?<=\.) /);
  const size = Math.min(scale.subject, 20);
  const lines = (text: string) => wrapText(text.trim(), { size, isBold: true }, width - 2 * scale.padding, 3);
  const cut = sentence.indexOf(':') + 1;
  return (
    event &&
    sheet(
      { id: 'event', evidence: evidenceAt(reading.trace, event.key, reading.us) },
      TONES.bad,
      scale,
      word('Event', scale.label, 'var(--t2)'),
      code('FailedScheduling', scale.subject, TONES.bad),
      ...lines(sentence.slice(0, cut)).map((line) => word(line, Math.max(SMALL.label, size - 2), INK)),
      ...lines(sentence.slice(cut)).map((line) => row({}, row({ paint: HIGHLIGHT }, bold(line, size)))),
    )
  );
}

export function classesCard({ reading }: Placement<Reading>, scale: Scale): Child {
  if (!reading.has('with:classes')) return false;
  const classes = reading.cluster.index
    .list('priorityclasses.scheduling.k8s.io')
    .map(({ key, object }) => ({
      evidence: stored(key, object),
      name: object.metadata.name ?? '',
      value: Number(object['value']),
    }))
    .filter(({ name }) => !name.startsWith('system-'))
    .sort((a, b) => b.value - a.value);
  return column(
    { gap: scale.gap },
    ...classes
      .slice(0, CLASSES_MAX)
      .map(({ name, value, evidence }, i) =>
        sheet(
          { id: `class:${name}`, evidence },
          'var(--t2)',
          scale,
          word('PriorityClass', scale.label, 'var(--t2)'),
          row(
            { gap: scale.gap },
            code(elide(name, 9), scale.subject),
            SPACER,
            priorityBars(1 - i / classes.length, scale.label, INK),
            code(`${value}`, scale.subject),
          ),
        ),
      ),
    moreLine(classes.slice(CLASSES_MAX), scale, reading.t),
  );
}
