/** A webhook's configuration, and the Pod that serves it. */
import { isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Webhook } from '../../../../kube/types/webhook.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { hasFailed } from '../../../trace/api-requests/webhook-calls.ts';
import type { Field } from '../../../shapes/poses/pose.ts';
import { centred, code, word } from '../../../shapes/basics.ts';
import { plain } from '../../../story/poses/fields.ts';
import { panel, titleRow } from '../../parts/panels.ts';
import { formPodOf, morePods, podBlock } from '../../parts/pods.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import type { Reading } from './declaration.ts';
import { type Sketch } from '../../../shapes/sketch.ts';
import { ABSENT, noteOf } from '../cards.ts';
import { type WebhookReview } from './webhook-review.ts';

const CODE_LINES_MAX = 7;
const matchFieldsOf = (
  { t }: Reading,
  { rules: [rule, ...others] = [], clientConfig }: Webhook,
): readonly Field[] => [
  plain(
    t('form.admission.rule'),
    [rule?.operations, rule?.resources, ...(others.length > 0 ? [`+${others.length}`] : [])].join(' '),
  ),
  clientConfig?.service
    ? plain('Service', clientConfig.service.name ?? '')
    : plain('url', clientConfig?.url ?? ''),
];

export function configurationBox(
  reading: Reading,
  { key, configuration, webhook, current }: WebhookReview,
  { scale, isNarrow }: Sketch,
): Box {
  const { trace, sinceUs, us } = reading;
  const isMarked = (trace.objectAt(key, us)?.atUs ?? 0) > sinceUs || (current && hasFailed(current.call));
  const policy: Field = {
    name: 'failurePolicy',
    value: webhook.failurePolicy ?? 'Fail',
    look: isMarked ? 'stamp' : 'text',
  };
  const fields = [...matchFieldsOf(reading, webhook), ...(reading.has('hide:policy') ? [] : [policy])];
  const others = (configuration.webhooks?.length ?? 0) - 1;
  const small = { ...scale, subject: Math.min(scale.subject, 20), lettersMax: scale.subject >= 20 ? 20 : 18 };
  const box = paper(
    {
      key,
      evidence: reading.cluster.evidenceOf(key),
      kind: configuration.kind,
      name: configuration.metadata.name ?? '',
      colour: 'var(--t2)',
    },
    { ...small, lettersMax: small.lettersMax + 10, gap: 2 },
    ...fields.map((field) => fieldRow(field, 'var(--t2)', small)),
    others > 0 && word(reading.t('form.admission.others', { n: others }), scale.label, 'var(--t2)'),
  );
  return { ...box, width: Math.max(box.width, isNarrow ? 0 : scale.subject * 14.2) };
}

/** The start of the first file that its Pod mounts from a ConfigMap. */
function sourceOf({ cluster }: Reading, { metadata, spec }: Pod): readonly string[] {
  const name = spec.volumes
    ?.map((volume) => (volume as { configMap?: { name?: string } }).configMap?.name)
    .find(Boolean);
  const data = cluster.get(`configmaps/${metadata.namespace}/${name}`)?.['data'] ?? {};
  const lines = String(Object.values(data)[0] ?? '')
    .trim()
    .split('\n');
  return lines.length > CODE_LINES_MAX ? [...lines.slice(0, CODE_LINES_MAX - 1), '…'] : lines;
}

export function webhookBox(
  reading: Reading,
  { pods: [pod, ...others], webhook, configuration }: WebhookReview,
  { scale, area, isNarrow }: Sketch,
): Box {
  const { t } = reading;
  const isMissing = pod === undefined && webhook.clientConfig?.service !== undefined;
  const size = Math.max(13, scale.label - 2);
  const source = pod && reading.has('with:code') && !isNarrow ? sourceOf(reading, pod) : [];
  const named = area.width >= 1000 && source.length === 0 ? { ...scale, lettersMax: 52 } : scale;
  const block =
    pod &&
    podBlock(
      { ...formPodOf(pod, reading), name: configuration.metadata.name ?? '' },
      named,
      isPodReady(pod) ? 'Pod' : t('form.admission.notReady'),
      { width: scale.subject * 6.5 },
    );
  return panel(
    { id: 'webhook', grow: 1, ...(isMissing && { paint: ABSENT }) },
    scale,
    row(
      { grow: 1, gap: scale.padding * 2, align: 'stretch', justify: 'centre' },
      column(
        { gap: scale.gap, grow: Number(source.length === 0) },
        titleRow('program', 'Webhook', scale),
        centred({ grow: 1 }, isMissing ? noteOf(t('form.noPod'), 'bad', scale, 0.3) : block),
        morePods(
          others.map((one) => formPodOf(one, reading)),
          scale,
          t,
        ),
      ),
      source.length > 0 &&
        column(
          { grow: 1, justify: 'centre' },
          ...source.map((line) =>
            row(
              {},
              row({ width: line.search(/\S|$/) * size * 0.6 }),
              code(elide(line.trim(), 40), size, 'var(--t2)'),
            ),
          ),
        ),
    ),
  );
}
