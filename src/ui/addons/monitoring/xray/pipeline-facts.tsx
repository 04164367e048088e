/** The exact figures behind the pipeline's picture. */
import type { MetricsNotice, MetricsRule, MetricsTarget } from '../../../../protocol/addons/metrics.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { type FactRows, Facts } from '../../../inside/generic/facts.tsx';
import { type AlertPipeline, alertReasonOf, type JobHealth, upQueryOf } from './pipeline-model.ts';
import { roleKindOf, settingText, waitTextOf, wholeSeconds } from './stage-props.ts';

function scrapeFacts(t: Translate, target: MetricsTarget, us: number) {
  const { url, health, error, scrapedAtUs, intervalInUs } = target;
  if (scrapedAtUs < 0) return [url, t('prometheus.scrape.first')];
  const time = wholeSeconds(scrapedAtUs + intervalInUs - us);
  const next = us > scrapedAtUs + intervalInUs ? t('prometheus.scrape.open') : t('prometheus.next', { time });
  return [url, health, error, t('prometheus.scrape.last', { time: wholeSeconds(us - scrapedAtUs) }), next];
}

const ruleFacts = (t: Translate, { evaluatedAtUs, intervalInUs, ...rule }: MetricsRule, us: number) => [
  `${rule.name}: ${rule.expression} · for: ${settingText(rule.holdInUs)}`,
  rule.error || (evaluatedAtUs >= 0 && t('prometheus.rule.matches', { n: rule.alerts.length })),
  t('prometheus.rule.every', { time: settingText(intervalInUs) }),
  evaluatedAtUs >= 0 && t('prometheus.next', { time: wholeSeconds(evaluatedAtUs + intervalInUs - us) }),
];

function noticeFacts(t: Translate, notice: MetricsNotice, us: number) {
  const { receiver, delivery, isMuted, toldAtUs } = notice;
  const result = delivery === 'failed' ? 'failed' : 'sent';
  const stage = isMuted ? 'muted' : toldAtUs <= us ? result : 'grouping';
  const outcome = t(`prometheus.notice.${stage}`, { time: wholeSeconds(Math.abs(toldAtUs - us)) });
  const gap = delivery === 'none' ? 'noReader' : delivery === 'unsimulated' && delivery;
  return [waitTextOf(notice), outcome, gap ? t(`prometheus.notice.${gap}`, { receiver }) : receiver];
}

export function PipelineFacts({ pipeline, us }: { readonly pipeline: AlertPipeline; readonly us: number }) {
  const t = useText();
  const { sources, jobs, target, rule, alert, firesAtUs, notice } = pipeline;
  const [state, time] = [alert?.state ?? 'inactive', alert ? wholeSeconds(Math.abs(firesAtUs - us)) : ''];
  const firing = alert && t(`prometheus.alert.${state === 'firing' ? 'fired' : 'fires'}`, { time });
  const reason = alertReasonOf(pipeline);
  const every = target && t('prometheus.samples.every', { time: settingText(target.intervalInUs) });
  const waiting = t(state === 'firing' ? 'prometheus.notice.missing' : 'prometheus.notice.none');
  const targets = (n: number) => t('prometheus.targets', { n });
  const health = ({ upCount: up, count: all }: JobHealth) => t('prometheus.scrape.up', { up, all });
  const rows: FactRows = [
    [
      t('prometheus.discovery'),
      ...sources.map((one) => `${roleKindOf(one.role)}: ${targets(one.targetCount)}`),
    ],
    [t('metrics.view.targets'), ...jobs.map((job) => `${job.name}: ${health(job)}`)],
    [t('prometheus.scrape'), ...(target ? scrapeFacts(t, target, us) : [])],
    [t('prometheus.samples'), target ? upQueryOf(target) : t('prometheus.samples.absent'), every],
    [t('prometheus.rule'), ...(rule ? ruleFacts(t, rule, us) : [t('prometheus.rule.none')])],
    [t('prometheus.alert'), state, firing, reason && t(`prometheus.alert.${reason}`)],
    ['Alertmanager', ...(notice ? noticeFacts(t, notice, us) : [waiting])],
  ];
  return <Facts title={t('prometheus.view.pipeline')} rows={rows} />;
}
